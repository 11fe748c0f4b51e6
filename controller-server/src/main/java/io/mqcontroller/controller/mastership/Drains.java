package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Carries out drains: it transfers the leadership of a drained controller, and switches over from drained masters, one after the other.
 * Only the flags are replicated, so each new leader continues until nothing that is drained has a role that another could take.
 */
public final class Drains implements LeaderTask {
    private static final long LOOK_MS = 500;

    /** With the default timeouts, Raft has given up a transfer by then. */
    private static final long TRANSFER_MS = 2_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final SwitchOvers switchOvers;
    private final GroupAssessor assessor;
    private final LeaderDrain leader;

    /** The groups with drained replicas, each with its {@link #lastFailure}. */
    private final SortedMap<GroupKey, String> failures = new TreeMap<>();

    private GroupKey lastTried = new GroupKey("", "");
    private long dueMs = Long.MIN_VALUE;

    public Drains(
            LoopClock clock, DecisionLog log, SwitchOvers switchOvers, GroupAssessor assessor, LeaderDrain leader) {
        this.clock = clock;
        this.log = log;
        this.switchOvers = switchOvers;
        this.assessor = assessor;
        this.leader = leader;
    }

    @Override
    public String name() {
        return "switch-overs";
    }

    @Override
    public void onLeading(long term) {
        leader.onLeading();
        failures.clear();
        log.committed().metadata().groups().forEach((key, group) -> noteGroup(group));
    }

    @Override
    public void onFollowing() {
        failures.clear();
    }

    /** Notes that the begin or end of a drain in this group is committed. */
    public void onChanged(GroupKey key) {
        log.committed().metadata().group(key).ifPresent(this::noteGroup);
        dueMs = clock.nowMs();
    }

    private void noteGroup(BrokerGroup group) {
        if (group.replicas().values().stream().anyMatch(Replica::drained)) {
            failures.putIfAbsent(group.key(), "");
        } else {
            failures.remove(group.key());
        }
    }

    /** Notes that the begin or end of a server's drain is committed. */
    public void onServerChanged() {
        leader.onChanged();
        dueMs = clock.nowMs();
    }

    LeaderDrain leader() {
        return leader;
    }

    /** Whether the replica is master, or may still get the role back because its successor does not accept writes yet. */
    boolean isMaster(BrokerGroup group, BrokerId id) {
        return group.isMaster(id) || switchOvers.isLeaving(group.key(), id);
    }

    /** Why the last switchover from the group's drained master has failed, or "". */
    String lastFailure(GroupKey group) {
        return failures.getOrDefault(group, "");
    }

    private boolean hasWork() {
        return !failures.isEmpty() || leader.hasDrains();
    }

    @Override
    public long dueMs() {
        return hasWork() ? dueMs : Long.MAX_VALUE;
    }

    /** Begins the next transfer or switchover, unless a switchover is under way. */
    @Override
    public void advance() {
        if (!hasWork() || clock.nowMs() < dueMs) {
            return;
        }
        dueMs = clock.nowMs() + LOOK_MS;
        leader.forgetRemovedMembers();
        if (!switchOvers.isIdle()) {
            return;
        }
        // A change of the leader would interrupt a switchover, so the two never overlap.
        if (leader.maybeTransfer()) {
            dueMs = clock.nowMs() + TRANSFER_MS;
            return;
        }
        List<GroupKey> inTurn = new ArrayList<>(failures.tailMap(lastTried).keySet());
        inTurn.remove(lastTried);
        inTurn.addAll(failures.headMap(lastTried).keySet());
        if (failures.containsKey(lastTried)) {
            inTurn.add(lastTried);
        }
        for (GroupKey key : inTurn) {
            Optional<BrokerGroup> group = log.group(key);
            if (group.isEmpty()) {
                failures.remove(key);
            } else if (group.get().masterReplica().map(Replica::drained).orElse(false) && begin(group.get())) {
                lastTried = key;
                return;
            }
        }
    }

    private boolean begin(BrokerGroup group) {
        GroupAssessment assessment = assessor.assess(group);
        Optional<BrokerId> heir =
                assessment.successors(GroupAssessment.Options.DEFAULT).stream().findFirst();
        failures.put(group.key(), "");
        if (heir.isEmpty()) {
            return false;
        }
        switchOvers.order(group, SwitchOver.byDefault(group.key(), heir.get()), reply -> {
            if (reply instanceof Reply.Refused<ControllerService.Elected> refused) {
                failures.replace(group.key(), refused.message());
            }
        });
        return true;
    }

    /** @param stays whether a replica is outside the drain */
    static String whyNoSuccessor(GroupAssessment assessment, Predicate<BrokerId> stays) {
        if (!assessment.masterHandsOver()) {
            return "NEEDS_AGENT: the master has no agent, so a switchover may lose messages; switch over"
                    + " manually with --may-lose";
        }
        BrokerGroup group = assessment.group();
        List<String> reasons = group.replicas().keySet().stream()
                .filter(stays)
                .flatMap(id -> assessment.whyNoSwitchover(id, GroupAssessment.Options.DEFAULT).stream())
                .toList();
        return reasons.isEmpty() ? "NO_OTHER: the group has no replica outside this drain" : String.join("; ", reasons);
    }
}
