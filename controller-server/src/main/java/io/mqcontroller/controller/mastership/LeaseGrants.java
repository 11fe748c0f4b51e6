package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.LeaseRefusal;
import io.mqcontroller.controller.decide.OpenPromotion;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Promotion;
import io.mqcontroller.controller.state.Unfitness;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Grants masters their leases: decides at each heartbeat of an agent whether its broker may go on taking writes. */
public final class LeaseGrants {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseGrants.class);

    private final LoopClock clock;
    private final DecisionLog log;
    private final Elections elections;
    private final MasterLeases leases;
    private final ControllerObserver observer;

    public LeaseGrants(
            LoopClock clock, DecisionLog log, Elections elections, MasterLeases leases, ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.elections = elections;
        this.leases = leases;
        this.observer = observer;
    }

    /** A resignation counts only for the epoch that it names: under a later one the sender may be taking writes again. */
    public void noteResignation(AgentHeartbeat heartbeat, BrokerGroup group) {
        if (heartbeat.resigns()
                && group.isMaster(heartbeat.id())
                && heartbeat.roleEpoch() == group.masterEpoch()
                && !leases.table().isGivenBack(group)) {
            leases.table().giveBack(group);
            if (heartbeat.handOver().pausedMs() > 0) {
                elections.onWritesEnded(
                        group, clock.nowMs() - heartbeat.handOver().pausedMs());
            }
            heartbeat
                    .handOver()
                    .to()
                    .ifPresent(heir -> elections.softState(group.key()).handsOver(group, heir));
            heartbeat
                    .handOver()
                    .successor()
                    .ifPresent(successor -> elections.softState(group.key()).stopsFor(group, successor));
            elections.mayBeNeeded(group.key());
            observer.onLeaseGivenBack(group.key());
            LOG.atInfo()
                    .addKeyValue("group", group.key())
                    .addKeyValue("broker", heartbeat.id())
                    .addKeyValue("masterEpoch", group.masterEpoch())
                    .addKeyValue(
                            "to",
                            heartbeat
                                    .handOver()
                                    .to()
                                    .or(heartbeat.handOver()::successor)
                                    .map(BrokerId::toString)
                                    .orElse("anybody"))
                    .addKeyValue("reason", quoted(Unfitness.textOf(heartbeat.unfit())))
                    .log("event=master_resigned");
        }
    }

    /** Grants the sender a lease if it is the master and may go on; the answer must wait until this is committed. */
    public Optional<LeaseSettings> grant(AgentHeartbeat heartbeat, BrokerGroup group) {
        Optional<LeaseRefusal> refusal = whyNoLease(heartbeat, group);
        if (refusal.isPresent()) {
            observer.onLeaseRefused(group.key(), refusal.get());
            return Optional.empty();
        }
        // The answer waits until what is decided here is committed.
        List<MetadataRecord> records = leases.recordsFor(group, heartbeat.ackRule(), clock.nowMs());
        if (!records.isEmpty()) {
            log.append(records);
        }
        if (group.promotion().isPresent()) {
            // With this lease the master may accept writes that the dropped members lack.
            Optional<Promotion> left = OpenPromotion.withLease(
                    group, elections.viewOf(group), heartbeat.known().electable());
            if (!left.equals(group.promotion())) {
                log.append(List.of(new MetadataRecord.PromotionChanged(group.key(), left)));
            }
        }
        LeaseSettings length = leases.grantable(log.committed().metadata());
        leases.table().grant(group, heartbeat.ackRule(), length, clock.nowMs());
        observer.onLeaseGranted(group.key());
        return Optional.of(length);
    }

    private Optional<LeaseRefusal> whyNoLease(AgentHeartbeat heartbeat, BrokerGroup group) {
        BrokerId id = heartbeat.id();
        if (!group.isMaster(id)) {
            return Optional.of(LeaseRefusal.NOT_THE_MASTER);
        }
        if (heartbeat.roleEpoch() != group.masterEpoch()) {
            return Optional.of(LeaseRefusal.OTHER_EPOCH);
        }
        if (heartbeat.knownMasterEpoch() > group.masterEpoch()) {
            return Optional.of(LeaseRefusal.NEWER_EPOCH_KNOWN);
        }
        if (!group.replicas().get(id).agent()) {
            return Optional.of(LeaseRefusal.NO_AGENT);
        }
        if (heartbeat.resigns() || leases.table().isGivenBack(group)) {
            return Optional.of(LeaseRefusal.RESIGNED);
        }
        if (heartbeat.learner()) {
            return Optional.of(LeaseRefusal.LEARNER);
        }
        GroupSoftState state = elections.softState(group.key());
        if (state.awaitsRanking(group)) {
            return Optional.of(LeaseRefusal.RESTARTED);
        }
        if (state.isBeingReplaced(group)
                || state.isDisputed(group)
                || !heartbeat.unfit().isEmpty() && elections.wouldReplaceMaster(group)) {
            return Optional.of(LeaseRefusal.BEING_REPLACED);
        }
        return Optional.empty();
    }

    /**
     * The rule for acknowledging that elections rely on. A weaker one is accepted only with a lease under it, for which
     * an election then waits.
     */
    public AckRule ruleCountedOn(BrokerGroup group, BrokerId id) {
        boolean weaker = group.isMaster(id) && leases.table().isHeldWeaklyThroughout(group, clock.nowMs());
        return weaker ? AckRule.WEAKER : AckRule.ALL_IN_SYNC;
    }
}
