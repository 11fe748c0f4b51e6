package io.mqcontroller.agent.queues.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;

/** Gives a test a master with a compacted topic, and tracks the latest value of each key. */
abstract class CompactionScenario extends StoreScenario {
    static final String TOPIC = "t";
    static final int NEVER_MS = 1_000_000;

    final Map<String, String> values = new TreeMap<>();
    StoreReplica master;
    int epoch;

    @BeforeEach
    void startMaster() throws Exception {
        master = replica(1, NEVER_MS);
        master.lead(++epoch, Set.of(1L));
        createTopic();
    }

    StoreReplica replica(long id, int compactionPeriodMs) throws Exception {
        return start(new StoreReplica(folder.resolve("b" + id), id, replicas), compactionPeriodMs);
    }

    static StoreReplica start(StoreReplica replica, int compactionPeriodMs) throws Exception {
        replica.with(config -> {
            // A few messages, so that a log spans files.
            config.setCompactionCqMappedFileSize(10 * BatchConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setCompactionMappedFileSize(4_096);
            config.setMaxOffsetMapSize(100_000);
            config.setCompactionScheduleInternal(compactionPeriodMs);
        });
        replica.restart(false);
        return replica;
    }

    void createTopic() {
        TopicConfig topic = new TopicConfig(TOPIC, 1, 1);
        topic.setAttributes(new HashMap<>(Map.of("cleanup.policy", "COMPACTION")));
        master.host().topics.put(TOPIC, topic);
    }

    void put(String value, int keys) {
        for (int key = 0; key < keys; key++) {
            assertEquals(PutMessageStatus.PUT_OK, master.write(value, Map.of(MessageConst.PROPERTY_KEYS, "k" + key)));
            values.put("k" + key, value);
        }
    }

    /** Lets all messages of the topic expire from the master's commit log. */
    void expire() {
        for (int i = 0; i < 2; i++) {
            var filler = StoreReplica.message("f".repeat(StoreReplica.FILE_BYTES / 2), Map.of());
            filler.setTopic("filler");
            master.store().putMessage(filler);
        }
        awaitDispatch();
        long lastFile = master.ranges().end() - master.ranges().end() % StoreReplica.FILE_BYTES;
        soon(() -> {
            master.store().getCommitLog().deleteExpiredFile(0, 0, 0, true, 1);
            assertEquals(lastFile, master.ranges().begin());
        });
        // As a broker's timer does: a connected slave may not have received the filler yet.
        master.replication().disconnectOvertakenSlaves();
    }

    void awaitDispatch() {
        soon(() -> assertEquals(master.ranges().end(), master.store().getReputFromOffset()));
    }

    void join(StoreReplica slave) throws Exception {
        slave.follow(master, epoch);
        awaitFit(slave);
    }

    /** The values are checked once, in the moment in which the slave calls itself fit. */
    void awaitFit(StoreReplica slave) {
        awaitDispatch();
        slave.host().topics.putAll(master.host().topics);
        slave.awaitAllOf(master);
        var compared = slave.queues().compareNow();
        soon(() -> {
            assertTrue(compared.getAsBoolean());
            assertEquals(Optional.empty(), slave.queues().problem().or(() -> problem(slave)));
        });
        assertEquals(values, latestValues(slave));
    }

    static Optional<String> problem(StoreReplica slave) {
        return CompactedTopics.of(slave.store()).orElseThrow().problem();
    }

    static Map<String, String> latestValues(StoreReplica replica) {
        Map<String, String> latest = new TreeMap<>();
        messages(replica)
                .forEach(message ->
                        latest.put(message.getKeys(), new String(message.getBody(), StandardCharsets.UTF_8)));
        return latest;
    }

    static List<MessageExt> messages(StoreReplica replica) {
        List<MessageExt> messages = new ArrayList<>();
        long offset = 0;
        for (boolean found = true; found; ) {
            GetMessageResult result = replica.store().getMessage("g", TOPIC, 0, offset, 32, null);
            for (ByteBuffer message : result.getMessageBufferList()) {
                messages.add(MessageDecoder.decode(message));
            }
            result.release();
            found = result.getMessageCount() > 0;
            offset = result.getNextBeginOffset();
        }
        return messages;
    }

    static void soon(ThrowingRunnable assertion) {
        StoreReplica.within("the replicas").pollInterval(Duration.ofMillis(2)).untilAsserted(assertion);
    }
}
