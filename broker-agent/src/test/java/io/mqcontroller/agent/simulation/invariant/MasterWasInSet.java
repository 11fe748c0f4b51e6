package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * C3, C5: a new master was in the SyncStateSet before, or a former member, and is in it now. One batch of records may both let a replica in
 * and elect it, so sets that masters have asked for count as well. Until a first master has a lease the leader lets
 * replicas with empty logs in, which is harmless as long as the group has acknowledged nothing.
 */
public final class MasterWasInSet implements Invariant {
    private final SortedMap<String, SortedSet<Long>> asked = new TreeMap<>();
    private final SortedMap<GroupKey, Integer> firstAcknowledgedEpoch = new TreeMap<>();

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        firstAcknowledgedEpoch.merge(broker.group(), broker.roleEpoch(), Math::min);
    }

    @Override
    public void onSetAsked(Broker broker, SortedSet<Long> set) {
        asked.computeIfAbsent(broker.group().toString(), key -> new TreeSet<>()).addAll(set);
    }

    @Override
    public void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {
        if (after.master().isEmpty()) {
            return;
        }
        BrokerId master = after.master().get();
        if (!after.syncStateSet().contains(master)) {
            throw new InvariantViolation(getClass(), "master " + master + " is not in the set of " + after);
        }
        boolean elected =
                before.isPresent() && before.get().everElected() && before.get().masterEpoch() != after.masterEpoch();
        boolean stillEmpty = after.masterEpoch() <= firstAcknowledgedEpoch.getOrDefault(after.key(), Integer.MAX_VALUE);
        if (elected
                && !stillEmpty
                && !before.get().syncStateSet().contains(master)
                && before.get()
                        .promotion()
                        .filter(open -> open.formerMembers().contains(master))
                        .isEmpty()
                && !asked.getOrDefault(after.key().toString(), new TreeSet<>()).contains(master.value())) {
            throw new InvariantViolation(
                    getClass(), "master " + master + " was elected from outside the set of " + before.get());
        }
    }
}
