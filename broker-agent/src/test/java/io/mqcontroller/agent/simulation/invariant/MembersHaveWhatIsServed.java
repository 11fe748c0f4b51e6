package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Checks that every member of the SyncStateSet has a new master's whole log when that master begins to serve consumers. */
@NullMarked
public final class MembersHaveWhatIsServed implements Invariant {

    private final List<? extends Broker> brokers;
    private final Map<GroupKey, Integer> newestEpochs = new HashMap<>();
    private final Set<String> starting = new HashSet<>();
    private final Set<String> haveLost = new HashSet<>();

    public MembersHaveWhatIsServed(List<? extends Broker> brokers) {
        this.brokers = brokers;
    }

    @Override
    public void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {
        newestEpochs.merge(after.key(), after.masterEpoch(), Math::max);
    }

    @Override
    public void onMaster(Broker broker) {
        starting.add(broker.name());
    }

    @Override
    public void onLogLost(Broker broker, int sizeBefore) {
        haveLost.add(broker.name());
    }

    @Override
    public void afterStep(Broker master, AgentStatus status) {
        if (status.state() != AgentState.MASTER || status.awaitsMembers() || !starting.remove(master.name())) {
            return;
        }
        int last = master.logSize() - 1;
        if (last < master.logBegin() || status.roleEpoch() < newestEpochs.getOrDefault(master.group(), 0)) {
            return;
        }
        for (Broker member : brokers) {
            if (member.group().equals(master.group())
                    && status.confirmed().members().contains(member.brokerId())
                    && !haveLost.contains(member.name())
                    && !member.holds(last, master.messageAt(last))) {
                throw new InvariantViolation(
                        getClass(), master.name() + " serves offset " + last + ", which " + member.name() + " lacks");
            }
        }
    }
}
