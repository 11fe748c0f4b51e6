package io.mqcontroller.agent.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.replica.AgentListener;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@NullMarked
class FailureLogTest {
    private final List<String> lines = new ArrayList<>();
    private final FailureLog failures = new FailureLog("the copy", new AgentListener() {
        @Override
        public void info(String line) {
            lines.add("INFO " + line);
        }

        @Override
        public void warn(String line, @Nullable Throwable cause) {
            lines.add("WARN " + line);
        }
    });

    @Test
    void theFailuresOfARoleChangeAreNoWarning() {
        failures.onSuccess();
        for (long ms = 0; ms < 2_000; ms += 10) {
            failures.onFailure(new ExecutionException(new IOException("not master")), ms);
        }
        failures.onSuccess();

        assertEquals(List.of("INFO the copy failed, and is retried: not master", "INFO the copy works again"), lines);
    }

    @Test
    void partsThatFailTogetherShareTheirLines() {
        List<String> tables = List.of("topics", "offsets", "users");
        tables.forEach(table -> failures.onFailure(table, new IOException("not master"), 0));
        failures.onSuccess("users");
        failures.onFailure("topics", new IOException("timed out"), 5_000);
        tables.forEach(failures::onSuccess);

        assertEquals(
                List.of(
                        "INFO the copy failed, and is retried: not master",
                        "WARN the copy keeps failing for offsets, topics: timed out",
                        "INFO the copy works again"),
                lines);
    }

    @Test
    void aLastingFailureIsOneWarningAMinuteEvenIfItsTextChanges() {
        for (long ms = 0; ms < 120_000; ms += 10) {
            failures.onFailure(new IOException("request " + ms), ms);
        }

        assertEquals(
                List.of("WARN the copy keeps failing: request 5000", "WARN the copy keeps failing: request 65000"),
                lines.subList(1, lines.size()));
    }
}
