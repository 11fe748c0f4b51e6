package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.EpochHistory.Start;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays a slave on a plain socket. */
@Tag("stores")
class SlaveConnectionTest extends StoreScenario {
    private static final int HOUR_MS = 3_600_000;

    private final Socket slave = new Socket();
    private StoreReplica master;

    @AfterEach
    void disconnect() throws IOException {
        slave.close();
    }

    private void open(int fileBytes) throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas)
                .with(config -> {
                    config.setMappedFileSizeCommitLog(fileBytes);
                    config.setFlushDiskType(FlushDiskType.SYNC_FLUSH);
                    config.setSyncFlushTimeout(HOUR_MS);
                    config.setSlaveTimeout(HOUR_MS);
                    config.setHaSendHeartbeatInterval(HOUR_MS);
                    config.setHaHousekeepingInterval(HOUR_MS);
                })
                .open();
        master.lead(1, Set.of(1L));
    }

    private void connect() throws IOException {
        slave.setReceiveBufferSize(4_096);
        slave.setSoTimeout(60_000);
        slave.connect(new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                master.store().getMessageStoreConfig().getHaListenPort()));
        send(ByteBuffer.allocate(16)
                .putInt(HAConnectionState.HANDSHAKE.ordinal())
                .putInt(0)
                .putLong(2));
        read(read(20).getInt(Integer.BYTES));
    }

    private void report(long end) throws IOException {
        send(ByteBuffer.allocate(12)
                .putInt(HAConnectionState.TRANSFER.ordinal())
                .putLong(end));
        within("the report arrives").until(() -> connection().getSlaveAckOffset() == end);
    }

    private SlaveConnection connection() {
        return master.replication().slaves().getFirst();
    }

    private void send(ByteBuffer frame) throws IOException {
        slave.getOutputStream().write(frame.array(), frame.arrayOffset(), frame.capacity());
    }

    private ByteBuffer read(int bytes) throws IOException {
        return ByteBuffer.wrap(slave.getInputStream().readNBytes(bytes));
    }

    /** Compares each frame with the log. */
    private List<FrameHeader> readUntil(long from, long end) throws IOException {
        List<FrameHeader> frames = new ArrayList<>();
        for (long next = from; next < end; next += frames.getLast().bodyBytes()) {
            FrameHeader frame = FrameHeader.read(read(FrameHeader.BYTES));
            assertEquals(next, frame.offset());
            assertArrayEquals(
                    master.ranges().read(next, frame.bodyBytes()),
                    read(frame.bodyBytes()).array());
            frames.add(frame);
        }
        return frames;
    }

    private CompletableFuture<PutMessageResult> append(String body) {
        return master.store().asyncPutMessage(StoreReplica.message(body, Map.of()));
    }

    @Test
    void eachFrameNamesTheEpochOfItsMessages() throws Exception {
        open(StoreReplica.FILE_BYTES);
        master.write("first", 3);
        long second = master.ranges().end();
        master.leadOn(2);
        master.write("second", 3);
        connect();
        report(0);

        assertEquals(
                List.of(new Start(1, 0), new Start(2, second)),
                readUntil(0, master.ranges().end()).stream()
                        .map(FrameHeader::epoch)
                        .toList());
    }

    @Test
    void messagesThatWereSentWhileTheirEpochWasBeingRecordedGetItAfterwards() throws Exception {
        open(StoreReplica.FILE_BYTES);
        master.write("first", 1);
        long second = master.ranges().end();
        master.write("in flight", 1);
        connect();
        report(0);
        readUntil(0, master.ranges().end());

        master.replication().epochs().appendEntry(new EpochEntry(2, second));
        connection().onAppended();

        assertEquals(
                new Start(2, second), FrameHeader.read(read(FrameHeader.BYTES)).epoch());
    }

    @Test
    void aQuietConnectionRestsUntilAnAppendThatWaitsForNoSlave() throws Exception {
        open(StoreReplica.FILE_BYTES);
        connect();
        report(0);
        for (int i = 0; i < 3; i++) {
            within("the connection rests").until(() -> connection().isResting());
            long from = master.ranges().end();

            master.write("message", 1);

            readUntil(from, master.ranges().end());
        }
    }

    @Test
    void aSlaveThatReadsNothingDelaysNoAppendAndThenGetsEverything() throws Exception {
        open(8 << 20);
        master.write("first", 1);
        long from = master.ranges().end();
        connect();
        report(from);
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.replication().setSyncStateSet(Set.of(1L, 2L));

        List<CompletableFuture<PutMessageResult>> writes = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            writes.add(append(Integer.toString(i).repeat(7_000)));
        }
        long end = master.ranges().end();
        assertTrue(connection().getTransferFromWhere() < end, "the socket is full");
        assertEquals(from, master.store().getConfirmOffset());

        readUntil(from, end);
        assertTrue(writes.stream().noneMatch(CompletableFuture::isDone));
        report(end);
        writes.forEach(
                write -> assertEquals(PutMessageStatus.PUT_OK, write.join().getPutMessageStatus()));
        assertEquals(end, master.store().getConfirmOffset());
        assertEquals(end, master.store().getFlushedWhere());
    }

    /** No append, report or heartbeat follows the first frame, so the connection must resume by itself. */
    @Test
    void flowControlSplitsAMessageAndSendsTheRestLater() throws Exception {
        int bytesPerSecond = 1_000;
        open(StoreReplica.FILE_BYTES);
        master.store().getMessageStoreConfig().setHaFlowControlEnable(true);
        master.store().getMessageStoreConfig().setMaxHaTransferByteInSecond(bytesPerSecond);
        connect();
        report(0);
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.replication().setSyncStateSet(Set.of(1L, 2L));
        CompletableFuture<PutMessageResult> write = append("x".repeat(2 * bytesPerSecond));
        long end = master.ranges().end();

        assertEquals(
                List.of(bytesPerSecond, bytesPerSecond, (int) end - 2 * bytesPerSecond),
                readUntil(0, end).stream().map(FrameHeader::bodyBytes).toList());

        report(end);
        assertEquals(PutMessageStatus.PUT_OK, write.join().getPutMessageStatus());
    }

    @Test
    void aMemberThatHasNotReportedYetHoldsTheConfirmOffset() throws Exception {
        open(StoreReplica.FILE_BYTES);
        master.write("first", 1);
        long confirmed = master.ranges().end();
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.replication().setSyncStateSet(Set.of(1L));
        master.replication().setSyncStateSet(Set.of(1L, 2L));
        CompletableFuture<PutMessageResult> write = append("second");
        connect();

        assertEquals(confirmed, master.replication().computeConfirmOffset());

        report(master.ranges().end());
        assertEquals(PutMessageStatus.PUT_OK, write.join().getPutMessageStatus());
    }
}
