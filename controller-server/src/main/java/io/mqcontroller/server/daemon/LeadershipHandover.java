package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.node.RaftNode;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands leadership over before this controller stops, so that brokers need not wait for an election timeout. */
final class LeadershipHandover {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);
    private static final long TIMEOUT_MS = 2_000;

    private LeadershipHandover() {}

    /** Waits until another controller leads, if there is one; two seconds at most. */
    static void from(RaftNode node) {
        if (node.isStopped()
                || node.status().role() != RoleName.LEADER
                || node.status().configuration().voters().size() == 1) {
            return;
        }
        try {
            boolean handedOver = node.transferLeadership(Optional.empty()).get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            LOG.atInfo().addKeyValue("done", handedOver).log("event=leadership_handed_over");
        } catch (ExecutionException | TimeoutException e) {
            LOG.atWarn().addKeyValue("cause", quoted(e.toString())).log("event=leadership_not_handed_over");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
