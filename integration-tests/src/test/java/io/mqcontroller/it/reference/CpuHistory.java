package io.mqcontroller.it.reference;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Records how busy the machine's processors are, until it is closed. */
@NullMarked
final class CpuHistory implements AutoCloseable {
    private static final long PERIOD_MS = 100;

    /** Columns of {@code /proc/stat}. Later ones repeat time that these have counted. */
    private static final int COLUMNS = 8;

    private static final int NICE = 1;
    private static final int IDLE = 3;

    private final NavigableMap<Long, Ticks> samples = new ConcurrentSkipListMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> sampling =
            clock.scheduleWithFixedDelay(this::sample, 0, PERIOD_MS, TimeUnit.MILLISECONDS);

    /** @param spare idle, or used by processes of low priority, such as the linters */
    private record Ticks(long all, long spare) {}

    /** Returns a share from 0 to 1 between two times of the wall clock; 0 if nothing was recorded. */
    double busyShare(long fromMs, long toMs) {
        Map.Entry<Long, Ticks> first = samples.floorEntry(fromMs);
        Map.Entry<Long, Ticks> last = samples.ceilingEntry(toMs);
        if (first == null || last == null) {
            return 0;
        }
        double spare = (double) last.getValue().spare() - first.getValue().spare();
        return 1 - spare / (last.getValue().all() - first.getValue().all());
    }

    private void sample() {
        try {
            long[] ticks = Stream.of(
                            Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1))
                    .skip(1)
                    .limit(COLUMNS)
                    .mapToLong(Long::parseLong)
                    .toArray();
            // By the wall clock, because the application's process reports its sends by it.
            samples.put(
                    System.currentTimeMillis(), new Ticks(LongStream.of(ticks).sum(), ticks[NICE] + ticks[IDLE]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        sampling.cancel(false);
        clock.shutdown();
    }
}
