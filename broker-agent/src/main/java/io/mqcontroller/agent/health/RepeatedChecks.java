package io.mqcontroller.agent.health;

import io.mqcontroller.proto.controller.FailedAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks targets concurrently, and reports those that fail repeatedly. For one thread; never blocks. */
final class RepeatedChecks<T> {
    private static final int REPORTED_AFTER = 3;

    private final Function<T, CompletableFuture<Optional<FailedAddress>>> check;
    private final Map<T, Streak> streaks = new LinkedHashMap<>();
    private int epoch;

    private static final class Streak {
        @Nullable
        CompletableFuture<Optional<FailedAddress>> running;

        Optional<FailedAddress> last = Optional.empty();
        int failures;
    }

    /** @param check must complete, and not exceptionally */
    RepeatedChecks(Function<T, CompletableFuture<Optional<FailedAddress>>> check) {
        this.check = check;
    }

    /** Takes in the finished checks. Forgets what was begun under another epoch, or for a target that is not listed any more. */
    List<FailedAddress> failures(List<T> targets, int epoch) {
        streaks.keySet().retainAll(epoch == this.epoch ? targets : List.of());
        this.epoch = epoch;
        List<FailedAddress> found = new ArrayList<>();
        for (T target : targets) {
            Streak streak = streaks.computeIfAbsent(target, first -> new Streak());
            if (streak.running != null && streak.running.isDone()) {
                streak.last = streak.running.join();
                streak.failures = streak.last.isEmpty() ? 0 : streak.failures + 1;
                streak.running = null;
            }
            if (streak.failures >= REPORTED_AFTER) {
                streak.last.ifPresent(found::add);
            }
        }
        return found;
    }

    /** Begins a check of each target whose last one has ended. */
    void beginRound() {
        streaks.forEach((target, streak) -> {
            if (streak.running == null) {
                streak.running = check.apply(target);
            }
        });
    }
}
