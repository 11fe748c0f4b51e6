package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** A former master with an agent truncates no unexpired message that it has acknowledged, by whatever rule, without saving it. */
public final class TruncatedIsSaved implements Invariant {
    private record Acknowledged(int offset, long message) {}

    private final SortedMap<String, List<Acknowledged>> byBroker = new TreeMap<>();

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        of(broker).add(new Acknowledged(offset, message));
    }

    @Override
    public void beforeCut(Broker broker, int keep) {
        for (Acknowledged a : of(broker)) {
            boolean truncated = a.offset >= keep && !broker.hasExpired(a.offset) && broker.holds(a.offset, a.message);
            if (truncated && broker.hasAgent() && !broker.hasSaved(a.message)) {
                throw new InvariantViolation(
                        getClass(), broker.name() + " truncates message " + a.message + " without saving it");
            }
        }
    }

    private List<Acknowledged> of(Broker broker) {
        return byBroker.computeIfAbsent(broker.name(), name -> new ArrayList<>());
    }
}
