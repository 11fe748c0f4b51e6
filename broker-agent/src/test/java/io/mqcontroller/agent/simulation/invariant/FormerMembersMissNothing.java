package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Checks that a master confirms nothing without its recorded former members, and that these have what its consumers can read. */
@NullMarked
public final class FormerMembersMissNothing implements Invariant {

    /** The first heartbeat of a master may precede its first report, so only later leases have the logs compared. */
    private static final int LEASES_UNTIL_COMPARED = 3;

    private static final Comparator<BrokerGroup> BY_AGE = Comparator.comparingInt(BrokerGroup::masterEpoch)
            .thenComparingInt(group -> group.syncStateSet().epoch())
            .thenComparingInt(group -> -group.formerMembers().size());

    private final List<? extends Broker> brokers;
    private final Map<GroupKey, BrokerGroup> newest = new HashMap<>();
    private final Map<String, Integer> leases = new HashMap<>();
    private final Set<String> haveLost = new HashSet<>();

    public FormerMembersMissNothing(List<? extends Broker> brokers) {
        this.brokers = brokers;
    }

    @Override
    public void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {
        newest.merge(after.key(), after, (known, now) -> BY_AGE.compare(now, known) > 0 ? now : known);
    }

    @Override
    public void onMaster(Broker broker) {
        leases.remove(broker.name());
    }

    @Override
    public void onLease(Broker broker, long sentUs, long grantedMs, long untilUs) {
        leases.merge(broker.name(), 1, Integer::sum);
    }

    @Override
    public void onLogLost(Broker broker, int sizeBefore) {
        haveLost.add(broker.name());
    }

    @Override
    public void onStoreReplaced(Broker broker) {
        haveLost.add(broker.name());
    }

    @Override
    public void afterStep(Broker master, AgentStatus status) {
        BrokerGroup group = newest.get(master.group());
        if (group == null
                || status.state() != AgentState.MASTER
                || status.roleEpoch() != group.masterEpoch()
                || !leases.containsKey(master.name())) {
            return;
        }
        for (Broker other : brokers) {
            if (other.group().equals(group.key())
                    && other.brokerId() > 0
                    && group.formerMembers().contains(new BrokerId(other.brokerId()))) {
                check(master, status, other);
            }
        }
    }

    private void check(Broker master, AgentStatus status, Broker former) {
        if (!master.withholds() && !status.confirmed().members().contains(former.brokerId())) {
            throw new InvariantViolation(
                    getClass(), master.name() + " would confirm a change without " + former.name());
        }
        int last = master.readableEnd() - 1;
        if (leases.getOrDefault(master.name(), 0) >= LEASES_UNTIL_COMPARED
                && last >= master.logBegin()
                && !haveLost.contains(former.name())
                && !former.holds(last, master.messageAt(last))) {
            throw new InvariantViolation(
                    getClass(), master.name() + " serves offset " + last + ", which " + former.name() + " lacks");
        }
    }
}
