package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.LogOrder;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.proto.controller.AgentStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Orders to agents to compare logs now, for operators. An agent gets its order with the answers to its heartbeats,
 * until it reports that it carried the order out. Soft state of the leader: an order that is forgotten or repeated does
 * no harm.
 */
public final class LogComparisonOrders {
    private static final int ORDERS_PER_TERM_BITS = 20;

    private final DecisionLog log;
    private final AgentStatuses agents;
    private final Map<ReplicaKey, LogOrder> wanted = new HashMap<>();
    private long given;

    public LogComparisonOrders(DecisionLog log, AgentStatuses agents) {
        this.log = log;
        this.agents = agents;
    }

    /** Gives an order to this slave, or to all slaves, whose agents compare logs. Returns the orders. */
    public List<LogOrder> order(BrokerGroup group, Optional<BrokerId> only, long newestBytes) {
        List<LogOrder> orders = new ArrayList<>();
        given++;
        for (BrokerId id : group.replicas().keySet()) {
            ReplicaKey key = new ReplicaKey(group.key(), id);
            boolean meant = !group.isMaster(id) && only.map(id::equals).orElse(true);
            if (meant && agents.of(key).filter(AgentStatus::hasLogComparison).isPresent()) {
                LogOrder order = new LogOrder(id, (log.term() << ORDERS_PER_TERM_BITS) + given, newestBytes);
                wanted.put(key, order);
                orders.add(order);
            }
        }
        return orders;
    }

    /** The order for the sender of this heartbeat. */
    public Optional<LogOrder> orderFor(AgentHeartbeat heartbeat) {
        ReplicaKey key = new ReplicaKey(heartbeat.group(), heartbeat.id());
        LogOrder order = wanted.get(key);
        long done = heartbeat.status().getLogComparison().getOrder();
        if (order != null && done >= order.number()) {
            wanted.remove(key);
            return Optional.empty();
        }
        return Optional.ofNullable(order);
    }
}
