package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.decide.RestoreMetadata;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.replication.SnapshotCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests which {@code minInSyncReplicas} the leader sends to brokers that have no value of their own. */
@NullMarked
class GroupMinimumsTest {

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);

    private static int toldTo(Agent agent) {
        return agent.beat().value().groupMinimum();
    }

    private List<Agent> threeThatWereInSync() {
        List<Agent> all = agents.group("g", 3);
        assertEquals(2, toldTo(all.get(0)));
        agents.inSync("g", 1);
        return all;
    }

    @Test
    void aThirdReplicaRaisesItOnlyWhenAllAreInSync() {
        Agent master = agents.group("g", 2).get(0);
        assertEquals(1, toldTo(master));

        agents.start("g", 3);
        assertEquals(1, toldTo(master));
        agents.inSync("g", 1, 3);
        assertEquals(1, toldTo(master));

        agents.inSync("g", 1, 2, 3);
        assertEquals(2, toldTo(master));
    }

    @Test
    void itOutlastsAFailoverASnapshotAndARestore() throws IOException {
        List<Agent> all = agents.group("g", 3);
        agents.pass(1_000);
        all.get(0).kill();
        all.get(2).kill();
        agents.pass(5_000);
        assertEquals(CoreHarness.ids(2), h.group("g").syncStateSet().members());

        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotCodec.write(h.core.state(), snapshot);
        h.follow(CoreHarness.OTHER);
        h.deliver(new ControllerEvent.Restore(new ByteArrayInputStream(snapshot.toByteArray()), failure -> {}));
        h.lead(2);

        assertEquals(2, toldTo(all.get(1)));
        assertEquals(
                2,
                RestoreMetadata.from(h.core.state().metadata())
                        .group(CoreHarness.key("g"))
                        .orElseThrow()
                        .minimum());
    }

    @Test
    void aCleanLowersItOnlyIfFewerThanThreePossibleMembersRemain() {
        List<Agent> all = threeThatWereInSync();
        Agent master = all.get(0);
        master.report(2, 1, List.of());
        Agent fourth = agents.start("g", 4);
        Agent learner = agents.start("g", 5);
        learner.learner = true;
        all.get(1).kill();
        all.get(2).kill();
        agents.pass(1_000);

        h.clean("g", false, 2).value();
        assertEquals(2, toldTo(master));
        h.clean("g", false, 3).value();
        assertEquals(1, toldTo(master));
        assertEquals(1, toldTo(fourth));
        assertEquals(1, h.group("g").minimum());
    }

    @Test
    void theLastReportOfADeadReplicaDoesNotStopAMasterThatAReplacementIsCopying() {
        List<Agent> all = threeThatWereInSync();
        all.get(1).report(2, 1, List.of());
        agents.pass(1_000);
        all.get(1).kill();
        all.get(2).kill();
        agents.pass(1_000);
        h.clean("g", false, 3).value();
        assertEquals(1, toldTo(all.get(0)));

        agents.start("g", 4);

        assertEquals(1, toldTo(all.get(0)));
    }

    @Test
    void aGroupOfThePreviousReleaseGetsItWhenAllControllersCanReadIt() {
        h.raft.commonFormat = 8;
        Agent master = agents.group("g", 3).get(0);
        assertEquals(2, toldTo(master));
        assertEquals(1, h.group("g").minimum());
        assertEquals(8, h.core.formatInUse());

        h.raft.commonFormat = 9;
        master.beat();

        assertEquals(2, h.group("g").minimum());
        assertEquals(9, h.core.formatInUse());
    }

    @Test
    void brokersKeepItWhileItCannotBeRecorded() {
        h.raft.commonFormat = 8;
        List<Agent> all = threeThatWereInSync();
        all.get(0).report(2, 1, List.of());

        assertEquals(2, toldTo(all.get(0)));
        assertEquals(2, toldTo(all.get(1)), "a broker that has restarted learns it from the others");
    }

    @Test
    void aConfiguredMinimumOutlastsItsLineEvenIfAReplicaIsOutOfSync() {
        Agent master = agents.group("g", 2).get(0);
        master.report(2, 1, List.of());
        assertEquals(1, toldTo(master), "a pair keeps it only by its line");
        agents.start("g", 3).kill();
        master.beat();

        master.report(1, 1, List.of());

        assertEquals(2, toldTo(master));
    }

    @Test
    void recordsContinueWhileAControllerIsDown() {
        threeThatWereInSync();
        h.follow(CoreHarness.OTHER);
        h.raft.commonFormat = 8;
        h.lead(2);

        agents.group("other", 3).get(0).beat();

        assertEquals(2, h.group("other").minimum());
    }
}
