package io.mqcontroller.agent.replication;

import static org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient.TRANSFER_HEADER_SIZE;

import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.runtime.Clock;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Appends what a master sends over one connection, and confirms it: after the slave's checks and, with {@code SYNC_FLUSH}, after one sync
 * for all that has arrived. For one thread.
 */
@NullMarked
final class LogReceiver {
    /** Holds the slave's rules. What a method throws ends the connection. */
    interface Slave {
        /** Before the bytes of a read are appended. */
        void onRead(int bytes) throws IOException;

        /** After each frame with a body. */
        void check() throws IOException;

        /** Before the checked messages are confirmed. */
        void awaitTopics() throws IOException;

        void onReported();
    }

    private final DefaultMessageStore store;
    private final MessageStoreConfig config;
    private final LogRanges log;
    private final EpochFile epochs;
    private final Link link;
    private final ByteBuffer received;
    private final Slave slave;
    private final FlushPositionRepair flushPosition;
    private final Optional<SyncedConfirmations> synced;
    private @Nullable Start epoch;
    private long offered;
    private long offeredAtMs;
    private long heardAtMs = Clock.monotonicMs();

    /** @param buffer on the heap, with space for {@link FrameHeader#MAX_FRAME_BYTES} */
    LogReceiver(DefaultMessageStore store, EpochFile epochs, Link link, ByteBuffer buffer, Slave slave) {
        this.store = store;
        this.epochs = epochs;
        this.link = link;
        this.slave = slave;
        received = buffer.clear();
        config = store.getMessageStoreConfig();
        log = new LogRanges(store);
        flushPosition = new FlushPositionRepair(store);
        synced = store.isSyncDiskFlush()
                ? Optional.of(new SyncedConfirmations(log.surelySyncedUntil(), log::end, this::sync))
                : Optional.empty();
    }

    /** Tells the master where the log ends. It sends nothing before the first report. */
    void report() throws IOException {
        long end = log.end();
        offered = end;
        offeredAtMs = Clock.monotonicMs();
        flushPosition.run();
        slave.awaitTopics();
        if (synced.isPresent()) {
            synced.get().offer(() -> send(end));
        } else {
            send(end);
        }
    }

    private void send(long end) throws IOException {
        link.write(ByteBuffer.allocate(TRANSFER_HEADER_SIZE)
                .putInt(HAConnectionState.TRANSFER.ordinal())
                .putLong(end)
                .array());
        slave.onReported();
    }

    /** The ranges follow each other from the store's flush position on, so that position can move too, and no thread syncs them again. */
    private void sync(long from, long to) {
        log.sync(from, to);
        MappedFileQueue files = store.getCommitLog().getMappedFileQueue();
        MappedFile last = files.getLastMappedFile();
        if (last != null && to > Math.max(last.getFileFromOffset(), files.getFlushedWhere())) {
            last.setFlushedPosition((int) (to - last.getFileFromOffset()));
            files.setFlushedWhere(to);
        }
    }

    /** Ends only by an exception, as when the link is closed. */
    void run() throws IOException {
        while (true) {
            int bytes = link.readNow(received);
            if (bytes < 0) {
                throw new EOFException("the master has closed the connection");
            }
            slave.onRead(bytes);
            long nowMs = Clock.monotonicMs();
            if (bytes > 0) {
                heardAtMs = nowMs;
                appendWholeFrames();
            }
            if (log.end() > offered || nowMs - offeredAtMs >= config.getHaSendHeartbeatInterval()) {
                report();
            }
            if (synced.isPresent()) {
                synced.get().afterRead(bytes);
            }
            if (bytes == 0) {
                awaitMore(nowMs);
            }
        }
    }

    private void awaitMore(long nowMs) throws IOException {
        if (nowMs - heardAtMs > config.getHaHousekeepingInterval()) {
            throw new SocketTimeoutException("the master has been silent for " + (nowMs - heardAtMs) + " ms");
        }
        link.await(false, Math.max(1, offeredAtMs + config.getHaSendHeartbeatInterval() - nowMs));
    }

    private void appendWholeFrames() throws IOException {
        received.flip();
        while (received.remaining() >= FrameHeader.BYTES) {
            FrameHeader header = FrameHeader.read(received.mark());
            if (received.remaining() < header.bodyBytes()) {
                received.reset();
                break;
            }
            append(header);
            received.position(received.position() + header.bodyBytes());
        }
        received.compact();
        DispatcherLoop.announceAppend(store);
    }

    private void append(FrameHeader frame) throws IOException {
        long end = log.end();
        // An empty log begins wherever the master says.
        if (end != 0 && end != frame.offset()) {
            throw new ProtocolException(
                    "the master has sent the offset " + frame.offset() + ", but this log ends at " + end);
        }
        if (!frame.epoch().equals(epoch)) {
            epoch = frame.epoch();
            epochs.appendEntry(new EpochEntry(epoch.epoch(), epoch.offset()));
        }
        if (frame.bodyBytes() > 0) {
            int bodyAt = received.arrayOffset() + received.position();
            // The store's own method would wake the dispatcher, which can do nothing before the confirm offset moves.
            if (!store.getCommitLog().appendData(frame.offset(), received.array(), bodyAt, frame.bodyBytes())) {
                throw new IllegalStateException(
                        "the commit log takes no data at " + frame.offset() + "; check its disk");
            }
            slave.check();
        }
        store.setConfirmOffset(Math.min(frame.confirmOffset(), log.end()));
    }
}
