package io.mqcontroller.agent.queues.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.queues.compaction.TornLogCheck.Hole;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how far back holes are found in a compaction log of 30 messages of 1 MiB, in three files. */
class TornLogCheckTest {
    private static final int MESSAGES = 30;
    private static final int MESSAGES_PER_FILE = 10;
    private static final int BODY_BYTES = 1 << 20;
    private static final int ENTRY_BYTES = BatchConsumeQueue.CQ_STORE_UNIT_SIZE;

    @TempDir
    private Path log;

    @TempDir
    private Path index;

    private long messageBytes;

    @BeforeEach
    void writeLog() throws Exception {
        messageBytes = message(0).length;
        for (int number = 0; number < MESSAGES; number++) {
            Hole place = holeAt(number);
            long position = number * messageBytes;
            write(log.resolve(place.file()), place.logBytes(), message(position));
            ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES)
                    .putLong(position)
                    .putInt(Math.toIntExact(messageBytes))
                    .putShort(BatchConsumeQueue.MSG_BATCH_SIZE_INDEX, (short) 1);
            write(index.resolve(place.file()), place.indexBytes(), entry.array());
        }
    }

    @Test
    void onlyTheNewest16MibAreReadInFull() throws IOException {
        tear(13);
        assertEquals(Optional.empty(), TornLogCheck.firstHole(log, index));

        tear(14);
        assertEquals(Optional.of(holeAt(13)), TornLogCheck.firstHole(log, index));
    }

    @Test
    void aCheckOfAllMessagesContinuesFarBeforeAHole() throws IOException {
        tear(2);
        tear(28);
        assertEquals(Optional.of(holeAt(2)), TornLogCheck.firstHoleAnywhere(log, index));
    }

    @Test
    void theLastMessageOfAnOlderFileIsRead() throws IOException {
        tear(9);
        assertEquals(Optional.of(holeAt(9)), TornLogCheck.firstHole(log, index));
    }

    @Test
    void the16MibBeforeAMissingFileAreReadInFull() throws IOException {
        tear(4);
        Files.delete(index.resolve(holeAt(20).file()));
        assertEquals(Optional.of(holeAt(4)), TornLogCheck.firstHole(log, index));
    }

    private Hole holeAt(int number) {
        long inFile = number % MESSAGES_PER_FILE;
        return new Hole(
                UtilAll.offset2FileName((number - inFile) * messageBytes), inFile * messageBytes, inFile * ENTRY_BYTES);
    }

    /** Zeroes a page in the middle of the message's body. */
    private void tear(int number) throws IOException {
        Hole place = holeAt(number);
        write(log.resolve(place.file()), place.logBytes() + BODY_BYTES / 2, new byte[4_096]);
    }

    private static byte[] message(long position) throws Exception {
        byte[] body = new byte[BODY_BYTES];
        Arrays.fill(body, (byte) 'v');
        InetSocketAddress host = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        MessageExt message = new MessageExt(0, 1, host, 1, host, "");
        message.setTopic("t");
        message.setKeys("k");
        message.setBody(body);
        message.setBodyCRC(UtilAll.crc32(body));
        message.setCommitLogOffset(position);
        return MessageDecoder.encode(message, false);
    }

    private static void write(Path file, long position, byte[] bytes) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(position);
            out.write(bytes);
        }
    }
}
