package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The broker that is elected when a master has handed over holds everything that this master has acknowledged under its
 * epoch, by whatever rule. Unless the leader takes the master for dead: then it is an election like any other.
 */
public final class SwitchOverLosesNothing implements Invariant {
    private record Acknowledged(int offset, long message) {}

    private record Office(GroupKey group, int masterEpoch) implements Comparable<Office> {
        @Override
        public int compareTo(Office other) {
            int byGroup = group.compareTo(other.group);
            return byGroup != 0 ? byGroup : Integer.compare(masterEpoch, other.masterEpoch);
        }
    }

    /** @param stops the master cannot take the role back, so only its successor is sure to have everything */
    private record HandedOver(Broker from, long to, boolean stops) {}

    private record Lost(int from, int until) {}

    private final List<? extends Broker> brokers;
    private final SortedMap<Office, List<Acknowledged>> acknowledged = new TreeMap<>();
    private final SortedMap<Office, List<Lost>> lost = new TreeMap<>();
    private final SortedMap<Office, HandedOver> handedOver = new TreeMap<>();
    private final SortedMap<GroupKey, ElectionReason> reasons = new TreeMap<>();

    SwitchOverLosesNothing(List<? extends Broker> brokers) {
        this.brokers = brokers;
    }

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        Office office = new Office(broker.group(), broker.roleEpoch());
        acknowledged.computeIfAbsent(office, key -> new ArrayList<>()).add(new Acknowledged(offset, message));
    }

    @Override
    public void onHandedOver(Broker broker, int masterEpoch, long to) {
        handedOver.putIfAbsent(new Office(broker.group(), masterEpoch), new HandedOver(broker, to, false));
    }

    @Override
    public void onSuccessorNamed(Broker broker, int masterEpoch, long successor) {
        handedOver.putIfAbsent(new Office(broker.group(), masterEpoch), new HandedOver(broker, successor, true));
    }

    /** A machine that has lost the end of its log has lost it for every election; also what its master acknowledges a moment later. */
    @Override
    public void onLogLost(Broker broker, int sizeBefore) {
        for (Office office : acknowledged.keySet()) {
            if (office.group.equals(broker.group())) {
                lost.computeIfAbsent(office, key -> new ArrayList<>()).add(new Lost(broker.logSize(), sizeBefore));
            }
        }
    }

    @Override
    public void onElected(GroupKey group, ElectionReason reason) {
        reasons.put(group, reason);
    }

    @Override
    public void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {
        if (before.isEmpty() || after.master().isEmpty() || before.get().masterEpoch() == after.masterEpoch()) {
            return;
        }
        ElectionReason reason = reasons.remove(after.key());
        Office office = new Office(after.key(), before.get().masterEpoch());
        HandedOver last = handedOver.remove(office);
        long winner = after.master().get().value();
        if (last != null && (winner == last.to || (!last.stops && reason == ElectionReason.MASTER_RESIGNED))) {
            brokers.stream()
                    .filter(broker -> broker.group().equals(after.key()) && broker.brokerId() == winner)
                    .forEach(broker -> check(office, last, broker));
        }
    }

    private boolean isLost(Office office, int offset) {
        return lost.getOrDefault(office, List.of()).stream()
                .anyMatch(part -> offset >= part.from && offset < part.until);
    }

    private void check(Office office, HandedOver last, Broker winner) {
        for (Acknowledged a : acknowledged.getOrDefault(office, List.of())) {
            if (!winner.holds(a.offset, a.message) && !isLost(office, a.offset)) {
                throw new InvariantViolation(
                        getClass(),
                        winner.name() + " is elected after " + last.from.name() + " has handed over to replica "
                                + last.to + " under epoch " + office.masterEpoch + ", without message " + a.message
                                + " at " + a.offset + ", which was acknowledged");
            }
        }
    }
}
