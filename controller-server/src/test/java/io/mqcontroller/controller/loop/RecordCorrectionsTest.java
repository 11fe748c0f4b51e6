package io.mqcontroller.controller.loop;

import static io.mqcontroller.controller.loop.CoreHarness.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the leader checks its record of a group against what the agents report. */
class RecordCorrectionsTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private List<Agent> all;

    @BeforeEach
    void startAGroup() {
        all = agents.group("g", 3);
        agents.pass(1_000);
    }

    /** The agents know a state that the record lacks; its master has that role. */
    private void reality(long master, int masterEpoch, long... set) {
        for (Agent agent : all) {
            agent.knownEpoch = masterEpoch;
            agent.known = new KnownState(
                    Optional.of(new BrokerId(master)), masterEpoch, new SyncStateSet(ids(set), 20), false);
            agent.claimedEpoch = agent.broker.id == master ? masterEpoch : -1;
            agent.fenced = agent.broker.id != master;
        }
    }

    private void assertMaster(long id, int aboveEpoch) {
        assertEquals(Optional.of(new BrokerId(id)), h.group("g").master());
        assertTrue(h.group("g").masterEpoch() > aboveEpoch, h.group("g")::toString);
    }

    @Test
    void realMasterIsElectedAboveItsEpochEvenIfItsSlaveReportsMore() {
        h.alter("g", 1, 1, ids(1, 3), h.group("g").syncStateSet().epoch()).value();
        reality(2, 7, 1, 2);
        all.get(0).broker.maxOffset += 100;
        agents.pass(500);
        assertEquals(
                Reason.MASTER_NOT_CONFIRMED.name(), h.details("g").getProblem().getCode());
        agents.pass(3_000);
        assertMaster(2, 7);
        assertTrue(h.group("g").syncStateSet().epoch() > 20);
    }

    @Test
    void deadRealMasterIsReplacedFromTheSetThatTheAgentsKnow() {
        reality(2, 7, 2, 3);
        all.get(1).kill();
        all.get(0).broker.maxOffset += 100;
        agents.pass(6_000);
        assertMaster(3, 7);
    }

    @Test
    void replicasThatHaveLeftTheSetSinceTheBackupAreNotElected() {
        reality(1, 1, 1);
        all.get(0).freeze();
        agents.pass(10_000);
        assertEquals(Optional.empty(), h.group("g").master());
        assertEquals(ids(1), h.group("g").syncStateSet().members());
    }

    @Test
    void anOperatorCannotElectFromASetThatAgentsContradict() {
        reality(1, 1, 1);
        all.get(0).freeze();
        agents.pass(3_000);
        assertTrue(h.designate("g", 2).message().contains("agents contradict the record"));
        assertMaster(1, 0);
    }

    @Test
    void olderStateOfALaggingAgentCorrectsNothing() {
        all.get(1).known = new KnownState(Optional.of(new BrokerId(1)), 1, new SyncStateSet(ids(1), 1), false);
        agents.pass(60_000);
        assertEquals(1, h.group("g").masterEpoch());
    }

    @Test
    void masterThatNeverTakesItsRoleIsReplacedUnderANewEpoch() {
        all.get(0).fenced = true;
        agents.pass(30_000);
        assertEquals(1, h.group("g").masterEpoch(), "a switch may take so long");
        all.get(1).broker.maxOffset += 100;
        agents.pass(12_000);
        assertMaster(2, 1);
    }

    /** A faulty replica may report any epoch. */
    @Test
    void falseEpochsCauseFewElectionsAndCannotExhaustTheEpochs() {
        Agent gullible = all.get(1);
        gullible.knownEpoch = Integer.MAX_VALUE - 1;
        agents.pass(10_000);
        assertEquals(1, h.group("g").masterEpoch());
        for (int second = 0; second < 30; second++) {
            gullible.knownEpoch = h.group("g").masterEpoch() + 1_000;
            agents.pass(1_000);
        }
        assertMaster(1, 1_000);
        assertTrue(h.group("g").masterEpoch() < 2_000, h.group("g")::toString);
    }

    @Test
    void fencedMasterIsNotShownAsWritable() {
        assertFalse(h.details("g").hasProblem());
        all.get(0).known = new KnownState(h.group("g").master(), 1, h.group("g").syncStateSet(), true);
        agents.pass(2_000);
        assertEquals(
                Reason.MASTER_NOT_CONFIRMED.name(), h.status("g").getProblem().getCode());
    }

    @Test
    void unfitSlaveInTheSetIsAProblemWithItsCause() {
        all.get(1).unfit = "its master's port is closed";
        all.get(1).unfitCode = Unfitness.Code.NO_ACCESS_TO_MASTER;
        agents.pass(2_000);
        assertEquals(Reason.REPLICA_UNFIT.name(), h.details("g").getProblem().getCode());
        assertEquals(
                "its master's port is closed", h.details("g").getReplicas(1).getUnfit());
        assertEquals(
                UnfitCode.UNFIT_NO_ACCESS_TO_MASTER,
                h.details("g").getReplicas(1).getUnfitCode());
        assertFalse(h.status("g").getReplicas(1).getCanTakeOver());
    }
}
