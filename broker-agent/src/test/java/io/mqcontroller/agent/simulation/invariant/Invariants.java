package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.SyncStateSet;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** All invariants, checked in turn. */
public final class Invariants {
    private final List<? extends Broker> brokers;
    private final List<Invariant> all;
    private final SortedSet<GroupKey> acknowledging = new TreeSet<>();
    private boolean healed;

    /**
     * @param driftPpm clocks run at most so much faster or slower than true time
     * @param unclean whether replicas outside the SyncStateSet may be elected
     * @param without rules that are left out, so that a test can show that another rule finds the same bug
     */
    public Invariants(
            List<? extends Broker> brokers, long driftPpm, boolean unclean, Set<Class<? extends Invariant>> without) {
        this.brokers = brokers;
        List<Invariant> rules = new ArrayList<>(List.of(
                new OneMasterPerEpoch(),
                new EpochsRise(),
                new EpochsDoNotSpin(),
                new HealthyReplicasStayAlive(),
                new MasterWasInSet(),
                new LearnerStaysOut(brokers),
                new RoleOnlyAfterSwitch(),
                new SameEpochSameSet(),
                new OnlyTheNewestAcknowledges(),
                new AcknowledgedNeverLost(brokers, unclean),
                new LeaseWithinItsGrant(driftPpm),
                new SwitchOverLosesNothing(brokers),
                new OldLogSurvives(),
                new QueueOffsetsSurvive(),
                new ConfirmedChangeSurvives(brokers, unclean),
                new OffsetsFollowTheLog(),
                new SuccessorHasTheOffsets(),
                new TruncatedIsSaved(),
                new LogsAreAlike(),
                new EpochsAreAlike()));
        rules.removeIf(rule -> without.contains(rule.getClass()));
        all = rules;
    }

    /** Checks a further rule from now on: one that depends on the plan, or holds only under a script's faults. */
    public void add(Invariant rule) {
        all.add(rule);
    }

    private void each(Consumer<Invariant> asked) {
        all.forEach(asked);
    }

    /** A controller has replayed committed records. */
    public void onReplayed(String controller, int life, ClusterMetadata before, ClusterMetadata after) {
        after.groups().forEach((key, group) -> {
            Optional<BrokerGroup> was = before.group(key);
            if (was.isEmpty() || was.get() != group) {
                each(rule -> rule.onReplayed(controller + " in its life " + life, was, group));
            }
        });
    }

    public void onElected(GroupKey group, ElectionReason reason) {
        each(rule -> rule.onElected(group, reason));
    }

    public void onMaster(Broker broker) {
        each(rule -> rule.onMaster(broker));
    }

    public void afterStep(Broker broker, AgentStatus status) {
        for (Invariant rule : all) {
            rule.afterStep(broker, status);
        }
    }

    public void onPromotionBegun(Broker broker) {
        each(rule -> rule.onPromotionBegun(broker));
    }

    public void onReport(Broker broker, BrokerReport report, long ownMs) {
        each(rule -> rule.onReport(broker, report, ownMs));
    }

    public void onWrite(Broker broker, long message) {
        each(rule -> rule.onWrite(broker, message));
    }

    public void onWritesHeld(Broker broker) {
        each(rule -> rule.onWritesHeld(broker));
    }

    public void onSetAsked(Broker broker, SortedSet<Long> set) {
        each(rule -> rule.onSetAsked(broker, set));
    }

    public void onSetConfirmed(Broker broker, int masterEpoch, SyncStateSet set) {
        each(rule -> rule.onSetConfirmed(broker, masterEpoch, set));
    }

    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        if (healed) {
            acknowledging.add(broker.group());
        }
        for (Invariant invariant : all) {
            invariant.onAcknowledged(broker, offset, message, rule, acking);
        }
    }

    public void onLease(Broker broker, long sentUs, long grantedMs, long untilUs) {
        each(rule -> rule.onLease(broker, sentUs, grantedMs, untilUs));
    }

    public void onSuccessorNamed(Broker broker, int masterEpoch, long successor) {
        each(rule -> rule.onSuccessorNamed(broker, masterEpoch, successor));
    }

    public void onHandedOver(Broker broker, int masterEpoch, long to) {
        each(rule -> rule.onHandedOver(broker, masterEpoch, to));
    }

    public void onPromotionFailed(Broker broker, int life, int masterEpoch, long nowMs) {
        each(rule -> rule.onPromotionFailed(broker, life, masterEpoch, nowMs));
    }

    public void onLogLost(Broker broker, int sizeBefore) {
        each(rule -> rule.onLogLost(broker, sizeBefore));
    }

    public void onStoreReplaced(Broker broker) {
        each(rule -> rule.onStoreReplaced(broker));
    }

    public void onTopicDeleted(Broker broker) {
        each(rule -> rule.onTopicDeleted(broker));
    }

    public void onStartWithoutAgent(Broker broker) {
        each(rule -> rule.onStartWithoutAgent(broker));
    }

    public void onTableChanged(Broker master, String key) {
        each(rule -> rule.onTableChanged(master, key));
    }

    public void onChangeConfirmed(Broker master, int masterEpoch, String key, boolean exists) {
        each(rule -> rule.onChangeConfirmed(master, masterEpoch, key, exists));
    }

    public void onOffsetTaken(Broker slave, long offset) {
        each(rule -> rule.onOffsetTaken(slave, offset));
    }

    public void onProgressTaken(Broker slave, int offset, long message) {
        each(rule -> rule.onProgressTaken(slave, offset, message));
    }

    public void onOffsetHandedOver(Broker successor, long offset) {
        each(rule -> rule.onOffsetHandedOver(successor, offset));
    }

    public void beforeCut(Broker broker, int keep) {
        each(rule -> rule.beforeCut(broker, keep));
    }

    public void onCut(Broker broker, int sizeBefore) {
        each(rule -> rule.onCut(broker, sizeBefore));
    }

    public void onEpochMistaken(Broker broker) {
        each(rule -> rule.onEpochMistaken(broker));
    }

    public void onBrokersHealthy() {
        each(Invariant::onBrokersHealthy);
    }

    public void onConsideredDead(String leader, Broker broker) {
        each(rule -> rule.onConsideredDead(leader, broker));
    }

    public void onHealed() {
        healed = true;
    }

    public boolean hasAcknowledgedSinceHealed(GroupKey group) {
        return acknowledging.contains(group);
    }

    public void atEnd() {
        each(rule -> rule.atEnd(brokers));
    }
}
