package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which elections take place during a pause, and how it ends. */
class ElectionPauseTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 2);
    private final Agent one = replicas.get(0);
    private final Agent two = replicas.get(1);

    private static CoreHarness.Answer<ControllerService.Paused> pause(CoreHarness on, String group, long ms) {
        return on.ask(
                RequestHandler::pauseElections,
                new ControllerService.PauseElections(
                        group.isEmpty() ? Optional.empty() : Optional.of(CoreHarness.key(group)),
                        ms,
                        "ann",
                        "new switch"));
    }

    @Test
    void aDeadMasterIsReplacedOnlyAfterTheResume() {
        Agent other = agents.group("other", 2).get(0);
        pause(h, "g", 60_000).value();
        agents.pass(2_000);
        assertEquals(
                "1 of 2 groups has automatic elections paused: g", h.problems().getText());
        one.kill();
        other.kill();
        agents.pass(10_000);
        assertEquals(1, h.master("g"));
        assertEquals(2, h.master("other"));
        assertEquals(Reason.FAILOVER_PAUSED.name(), h.problems().getWorst(0).getCode());
        assertTrue(h.electForNobody("g").message().contains("mqctl resume"));
        assertTrue(pause(h, "g", 0).value().changed());
        assertEquals(2, h.master("g"));
        assertFalse(pause(h, "g", 0).value().changed());
    }

    @Test
    void aPauseOutlivesItsLeaderAndExpires() {
        pause(h, "", 20_000).value();
        pause(h, "g", 30_000).value();
        one.kill();
        h.follow(CoreHarness.OTHER);
        h.lead(2);
        agents.pass(25_000);
        assertEquals(1, h.master("g"));
        agents.pass(7_000);
        assertEquals(2, h.master("g"));
        assertEquals(
                List.of("pause expired", "pause expired"),
                h.events(EventKind.ELECTIONS_RESUMED).stream()
                        .map(Event::getCause)
                        .toList());
    }

    @Test
    void anOperatorStillElectsAndANewGroupGetsItsFirstMaster() {
        pause(h, "", 60_000).value();
        one.kill();
        agents.pass(4_000);
        h.designate("g", 2).value();
        agents.start("new", 1);
        assertEquals(2, h.master("g"));
        assertEquals(1, h.master("new"));
    }

    @Test
    void aRestartedMasterReturnsUnderANewEpoch() {
        two.broker.priority = 0;
        pause(h, "g", 60_000).value();
        one.kill();
        one.register().value();
        agents.pass(10_000);
        one.beat();
        assertEquals(1, h.master("g"));
        assertEquals(2, h.group("g").masterEpoch());
    }

    @Test
    void aMasterThatReturnsWithLessDoesNotKeepItsRole() {
        one.broker.maxOffset = 900;
        two.broker.maxOffset = 900;
        pause(h, "g", 60_000).value();
        agents.pass(2_000);
        one.broker.maxOffset = 0;
        one.register().value();
        agents.pass(5_000);
        assertEquals(0, h.master("g"));
        pause(h, "", 0).value();
        assertEquals(2, h.master("g"));
    }

    @Test
    void anUnfitMasterKeepsItsLease() {
        pause(h, "g", 60_000).value();
        one.unfit = "slow disk";
        agents.pass(5_000);
        assertEquals(Agents.LEASE_MS, one.beat().value().leaseMs());
    }

    @Test
    void impossibleRequestsAreRejected() {
        assertEquals(Refusal.UNKNOWN_GROUP, pause(h, "none", 1_000).refusal());
        pause(h, "", 60_000).value();
        assertEquals(Refusal.PRECONDITION_FAILED, pause(h, "g", 0).refusal());
    }
}
