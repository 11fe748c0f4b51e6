package io.mqcontroller.agent.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.kubernetes.RestartPlan.Pod;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartPlanTest {
    private static final Pod CONTROLLER = new Pod("controller", "1", true, true, false);
    private static final Pod MASTER = new Pod("master", "2", true, true, true);
    private static final Pod SLAVE = new Pod("slave", "3", true, true, false);
    private static final Pod UPDATED = new Pod("updated", "4", true, false, false);
    private static final Pod BROKEN = new Pod("broken", "5", false, true, false);

    @Test
    void podsRestartOneAtATimeInOrderAndTheMasterLast() {
        assertEquals(
                List.of(CONTROLLER),
                RestartPlan.of(List.of(CONTROLLER, MASTER, SLAVE)).evict());
        assertEquals(
                List.of(SLAVE), RestartPlan.of(List.of(UPDATED, MASTER, SLAVE)).evict());
        assertEquals(List.of(MASTER), RestartPlan.of(List.of(MASTER, UPDATED)).evict());
        assertTrue(RestartPlan.of(List.of(UPDATED)).isDone());
    }

    @Test
    void noReadyPodRestartsWhileAnotherIsDown() {
        RestartPlan plan = RestartPlan.of(List.of(CONTROLLER, Pod.unsettled("missing"), MASTER));
        assertEquals(List.of(), plan.evict());
        assertFalse(plan.isDone());
    }

    @Test
    void aRollbackReplacesThePodThatTheUpgradeHasBroken() {
        assertEquals(
                List.of(BROKEN),
                RestartPlan.of(List.of(CONTROLLER, MASTER, BROKEN)).evict());
    }
}
