package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.state.Lifecycle.Phase;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a group is added and retired, and what becomes of its replicas. */
@NullMarked
class LifecycleTest {

    private final CoreHarness h = CoreHarness.leading();

    @BeforeEach
    void aGroupOfTwo() {
        h.group("g", 2);
    }

    private CoreHarness.Answer<Boolean> enter(String group, Phase phase) {
        return h.ask(
                RequestHandler::enterPhase, new ControllerService.EnterPhase(CoreHarness.key(group), phase, "ann"));
    }

    private Phase phaseOf(String group) {
        return h.core.state().metadata().lifecycleOf(CoreHarness.key(group)).phase();
    }

    private void remove() {
        h.kill(h.broker("g", 2));
        h.kill(h.broker("g", 1));
        h.pass(20_000);
        h.clean("g", false).value();
    }

    @Test
    void eachPhaseIsOneEventHoweverOftenItIsRequested() {
        for (Phase phase : List.of(Phase.ADDING, Phase.SERVING, Phase.RETIRING, Phase.RETIRED)) {
            assertTrue(enter("g", phase).value());
            assertTrue(enter("g", phase).value());
            assertEquals(phase, phaseOf("g"));
        }
        remove();

        assertEquals(
                List.of("retired", "retiring", "serving", "adding"),
                h.events(EventKind.PHASE_CHANGED).stream().map(Event::getWhat).toList());
    }

    @Test
    void aReplicaOfARetiredGroupStaysOutAlsoOfTheNextGroupOfThatName() {
        enter("g", Phase.RETIRING).value();
        remove();
        assertEquals(Phase.RETIRED, phaseOf("g"));
        assertTrue(h.register(h.broker("g", 2)).message().contains("was retired"));

        h.start(h.broker("g", 3));

        assertEquals(Phase.SERVING, phaseOf("g"));
        assertEquals(Refusal.PRECONDITION_FAILED, h.register(h.broker("g", 1)).refusal());
        assertEquals(CoreHarness.ids(3), h.group("g").replicas().keySet());
    }

    @Test
    void aGroupThatWasOnlyRemovedCanReturn() {
        enter("g", Phase.ADDING).value();
        remove();

        h.register(h.broker("g", 2)).value();
        assertEquals(Phase.SERVING, phaseOf("g"));
    }

    @Test
    void aRetiringGroupCannotBeAdded() {
        enter("unmanaged", Phase.RETIRING).value();
        assertEquals(
                Refusal.PRECONDITION_FAILED, enter("unmanaged", Phase.ADDING).refusal());
    }

    @Test
    void theFirstPhaseIsRecordedWhileAControllerIsDown() {
        h.raft.commonFormat = 8;
        assertTrue(enter("g", Phase.RETIRING).value());
        assertEquals(Phase.RETIRING, phaseOf("g"));
    }
}
