package io.mqcontroller.agent.jobs.logging;

import io.mqcontroller.agent.jobs.Wait;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the errors that RocketMQ logs after this object is made. When it cannot load a store, it returns only {@code false}. */
@NullMarked
public final class LoggedErrors {
    /** The message of an error, and the exception in the next line. */
    private static final Pattern ERROR =
            Pattern.compile("(?m)^[\\d :,.-]+ ERROR \\S+ - (.*)(?:\\n([\\w.$]+(?:Exception|Error)\\b.*))?");

    private static final int MAX_READ_BYTES = 1 << 20;

    /** RocketMQ writes its logs in the background. */
    private static final int CHECKS = 20;

    private static final long CHECK_MS = 100;

    private final Path directory;
    private final Map<Path, Long> lengths = new LinkedHashMap<>();

    public LoggedErrors(Path directory) {
        this.directory = directory;
        for (String name : List.of("store.log", "storeerror.log", "broker.log")) {
            lengths.put(
                    directory.resolve(name), directory.resolve(name).toFile().length());
        }
    }

    /** The last error of the first log that has one, or else where to look. */
    public String describe() throws InterruptedException {
        for (int check = 0; check < CHECKS; check++) {
            Wait.pause(CHECK_MS);
            for (Map.Entry<Path, Long> log : lengths.entrySet()) {
                Optional<String> error = lastError(log.getKey(), log.getValue());
                if (error.isPresent()) {
                    return error.get() + " (" + log.getKey() + ")";
                }
            }
        }
        return "see store.log and broker.log in " + directory;
    }

    private static Optional<String> lastError(Path log, long from) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            // A log that has become shorter was rolled.
            long begin = Math.max(length < from ? 0 : from, length - MAX_READ_BYTES);
            byte[] bytes = new byte[(int) (length - begin)];
            file.seek(begin);
            file.readFully(bytes);
            Optional<String> last = Optional.empty();
            for (Matcher error = ERROR.matcher(new String(bytes, StandardCharsets.UTF_8)); error.find(); ) {
                last = Optional.of(error.group(1) + (error.group(2) == null ? "" : ": " + error.group(2)));
            }
            return last;
        } catch (IOException loggedElsewhere) {
            return Optional.empty();
        }
    }
}
