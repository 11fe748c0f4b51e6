package io.mqcontroller.it.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InternalErrorsTest {
    private static final String OWN_FRAME = "\tat io.mqcontroller.agent.Some.method(Some.java:1)";

    @TempDir
    Path folder;

    @Test
    void aFailedTaskIsFound() throws IOException {
        String line = "ERROR [controller-loop] ControllerCore event=task_failed task=view";

        assertEquals(List.of("home-a/some.log: " + line), errorsIn("INFO [main] event=started", line));
    }

    @Test
    void aMistakeIsFoundBehindFramesOfTheJdk() throws IOException {
        assertEquals(
                List.of("home-a/some.log: java.lang.NullPointerException " + OWN_FRAME.strip()),
                errorsIn(
                        "java.lang.NullPointerException",
                        "\tat java.base/java.util.Objects.requireNonNull(Objects.java:209)",
                        OWN_FRAME));
    }

    @Test
    void faultsFromOutsideAndMistakesOfRocketMqAreNot() throws IOException {
        assertEquals(
                List.of(),
                errorsIn(
                        "java.io.IOException: No space left on device",
                        OWN_FRAME,
                        "java.lang.NullPointerException",
                        "\tat org.apache.rocketmq.store.Some.method(Some.java:1)",
                        OWN_FRAME));
    }

    private List<String> errorsIn(String... lines) throws IOException {
        Files.write(Files.createDirectory(folder.resolve("home-a")).resolve("some.log"), List.of(lines));
        return InternalErrors.in(folder);
    }
}
