package io.mqcontroller.mqctl.group;

import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.ReplicaDetails;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the new master for commands that were given none. The leader validates the choice like an operator's. */
final class Successors {
    private static final Set<String> UNCLEAN = Set.of("NOT_IN_SET", "LOG_LOST");

    private Successors() {}

    /** Whether only an unclean election can make this replica master. */
    static boolean isUnclean(ReplicaDetails replica) {
        return UNCLEAN.contains(replica.getNotElectableReason().getCode());
    }

    /** The slaves, best first. The target of a switchover catches up in any case, so its priority counts before its lag. */
    static List<ReplicaDetails> forSwitchover(GroupDetails group) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getBrokerId() != group.getMaster())
                .sorted(Comparator.comparing(ReplicaDetails::getLacksBacklog)
                        .thenComparing(replica -> !replica.getAgent())
                        .thenComparingInt(ReplicaDetails::getPriority)
                        .thenComparingLong(ReplicaDetails::getLagBytes)
                        .thenComparingLong(ReplicaDetails::getBrokerId))
                .toList();
    }

    /** The live replica that loses least: a clean candidate if there is one, and then the newest and longest commit log. */
    static Optional<ReplicaDetails> forUncleanElection(GroupDetails group) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getAlive() && !replica.getLearner())
                .filter(replica -> replica.getNotElectable().isEmpty() || isUnclean(replica))
                .min(Comparator.comparing(Successors::isUnclean)
                        .thenComparing(replica -> Math.max(0, replica.getLastEpoch()), Comparator.reverseOrder())
                        .thenComparing(ReplicaDetails::getMaxOffset, Comparator.reverseOrder())
                        .thenComparing(ReplicaDetails::getDrained)
                        .thenComparingInt(ReplicaDetails::getPriority)
                        .thenComparingLong(ReplicaDetails::getBrokerId));
    }
}
