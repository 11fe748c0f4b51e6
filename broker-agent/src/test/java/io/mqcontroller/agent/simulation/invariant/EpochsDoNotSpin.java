package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that a process whose promotions keep failing is elected only a few times in a short time. */
public final class EpochsDoNotSpin implements Invariant {
    private static final long WINDOW_MS = 15_000;

    /** The back-off allows four. Each new leader may add one, because it elects before it has heard every replica. */
    private static final int MAX_FAILURES = 8;

    private record Failures(int life, SortedMap<Integer, Long> atMsByEpoch) {}

    private final SortedMap<String, Failures> failures = new TreeMap<>();

    @Override
    public void onMaster(Broker broker) {
        failures.remove(broker.name());
    }

    @Override
    public void onPromotionFailed(Broker broker, int life, int masterEpoch, long nowMs) {
        SortedMap<Integer, Long> recent = failures.compute(
                        broker.name(),
                        (name, known) ->
                                known != null && known.life == life ? known : new Failures(life, new TreeMap<>()))
                .atMsByEpoch();
        recent.putIfAbsent(masterEpoch, nowMs);
        recent.values().removeIf(atMs -> nowMs - atMs > WINDOW_MS);
        if (recent.size() > MAX_FAILURES) {
            throw new InvariantViolation(
                    getClass(),
                    broker.name() + " failed to become master under epochs " + recent.keySet() + " within " + WINDOW_MS
                            + " ms");
        }
    }
}
