package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.state.GroupProblem.Check;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.group.WorkReports;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.UnfitnessReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Lists what the leader finds wrong with a group, and the replicas whose heartbeat or lag exceeds the caller's limits.
 *
 * @param maxAge of a heartbeat, and of the moment when a slave was last caught up
 * @param maxBehind the maximum lag of a slave, in messages
 * @param acceptsReadOnly whether a slave counts as a successor although its {@code brokerPermission} forbids writes
 */
public record GroupCheck(Duration maxAge, long maxBehind, boolean acceptsReadOnly) {
    public static final GroupCheck DEFAULT = new GroupCheck(Duration.ofSeconds(5), 1000, false);

    /** A roll may be the way in which an operator closes a group. */
    public static final GroupCheck OF_ROLL = new GroupCheck(DEFAULT.maxAge, DEFAULT.maxBehind, true);

    /** Returns what is wrong with the group and with the selected replicas. */
    public List<String> troublesOf(GroupStatus group, Predicate<ReplicaStatus> selected) {
        List<String> troubles = new ArrayList<>();
        if (group.getState().equals("new")) {
            troubles.add("the group has not elected its first master yet");
        } else if (!GroupStates.hasLiveMaster(group)) {
            troubles.add("the group has no live master");
        } else if (!group.getAssessment().getAcceptsWrites() && !failsOnlyTheCommand(group)) {
            troubles.add("the group " + GroupReports.withoutName(group, group.getReplicaProblem()));
        }
        if (!group.getTrouble().isEmpty()) {
            troubles.add(group.getTrouble());
        }
        troubles.addAll(troublesOfReplicas(group, selected));
        return troubles;
    }

    /** Whether the leader lets a roll or a rebuild continue beside the group's problem, which still fails {@code group check}. */
    static boolean failsOnlyTheCommand(GroupStatus group) {
        return group.getReplicaProblem().getCheck().equals(Check.FAILS.name());
    }

    /** Returns what is wrong with the selected replicas. */
    public List<String> troublesOfReplicas(GroupStatus group, Predicate<ReplicaStatus> selected) {
        List<String> troubles = new ArrayList<>();
        for (ReplicaStatus replica : group.getReplicasList()) {
            String trouble = troubleOf(group, replica);
            if (selected.test(replica) && !trouble.isEmpty()) {
                troubles.add(WorkReports.catchUp(replica).orElse("replica " + replica.getBrokerId() + " " + trouble));
            }
        }
        return troubles;
    }

    /** Whether the replica is a sound slave that would reject sends as master, unlike another member. */
    public static boolean isReadOnlySlave(ReplicaStatus replica) {
        return Unfitness.Code.READ_ONLY.isCodeOf(UnfitnessReader.read(replica));
    }

    /** The first thing that is wrong with it: the others follow from that, as a rule. */
    private String troubleOf(GroupStatus group, ReplicaStatus replica) {
        if (replica.getSilentMs() < 0) {
            return "has not sent a heartbeat";
        } else if (!replica.getAlive() || replica.getSilentMs() > maxAge.toMillis()) {
            return "sent its last heartbeat "
                    + Cell.duration(replica.getSilentMs()).shown() + " ago"
                    + (replica.hasDown() ? " (" + replica.getDown().getText() + ")" : "");
        } else if (replica.getBrokerId() == group.getMaster() || group.getMaster() == 0) {
            return "";
        }
        SlaveLag lag = replica.getLag();
        if (lag.getAheadBytes() > 0) {
            return "has diverged from its master: its commit log is longer by "
                    + Cell.bytes(lag.getAheadBytes()).shown();
        } else if (lag.getSource() == LagSource.NOT_CONNECTED) {
            return "is not connected to its master";
        } else if (!lag.hasBytes()) {
            return "has an unknown lag";
        } else if (lag.getMessages() > maxBehind) {
            return "lags by " + Plural.count(lag.getMessages(), "message");
        } else if (lag.getMs() > maxAge.toMillis()) {
            return "was last caught up " + Cell.duration(lag.getMs()).shown() + " ago, and lags by "
                    + Cell.bytes(lag.getBytes()).shown();
        }
        boolean inPlace = replica.getLearner() || group.getSyncStateSetList().contains(replica.getBrokerId());
        if (!inPlace) {
            return "is not in the SyncStateSet, so it cannot take over";
        }
        boolean unfit = GroupReports.has(group, Reason.NO_OTHER_IN_SYNC)
                && !replica.getLearner()
                && !(acceptsReadOnly && group.getReplicasList().stream().anyMatch(GroupCheck::isReadOnlySlave));
        return unfit ? "is unfit to take over, and no other slave is fit; see mqctl group describe" : "";
    }
}
