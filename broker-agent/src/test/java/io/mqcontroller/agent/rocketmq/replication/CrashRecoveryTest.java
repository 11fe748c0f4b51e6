package io.mqcontroller.agent.rocketmq.replication;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.config.AgentStoreConfig;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a crash costs a store only the work of its last moments. */
@NullMarked
@Tag("stores")
class CrashRecoveryTest extends StoreScenario {
    private final TaggedMessages messages = new TaggedMessages();

    @Test
    void theKeyIndexContinuesNearItsEnd() throws Exception {
        StoreReplica replica = master();
        AtomicLong indexedUntil = new AtomicLong();
        replica.afterLoad(store -> indexedUntil.set(StoreInternals.index(store)
                .queryOffset("a", "none", 1, 0, Long.MAX_VALUE)
                .getIndexLastUpdatePhyoffset()));
        for (int epoch = 2; epoch <= 3; epoch++) {
            messages.send(replica, "a", 500, 1_000);
            TaggedMessages.awaitDispatch(replica);
            messages.assertFoundByKeyIn(replica);
            replica.queues().checkpoint();
            replica.kill();

            replica.restart(true);

            assertTrue(indexedUntil.get() > replica.ranges().end() - 10_000, indexedUntil::toString);
            replica.lead(epoch, Set.of(1L));
            messages.assertFoundByKeyIn(replica);
        }
    }

    @Test
    void aRequestedSyncOfTheQueuesComesBeforeThePeriodEnds() throws Exception {
        StoreReplica replica = master();
        AgentStoreConfig config = (AgentStoreConfig) replica.store().getMessageStoreConfig();
        for (int round = 0; round < 2; round++) {
            messages.send(replica, "a", 1, 10);
            TaggedMessages.awaitDispatch(replica);
            long storedWallMs = replica.store().getMessageStoreTimeStamp("a", 0, round);

            config.requestQueueSync();

            StoreReplica.within("the queue is synced")
                    .until(() -> replica.store().getStoreCheckpoint().getLogicsMsgTimestamp() >= storedWallMs);
        }
    }

    private StoreReplica master() throws Exception {
        StoreReplica replica = new StoreReplica(folder, 1, replicas).with(config -> {
            config.setMaxIndexNum(10_000);
            config.setFlushConsumeQueueThoroughInterval(Integer.MAX_VALUE);
        });
        TaggedMessages.createTopics(replica, List.of("a"));
        replica.restart(false);
        replica.lead(1, Set.of(1L));
        return replica;
    }
}
