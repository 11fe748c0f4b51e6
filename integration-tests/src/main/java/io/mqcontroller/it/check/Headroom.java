package io.mqcontroller.it.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether the machine had processor time to spare before an event. Without it, failed sends say nothing about the product. A test
 * then checks for losses as usual, and ends with {@code assumeTrue(headroom.isEnough(), headroom::toString)}. Measure under the test's
 * load, and never after the event has begun: a saturation that the event causes is the product's fault.
 *
 * @param busyShare of all processors, from 0 to 1
 */
@NullMarked
public record Headroom(double busyShare) {
    /** The length of one measurement. */
    public static final Duration SAMPLE = Duration.ofSeconds(2);

    private static final double SATURATED = 0.8;

    /** Columns of {@code /proc/stat}. Later ones repeat time that these have counted. */
    private static final int COLUMNS = 8;

    private static final int NICE = 1;
    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    /** The field of {@code /proc/self/stat}, counted from the one after the command. */
    private static final int OWN_NICENESS = 16;

    /** Measures at least once, and until there is headroom or the limit has passed. Returns the last measurement. */
    public static Headroom await(Duration limit) {
        return await(limit, Headroom::measure);
    }

    static Headroom await(Duration limit, Supplier<Headroom> measure) {
        Headroom last = measure.get();
        for (long taken = 1; taken < limit.dividedBy(SAMPLE) && !last.isEnough(); taken++) {
            last = measure.get();
        }
        return last;
    }

    public boolean isEnough() {
        return busyShare < SATURATED;
    }

    private static Headroom measure() {
        String before = firstLine("/proc/stat");
        try {
            Thread.sleep(SAMPLE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
        return between(before, firstLine("/proc/stat"), hasLowPriority());
    }

    /** Processes of low priority, such as the linters, yield to the test, unless its own priority is low too. */
    static Headroom between(String before, String after, boolean lowPriority) {
        long[] first = ticks(before);
        long[] spent = ticks(after);
        for (int i = 0; i < COLUMNS; i++) {
            spent[i] -= first[i];
        }
        long all = LongStream.of(spent).sum();
        long spare = spent[IDLE] + spent[IO_WAIT] + (lowPriority ? 0 : spent[NICE]);
        return new Headroom((double) (all - spare) / all);
    }

    private static long[] ticks(String line) {
        return Stream.of(line.split(" +", -1))
                .skip(1)
                .limit(COLUMNS)
                .mapToLong(Long::parseLong)
                .toArray();
    }

    private static boolean hasLowPriority() {
        String stat = firstLine("/proc/self/stat");
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Integer.parseInt(fields[OWN_NICENESS]) > 0;
    }

    private static String firstLine(String file) {
        try {
            return Files.readAllLines(Path.of(file)).get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "CPU " + Math.round(100 * busyShare) + "% busy" + (isEnough() ? "" : " (saturated, so no verdict)");
    }
}
