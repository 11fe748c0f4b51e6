package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.GroupStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how commands choose the new master if the leader is too old to send an assessment. */
class SuccessorChoiceTest {
    private final GroupStatus.Builder group = GroupFixtures.healthy(3);
    private final List<ClientFrame> changes = new CopyOnWriteArrayList<>();
    private final CtlHarness ctl = new CtlHarness(request -> {
        if (request.hasSwitchOver() || request.hasElectMaster()) {
            changes.add(request);
        }
        return GroupFixtures.answer(request, group);
    });

    @AfterEach
    void stop() {
        ctl.close();
    }

    @Test
    void aSwitchoverPrefersPriorityThenLagAmongEligibleSlaves() {
        group.getReplicasBuilder(1).setLagBytes(10);
        ctl.expect(0, "group switchover broker-a");
        group.getReplicasBuilder(2).setPriority(5);
        ctl.expect(0, "group switchover broker-a");
        drainSecondReplica();
        ctl.expect(0, "group switchover broker-a");
        group.getReplicasBuilder(2).setConnectedToMaster(false);
        ctl.expect(4, "group switchover broker-a", "DRAINED: replica 2", "NOT_CONNECTED: replica 3");
        assertEquals(
                List.of(3L, 2L, 3L),
                changes.stream().map(change -> change.getSwitchOver().getTo()).toList());
    }

    @Test
    void aDryRunRejectsADrainedTargetForTheSameReasonAsTheLeader() {
        drainSecondReplica();
        ctl.expect(4, "group switchover broker-a --to 2 --dry-run", "DRAINED: replica 2");
        group.getReplicasBuilder(1)
                .setAlive(false)
                .setNotElectable("no heartbeat for 5 s")
                .getNotElectableReasonBuilder()
                .setCode("SILENT");
        ctl.expect(4, "group switchover broker-a --to 2 --dry-run", "NOT_ELIGIBLE: replica 2");
    }

    /** The leader also reports a drained replica as not electable; see {@code GroupInspection}. */
    private void drainSecondReplica() {
        group.getReplicasBuilder(1)
                .setDrained(true)
                .setNotElectable("it is being drained")
                .getNotElectableReasonBuilder()
                .setCode("DRAINED");
    }

    @Test
    void anUncleanElectionTakesTheLongestLogAndShowsTheLoss() {
        ctl.expect(4, "group elect broker-a --unclean --yes", "is alive");
        group.setMaster(0)
                .clearSyncStateSet()
                .addSyncStateSet(1)
                .getReplicasBuilder(0)
                .setAlive(false)
                .setMaxOffset(4096);
        for (int i = 1; i <= 2; i++) {
            group.getReplicasBuilder(i)
                    .setMaxOffset(1024L * i)
                    .setNotElectable("not in the set")
                    .getNotElectableReasonBuilder()
                    .setCode("NOT_IN_SET");
        }
        ctl.expect(0, "group elect broker-a --unclean --dry-run", "replica 3 would become master", "at least 2.0 KiB");
        ctl.expect(0, "group elect broker-a --unclean --to 2 --dry-run -o json", "\"lacksBytes\" : 3072");
        group.getReplicasBuilder(0).setMaxOffset(-1);
        ctl.expect(0, "group elect broker-a --unclean --dry-run", "loss is unknown");
        ctl.expect(2, "group elect broker-a --unclean", "--yes");
        assertEquals(List.of(), changes);

        ctl.expect(0, "group elect broker-a --unclean --yes");
        assertEquals(
                ElectMasterRequest.newBuilder()
                        .setGroup(GroupFixtures.GROUP)
                        .setBrokerId(3)
                        .setDesignate(true)
                        .setMayLose(true)
                        .build(),
                changes.get(0).getElectMaster());
        group.getReplicasBuilder(2).setMaxOffset(0).setLastEpoch(9);
        ctl.expect(0, "group elect broker-a --unclean --dry-run", "replica 2 would become master");
        group.getReplicasBuilderList().forEach(replica -> replica.setAlive(false));
        ctl.expect(4, "group elect broker-a --unclean --yes", "no live replica");
    }
}
