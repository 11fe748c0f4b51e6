package io.mqcontroller.controller.decide;

import static io.mqcontroller.controller.state.Groups.alive;
import static io.mqcontroller.controller.state.Groups.group;
import static io.mqcontroller.controller.state.Groups.id;
import static io.mqcontroller.controller.state.Groups.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.LivenessView;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RejectedHistoryTest {
    /** As the agent of 0.5.0 reports it. */
    private static final String CAUSE =
            "its commit log has another history than its master's: their epochs agree, but the"
                    + " messages at offset 0 differ. After a foreign store, a wrong backup or an unmodified master, run mqctl group rebuild";

    private static final Finding TOO_FEW = new Finding(Reason.TOO_FEW_IN_SYNC, List.of(id(2), id(3)));

    @Test
    void theMasterIsTheSuspectIfAllLiveSlavesRejectIt() {
        for (RejectedHistory history : List.of(rejectedBy(alive(1, 2, 3), 2, 3), rejectedBy(alive(1, 2), 2))) {
            assertEquals(new Finding(Reason.TOO_FEW_IN_SYNC, List.of(id(1))), history.blame(TOO_FEW));
            String cause = history.causeOf(id(2));
            assertTrue(cause.contains("master 1") && RejectedHistory.isRejection(cause), cause);
            assertFalse(cause.contains("rebuild"), cause);
        }
    }

    @Test
    void theMasterIsNoSuspectIfASlaveAcceptsItOrNoneIsAlive() {
        for (RejectedHistory history : List.of(rejectedBy(alive(1, 2, 3), 2), rejectedBy(alive(1), 2, 3))) {
            assertEquals(TOO_FEW, history.blame(TOO_FEW));
            assertEquals(CAUSE, history.causeOf(id(2)));
        }
    }

    @Test
    void otherProblemsKeepTheirReplicas() {
        Finding dead = new Finding(Reason.REPLICA_DEAD, List.of(id(3)));
        assertEquals(dead, rejectedBy(alive(1, 2), 2).blame(dead));
    }

    private static RejectedHistory rejectedBy(LivenessView live, long... slaves) {
        return new RejectedHistory(group(3, 1, 1), live, id -> ids(slaves).contains(id) ? CAUSE : "");
    }
}
