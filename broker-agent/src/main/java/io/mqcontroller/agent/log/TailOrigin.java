package io.mqcontroller.agent.log;

import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * What was known about a tail when it was truncated. It is saved with the tail, in the file {@code origin}.
 *
 * @param from where the messages begin that the master never had; the files can begin earlier
 * @param firstEpoch under which the first of them was written; 0: not known
 * @param acknowledgedUntil no message that ends after this offset was acknowledged; {@link #UNKNOWN} if the two logs share no epoch
 */
public record TailOrigin(long from, long end, int firstEpoch, int lastEpoch, long acknowledgedUntil) {
    public static final long UNKNOWN = -1;
    private static final String FILE = "origin";

    /** Earlier releases saved no origin. */
    public static TailOrigin read(Path directory) throws IOException {
        Properties values = new Properties();
        try (InputStream in = Files.newInputStream(directory.resolve(FILE))) {
            values.load(in);
            return new TailOrigin(
                    Long.parseLong(values.getProperty("from")),
                    Long.parseLong(values.getProperty("end")),
                    Integer.parseInt(values.getProperty("firstEpoch")),
                    Integer.parseInt(values.getProperty("lastEpoch")),
                    Long.parseLong(values.getProperty("acknowledgedUntil")));
        } catch (NoSuchFileException | IllegalArgumentException absentOrCorrupt) {
            return new TailOrigin(0, Long.MAX_VALUE, 0, 0, UNKNOWN);
        }
    }

    /** The content is durable on return; the caller syncs the directory. */
    public void writeTo(Path directory) throws IOException {
        FileSync.sync(Files.write(
                directory.resolve(FILE),
                List.of(
                        "from=" + from,
                        "end=" + end,
                        "firstEpoch=" + firstEpoch,
                        "lastEpoch=" + lastEpoch,
                        "acknowledgedUntil=" + acknowledgedUntil)));
    }
}
