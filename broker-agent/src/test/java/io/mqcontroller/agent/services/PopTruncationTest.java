package io.mqcontroller.agent.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreTruncation;
import io.mqcontroller.agent.services.pops.PopRecords;
import io.mqcontroller.agent.services.progress.ProgressSync;
import io.mqcontroller.agent.services.progress.SyncedOffsets;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.shared.broker.StoreFiles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.KeyBuilder;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.pop.AckMsg;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pops from a real store between truncations, kills and power cuts. At each point, every message before a consumer's offset must have a
 * checkpoint in the log, whether that offset is in memory or in the file. {@code -Dpops=200} runs so many seeds, and {@code -Dseed=N} begins
 * with that one.
 */
@NullMarked
@Tag("stores")
class PopTruncationTest extends BrokerScenario {
    private static final int STEPS = 300;
    private static final Reader FIRST = new Reader("g", "t", 0);

    private static final List<Reader> READERS = List.of(
            FIRST,
            new Reader("g", "t", 1),
            new Reader("h", "t", 0),
            new Reader("g", KeyBuilder.buildPopRetryTopic("t", "g", false), 0));

    /** Commits what it has read, without checkpoints. */
    private static final Reader PULLER = new Reader("pull", "t", 0);

    /** The model of the log. */
    private final List<Entry> log = new ArrayList<>();

    private Random random = new Random(0);
    private ServicePositions positions;
    private volatile long syncedUntil;
    private int epoch = 1;
    private long popTime;

    private record Reader(String group, String topic, int queue) {}

    private enum Kind {
        MESSAGE,
        POP,
        RENEWAL,
        /** Without its acknowledgement, it looks like a pop. */
        TORN_RENEWAL,
        OTHER
    }

    private record Entry(long logPosition, Kind kind, Reader reader, long from, int count, long popTime) {}

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @BeforeEach
    void start() {
        broker.setMessageStore(store);
        // Only the agent syncs, so that a power cut can take all the rest.
        store.getCommitLog().getFlushManager().shutdown();
        syncedUntil = store.getMaxPhyOffset();
        ServiceInternals.replaceOffsets(
                broker, new SyncedOffsets.OffsetFile(broker, new ProgressSync(store, end -> syncedUntil = end)));
        assertTrue(offsets().load());
        positions = new ServicePositions(broker, store);
        replica.replicateWith(positions);
        positions.startRewind(new SyncedCopies(StoreFiles.of(MixAll.object2Properties(store.getMessageStoreConfig()))));
    }

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Integer.getInteger("pops", 3));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noOffsetOutlivesItsCheckpoint(long seed) throws Exception {
        random = new Random(seed);
        send(FIRST);
        for (int step = 0; step < STEPS; step++) {
            Reader reader = READERS.get(random.nextInt(READERS.size()));
            int draw = random.nextInt(100);
            if (draw < 36) {
                send(reader);
            } else if (draw < 64) {
                pop(reader, 1 + random.nextInt(3));
            } else if (draw < 76) {
                answer(random.nextBoolean());
            } else if (draw < 81) {
                commit(PULLER, endOf(PULLER, Long.MAX_VALUE));
            } else if (draw < 89) {
                offsets().persist();
            } else if (draw < 97) {
                truncate(recentPosition(0));
            } else if (draw < 98) {
                crashBeforeTruncation(recentPosition(0));
            } else if (draw < 99) {
                restart(Long.MAX_VALUE);
            } else {
                restart(recentPosition(syncedUntil));
            }
            assertCovered(offsets(), Long.MAX_VALUE);
            assertCovered(storedOffsets(), syncedUntil);
        }
    }

    @Test
    void aTruncatedRenewalLeavesTheOffsetWhereItIs() {
        send(FIRST);
        send(FIRST);
        pop(FIRST, 2);
        Entry popped = log.get(2);
        long end = store.getMaxPhyOffset();
        renew(popped, 0);
        renew(log.get(3), 0);

        truncate(end);

        assertEquals(2, offsetOf(offsets(), FIRST));
    }

    @Test
    void aFirstPopThatWasNeverSavedKeepsItsStartingPoint() throws Exception {
        send(FIRST);
        send(FIRST);
        commit(FIRST, 1);
        long end = store.getMaxPhyOffset();
        pop(FIRST, 1);
        restart(Long.MAX_VALUE);
        assertEquals(-1, offsetOf(offsets(), FIRST));

        StoreTruncation.cut(store, end);

        assertEquals(1, offsetOf(storedOffsets(), FIRST));
    }

    private void send(Reader reader) {
        MessageExtBrokerInner message = StoreReplica.message("m".repeat(1 + random.nextInt(2_000)), Map.of());
        message.setTopic(reader.topic());
        message.setQueueId(reader.queue());
        AppendMessageResult stored = store.putMessage(message).getAppendMessageResult();
        assertEquals(endOf(reader, Long.MAX_VALUE), stored.getLogicsOffset());
        log.add(new Entry(stored.getWroteOffset(), Kind.MESSAGE, reader, stored.getLogicsOffset(), 1, 0));
    }

    private void pop(Reader reader, int most) {
        long from = Math.max(0, offsetOf(offsets(), reader));
        int count = (int) Math.min(most, endOf(reader, Long.MAX_VALUE) - from);
        if (count > 0) {
            checkpoint(Kind.POP, reader, from, count);
            commit(reader, from + count);
        }
    }

    private void answer(boolean renews) {
        List<Entry> open = log.stream()
                .filter(entry -> entry.kind() == Kind.POP || entry.kind() == Kind.RENEWAL)
                .toList();
        if (!open.isEmpty()) {
            Entry popped = open.get(random.nextInt(open.size()));
            long offset = popped.from() + random.nextInt(popped.count());
            if (renews) {
                renew(popped, offset);
            } else {
                acknowledge(popped, offset);
            }
        }
    }

    private void renew(Entry popped, long offset) {
        checkpoint(Kind.RENEWAL, popped.reader(), offset, 1);
        acknowledge(popped, offset);
    }

    private void checkpoint(Kind kind, Reader reader, long from, int count) {
        PopCheckPoint checkpoint = new PopCheckPoint();
        checkpoint.setCId(reader.group());
        checkpoint.setTopic(reader.topic());
        checkpoint.setQueueId(reader.queue());
        checkpoint.setStartOffset(from);
        checkpoint.setNum((byte) count);
        checkpoint.setPopTime(++popTime);
        String body = new String(
                broker.getPopMessageProcessor().buildCkMsg(checkpoint, 0).getBody(), StandardCharsets.UTF_8);
        log.add(new Entry(appendRecord(PopAckConstants.CK_TAG, body), kind, reader, from, count, popTime));
    }

    private void acknowledge(Entry popped, long offset) {
        AckMsg ack = new AckMsg();
        ack.setConsumerGroup(popped.reader().group());
        ack.setTopic(popped.reader().topic());
        ack.setQueueId(popped.reader().queue());
        ack.setStartOffset(popped.from());
        ack.setPopTime(popped.popTime());
        ack.setAckOffset(offset);
        long at = appendRecord(PopAckConstants.ACK_TAG, RemotingSerializable.toJson(ack, false));
        log.add(new Entry(at, Kind.OTHER, popped.reader(), offset, 1, 0));
    }

    /** A record that is due already bypasses the timer. */
    private long appendRecord(String tag, String body) {
        String topic = PopRecords.of(broker).revivalTopic();
        boolean timed = random.nextInt(4) > 0;
        MessageExtBrokerInner record = StoreReplica.message(
                body,
                timed
                        ? Map.of(MessageConst.PROPERTY_TAGS, tag, MessageConst.PROPERTY_REAL_TOPIC, topic)
                        : Map.of(MessageConst.PROPERTY_TAGS, tag));
        record.setTopic(timed ? TimerMessageStore.TIMER_TOPIC : topic);
        return store.putMessage(record).getAppendMessageResult().getWroteOffset();
    }

    /** The beginning of one of the last messages, or the end of the log. The first message always stays. */
    private long recentPosition(long lowest) {
        int index = Math.max(1, log.size() - 1 - random.nextInt(12));
        return log.stream()
                .skip(index)
                .mapToLong(Entry::logPosition)
                .filter(logPosition -> logPosition >= lowest)
                .findFirst()
                .orElse(store.getMaxPhyOffset());
    }

    private void truncate(long end) {
        Map<Reader, Long> lowest = new HashMap<>();
        for (Reader reader : READERS) {
            long firstLost = log.stream()
                    .filter(entry -> entry.logPosition() >= end
                            && (entry.kind() == Kind.POP || entry.kind() == Kind.TORN_RENEWAL)
                            && entry.reader().equals(reader))
                    .mapToLong(Entry::from)
                    .min()
                    .orElse(Long.MAX_VALUE);
            lowest.put(reader, Math.min(offsetOf(offsets(), reader), firstLost));
        }
        awaitDispatch();
        StoreTruncation.cut(store, end);
        store.recoverTopicQueueTable();
        forgetFrom(end);
        syncedUntil = Math.min(syncedUntil, end);
        lowest.forEach((reader, offset) ->
                assertTrue(offsetOf(offsets(), reader) >= offset, () -> reader + " repeats more than was truncated"));
    }

    private void crashBeforeTruncation(long end) throws Exception {
        assertThrows(
                Crash.class,
                () -> positions.truncate(end, () -> {
                    assertCovered(storedOffsets(), end);
                    throw new Crash();
                }));
        restart(Long.MAX_VALUE);
    }

    /** @param lostFrom the log loses this tail, and the file of offsets stays */
    private void restart(long lostFrom) throws Exception {
        long end = store.getMaxPhyOffset();
        store.flush();
        if (lostFrom < end) {
            replica.lose(lostFrom, end);
            forgetFrom(lostFrom);
        } else {
            replica.restart(true);
        }
        store = replica.store();
        ((AutoSwitchHAService) store.getHaService()).truncateEpochFileSuffix(store.getMaxPhyOffset() + 1);
        replica.lead(++epoch, Set.of(1L));
        start();
    }

    private void forgetFrom(long end) {
        log.removeIf(entry -> entry.logPosition() >= end);
        Entry last = log.get(log.size() - 1);
        if (last.kind() == Kind.RENEWAL) {
            log.set(
                    log.size() - 1,
                    new Entry(last.logPosition(), Kind.TORN_RENEWAL, last.reader(), last.from(), 1, last.popTime()));
        }
    }

    private void assertCovered(ConsumerOffsetManager offsets, long logEnd) {
        assertTrue(offsetOf(offsets, PULLER) <= endOf(PULLER, logEnd), "an offset is past the end of its queue");
        for (Reader reader : READERS) {
            long covered = 0;
            for (Entry entry : log) {
                if (entry.logPosition() < logEnd
                        && entry.kind() == Kind.POP
                        && entry.reader().equals(reader)
                        && entry.from() <= covered) {
                    covered = Math.max(covered, entry.from() + entry.count());
                }
            }
            long offset = offsetOf(offsets, reader);
            assertTrue(offset <= covered, reader + " is at " + offset + ", but its checkpoints end at " + covered);
        }
    }

    private long endOf(Reader reader, long logEnd) {
        return log.stream()
                .filter(entry -> entry.logPosition() < logEnd && entry.kind() == Kind.MESSAGE)
                .filter(entry -> entry.reader().topic().equals(reader.topic())
                        && entry.reader().queue() == reader.queue())
                .count();
    }

    private void commit(Reader reader, long offset) {
        offsets().commitOffset("test", reader.group(), reader.topic(), reader.queue(), offset);
    }

    private static long offsetOf(ConsumerOffsetManager offsets, Reader reader) {
        return offsets.queryOffset(reader.group(), reader.topic(), reader.queue());
    }

    private ConsumerOffsetManager offsets() {
        return broker.getConsumerOffsetManager();
    }

    private ConsumerOffsetManager storedOffsets() {
        ConsumerOffsetManager stored = new ConsumerOffsetManager(broker);
        assertTrue(stored.load());
        return stored;
    }
}
