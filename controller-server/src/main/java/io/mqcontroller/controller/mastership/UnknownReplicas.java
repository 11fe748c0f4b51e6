package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.RegisterBroker;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adopts replicas whose ids these controllers did not assign, as after a loss of their data. */
final class UnknownReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownReplicas.class);

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final ControllerObserver observer;

    UnknownReplicas(LoopClock clock, DecisionLog log, ReplicaLiveness liveness, ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.observer = observer;
    }

    /**
     * Adopts live replicas with unknown ids by their heartbeats, after the controllers lost their data: a broker that
     * asks only after its group was created again gets a role, and never registers.
     */
    BrokerGroup adoptHeard(BrokerGroup group) {
        BrokerGroup whole = group;
        if (isAdopted(group)) {
            for (Map.Entry<BrokerId, ReplicaReport> heard :
                    liveness.view(group.key(), clock.nowMs()).reports().entrySet()) {
                if (heard.getValue().alive() && !whole.has(heard.getKey())) {
                    whole = adopt(whole, heard.getKey());
                }
            }
        }
        return whole;
    }

    private BrokerGroup adopt(BrokerGroup group, BrokerId id) {
        String address = liveness.addressOf(new ReplicaKey(group.key(), id));
        Decision<RegisterBroker.Registered> decision =
                RegisterBroker.decide(log.speculative(), group.key(), id, address, false);
        if (!(decision instanceof Decision.Accepted<RegisterBroker.Registered> accepted)) {
            return group;
        }
        log.append(accepted.records());
        observer.onReplicaAdopted(group.key(), id);
        LOG.atWarn()
                .addKeyValue("group", group.key())
                .addKeyValue("broker", id)
                .addKeyValue("address", address)
                .addKeyValue("cause", "heartbeat")
                .log("event=replica_adopted");
        return accepted.result().group();
    }

    /** Whether the group has only one replica, which got its id here, so that no other can hold data. */
    boolean isAlone(BrokerGroup group) {
        long others = liveness.view(group.key(), clock.nowMs()).reports().entrySet().stream()
                .filter(e -> e.getValue().alive() && !group.has(e.getKey()))
                .count();
        return group.replicas().size() == 1 && others == 0 && !isAdopted(group);
    }

    static boolean isAdopted(BrokerGroup group) {
        return group.replicas().values().stream()
                .anyMatch(replica -> replica.registerCheckCode().isEmpty());
    }
}
