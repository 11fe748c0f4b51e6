package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.store.config.BrokerRole;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("stores")
class StoreRoleSwitchTest extends StoreScenario {
    private StoreReplica first;
    private StoreReplica second;

    @BeforeEach
    void replicate() throws Exception {
        first = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        second = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        first.lead(1, Set.of(1L));
        first.write("message", 10);
        second.follow(first, 1);
        second.awaitAllOf(first);
        replicas.values().forEach(replica -> replica.broker().takeSteps());
    }

    @Test
    void aSwitchoverTakesItsStepsInOrder() throws Exception {
        second.lead(2, Set.of(2L));
        first.follow(second, 2);

        assertEquals(
                List.of(
                        "leave role as SLAVE 1",
                        "before lead as SLAVE 1",
                        "lead as SLAVE 2",
                        "prepare services as SLAVE 2",
                        "start services as SYNC_MASTER 2",
                        "announce master 2 as SYNC_MASTER 2"),
                second.broker().takeSteps());
        assertEquals(
                List.of(
                        "leave role as SYNC_MASTER 1",
                        "stop writing as SYNC_MASTER 1",
                        "before follow as SLAVE 1",
                        "follow as SLAVE 2",
                        "announce slave 2 as SLAVE 2"),
                first.broker().takeSteps());
    }

    @Test
    void aPromotionWithAKeptMemberReusesNoQueueOffsetOfAnUnconfirmedTail() throws Exception {
        StoreReplica third = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        third.follow(first, 1);
        third.awaitAllOf(first);
        third.disconnect();
        second.disconnect();
        long confirmed = first.ranges().end();
        first.write("tail", 3);
        second.copy(first, first.ranges().end(), confirmed);

        second.lead(2, Set.of(2L, 3L));

        assertEquals(13, second.store().getMaxOffsetInQueue("t", 0));
        assertEquals(Set.of(2L, 3L), second.replication().commitRule().members());
        third.follow(second, 2);
        third.awaitAllOf(second);
        assertReplicates(second, third);
        second.awaitAllReadable();
    }

    @Test
    void aSlaveReconnectsAfterRocketMqHasClearedItsMastersAddress() throws Exception {
        second.store().updateHaMasterAddress(null);
        first.replication().destroyConnections();

        StoreReplica.within("the slave is connected again").until(() -> {
            second.roles().connectNow();
            return !first.replication().getConnectionList().isEmpty();
        });

        assertReplicates(first, second);
    }

    @Test
    void replicasThatLeaveTheirGroupStopReplicating() throws Exception {
        second.roles().leaveGroup();
        first.roles().leaveGroup();

        assertNull(second.roles().following());
        assertTrue(((AgentHaClient) second.replication().getHAClient()).isStopped());
        assertEquals(List.of(), first.replication().getConnectionList());
        assertEquals(
                List.of("leave group as SYNC_MASTER 1", "withdraw as SYNC_MASTER 1", "stop writing as SYNC_MASTER 1"),
                first.broker().takeSteps());
        assertEquals(BrokerRole.SLAVE, first.store().getMessageStoreConfig().getBrokerRole());
    }

    @Test
    void aNewEpochOfTheSameMasterIsOnlyAnnounced() throws Exception {
        first.leadOn(2);
        second.follow(first, 2);

        assertEquals(
                List.of("announce master 2 as SYNC_MASTER 2"), first.broker().takeSteps());
        assertEquals(List.of("announce slave 2 as SLAVE 2"), second.broker().takeSteps());
        assertReplicates(first, second);
    }

    /** The frame arrives after the switch has moved the confirm offset, and before it has stopped the replication. */
    @Test
    void aPromotionTruncatesHalfAMessageOfTheLastFrame() throws Exception {
        assertReplicates(first, second);
        second.disconnect();
        long whole = second.ranges().end();
        second.replication().setSyncStateSet(Set.of(2L));
        second.awaitAllReadable();
        first.replication().setSyncStateSet(Set.of(1L));
        first.write("half", 1);
        second.copy(first, first.ranges().end() - 10, whole);

        assertTimeoutPreemptively(
                Duration.ofMinutes(1), () -> second.replication().changeToMaster(2));

        assertEquals(whole, second.ranges().end());
    }

    @Test
    void aConnectedSlaveLearnsTheNewEpochOfTheSameMaster() throws Exception {
        first.leadOn(2);
        second.follow(first, 2);

        assertReplicates(first, second);
        assertEquals(first.epochsWithMessages(), second.epochsWithMessages());
    }

    @ParameterizedTest
    @ValueSource(strings = {"before lead", "lead", "start services", "announce master 2"})
    void aFailedPromotionCanBeRepeated(String step) throws Exception {
        second.broker().failOnceAt(step);
        assertThrows(IllegalStateException.class, () -> second.lead(2, Set.of(2L)));

        second.lead(2, Set.of(2L));
        first.follow(second, 2);
        assertReplicates(second, first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"before lead", "lead", "start services", "announce master 2"})
    void aReplicaWhosePromotionFailedFollowsTheOldMasterAgain(String step) throws Exception {
        second.broker().failOnceAt(step);
        assertThrows(IllegalStateException.class, () -> second.lead(2, Set.of(2L)));

        first.leadOn(3);
        second.follow(first, 3);
        assertReplicates(first, second);
    }

    @Test
    void anOlderEpochIsRejectedAndLeavesNoRole() {
        IllegalStateException rejected = assertThrows(IllegalStateException.class, () -> second.lead(0, Set.of(2L)));

        assertTrue(rejected.getMessage().contains("master under epoch 0"), rejected::getMessage);
        assertNull(second.roles().leading());
        assertNull(second.roles().following());
    }

    @Test
    void aFormerMasterTruncatesWhatItsDiskDidNotTake() throws Exception {
        second.lead(2, Set.of(2L));
        long end = first.ranges().end();
        first.write("lost", 3);
        first.zeroFrom(end + 1);

        first.follow(second, 2);

        assertEquals(end, first.ranges().end());
        assertReplicates(second, first);
    }

    private static void assertReplicates(StoreReplica master, StoreReplica slave) {
        master.write("later", 5);
        slave.awaitAllOf(master);
        slave.assertSameAs(master);
    }
}
