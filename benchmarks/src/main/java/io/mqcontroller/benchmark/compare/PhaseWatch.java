package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.history.Send;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Polls the controllers during an event, to split the producer's pause at the election and at the first slave's join. */
final class PhaseWatch implements AutoCloseable {

    private static final long PERIOD_MS = 25;
    private static final long NOT_YET = Long.MAX_VALUE;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private volatile long electedMs = NOT_YET;
    private volatile long joinedMs = NOT_YET;

    PhaseWatch(Supplier<Optional<GroupView>> group) {
        group.get()
                .ifPresent(before -> thread.scheduleWithFixedDelay(
                        () -> group.get().ifPresent(view -> observe(before, view)),
                        0,
                        PERIOD_MS,
                        TimeUnit.MILLISECONDS));
    }

    private void observe(GroupView before, GroupView view) {
        if (view.masterEpoch() > before.masterEpoch() && view.master().isPresent()) {
            long nowMs = System.currentTimeMillis();
            electedMs = Math.min(electedMs, nowMs);
            if (view.inSync().size() > 1) {
                joinedMs = nowMs;
                thread.shutdown();
            }
        }
    }

    /** The milliseconds of each phase; empty if no master was elected. */
    Map<String, Long> phases(List<Send> sends) {
        return electedMs == NOT_YET ? Map.of() : split(sends, electedMs, joinedMs);
    }

    /** Splits the longest gap between two acknowledgements that ends around the election or later. A poll can be late. */
    static Map<String, Long> split(List<Send> sends, long electedMs, long joinedMs) {
        long[] ends = sends.stream()
                .filter(Send::isAcknowledged)
                .mapToLong(Send::endMs)
                .sorted()
                .toArray();
        long beginMs = 0;
        long endMs = 0;
        for (int i = 1; i < ends.length; i++) {
            if (ends[i] >= electedMs - 4 * PERIOD_MS && ends[i] - ends[i - 1] > endMs - beginMs) {
                beginMs = ends[i - 1];
                endMs = ends[i];
            }
        }
        long electionEndMs = Math.max(beginMs, Math.min(electedMs, endMs));
        long joinEndMs = Math.max(beginMs, Math.min(joinedMs, endMs));
        Map<String, Long> phases = new LinkedHashMap<>();
        phases.put("until the election", electionEndMs - beginMs);
        phases.put("until a slave has joined", joinEndMs - electionEndMs);
        phases.put("until the first acknowledgement", endMs - joinEndMs);
        return phases;
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
