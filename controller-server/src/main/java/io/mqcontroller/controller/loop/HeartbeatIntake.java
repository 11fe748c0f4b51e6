package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.decide.ElectMaster;
import io.mqcontroller.controller.history.ReplicaEvents;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.HeartbeatResult;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Admissions;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.FirstElections;
import io.mqcontroller.controller.mastership.IdentityConflicts;
import io.mqcontroller.controller.mastership.LogMarks;
import io.mqcontroller.controller.mastership.Losses;
import io.mqcontroller.controller.mastership.SyncStateSets;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.status.SlaveLags;
import io.mqcontroller.raft.core.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes in all heartbeats, whether from a broker, an agent or another controller, and passes them to the parts that
 * depend on them.
 */
final class HeartbeatIntake {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatIntake.class);
    private static final long LOG_INTERVAL_MS = 60_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final LogMarks marks;
    private final Losses losses;
    private final SyncStateSets syncStateSets;
    private final SlaveLags lags;
    private final IdentityConflicts identities;
    private final Admissions admissions;
    private final ReplicaEvents events;
    private final ControllerObserver observer;

    private long epochLogDueMs = Long.MIN_VALUE;

    HeartbeatIntake(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            Elections elections,
            LogMarks marks,
            Losses losses,
            SyncStateSets syncStateSets,
            SlaveLags lags,
            IdentityConflicts identities,
            Admissions admissions,
            ReplicaEvents events,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.elections = elections;
        this.marks = marks;
        this.losses = losses;
        this.syncStateSets = syncStateSets;
        this.lags = lags;
        this.identities = identities;
        this.admissions = admissions;
        this.events = events;
        this.observer = observer;
    }

    /**
     * Whether the heartbeat of an unmodified broker may be taken in. A follower checks too: it relays only the newest heartbeat of a
     * replica, and its table counts once it leads. It cannot judge one for a group that it has not learned of yet.
     */
    boolean admits(HeartbeatReport report) {
        boolean admitted = (report.origin().vouched()
                        || log.isLeading()
                        || log.group(report.group()).isPresent())
                && admissions
                        .checkHeartbeat(report.group(), report.id(), report.address(), report.origin())
                        .isEmpty();
        if (!admitted) {
            observer.onHeartbeatRefused("host_not_admitted");
        }
        return admitted;
    }

    /** Takes in a heartbeat that {@code node} heard; if it is refused, the caller tells the sender. */
    HeartbeatResult hear(HeartbeatReport heard, NodeId node) {
        HeartbeatReport report = withTimeToAskAgain(withBelievableEpochs(heard));
        ReplicaKey key = new ReplicaKey(report.group(), report.id());
        HeartbeatResult result = identities.isCopy(key, report.address())
                ? HeartbeatResult.ID_TAKEN
                : liveness.hear(report, node, clock.nowMs());
        switch (result) {
            case ID_TAKEN -> {
                identities.onRejected(key, report.address());
                observer.onHeartbeatRefused("id_taken");
            }
            case TABLE_FULL -> observer.onHeartbeatRefused("table_full");
            case NEWS, AS_BEFORE -> spread(report, result);
        }
        return result;
    }

    /**
     * An unmodified broker without a role sends a heartbeat only with each request for one. If it counted as dead in between, the wait
     * for its group's first election would never end.
     */
    private HeartbeatReport withTimeToAskAgain(HeartbeatReport report) {
        boolean awaitsFirstRole = report.timeoutMs() < FirstElections.WAIT_MS
                && report.knownMasterEpoch() < 0
                && log.group(report.group())
                        .filter(group -> group.masterEpoch() == 0)
                        .isPresent();
        return awaitsFirstRole ? report.withTimeout(FirstElections.WAIT_MS) : report;
    }

    /** Leaves epochs out that can't have been assigned: the next election would go by them. */
    private HeartbeatReport withBelievableEpochs(HeartbeatReport report) {
        int claimed = Math.max(report.epoch(), report.knownMasterEpoch());
        if (claimed <= ElectMaster.MAX_EPOCH_LEAP) {
            return report;
        }
        int assigned = log.group(report.group()).map(BrokerGroup::masterEpoch).orElse(0);
        if (claimed - (long) assigned <= ElectMaster.MAX_EPOCH_LEAP) {
            return report;
        }
        if (clock.nowMs() >= epochLogDueMs) {
            epochLogDueMs = clock.nowMs() + LOG_INTERVAL_MS;
            LOG.atWarn()
                    .addKeyValue("group", report.group())
                    .addKeyValue("broker", report.id())
                    .addKeyValue("address", report.address())
                    .addKeyValue("claimed", claimed)
                    .addKeyValue("assigned", assigned)
                    .log("event=epoch_not_believed");
        }
        return report.withoutEpochs();
    }

    private void spread(HeartbeatReport report, HeartbeatResult result) {
        syncStateSets.heard(report, result);
        if (result == HeartbeatResult.NEWS) {
            elections.mayBeNeeded(report.group());
        }
        if (log.isLeading()) {
            log.group(report.group()).ifPresent(group -> {
                lags.heard(group, report.id(), clock.nowMs());
                losses.heard(group, report);
                // An unmodified broker reports no role, but writes its new epoch when it becomes master.
                if (group.isMaster(report.id())
                        && report.epoch() == group.masterEpoch()
                        && !group.replicas().get(report.id()).agent()) {
                    elections.onWritable(group, report.heardAtMs());
                }
                if (marks.heard(group, report)) {
                    elections.mayBeNeeded(group.key());
                }
                admissions.heard(group, report);
                events.heard(new ReplicaKey(group.key(), report.id()), report.fitness());
            });
        }
    }
}
