package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.shared.log.LogLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of groups in which no replica is eligible as master, once for each state of the SyncStateSet. */
final class FailedElections {
    private static final Logger LOG = LoggerFactory.getLogger(FailedElections.class);

    private final ControllerObserver observer;
    private final LogLimiter lines = new LogLimiter(20, 1_000);

    FailedElections(ControllerObserver observer) {
        this.observer = observer;
    }

    void report(BrokerGroup group, LivenessView live, GroupSoftState state, long nowMs) {
        String failedSet = group.syncStateSet().describeMembers() + " at "
                + group.syncStateSet().epoch();
        if (state.failedSet.equals(failedSet)) {
            return;
        }
        state.failedSet = failedSet;
        String why = EligibilityReport.nobodyIn(group, live);
        if (lines.admits(new Object(), nowMs)) {
            LOG.atWarn()
                    .addKeyValue("group", group.key())
                    .addKeyValue("reason", quoted(why))
                    .addKeyValue("skipped", lines.takeSkipped())
                    .log("event=no_eligible_replica");
        }
        observer.onNobodyEligible(group.key(), why);
    }
}
