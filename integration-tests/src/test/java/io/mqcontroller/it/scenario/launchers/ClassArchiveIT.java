package io.mqcontroller.it.scenario.launchers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first start of a program has an archive of classes made beside it, for the next ones. */
class ClassArchiveIT {
    @TempDir
    Path folder;

    @Test
    void startsInARowMakeOneArchive() throws IOException {
        Path busy = Files.createFile(folder.resolve("busy"));
        Path made = Files.createFile(folder.resolve("made"));
        javaThatMakesNoArchiveWhile(busy, made);

        start();
        await().atMost(Patience.of(30)).until(() -> Files.size(made) > 0);
        start();
        start();
        Files.delete(busy);

        await().atMost(Patience.of(100)).until(() -> namesInCache().equals("jsa"));
        assertEquals(List.of("one"), Files.readAllLines(made));
    }

    @Test
    void theNextStartUsesTheArchive() throws IOException {
        Files.createSymbolicLink(folder.resolve("jdk"), Path.of(System.getProperty("java.home")));
        start();
        await().atMost(Patience.of(100)).until(() -> namesInCache().equals("jsa"));

        // With this option, an unusable archive is an error.
        start("-Xshare:on");
    }

    private void javaThatMakesNoArchiveWhile(Path busy, Path made) throws IOException {
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                case $* in
                    *ArchiveClassesAtExit*)
                        echo one >> '%s'
                        while [ -e '%s' ]; do sleep 0.1; done
                        ;;
                esac
                exec '%s/bin/java' "$@"
                """.formatted(made, busy, System.getProperty("java.home")));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void start(String... javaOptions) {
        ManagedProcess process = ManagedProcess.start(
                "mqctl-" + System.nanoTime(),
                folder,
                List.of(Product.underTest().mqctl().toString(), "--version"),
                Map.of(
                        "JAVA_HOME",
                        folder.resolve("jdk").toString(),
                        "MQCTL_JAVA_OPTS",
                        String.join(" ", javaOptions),
                        "MQCTL_CACHE",
                        folder.resolve("cache").toString()));
        assertEquals(0, process.awaitExit(30), () -> process.tail(20));
    }

    /** The endings of all that is there: whatever is being made has another one. */
    private String namesInCache() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("cache"))) {
            return String.join(
                    " ",
                    files.map(file -> file.toString().replaceFirst(".*\\.", "")).toList());
        }
    }
}
