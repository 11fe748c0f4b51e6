package io.mqcontroller.agent.queues.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.UtilAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a new consumer of a compacted topic gets the latest value of each key from every fit replica. */
@Tag("stores")
class CompactedTopicsTest extends CompactionScenario {
    @Test
    void aSlaveThatJoinsAfterTheCommitLogExpiredServesAllKeysAndCompactsThem() throws Exception {
        put("old", 50);
        put("older", 30);
        expire();
        put("recent", 5);
        StoreReplica old = master;
        StoreReplica slave = replica(2, 20);
        join(slave);

        promote(slave);
        put("newest", 5);
        soon(() -> assertEquals(values, latestValues(master)));
        soon(() -> assertTrue(messages(master).size() < 90, "replaced values are dropped"));
        join(old);
        assertTrue(Files.notExists(old.folder().resolve("compaction/discarded")), "a complete log is not copied");
    }

    @Test
    void aSlaveIsUnfitUntilItHasTheLogAndNamesTheCause() throws Exception {
        put("old", 20);
        expire();
        StoreReplica slave = replica(2, NEVER_MS);
        slave.host().topics.putAll(master.host().topics);
        TopicConfig topic = master.host().topics.remove(TOPIC);
        slave.follow(master, epoch);

        soon(() -> assertEquals(
                Optional.of("its compaction log of queue 0 of topic t cannot be replicated: replica-1 rejects the"
                        + " pull: no such topic"),
                problem(slave)));
        master.host().topics.put(TOPIC, topic);
        awaitFit(slave);
    }

    @Test
    void aSlaveThatWasAwayWhileMessagesExpiredGetsThem() throws Exception {
        StoreReplica slave = replica(2, NEVER_MS);
        put("first", 10);
        join(slave);
        for (int later : new int[] {0, 3}) {
            slave.close();
            put("missed" + later, 20);
            expire();
            put("later", later);
            slave.restart(false);
            join(slave);
        }
    }

    @Test
    void aTopicThatIsCreatedAgainHasNoneOfItsOldKeys() throws Exception {
        StoreReplica slave = replica(2, NEVER_MS);
        put("deleted", 20);
        join(slave);
        recreateTopic();
        assertEquals(Map.of(), latestValues(master));
        awaitFit(slave);
        put("new", 3);
        awaitFit(slave);

        // The ends of the old and the new log are equal, and the slave never sees the new one begin.
        slave.close();
        recreateTopic();
        put("unseen", 3);
        expire();
        slave.restart(false);
        join(slave);
    }

    @Test
    void valuesThatOnlyTheOldMasterHadAreGoneAndKeptAside() throws Exception {
        StoreReplica slave = replica(2, NEVER_MS);
        put("common", 5);
        join(slave);
        slave.disconnect();
        Map<String, String> replicated = Map.copyOf(values);
        put("unreplicated", 8);
        soon(() -> assertEquals(values, latestValues(master)));
        values.clear();
        values.putAll(replicated);

        StoreReplica old = master;
        promote(slave);
        put("new", 2);
        join(old);
        assertTrue(Files.isDirectory(old.folder().resolve("compaction/discarded/t/0/first/compactionLog")));
    }

    @Test
    void aLogOfUnknownOriginOrFromAnInterruptedReplacementIsCopied() throws Exception {
        StoreReplica slave = replica(2, NEVER_MS);
        put("old", 20);
        join(slave);
        expire();
        for (String lost : List.of("complete", "compactionCq")) {
            awaitFit(slave);
            slave.close();
            UtilAll.deleteFile(
                    slave.folder().resolve("compaction").resolve(lost).toFile());
            slave.restart(false);
            join(slave);
            assertTrue(Files.exists(slave.folder().resolve("compaction/complete/t/0")));
        }
    }

    private void recreateTopic() {
        awaitDispatch();
        master.host().topics.remove(TOPIC);
        master.store().deleteTopics(Set.of(TOPIC));
        values.clear();
        createTopic();
    }

    private void promote(StoreReplica slave) throws Exception {
        master = slave;
        master.lead(++epoch, Set.of(master.id()));
    }
}
