package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.liveness.ForeignLogs;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.LogDifference;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.Explanation.Why;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import java.util.List;
import java.util.OptionalLong;

/** Finds contradictions between the log that a replica reports and its master's, which keep it out of the SyncStateSet. */
public final class LogContradictions {
    /** Instructions by which a replica without an agent copies its whole log anew. */
    private static final String START_AFRESH = "rebuild it and keep its old store, see the runbook rebuild-replica";

    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final ForeignLogs foreign = new ForeignLogs();

    public LogContradictions(DecisionLog log, ReplicaLiveness liveness) {
        this.log = log;
        this.liveness = liveness;
    }

    /** @param first whether it is the replica's first heartbeat since it started, or was silent */
    void heard(HeartbeatReport report, boolean first) {
        if (foreign.concerns(report, first)) {
            log.group(report.group())
                    .filter(BrokerGroup::everElected)
                    .filter(group -> !group.syncStateSet().contains(report.id()))
                    .ifPresent(group -> {
                        foreign.hear(
                                report,
                                first,
                                group.master()
                                        .map(master -> liveness.maxOffsetOf(group.key(), master))
                                        .orElse(-1L));
                        record(group, report.id());
                    });
        }
    }

    /** Records a change, so that the next leader knows it, even after a restart of all controllers. */
    private void record(BrokerGroup group, BrokerId id) {
        OptionalLong at = foreign.partedAt(new ReplicaKey(group.key(), id));
        boolean news = group.has(id) && !group.replicas().get(id).partedAt().equals(at);
        if (news && log.isLeading() && !log.isBroken()) {
            log.append(List.of(new MetadataRecord.ReplicaLogParted(group.key(), id, at)));
        }
    }

    public void onParted(MetadataRecord.ReplicaLogParted parted) {
        foreign.recorded(new ReplicaKey(parted.group(), parted.id()), parted.at());
    }

    /** Takes the known foreign logs from a state that was restored from a snapshot. */
    public void restore(ClusterMetadata state) {
        state.groups()
                .forEach((key, group) -> group.replicas()
                        .forEach((id, replica) -> foreign.recorded(new ReplicaKey(key, id), replica.partedAt())));
    }

    /** @param first whether the group had no master before */
    public void onMasterChanged(MetadataRecord.MasterChanged changed, boolean first) {
        if (changed.master().isPresent()) {
            BrokerId master = changed.master().get();
            foreign.onMaster(new ReplicaKey(changed.group(), master));
            if (first) {
                foreign.onFirstElection(changed.group(), liveness.maxOffsetOf(changed.group(), master));
            }
        }
    }

    public void forget(ReplicaKey key) {
        foreign.forget(key);
    }

    public void forget(GroupKey group) {
        foreign.forget(group);
    }

    /** Whether the replica must not join even if its reports look like the master's now: that may be chance. */
    boolean isForeign(BrokerGroup group, BrokerId id) {
        return foreign.partedAt(new ReplicaKey(group.key(), id)).isPresent();
    }

    /** Why the replica must not join the SyncStateSet, if there is a reason. */
    Explanation contradiction(BrokerGroup group, BrokerId id) {
        OptionalLong partedAt = foreign.partedAt(new ReplicaKey(group.key(), id));
        if (partedAt.isPresent()) {
            return Explanation.of(
                    Why.OTHER_MESSAGES,
                    "it has messages from before controller mode that the master does not have, from offset "
                            + partedAt.getAsLong() + " of its commit log; save the messages that you need, then "
                            + START_AFRESH,
                    "offset",
                    partedAt.getAsLong());
        }
        LogDifference difference = group.master()
                .map(master -> liveness.compareLogs(group.key(), id, master))
                .orElse(LogDifference.NONE);
        long bytes = difference.bytes();
        return switch (difference.kind()) {
            case NONE -> Explanation.NONE;
            case EMPTY ->
                Explanation.of(
                        Why.LOG_EMPTY,
                        "its log is empty, and the master's has " + bytes
                                + " bytes; it joins when it has replicated them",
                        "bytes",
                        bytes);
            case FAR_BEHIND ->
                Explanation.of(
                        Why.LOG_BEHIND,
                        "it lacks the last " + bytes
                                + " bytes of the master's log; it joins when it has replicated them",
                        "bytes",
                        bytes);
            case AHEAD ->
                Explanation.of(
                        Why.LOG_LONGER,
                        "its log is " + bytes
                                + " bytes longer than the master's, so it has messages that the master does not have; if"
                                + " RocketMQ does not truncate them within a minute, " + START_AFRESH,
                        "bytes",
                        bytes);
        };
    }

    /** Why the replica is not in the SyncStateSet, as far as its reports tell, if it is not. */
    public Explanation whyNotInSync(BrokerGroup group, BrokerId id) {
        if (group.master().isEmpty() || group.syncStateSet().contains(id)) {
            return Explanation.NONE;
        }
        Explanation contradiction = contradiction(group, id);
        return contradiction.isEmpty() ? whyNeverCopied(group, id) : contradiction;
    }

    /** RocketMQ copies no messages from before a group's first epoch to a replica that has a part of them. */
    private Explanation whyNeverCopied(BrokerGroup group, BrokerId id) {
        long end = liveness.maxOffsetOf(group.key(), id);
        boolean hasEpochs = liveness.epochOf(group.key(), id) >= 0;
        OptionalLong beginning = foreign.beginningOf(group.key());
        if (hasEpochs || end <= 0 || beginning.isEmpty() || end >= beginning.getAsLong()) {
            return Explanation.NONE;
        }
        long bytes = beginning.getAsLong() - end;
        return Explanation.of(
                Why.LOG_NOT_COPIED,
                "its log from before controller mode lacks the last " + bytes
                        + " bytes, which RocketMQ cannot replicate to it; if it does not join within a minute, "
                        + START_AFRESH,
                "bytes",
                bytes);
    }
}
