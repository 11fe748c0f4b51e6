package io.mqcontroller.controller.history;

import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Remembers why elections that are not committed yet are needed: since when, and on which state they are decided. */
public final class ElectionCauses {
    private record Cause(long sinceMs, OptionalLong detectionMs, BrokerGroup group, LivenessView live) {}

    private record Election(GroupKey group, int masterEpoch) {}

    private final HistorySink history;
    private final FailedSends failedSends;
    private final Map<GroupKey, Cause> open = new HashMap<>();
    private final Map<Election, Cause> uncommitted = new HashMap<>();

    public ElectionCauses(HistorySink history) {
        this.history = history;
        failedSends = new FailedSends(history);
    }

    public FailedSends failedSends() {
        return failedSends;
    }

    /** The group needs another master, whether one is found or not. */
    public void needed(BrokerGroup group, LivenessView live, long nowMs) {
        Cause before = open.get(group.key());
        open.put(
                group.key(),
                before == null
                        ? new Cause(nowMs, detectionMs(group, live), group, live)
                        : new Cause(before.sinceMs(), before.detectionMs(), group, live));
    }

    /** The time of the master's failure is known, so the detection counts from it instead of from the last heartbeat. */
    public void masterFailed(BrokerGroup group, LivenessView live, long failedAtMs, long nowMs) {
        Cause before = open.get(group.key());
        long sinceMs = before == null ? nowMs : before.sinceMs();
        open.put(group.key(), new Cause(sinceMs, OptionalLong.of(Math.max(0, sinceMs - failedAtMs)), group, live));
    }

    private static OptionalLong detectionMs(BrokerGroup group, LivenessView live) {
        return group.master().map(live::of).filter(master -> !master.alive() && master.silentMs() >= 0).stream()
                .mapToLong(ReplicaReport::silentMs)
                .findFirst();
    }

    /** The group needs no other master any more. */
    public void notNeeded(GroupKey group) {
        open.remove(group);
    }

    /** Keeps the inputs of an election, which heartbeats before its commit must not change. One without a winner leaves the need. */
    public void decided(MetadataRecord.MasterChanged change) {
        Cause cause = change.master().isPresent() ? open.remove(change.group()) : open.get(change.group());
        if (cause != null) {
            uncommitted.put(new Election(change.group(), change.masterEpoch()), cause);
        }
    }

    /** Returns what led to an election that is committed now. */
    public HistoryEvent.Decided committed(GroupKey group, int masterEpoch, long nowMs) {
        Cause cause = uncommitted.remove(new Election(group, masterEpoch));
        return cause == null
                ? new HistoryEvent.Decided(List.of(), OptionalLong.empty())
                : new HistoryEvent.Decided(
                        EligibilityReport.inputs(cause.group(), cause.live()),
                        OptionalLong.of(nowMs - cause.sinceMs()),
                        cause.detectionMs(),
                        OptionalLong.empty(),
                        0);
    }

    /** Adds the pause in writes to the event of the group's newest election. */
    public void writesResumed(BrokerGroup group, long pausedMs) {
        history.writesResumed(group.key(), group.masterEpoch(), pausedMs);
    }

    /** Forgets everything, when this member stops leading. */
    public void clear() {
        open.clear();
        uncommitted.clear();
    }
}
