package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.history.History.Health;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.remoting.Json;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Samples what the controllers say about the groups, and compares it with what an application saw. */
@NullMarked
final class HealthWatch implements AutoCloseable {
    private static final long WINDOW_MS = 10_000;
    private static final long PERIOD_MS = 1_000;

    private final List<Health> samples = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    /**
     * @param groupList runs {@code mqctl group list -o json}
     * @param isUsed whether the application sends to the group with this name; a problem of another group excuses nothing
     */
    HealthWatch(Supplier<String> groupList, Predicate<String> isUsed) {
        thread.scheduleWithFixedDelay(
                () -> {
                    long startMs = System.currentTimeMillis();
                    boolean ok = areAllOk(groupList, isUsed);
                    samples.add(new Health(startMs, System.currentTimeMillis(), ok));
                },
                0,
                PERIOD_MS,
                TimeUnit.MILLISECONDS);
    }

    private static boolean areAllOk(Supplier<String> groupList, Predicate<String> isUsed) {
        try {
            return Json.parseObject(groupList.get()).get("groups") instanceof List<?> groups
                    && groups.stream()
                            .map(group -> (Map<?, ?>) group)
                            .filter(group -> isUsed.test(String.valueOf(group.get("group"))))
                            .map(group -> String.valueOf(group.get("state")))
                            .distinct()
                            .toList()
                            .equals(List.of("ok"));
        } catch (RuntimeException | AssertionError noLeader) {
            return false;
        }
    }

    /** The begin of the first 10 s in which most sends failed, although the groups were ok throughout and right afterwards. */
    OptionalLong unreportedOutage(List<Send> sends) {
        return unreportedOutage(List.copyOf(samples), sends);
    }

    static OptionalLong unreportedOutage(List<Health> samples, List<Send> sends) {
        return samples.stream()
                .mapToLong(Health::startMs)
                .filter(fromMs -> staysOk(samples, fromMs) && mostFail(sends, fromMs))
                .findFirst();
    }

    private static boolean staysOk(List<Health> samples, long fromMs) {
        return samples.stream()
                .filter(sample -> sample.endMs() >= fromMs)
                .takeWhile(Health::ok)
                .anyMatch(sample -> sample.startMs() >= fromMs + WINDOW_MS);
    }

    /** In each quarter of the window, so that a short burst of failures is no outage. */
    private static boolean mostFail(List<Send> sends, long fromMs) {
        long quarterMs = WINDOW_MS / 4;
        return LongStream.range(0, 4)
                .map(i -> fromMs + i * quarterMs)
                .allMatch(beginMs -> sends.stream()
                                .filter(send -> send.endMs() >= beginMs && send.startMs() < beginMs + quarterMs)
                                .mapToInt(send -> send.isAcknowledged() ? -1 : 1)
                                .sum()
                        > 0);
    }

    List<Health> samples() {
        return List.copyOf(samples);
    }

    boolean wasEverOk() {
        return samples.stream().anyMatch(Health::ok);
    }

    /** Whether there are samples from this window, and all are ok. */
    boolean wasOkIn(EventWindow window) {
        List<Health> within = samples.stream()
                .filter(sample -> sample.startMs() >= window.beginMs() && sample.endMs() < window.endMs())
                .toList();
        return !within.isEmpty() && within.stream().allMatch(Health::ok);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
