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
import io.mqcontroller.controller.state.Unfitness;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RejectedHistoryTest {
    private static final Optional<Unfitness> CAUSE =
            Unfitness.Code.LOG_FOREIGN.because("the logs differ; run mqctl group rebuild");

    private static final Finding TOO_FEW = new Finding(Reason.TOO_FEW_IN_SYNC, List.of(id(2), id(3)));

    @Test
    void theMasterIsTheSuspectIfAllLiveSlavesRejectIt() {
        for (RejectedHistory history : List.of(rejectedBy(alive(1, 2, 3), 2, 3), rejectedBy(alive(1, 2), 2))) {
            assertEquals(new Finding(Reason.TOO_FEW_IN_SYNC, List.of(id(1))), history.blame(TOO_FEW));
            assertTrue(Unfitness.Code.LOG_FOREIGN.isCodeOf(history.causeOf(id(2))));
            String cause = Unfitness.textOf(history.causeOf(id(2)));
            assertTrue(cause.contains("master 1"), cause);
            assertTrue(
                    cause.contains("its commit log has another history than its master's"),
                    "released tools search for these words");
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
        return new RejectedHistory(group(3, 1, 1), live, id -> ids(slaves).contains(id) ? CAUSE : Optional.empty());
    }
}
