package io.mqcontroller.agent.core;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the address at which the agent next looks for the leader. The {@linkplain ControllerList#preferred preferred} addresses take
 * turns. Those of the reserve are rationed, because each may be a machine that is gone, and then costs a second.
 */
@NullMarked
final class DialOrder {
    /** Longer than an election of the leader, which therefore never waits for the reserve. */
    private static final long RESERVE_AFTER_MS = 3_000;

    private List<String> seeds = List.of();
    private ControllerList controllers = ControllerList.NONE;
    private List<String> preferred = List.of();
    private List<String> reserve = List.of();
    private int nextPreferred;
    private int nextReserve;

    /** When the present search has lasted too long; {@link Long#MAX_VALUE} while there is none. */
    private long overdueMs = Long.MAX_VALUE;

    private long reservePausedUntilMs = Long.MIN_VALUE;

    void setSeeds(List<String> resolved) {
        seeds = resolved;
        setControllers(controllers);
    }

    void setControllers(ControllerList named) {
        controllers = named;
        preferred = named.preferred(seeds);
        reserve = named.reserve(seeds);
    }

    ControllerList controllers() {
        return controllers;
    }

    /** The number of all addresses. */
    int size() {
        return preferred.size() + reserve.size();
    }

    int preferredCount() {
        return preferred.size();
    }

    boolean isReserve(String address) {
        return reserve.contains(address);
    }

    /** Needs at least one address. Passes over those that have just failed, unless all have. */
    String next(long nowMs, Predicate<String> hasFailed) {
        overdueMs = Math.min(overdueMs, nowMs + RESERVE_AFTER_MS);
        if (!reserve.isEmpty()
                && nowMs >= reservePausedUntilMs
                && (nowMs >= overdueMs || preferred.stream().allMatch(hasFailed))) {
            String address = reserve.get(nextReserve++ % reserve.size());
            if (nextReserve % reserve.size() == 0) {
                pauseReserve(nowMs);
            }
            return address;
        }
        for (int i = 0; i < preferred.size(); i++) {
            String candidate = preferred.get((nextPreferred + i) % preferred.size());
            if (!hasFailed.test(candidate)) {
                nextPreferred += i + 1;
                return candidate;
            }
        }
        return preferred.get(nextPreferred++ % preferred.size());
    }

    /** Gives the preferred addresses their turn, so that a leader that returns there waits for at most one timeout. */
    void pauseReserve(long nowMs) {
        reservePausedUntilMs = nowMs + RESERVE_AFTER_MS;
    }

    void onLeaderFound() {
        overdueMs = Long.MAX_VALUE;
    }
}
