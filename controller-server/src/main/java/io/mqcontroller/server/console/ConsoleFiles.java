package io.mqcontroller.server.console;

import io.mqcontroller.server.http.HttpCall;
import io.mqcontroller.server.http.HttpPage.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Serves the static files of the console from the class path. Each is read and compressed once. */
final class ConsoleFiles {
    static final List<String> NAMES = List.of(
            "index.html",
            "style.css",
            "icon.svg",
            "icon-bad.svg",
            "icon-unknown.svg",
            "js/main.js",
            "js/actions.js",
            "js/address.js",
            "js/api.js",
            "js/charts.js",
            "js/copy.js",
            "js/detail.js",
            "js/dialog.js",
            "js/dom.js",
            "js/durability.js",
            "js/feed.js",
            "js/format.js",
            "js/groups.js",
            "js/headline.js",
            "js/history.js",
            "js/lags.js",
            "js/sends.js",
            "js/language.js",
            "js/losses.js",
            "js/machines.js",
            "js/model.js",
            "js/nodes.js",
            "js/problems.js",
            "js/said.js",
            "js/session.js",
            "js/settings.js",
            "js/texts.js",
            "js/theme.js",
            "js/timeline.js",
            "js/translate.js",
            "uplot/uPlot.esm.js",
            "uplot/uPlot.min.css");

    private static final String FOLDER = "/console/";

    /** Allows only scripts and styles of this origin, nothing inline, and no framing by other pages. */
    static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none';"
                    + " form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    private ConsoleFiles() {}

    /** The handler of each file, by its path; the page itself is at {@code /}. */
    static Map<String, HttpCall> calls() {
        Map<String, HttpCall> calls = new TreeMap<>();
        for (String name : NAMES) {
            calls.put(name.equals("index.html") ? "/" : "/console/" + name, file(name));
        }
        return calls;
    }

    private static HttpCall file(String name) {
        byte[] plain = read(name);
        byte[] gzipped = ApiResponse.bytesOf(out -> out.write(plain), true);
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        String tag = '"' + hash(plain) + '"';
        return request -> {
            Map<String, String> headers = new HashMap<>(Map.of(
                    "ETag", tag,
                    "Vary", "Accept-Encoding",
                    "Cache-Control", "no-cache",
                    "Content-Security-Policy", CONTENT_SECURITY_POLICY,
                    "Referrer-Policy", "no-referrer",
                    "Cross-Origin-Opener-Policy", "same-origin"));
            if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
                return CompletableFuture.completedFuture(Answer.ONLY_READS);
            }
            if (request.header("If-None-Match").equals(tag)) {
                return CompletableFuture.completedFuture(new Answer(304, type, new byte[0], headers));
            }
            if (request.takesGzip()) {
                headers.put("Content-Encoding", "gzip");
            }
            return CompletableFuture.completedFuture(
                    new Answer(200, type, request.takesGzip() ? gzipped : plain, headers));
        };
    }

    private static byte[] read(String name) {
        try (InputStream in = ConsoleFiles.class.getResourceAsStream(FOLDER + name)) {
            if (in == null) {
                throw new IllegalStateException(FOLDER + name + " is missing in this build");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + FOLDER + name, e);
        }
    }

    private static String hash(byte[] content) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
            return HexFormat.of().formatHex(digest, 0, 12);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
