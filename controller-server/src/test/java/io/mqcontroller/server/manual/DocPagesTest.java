package io.mqcontroller.server.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.http.HttpCall;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.http.HttpSite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the pages on the HTTP port are those of the docs. */
@Tag("extended")
class DocPagesTest {
    private static final Path DOCS = Path.of("..", "docs");
    private static final Pattern LINK = Pattern.compile("href=\"(/(?:docs|runbooks)/[^\"#]*)");

    private final HttpSite site = DocPages.site(Runnable::run);

    private Answer get(String path) {
        HttpCall.Request request = new HttpCall.Request("GET", path, Map.of(), Map.of(), "", Caller.unknown(false, ""));
        HttpCall call = site.calls().get(path.substring(0, path.lastIndexOf('/') + 1));
        return call.answer(request).toCompletableFuture().join();
    }

    private static String text(Answer answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    @Test
    void eachPageIsThereAndItsLinksLeadSomewhere() throws IOException {
        List<Path> pages;
        try (Stream<Path> files = Files.walk(DOCS, 2)) {
            pages = files.filter(file -> file.toString().endsWith(".md"))
                    .filter(file -> !file.toString().contains("zh-CN"))
                    .toList();
        }
        for (Path file : pages) {
            String name = file.getFileName().toString().replace(".md", "");
            String folder = file.getParent().endsWith("runbooks") ? DocPages.RUNBOOKS : DocPages.DOCS;
            Answer page = get(folder + name);
            assertEquals(200, page.status(), file.toString());
            String withoutCode = text(page).replaceAll("(?s)<code>.*?</code>", "");
            assertFalse(withoutCode.contains("](") || withoutCode.contains("```"), () -> file + ": " + withoutCode);
            Matcher links = LINK.matcher(text(page));
            while (links.find()) {
                assertEquals(200, get(links.group(1)).status(), file + " links to " + links.group(1));
            }
        }
    }

    @Test
    void whatIsNoPageIsNotFoundWhateverItsNameTries() {
        for (String path : List.of("/runbooks/nothing", "/runbooks/..", "/docs/..%2Fpom.xml", "/docs/a.b")) {
            assertEquals(404, get(path).status(), path);
        }
        assertTrue(text(get("/runbooks/")).contains("<h1 id=\"runbooks\">"));
    }

    @Test
    void linksAreResolvedFromWhereTheyStand() {
        assertEquals("/docs/security#tls", DocPages.addressOf("../security.md#tls", "runbooks/X.md"));
        assertEquals("/runbooks/Y", DocPages.addressOf("Y.md", "zh-CN/runbooks/X.md"));
        assertEquals("/docs/mqctl", DocPages.addressOf("../../mqctl.md", "zh-CN/runbooks/X.md"));
        assertEquals("", DocPages.addressOf("../../spec/README.md", "design/architecture.md"));
        assertEquals("/docs/elections", DocPages.addressOf("design/elections.md", "concepts.md"));
    }

    @Test
    void whereALinkLeadsNowhereItsTextStays() {
        assertEquals(
                "<p>a <a href=\"/c\">b</a> d &lt;e&gt;</p>\n",
                MarkdownHtml.of("a [b](c) [d](gone) <e>\n", link -> link.equals("c") ? "/c" : ""));
    }
}
