package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.AssessedView;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService.BrokerEnded;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.history.ReplicaEvents;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.Refusal;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes in that the process of a master has ended, or stands still without its permit: it takes no writes any more, so its lease need
 * not be waited out. Only the epoch tells which process is meant: a master that has restarted gets another one.
 */
public final class EndedBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(EndedBrokers.class);

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final MasterLeases leases;
    private final GroupAssessor assessor;
    private final ReplicaEvents events;
    private final ControllerObserver observer;

    public EndedBrokers(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            Elections elections,
            MasterLeases leases,
            GroupAssessor assessor,
            ReplicaEvents events,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.elections = elections;
        this.leases = leases;
        this.assessor = assessor;
        this.events = events;
        this.observer = observer;
    }

    /** Notes it, and answers with the group as it is now. */
    public void answer(BrokerEnded ended, Consumer<Reply<AssessedView>> answer) {
        Optional<BrokerGroup> group = log.group(ended.group());
        if (group.isEmpty()) {
            observer.onRefused("brokerEnded", Refusal.UNKNOWN_GROUP);
            log.confirm(answer, new Reply.Refused<>(Refusal.UNKNOWN_GROUP, "group " + ended.group() + " is not known"));
            return;
        }
        note(ended, group.get());
        log.confirm(answer, new Reply.Done<>(assessor.viewOf(group.get())));
    }

    private void note(BrokerEnded ended, BrokerGroup group) {
        ReplicaKey key = new ReplicaKey(group.key(), ended.id());
        // Of any other replica than the master, the report only explains why it is down.
        if (liveness.reportEnd(key, ended.observed(), ended.downMs().orElse(0), clock.nowMs())) {
            events.onDown(key);
        }
        if (!group.isMaster(ended.id()) || group.masterEpoch() != ended.masterEpoch()) {
            return;
        }
        // At each time anew: a heartbeat that was on its way may have been heard since.
        liveness.ended(key, clock.nowMs());
        elections.mayBeNeeded(group.key());
        if (!leases.table().isGivenBack(group)) {
            leases.table().giveBack(group);
            ended.downMs().ifPresent(downMs -> elections.onMasterDown(group, clock.nowMs() - downMs));
            observer.onLeaseGivenBack(group.key());
            LOG.atInfo()
                    .addKeyValue("group", group.key())
                    .addKeyValue("broker", ended.id())
                    .addKeyValue("masterEpoch", ended.masterEpoch())
                    .log("event=master_ended");
        }
    }
}
