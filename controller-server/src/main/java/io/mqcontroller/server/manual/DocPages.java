package io.mqcontroller.server.manual;

import io.mqcontroller.server.http.HttpCall;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.http.HttpSite;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the docs of this version: runbooks at {@code /runbooks/NAME}, all others at {@code /docs/NAME}. In another language
 * where there is such a page, as the browser or {@code ?lang=} asks for it.
 */
public final class DocPages {
    public static final String RUNBOOKS = "/runbooks/";
    public static final String DOCS = "/docs/";

    private static final String CHINESE = "zh-CN";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9-]{1,64}");
    private static final String FOLDER = "/manual/";
    private static final Pattern PAGE = Pattern.compile(FOLDER + "(?:(runbooks/)|design/)?([A-Za-z0-9-]+)\\.md(#.*)?");
    private static final Pattern OTHER_SITE = Pattern.compile("https?://.*");

    /** Nothing but its own style. */
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; style-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "Vary",
            "Accept-Language",
            "Referrer-Policy",
            "no-referrer");

    private final Executor worker;

    private DocPages(Executor worker) {
        this.worker = worker;
    }

    /** @param worker reads and renders pages */
    public static HttpSite site(Executor worker) {
        DocPages pages = new DocPages(worker);
        return new HttpSite(Map.of(), Map.of(RUNBOOKS, pages::answer, DOCS, pages::answer));
    }

    /** Whether the path leads to a page that is no secret. */
    public static boolean isPublic(String path) {
        return path.startsWith(RUNBOOKS) || path.startsWith(DOCS);
    }

    private CompletionStage<Answer> answer(HttpCall.Request request) {
        try {
            return CompletableFuture.supplyAsync(() -> page(request), worker);
        } catch (RejectedExecutionException busy) {
            return CompletableFuture.completedFuture(
                    Answer.text(503, "too many requests are pending; try again later\n"));
        }
    }

    private static Answer page(HttpCall.Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Answer.text(405, "only GET and HEAD are allowed\n");
        }
        String folder = request.path().startsWith(RUNBOOKS) ? RUNBOOKS : DOCS;
        String name = request.path().substring(folder.length());
        if (name.equals("page.css")) {
            byte[] style = read("page.css").getBytes(StandardCharsets.UTF_8);
            return new Answer(200, "text/css; charset=utf-8", style, HEADERS);
        }
        name = name.isEmpty() ? "README" : name.replaceFirst("\\.md$", "");
        if (!NAME.matcher(name).matches()) {
            return missing();
        }
        String below = folder.equals(RUNBOOKS) ? "runbooks/" : "";
        String chinese = CHINESE + "/" + below + name + ".md";
        // A page keeps its address wherever the manual files it.
        String design = "design/" + name + ".md";
        String english = below.isEmpty() && exists(design) ? design : below + name + ".md";
        boolean translated = wantsChinese(request) && exists(chinese);
        return translated || exists(english) ? html(translated ? chinese : english) : missing();
    }

    private static Answer missing() {
        return Answer.text(404, "page not found; /runbooks/ lists the runbooks\n");
    }

    private static boolean wantsChinese(HttpCall.Request request) {
        String asked = request.parameter("lang");
        return (asked.isEmpty() ? request.header("Accept-Language") : asked).startsWith("zh");
    }

    private static boolean exists(String file) {
        return DocPages.class.getResource(FOLDER + file) != null;
    }

    private static Answer html(String file) {
        String markdown = read(file);
        String title = markdown.lines().findFirst().orElse("").replaceFirst("^#+ *", "");
        String page = "<!DOCTYPE html>\n<html lang=\"" + (file.contains(CHINESE) ? CHINESE : "en") + "\">\n<head>\n"
                + "<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<title>"
                + MarkdownHtml.escaped(title) + "</title>\n<link rel=\"stylesheet\" href=\"/runbooks/page.css\">\n"
                + "</head>\n<body>\n<nav><a href=\"/\">Console</a> <a href=\"/runbooks/\">Runbooks</a></nav>\n<main>\n"
                + MarkdownHtml.of(markdown, target -> addressOf(target, file))
                + "</main>\n</body>\n</html>\n";
        return new Answer(200, "text/html; charset=utf-8", page.getBytes(StandardCharsets.UTF_8), HEADERS);
    }

    /** Where a link of this file leads on this port; empty: to nothing that is here. */
    static String addressOf(String target, String file) {
        if (target.startsWith("#") || OTHER_SITE.matcher(target).matches()) {
            return target;
        }
        String resolved = URI.create(FOLDER + file).resolve(target).toString().replace(CHINESE + "/", "");
        Matcher page = PAGE.matcher(resolved);
        if (!page.matches()) {
            return "";
        }
        String anchor = page.group(3) == null ? "" : page.group(3);
        return (page.group(1) == null ? DOCS : RUNBOOKS) + page.group(2) + anchor;
    }

    private static String read(String file) {
        try (InputStream in = DocPages.class.getResourceAsStream(FOLDER + file)) {
            if (in == null) {
                throw new IllegalStateException(FOLDER + file + " is missing in this build");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + FOLDER + file, e);
        }
    }
}
