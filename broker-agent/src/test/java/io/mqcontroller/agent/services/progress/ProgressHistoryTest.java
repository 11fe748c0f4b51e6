package io.mqcontroller.agent.services.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.services.progress.Progress.Key;
import io.mqcontroller.agent.services.progress.Progress.Kind;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ProgressHistoryTest {
    private static final Key LEVEL = new Key(Kind.DELAY_LEVEL, 3);

    private final ProgressHistory history = new ProgressHistory();

    @Test
    void aRewindIsNeverTooShortAndRepeatsLittleMoreThanWasTruncated() {
        long end = 20_000;
        for (long at = 0; at <= end; at++) {
            history.add(at, progress(at));
        }

        assertEquals(64, history.after(-1).size());
        for (long truncated = 0; truncated <= end; truncated += 1 + truncated / 10) {
            long repeated = end - history.at(end - truncated).values().getOrDefault(LEVEL, -1L);
            assertTrue(repeated >= truncated && repeated <= 2 * truncated, repeated + " for " + truncated);
        }
    }

    @Test
    void aShorterLogForgetsTheProgressBeyondIt() {
        history.add(10, progress(1));
        history.add(30, progress(3));
        history.add(20, progress(1));

        assertEquals(progress(1), history.at(40));
        assertEquals(progress(1), history.at(0), "nothing earlier is known");
    }

    @Test
    void aServiceThatHadNoPositionReturnsToItsStart() {
        Key revival = new Key(Kind.POP_REVIVAL, 0);
        Progress later = new Progress(Map.of(LEVEL, 1L, revival, 0L, new Key(Kind.TIMER_READ_TIME, 0), 9L));

        assertEquals(Map.of(LEVEL, 0L, revival, -1L), later.rewindsTo(new Progress(Map.of())));
    }

    @Test
    void theFileKeepsItsBytesAndIsIgnoredIfOutdatedOrCorrupt(@TempDir Path store) throws IOException {
        long at = 0;
        for (Kind kind : List.of(
                Kind.TIMER_READ_TIME,
                Kind.TIMER_QUEUE,
                Kind.DELAY_LEVEL,
                Kind.HALF_MESSAGES,
                Kind.TRANSACTION_OUTCOMES,
                Kind.POP_REVIVAL)) {
            history.add(++at, new Progress(Map.of(new Key(kind, 7), 8L)));
        }
        Path file = store.resolve("history");
        history.save(file, 9);
        byte[] bytes = Files.readAllBytes(file);

        assertEquals(
                "010000000000000009"
                        + "00000000000000010000000100000000070000000000000008"
                        + "00000000000000020000000101000000070000000000000008"
                        + "00000000000000030000000102000000070000000000000008"
                        + "00000000000000040000000103000000070000000000000008"
                        + "00000000000000050000000104000000070000000000000008"
                        + "00000000000000060000000105000000070000000000000008",
                HexFormat.of().formatHex(bytes, 2 * Integer.BYTES, bytes.length));
        assertEquals(history.after(0), loaded(file, 9));
        assertEquals(List.of(), loaded(file, 10));
        bytes[bytes.length - 1]++;
        assertEquals(List.of(), loaded(Files.write(file, bytes), 9));
    }

    private static List<Progress> loaded(Path file, long notBeforeWallMs) throws IOException {
        ProgressHistory loaded = new ProgressHistory();
        loaded.load(file, notBeforeWallMs);
        return loaded.after(0);
    }

    private static Progress progress(long queueOffset) {
        return new Progress(Map.of(LEVEL, queueOffset));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.0", "0.7.0"})
    void theReleasedFileIsRead(String release, @TempDir Path directory) throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, "b1/checkpoint-progress");

        history.load(directory.resolve("b1/checkpoint-progress"), 0);

        assertEquals(91_990, history.lastLogEnd());
        assertEquals(List.of(new Progress(Map.of())), history.after(0));
    }
}
