package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.GroupStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class ConsoleFilesTest {
    private final HttpClient client = HttpClient.newHttpClient();
    private ShownCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new ShownCluster();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void thePageLoadsNothingFromElsewhereAndRunsNothingInline() throws Exception {
        HttpResponse<byte[]> page = get("/");
        assertEquals(200, page.statusCode());
        String policy = page.headers().firstValue("Content-Security-Policy").orElseThrow();
        assertTrue(policy.contains("default-src 'none'; script-src 'self'; style-src 'self';"), policy);
        assertFalse(policy.contains("unsafe"), policy);
        assertEquals(
                "nosniff", page.headers().firstValue("X-Content-Type-Options").orElseThrow());

        String text = new String(page.body(), StandardCharsets.UTF_8);
        assertFalse(text.matches("(?s).*(<script>|<style| style=| on[a-z]+=|https?://).*"), text);
        Matcher links = Pattern.compile("(?:src|href)=\"(/console/[^\"]+)\"").matcher(text);
        int found = 0;
        for (; links.find(); found++) {
            assertEquals(200, get(links.group(1)).statusCode(), links.group(1));
        }
        assertTrue(found >= 4, text);
    }

    @Test
    void eachFileIsServedAndEachImportIsAFile() throws Exception {
        Path folder = Path.of("src/main/resources/console");
        Set<String> served = new TreeSet<>(ConsoleFiles.NAMES);
        try (Stream<Path> files = Files.walk(folder)) {
            Set<String> there = files.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .collect(Collectors.toCollection(TreeSet::new));
            // Laid there by the build.
            there.addAll(Set.of("uplot/uPlot.esm.js", "uplot/uPlot.min.css"));
            assertEquals(there, served);
        }
        for (String name : served) {
            if (name.startsWith("js/")) {
                String script = Files.readString(folder.resolve(name));
                assertFalse(script.matches("(?s).*(innerHTML|outerHTML|insertAdjacentHTML|document\\.write).*"), name);
                Matcher imports = Pattern.compile("from '([^']+)'").matcher(script);
                while (imports.find()) {
                    String target = Path.of(name)
                            .resolveSibling(imports.group(1))
                            .normalize()
                            .toString();
                    assertTrue(served.contains(target), name + " imports " + target);
                }
            }
        }
    }

    @Test
    void filesAreSentOnceAndCompressed() throws Exception {
        HttpResponse<byte[]> plain = get("/console/uplot/uPlot.esm.js");
        HttpResponse<byte[]> small = get("/console/uplot/uPlot.esm.js", "Accept-Encoding", "br, gzip");
        String tag = plain.headers().firstValue("ETag").orElseThrow();
        HttpResponse<byte[]> known = get("/console/uplot/uPlot.esm.js", "If-None-Match", tag);

        assertTrue(plain.body().length > 3 * small.body().length);
        assertEquals(new String(plain.body(), StandardCharsets.UTF_8), unzipped(small.body()));
        assertEquals(304, known.statusCode());
        assertEquals(0, known.body().length);
    }

    @Test
    void tenThousandGroupsAreFewBytes() throws Exception {
        cluster.show(IntStream.rangeClosed(1, 10_000)
                .mapToObj(number -> ShownCluster.healthy("broker-" + number))
                .toArray(GroupStatus.Builder[]::new));
        HttpResponse<byte[]> state = get("/api/v1/state", "Accept-Encoding", "gzip");
        assertTrue(state.body().length < 100_000, state.body().length + " bytes");
        assertEquals(
                10_000, Browser.json(unzipped(state.body())).at("/data/groups").size());
    }

    private static String unzipped(byte[] bytes) throws IOException {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.port() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }
}
