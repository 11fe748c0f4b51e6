package io.mqcontroller.it.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive's pages are for operators, who have neither the sources nor Maven. Only the examples need Maven. */
@Tag("extended")
class ArchivePagesIT {
    @TempDir
    Path folder;

    @Test
    void theyLeadOnlyToWhatIsThereAndNeedNoSources() throws IOException, InterruptedException {
        unpack();

        MarkdownLinks links = new MarkdownLinks(folder);

        assertTrue(links.pages().contains(folder.resolve("README.md")), links.pages()::toString);
        assertEquals(List.of(), links.dead());
        List<Path> exampleReadmes =
                List.of(folder.resolve("examples/java/README.md"), folder.resolve("examples/spring-boot/README.md"));
        assertTrue(links.pages().containsAll(exampleReadmes), links.pages()::toString);
        for (Path page : links.pages()) {
            if (!exampleReadmes.contains(page)) {
                assertFalse(Files.readString(page).contains("mvn "), () -> page + " speaks of Maven");
            }
        }
    }

    private void unpack() throws IOException, InterruptedException {
        Path target = Checkout.root().resolve("archive/target");
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(target, "mqcontroller-*.tar.gz")) {
            Process tar = new ProcessBuilder(
                            "tar",
                            "-xzf",
                            archives.iterator().next().toString(),
                            "-C",
                            folder.toString(),
                            "--strip-components=1")
                    .inheritIO()
                    .start();
            assertEquals(0, tar.waitFor());
        }
    }
}
