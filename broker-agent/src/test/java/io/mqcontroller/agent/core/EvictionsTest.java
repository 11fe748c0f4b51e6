package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.group;
import static io.mqcontroller.agent.core.AgentHarness.ids;
import static io.mqcontroller.agent.core.AgentHarness.slave;
import static io.mqcontroller.agent.core.AgentHarness.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ControllerRequest.AlterSyncStateSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a master with two slaves, all-ack and a minimum of two, on a virtual clock. */
@NullMarked
class EvictionsTest {
    private static final long STEP_MS = 10;

    private final AgentHarness agent = new AgentHarness();

    @BeforeEach
    void becomeMaster() {
        agent.minimum = 2;
        agent.grantsMs = 2_000;
        agent.master(1, 2, 3);
    }

    @Test
    void aStragglerLeavesWithinHalfASecond() {
        assertEquals(ids(1, 2, 3), write(390, 2));
        assertEquals(ids(1, 2), write(110, 2));
    }

    @Test
    void aSlaveThatDelaysMetadataIsAStragglerWithoutAnySend() {
        assertEquals(ids(1, 2, 3), delayMetadata(0, 300));
        assertEquals(ids(1, 2), delayMetadata(0, 500));
    }

    @Test
    void slavesThatAllDelayMetadataHaveTheFullTime() {
        assertEquals(ids(1, 2, 3), delayMetadata(14_000, 14_100));
        assertEquals(ids(1, 2), delayMetadata(14_900, 15_000));
    }

    @Test
    void slavesThatLackOnlyMetadataStayIfTheMinimumNeedsThem() {
        assertEquals(ids(1, 2, 3), delayMetadata(60_000, 60_000));
        agent.minimum = 3;
        assertEquals(ids(1, 2, 3), delayMetadata(0, 60_000));
    }

    @Test
    void ofASlaveThatDelaysTheLogAndOneThatDelaysMetadataOneStays() {
        long stalledAt = agent.maxOffset++;
        for (long ms = 0; ms < 1_000; ms += STEP_MS) {
            agent.slaves =
                    List.of(new SlaveProgress(2, true, agent.maxOffset, false, true, -1, ms), slave(3, stalledAt));
            if (agent.after(STEP_MS).asks(AlterSyncStateSet.class)) {
                break;
            }
        }
        assertEquals(ids(1, 2), agent.request(AlterSyncStateSet.class).newSet());
    }

    /** Returns the set that the master wants. */
    private Set<Long> delayMetadata(long secondMs, long thirdMs) {
        agent.slaves = List.of(
                new SlaveProgress(2, true, agent.maxOffset, false, true, -1, secondMs),
                new SlaveProgress(3, true, agent.maxOffset, false, true, -1, thirdMs));
        return agent.after(STEP_MS).asks(AlterSyncStateSet.class)
                ? agent.request(AlterSyncStateSet.class).newSet()
                : agent.core.status().confirmed().members();
    }

    @Test
    void aStragglerStaysWithoutAllAckOrIfTheMinimumNeedsIt() {
        agent.minimum = 3;
        assertEquals(ids(1, 2, 3), write(3_000, 2));
        agent.minimum = 2;
        agent.wanted = AckRule.WEAKER;
        assertEquals(ids(1, 2, 3), write(3_000, 2));
    }

    @Test
    void withAMinimumOfOneTheLastSlaveLeavesBeforeASendFails() {
        becomePair();
        assertEquals(ids(1, 2), write(1_900));
        assertEquals(ids(1), write(200));
    }

    @Test
    void theLastSlaveLeavesLikeAStragglerIfTheControllersFindItDead() {
        becomePair();
        GroupView view = view(1, 5, 9, 1, 2);
        agent.push(new GroupView(
                1,
                5,
                view.syncStateSet(),
                view.replicas().stream()
                        .map(one -> ReplicaViews.of(
                                one.brokerId(), one.address(), one.haAddress(), one.brokerId() == 1, true))
                        .toList()));
        assertEquals(ids(1, 2), write(3_000, 2), "it still confirms");
        assertEquals(ids(1), write(500));
    }

    @Test
    void theLastSlaveIsNotBlamedForWhatItsMasterHasNotSynced() {
        becomePair();
        agent.syncedOffset = agent.maxOffset;
        assertEquals(ids(1, 2), write(10_000));
    }

    @Test
    void theLastSlaveReturnsOnlyAfterItHasKeptUp() {
        becomePair();
        write(2_100);
        for (int pause = 0; pause < 3; pause++) {
            assertEquals(ids(1), write(2_000, 2));
            assertEquals(ids(1), write(2_100));
        }
        assertEquals(ids(1), write(4_800, 2));
        assertEquals(ids(1, 2), write(400, 2));
    }

    @Test
    void theLastSlaveReturnsAtOnceIfTheMinimumIsRaised() {
        becomePair();
        write(2_100);
        agent.minimum = 2;
        assertEquals(ids(1, 2), write(100, 2));
    }

    private void becomePair() {
        agent.minimum = 1;
        agent.slaves = List.of(slave(2, agent.maxOffset));
        agent.push(view(1, 5, 9, 1, 2)).tick();
    }

    @Test
    void aSlaveThatRecoversLaterFromACommonStallStays() {
        write(900);
        assertEquals(ids(1, 2, 3), write(800, 2));

        write(4_000, 2, 3);
        assertEquals(ids(1, 2), write(500, 2), "the overload is over");
    }

    @Test
    void aSlaveThatHangsDuringOverloadLeavesWithinThreeTimesTheLimit() {
        write(900);
        assertEquals(ids(1, 2), write(1_300, 2));
    }

    @Test
    void aPauseOfTheMasterIsNotBlamedOnASlave() {
        write(50, 2);
        assertFalse(agent.after(900).asks(AlterSyncStateSet.class));
    }

    @Test
    void readmissionNeedsATimeOfKeepingUpThatDoubles() {
        write(8_000, 2);
        assertEquals(ids(1, 2), write(4_900, 2, 3));
        assertEquals(ids(1, 2, 3), write(200, 2, 3));
        write(500, 2);
        assertEquals(ids(1, 2), write(9_900, 2, 3));
        assertEquals(ids(1, 2, 3), write(200, 2, 3));
    }

    @Test
    void aSlaveThatBacksOffReplacesTheNextStraggler() {
        write(500, 2);
        assertEquals(ids(1, 3), write(1_000, 3));
    }

    @Test
    void aSlaveThatHangsWhileItJoinsIsNotWaitedFor() {
        agent.push(view(1, 5, 9, 1, 2)).tick();
        assertEquals(ids(1, 2, 3), agent.core.status().acking());
        assertEquals(ids(1, 2), write(500, 2));
    }

    @Test
    void aSlaveJoinsWithoutAnotherThatHangs() {
        agent.push(view(1, 5, 9, 1)).tick();
        write(20, 2);
        assertEquals(ids(1, 2), agent.core.status().confirmed().members());
    }

    @Test
    void aRejectedJoinIsRetriedSoonBelowTheMinimum() {
        agent.push(view(1, 5, 9, 1)).tick().tick();
        agent.refuse(AlterSyncStateSet.class, ControllerAnswer.Reason.REPLICA_NOT_ALIVE);
        assertTrue(agent.pass(150).asks(AlterSyncStateSet.class));
    }

    @Test
    void aDisconnectedSlaveLeavesWithTheFirstWriteThatItDelaysAndReturnsWithoutBackoff() {
        agent.slaves = List.of(slave(2, 100));
        assertFalse(agent.tick().asks(AlterSyncStateSet.class));
        assertEquals(ids(1, 2), write(STEP_MS, 2));
        agent.slaves = List.of(slave(2, 100), slave(3, 100));
        assertEquals(ids(1, 2, 3), write(50, 2, 3));
    }

    @Test
    void slavesThatHaveExitedLeaveImmediatelyEvenBelowTheMinimum() {
        agent.slaves = List.of();
        GroupView view = view(1, 5, 8, 1, 2, 3);
        List<ReplicaView> replicas = view.replicas().stream()
                .map(one -> ReplicaViews.of(one.brokerId(), one.address(), one.haAddress(), one.brokerId() == 1, true))
                .toList();
        agent.tick()
                .answer(ControllerRequest.GetGroup.class, group(new GroupView(1, 5, view.syncStateSet(), replicas)));
        assertEquals(ids(1), agent.pass(20).request(AlterSyncStateSet.class).newSet());
    }

    @Test
    void anIsolatedMasterKeepsItsSlavesElectableAndAsksToBeReplaced() {
        write(4_000);
        assertTrue(agent.isWritable());
        assertEquals(ids(1, 2, 3), write(16_000));
        agent.slaves = List.of();
        assertEquals(ids(1, 2, 3), write(2_000));
        assertFalse(agent.isWritable());
        assertEquals(
                Unfitness.Code.ISOLATED.because(SharedState.ISOLATED),
                agent.heartbeat().unfit());

        agent.slaves = List.of(slave(2, 100));
        assertEquals(ids(1, 2), write(100, 2));
        assertTrue(agent.isWritable());
        assertEquals(Optional.empty(), agent.heartbeat().unfit());
    }

    @Test
    void anEvictedSlaveThatLosesItsLinkLaterDoesNotHideTheIsolation() {
        write(500, 2);
        agent.slaves = List.of(slave(3, 101));
        write(200);
        agent.slaves = List.of(slave(3, 102));
        assertEquals(ids(1, 2), write(7_000));
        assertEquals(
                Unfitness.Code.ISOLATED.because(SharedState.ISOLATED),
                agent.heartbeat().unfit());
    }

    @Test
    void theLastMemberLeavesOnceAnotherSlaveHasReplacedIt() {
        write(500, 2);
        agent.slaves = List.of(slave(3, agent.maxOffset));
        assertEquals(ids(1, 3), write(100, 3));
        assertTrue(agent.isWritable());
    }

    @ParameterizedTest
    @ValueSource(strings = {"aab", "a-b"})
    void theLastMemberInAnotherZoneHasTheFullTime(String layout) {
        place(layout);
        assertEquals(ids(1, 2, 3), write(14_900, 2));
        assertEquals(ids(1, 2), write(200, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc", "abb", "aba", "aaa", "aa-", "--b"})
    void anyOtherStragglerLeavesQuickly(String layout) {
        place(layout);
        assertEquals(ids(1, 2), write(500, 2));
    }

    @Test
    void theLastMemberInAnotherZoneHasTimeToReconnect() {
        place("aab");
        agent.slaves = List.of(slave(2, 100));
        assertEquals(ids(1, 2, 3), write(100, 2));
        assertEquals(ids(1, 2), write(3_000, 2));
    }

    @Test
    void zonesOutlastALeaderThatDoesNotKnowThem() {
        place("aab");
        place("aa-");
        assertEquals(ids(1, 2, 3), write(3_000, 2));
    }

    @Test
    void ofTwoStragglersInAnotherZoneTheBetterStaysUntilTheOtherReplacesIt() {
        place("aabb");
        write(50, 2, 3);
        assertEquals(ids(1, 2, 3), write(2_000, 2));
        assertEquals(ids(1, 2, 4), write(1_000, 2, 4));
    }

    /** Puts all replicas into the set. Each letter is a replica's zone, and a dash stands for none. */
    private void place(String layout) {
        List<Long> all = LongStream.rangeClosed(1, layout.length()).boxed().toList();
        List<ReplicaView> replicas = all.stream()
                .map(id -> ReplicaViews.of(
                        id,
                        "b" + id + ":10911",
                        "",
                        true,
                        true,
                        layout.substring(id.intValue() - 1, id.intValue()).replace("-", "")))
                .toList();
        agent.slaves =
                all.stream().skip(1).map(id -> slave(id, agent.maxOffset)).toList();
        agent.push(new GroupView(
                        1, 5, SyncStateSet.of(agent.core.status().confirmed().epoch() + 1, all), replicas))
                .tick();
    }

    /** Appends for a while, with a leader that grants each change. Returns the replicas that writes wait for afterwards. */
    private Set<Long> write(long forMs, long... confirming) {
        for (long ms = 0; ms < forMs; ms += STEP_MS) {
            agent.maxOffset++;
            agent.slaves = agent.slaves.stream()
                    .map(one -> ids(confirming).contains(one.brokerId()) ? slave(one.brokerId(), agent.maxOffset) : one)
                    .toList();
            agent.confirmOffset = agent.slaves.stream()
                    .filter(one -> agent.core.status().acking().contains(one.brokerId()))
                    .mapToLong(SlaveProgress::ackOffset)
                    .min()
                    .orElse(agent.maxOffset);
            if (agent.after(STEP_MS).asks(AlterSyncStateSet.class)) {
                long[] set = agent.request(AlterSyncStateSet.class).newSet().stream()
                        .mapToLong(Long::longValue)
                        .toArray();
                agent.answer(
                        AlterSyncStateSet.class,
                        group(view(1, 5, agent.core.status().confirmed().epoch() + 1, set)));
            }
        }
        return agent.core.status().acking();
    }
}
