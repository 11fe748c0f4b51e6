package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.decide.SurvivalRules.Damage;
import io.mqcontroller.controller.decide.SurvivalRules.Outage;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Outlook;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.Survival.Obstacle;
import io.mqcontroller.controller.state.Survival.Verdict;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.proto.controller.StopFinding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides one group's part of the {@link StopRule}. A planned stop differs from the failure that the {@link SurvivalRules} describe: the
 * master switches over first, the stores stay intact, and the controllers' majority is checked once for all groups.
 */
@NullMarked
public final class GroupStopRule {
    /** The answer for a group about which the leader knows too little. */
    public static final StopAnswer UNKNOWN = StopAnswer.newBuilder()
            .setVerdict(Verdict.UNKNOWN.name())
            .addObstacles(finding(StopReason.LIVENESS_UNKNOWN))
            .build();

    private static final StopAnswer YES =
            StopAnswer.newBuilder().setVerdict(Verdict.YES.name()).build();

    private final GroupAssessment assessment;
    private final BrokerGroup group;
    private final SurvivalRules rules;

    public GroupStopRule(GroupAssessment now) {
        group = now.group();
        // A pause of the elections holds up no switchover.
        assessment = new GroupAssessment(group, now.live(), now.agents(), now.policy(), false, now.switchingTo());
        rules = new SurvivalRules(assessment, this::settingsOf, Quorum.NONE);
    }

    /** The answer names neither the group nor addresses, so that similar groups share it. {@link StopRule} adds them. */
    public StopAnswer without(Predicate<Replica> stopping) {
        if (group.replicas().values().stream().noneMatch(this::isAlive)) {
            return YES;
        } else if (group.replicas().values().stream().anyMatch(this::isPresumedAlive)) {
            return UNKNOWN;
        }
        List<BrokerId> gone = those(stopping.or(Replica::drained));
        Outlook writes = writes(gone);
        if (those(stopping).stream().noneMatch(rules.nonLearners()::contains)) {
            // A learner counts only for inSyncReplicas.
            return answer(Outlook.YES, only(writes, Obstacle.TOO_FEW_COPIES)).build();
        }
        StopAnswer.Builder answer = answer(messages(gone), writes);
        if (writes.obstacles().contains(Obstacle.NOT_REPORTED)) {
            answer.addWarnings(finding(StopReason.SETTINGS_UNKNOWN));
        }
        if (group.masterReplica().filter(stopping).isPresent() && !hasAgentAsMaster()) {
            answer.addWarnings(finding(StopReason.MASTER_WITHOUT_AGENT));
        }
        // Most groups share this object, also if they share nothing else.
        return answer.getObstaclesCount() + answer.getWarningsCount() == 0 ? YES : answer.build();
    }

    private Outlook writes(List<BrokerId> gone) {
        // A group that an operator has closed for writes is judged as if it were open, because its consumers need the
        // same replicas.
        if (!assessment.isMasterEstablished()) {
            return Outlook.of(
                    assessment.switchingTo().isPresent() ? Obstacle.SWITCHOVER_UNDER_WAY : Obstacle.NO_WRITES_NOW);
        }
        Outlook found = rules.writesWithMajority(gone);
        return found.andIf(found.isYes() && minimumMayRiseTooFar(gone), Obstacle.MINIMUM_MAY_RISE);
    }

    /** A third replica that catches up between the drain and the stop raises an unset minimum, even if it is drained itself. */
    private boolean minimumMayRiseTooFar(List<BrokerId> gone) {
        List<BrokerId> running =
                rules.nonLearners().stream().filter(assessment.live()::isAlive).toList();
        List<BrokerId> left = running.stream().filter(id -> !gone.contains(id)).toList();
        return running.size() > 2
                && left.size() == 1
                && settingsOf(left.getFirst())
                        .filter(DurabilitySettings::getMinimumFollowsGroup)
                        .isPresent();
    }

    /** A switchover waits until its target has every message, so only the choice of the next master can lose any. */
    private Outlook messages(List<BrokerId> gone) {
        if (group.master().filter(gone::contains).isEmpty() || !assessment.isMasterEstablished()) {
            return Outlook.YES;
        }
        Outlook afterFailure = rules.messages(new Outage(gone, Damage.STOPPED, Quorum.Hit.NONE));
        return only(afterFailure, Obstacle.BACKLOG_MISSING).and(only(afterFailure, Obstacle.UNCLEAN_ELECTIONS));
    }

    /** An unmodified broker never reports its settings, so that doubt would block every drain of its group forever. */
    private static StopAnswer.Builder answer(Outlook messages, Outlook anyWrites) {
        Outlook writes = new Outlook(anyWrites.obstacles().stream()
                .filter(obstacle -> obstacle != Obstacle.NOT_REPORTED)
                .toList());
        StopAnswer.Builder answer = StopAnswer.newBuilder()
                .setVerdict(messages.and(writes).verdict().name());
        if (!writes.isYes()) {
            answer.addObstacles(finding(
                    writes.verdict() == Verdict.NO ? StopReason.WRITES_STOP : StopReason.WRITES_IN_DOUBT, writes));
        }
        return messages.isYes() ? answer : answer.addObstacles(finding(StopReason.MESSAGES_AT_RISK, messages));
    }

    private static Outlook only(Outlook outlook, Obstacle obstacle) {
        return Outlook.YES.andIf(outlook.obstacles().contains(obstacle), obstacle);
    }

    private static StopFinding.Builder finding(StopReason reason) {
        return StopFinding.newBuilder().setCode(reason.name());
    }

    private static StopFinding.Builder finding(StopReason reason, Outlook causes) {
        return finding(reason)
                .setText(causes.text())
                .addAllCauses(causes.obstacles().stream().map(Enum::name).toList());
    }

    private boolean isAlive(Replica replica) {
        return assessment.live().isAlive(replica.id());
    }

    /** A new leader presumes that a replica is alive until its first heartbeat, or until its timeout. */
    private boolean isPresumedAlive(Replica replica) {
        return isAlive(replica)
                && (assessment.live().of(replica.id()).silentMs() < 0
                        || (replica.agent() && settingsOf(replica.id()).isEmpty()));
    }

    private boolean hasAgentAsMaster() {
        return group.masterReplica().filter(Replica::agent).isPresent();
    }

    private Optional<DurabilitySettings> settingsOf(BrokerId id) {
        var status = assessment.agents().apply(id).status();
        return status.hasDurability() ? Optional.of(status.getDurability()) : Optional.empty();
    }

    private List<BrokerId> those(Predicate<Replica> wanted) {
        return group.replicas().values().stream()
                .filter(wanted)
                .map(Replica::id)
                .toList();
    }
}
