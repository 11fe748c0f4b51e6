package io.mqcontroller.it.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkdownLinksTest {
    /** {@link ArchivePagesIT} looks at its links from where it lies in the archive. */
    private static final String README_OF_THE_ARCHIVE = "archive/src/README.md: ";

    @TempDir
    Path folder;

    @Test
    void eachLinkOfTheProjectLeadsSomewhere() throws IOException {
        MarkdownLinks links = new MarkdownLinks(Checkout.root());
        assertTrue(links.pages().size() > 40, links.pages()::toString);
        assertEquals(
                List.of(),
                links.dead().stream()
                        .filter(link -> !link.startsWith(README_OF_THE_ARCHIVE))
                        .toList());
    }

    @Test
    void aMissingFileAndAMissingHeadingAreFound() throws IOException {
        Files.writeString(folder.resolve("a.md"), """
                # One, two

                [itself](#one-two) [b](b.md#a-key) [outside](https://rocketmq.apache.org) `[code](none.md)`

                | [table](none.md) | <img src="none.png"> |
                | --- | --- |
                | [heading](b.md#one-two) | [above the folder](../) |
                """);
        Files.writeString(folder.resolve("b.md"), "## `a` key\n");

        assertEquals(
                List.of("a.md: ../", "a.md: b.md#one-two", "a.md: none.md", "a.md: none.png"),
                new MarkdownLinks(folder).dead());
    }
}
