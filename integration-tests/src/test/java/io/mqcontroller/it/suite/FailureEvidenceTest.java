package io.mqcontroller.it.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class FailureEvidenceTest {
    @Test
    void onlyFailedTestsKeepTheirLogs(@TempDir Path failures) throws IOException {
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(Sample.class))
                        .configurationParameter(FailureEvidence.DIRECTORY_PARAMETER, failures.toString())
                        .build());

        List<String> failed = List.of("Sample.failsAndDeletesItsDirectory", "Sample.failsInATempDir");
        try (Stream<Path> kept = Files.list(failures)) {
            assertEquals(
                    failed,
                    kept.map(path -> path.getFileName().toString()).sorted().toList());
        }
        for (String test : failed) {
            String digest = Files.readString(failures.resolve(test).resolve("digest.txt"));
            assertTrue(
                    digest.contains("-- events\n2026-01-01T00:00:00Z sample.log INFO event=master_changed\n"), digest);
            assertTrue(digest.contains("/sample.log\nexits with 1\n"), digest);
            assertFalse(digest.contains("exits with 0") || digest.contains("routine"), digest);
        }
    }

    /** Runs only in the test above, which expects two failures. */
    static class Sample {
        @Test
        void passes() {
            runAndDelete(0);
        }

        @Test
        void failsAndDeletesItsDirectory() {
            runAndDelete(1);
        }

        @Test
        void failsInATempDir(@TempDir Path directory) {
            run(directory, 1);
        }

        private static void runAndDelete(int exitCode) {
            Path directory = Folders.temporary("sample");
            try {
                run(directory, exitCode);
            } finally {
                Folders.delete(directory);
            }
        }

        private static void run(Path directory, int exitCode) {
            String script = """
                    echo '2026-01-01T00:00:00Z INFO event=master_changed'
                    echo "exits with $0"
                    echo '00:00:00.000 INFO  main - routine'
                    exit "$0"
                    """;
            List<String> command = List.of("sh", "-c", script, Integer.toString(exitCode));
            assertEquals(
                    0,
                    ManagedProcess.start("sample", directory, command, Map.of()).awaitExit(60));
        }
    }
}
