package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.state.Candidacy;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the first election of a group that ran without controllers. The old master gets the highest id. */
@NullMarked
class ConvertedGroupTest {

    private static final long BEYOND_THE_WAIT_MS = 45_000;

    private CoreHarness h = CoreHarness.leading();
    private Agents agents = new Agents(h);
    private Agent slave = agents.unregistered("g", 1);
    private final Agent second = agents.unregistered("g", 2);
    private final Agent master = agents.unregistered("g", 3);

    ConvertedGroupTest() {
        agents.all.forEach(Agent::freeze);
    }

    private void start(Agent agent, long logEnd, String lastWriter) {
        agent.broker.epoch = logEnd > 0 ? 0 : -1;
        agent.broker.maxOffset = logEnd;
        agent.broker.beating = true;
        agent.candidacy = new Candidacy(0, logEnd, 0, true, true, false, false, lastWriter);
        h.apply(agent.broker).value();
        agent.register().value();
        agent.beat().value();
        h.electFor(agent.broker);
    }

    private void startSlave(Agent agent, long logEnd) {
        start(agent, logEnd, master.broker.address);
    }

    private void startBothSlaves() {
        startSlave(slave, 1_000);
        startSlave(second, 900);
    }

    private void assertWaits() {
        agents.pass(BEYOND_THE_WAIT_MS);
        assertEquals(Optional.empty(), h.group("g").master());
    }

    private void assertElects(Agent winner) {
        agents.pass(BEYOND_THE_WAIT_MS);
        assertEquals(Optional.of(winner.id()), h.group("g").master());
    }

    @Test
    void aFormerSlaveWaitsAndSaysForWhomUntilAnOperatorElectsIt() {
        startSlave(slave, 1_000);
        assertWaits();

        String refusal = h.electFor(slave.broker).message();
        assertTrue(refusal.contains("waits for the old master " + master.broker.address), refusal);
        assertTrue(refusal.contains("mqctl group elect C/g --to"), refusal);
        String problems = h.problems().toString();
        assertTrue(problems.contains("waits for its old master " + master.broker.address), problems);

        assertTrue(h.designate("g", 1).value().changed());
    }

    @ParameterizedTest
    @CsvSource({"1500, '', 3", "1000, '', 3", "1500, its disk is full, 3", "950, '', 1"})
    void theOldMasterWinsUnlessASlaveHasMore(long logEnd, String unfit, long winner) {
        startBothSlaves();
        assertWaits();

        master.unfit = unfit;
        start(master, logEnd, master.broker.address);

        agents.pass(1_000);
        assertEquals(winner, h.master("g"));
    }

    @Test
    void anUnmodifiedMasterIsRecognisedByItsAddressAndAnUnmodifiedSlaveIsNot() {
        startSlave(slave, 1_000);
        start(second, 1_200, "");
        assertWaits();

        start(master, 1_500, "");
        assertElects(master);
    }

    @Test
    void anEmptyReplicaEndsNoWaitEvenAtTheMastersAddressOrAfterTheSlaveHasDied() {
        startSlave(slave, 1_000);
        start(second, 0, "");
        start(master, 0, "");
        assertWaits();

        slave.kill();
        agents.pass(5_000);
        h.electFor(second.broker);
        assertWaits();
    }

    @Test
    void anOldMasterThatDiesBeforeTheElectionIsAwaitedAgain() {
        startBothSlaves();
        start(master, 1_500, master.broker.address);
        master.kill();

        assertWaits();
    }

    @Test
    void aMasterWithANewAddressNeedsAnOperator() {
        start(slave, 1_000, "10.0.0.1:10911");
        start(second, 1_500, "10.0.0.1:10911");
        assertWaits();

        assertTrue(h.designate("g", 2).value().changed());
    }

    @Test
    void anOldMasterIsElectedWithoutItsSlaves() {
        start(slave, 1_000, slave.broker.address);

        assertElects(slave);
    }

    @Test
    void aConfiguredWaitKeepsItsMeaning() {
        h = new CoreHarness(
                new InSyncFirstPolicy(), ControllerSettings.DEFAULT.with(Settings.FIRST_ELECTION_WAIT_MS, 30_000L));
        h.lead(1);
        agents = new Agents(h);
        slave = agents.unregistered("g", 1);

        startSlave(slave, 1_000);

        assertElects(slave);
    }
}
