package io.mqcontroller.mqctl.group.rebuild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Replica 3 is to be rebuilt, and replica 1 is master. */
class RebuildRulesTest {
    @Test
    void aSlaveOfAHealthyGroupOrAStoppedOneCanBeRebuilt() {
        assertEquals("", obstacle(false, group -> {}));
        assertEquals("", obstacle(false, group -> {
            group.getReplicasBuilder(1).setAlive(false);
            outsider(group).setAlive(false);
        }));
    }

    @Test
    void noOptionTakesAStoreThatTheGroupNeeds() {
        assertTrue(obstacle(true, group -> group.setMaster(3)).contains("is the master"));
        assertTrue(obstacle(true, group -> group.setMaster(0)).contains("no working master"));
        assertTrue(obstacle(true, group -> group.getReplicasBuilder(0).setAlive(false))
                .contains("no working master"));
        assertTrue(obstacle(true, group -> group.getAssessmentBuilder().addProblems("MASTER_NOT_CONFIRMED"))
                .contains("no working master"));
        assertTrue(obstacle(true, group -> group.getReplicasBuilder(1).setAlive(false))
                .contains("minInSyncReplicas"));
    }

    @Test
    void aStoreThatMayHaveTheOnlyCopyNeedsConsent() {
        List<Consumer<GroupStatus.Builder>> doubts = List.of(
                group -> group.getReplicasBuilder(0).setLacksBacklog(true),
                group -> group.getReplicasBuilder(0).setUnfit("it lacks a queue"),
                group -> group.getReplicasBuilder(0).getLogComparisonBuilder().setState(LogState.LOG_DAMAGED),
                group -> group.addLossesBuilder().setState("OPEN"),
                group -> group.clearSyncStateSet()
                        .addSyncStateSet(1)
                        .getReplicasBuilder(2)
                        .setUnfitCode(UnfitCode.UNFIT_LOG_FOREIGN)
                        .setUnfit("its commit log has another history than its master's: their epochs agree"),
                group -> outsider(group).setLastEpoch(0),
                group -> outsider(group).getLagBuilder().setAheadBytes(1),
                group -> outsider(group).getNotInSyncReasonBuilder().setCode("OTHER_MESSAGES"),
                group -> outsider(group).setAlive(false).setKnownMaxOffset(101));
        for (Consumer<GroupStatus.Builder> doubt : doubts) {
            assertTrue(obstacle(false, doubt).contains("only copy"), "case " + doubts.indexOf(doubt));
            assertEquals("", obstacle(true, doubt));
        }
    }

    @Test
    void aStoreIsDiscardedOnlyBesideTwoCopiesAndWithoutAnOpenLoss() {
        assertEquals("", discard(group -> {}));
        assertEquals(
                "",
                discard(group ->
                        group.addLossesBuilder().setState("OPEN").setBrokerId(2).getTruncationBuilder()));
        assertTrue(discard(group -> group.getReplicasBuilder(1).setAlive(false)).contains("the group has 1"));
        assertTrue(discard(group -> group.getReplicasBuilder(1).setUnfit("a queue differs"))
                .contains("the group has 1"));
        assertTrue(discard(group ->
                        group.addLossesBuilder().setState("OPEN").setBrokerId(3).getTruncationBuilder())
                .contains("open loss"));
        assertTrue(discard(group -> group.addLossesBuilder().setState("OPEN")).contains("open loss"));
    }

    private static String discard(Consumer<GroupStatus.Builder> change) {
        return rules(change).obstacleToDiscard().orElse("");
    }

    private static ReplicaStatus.Builder outsider(GroupStatus.Builder group) {
        return group.clearSyncStateSet().addAllSyncStateSet(List.of(1L, 2L)).getReplicasBuilder(2);
    }

    private static String obstacle(boolean mayLose, Consumer<GroupStatus.Builder> change) {
        return rules(change).obstacle(mayLose).orElse("");
    }

    private static RebuildRules rules(Consumer<GroupStatus.Builder> change) {
        GroupStatus.Builder group = GroupStatus.newBuilder().setMaster(1);
        for (int id = 1; id <= 3; id++) {
            group.addSyncStateSet(id)
                    .addReplicasBuilder()
                    .setBrokerId(id)
                    .setAlive(true)
                    .setLastEpoch(1)
                    .setMaxOffset(100)
                    .getDurabilityBuilder()
                    .setMinInSyncReplicas(2);
        }
        change.accept(group);
        return new RebuildRules(group.build(), group.getReplicas(2));
    }
}
