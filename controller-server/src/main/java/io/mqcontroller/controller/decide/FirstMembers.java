package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Decides the SyncStateSet with which a new master begins. Under all-ack the old master's slaves have every acknowledged message, so the
 * healthy ones stay, and the first write waits for no join. In every other case the winner begins alone.
 */
@NullMarked
final class FirstMembers {

    private FirstMembers() {}

    static List<BrokerId> of(BrokerGroup before, LivenessView live, ElectionPolicy.Choice choice) {
        // Under a weaker rule a slave may lag, and the winner may be bound by a promise that the slave has not given.
        boolean slavesAreInSync = before.weakestAckRule() == AckRule.ALL_IN_SYNC
                && before.master().isPresent()
                && before.promotion().isEmpty();
        List<BrokerId> healthy = new ArrayList<>();
        for (Replica replica : before.replicas().values()) {
            if (before.syncStateSet().contains(replica.id())
                    && !before.isMaster(replica.id())
                    && isHealthy(replica, live.of(replica.id()))) {
                healthy.add(replica.id());
            }
        }
        return slavesAreInSync && !choice.unclean() && healthy.contains(choice.winner())
                ? healthy
                : List.of(choice.winner());
    }

    private static boolean isHealthy(Replica slave, ReplicaReport report) {
        // This flag is false after a restart, and also while the controllers record no restarts.
        return slave.mark().awaitsLease()
                && report.candidacy().keepsMembers()
                && report.alive()
                && !report.overdue()
                && report.fitness() == Fitness.FIT;
    }
}
