package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes a master's commit log to one slave, a frame at a time, and never waits for the socket. A frame stays within one file and one
 * epoch. One thread at a time may send; the getters are for any thread.
 */
@NullMarked
final class LogSender {
    /** Says what is left after a step. */
    enum Left {
        NOTHING,
        MORE,
        /** The rest of a frame, for which the socket has no space. */
        BLOCKED
    }

    private static final long UNKNOWN = -1;

    private final DefaultMessageStore store;
    private final MessageStoreConfig config;
    private final EpochFile epochs;
    private final Link link;
    private final boolean fromLastFile;
    private final ByteBuffer header = ByteBuffer.allocateDirect(FrameHeader.BYTES);
    private final TransferRate rate = new TransferRate();

    /** The frame that the socket has not taken yet, and the hold on its file. */
    private ByteBuffer @Nullable [] unsent;

    private @Nullable SelectMappedBufferResult body;

    /** Of the last frame. A heartbeat names a newer one only if the slave has its messages, because an unmodified slave cannot forget an empty epoch. */
    private @Nullable Start epoch;

    private volatile long next = UNKNOWN;
    private volatile long logEndAtLastFrame = UNKNOWN;
    private volatile long sentAtMs = Clock.monotonicMs();

    /** @param fromLastFile whether an empty slave begins with the last file, and not with the first one */
    LogSender(DefaultMessageStore store, EpochFile epochs, Link link, boolean fromLastFile) {
        this.store = store;
        this.epochs = epochs;
        this.link = link;
        this.fromLastFile = fromLastFile;
        config = store.getMessageStoreConfig();
    }

    /** @param slaveEnd the slave's first report */
    void beginAt(long slaveEnd) {
        next = slaveEnd > 0 ? slaveEnd : UNKNOWN;
    }

    /** Whether all that the slave lacks was just written, and so is in memory. */
    boolean isUpToDate() {
        return unsent == null && next != UNKNOWN && store.getMaxPhyOffset() - next <= config.getHaTransferBatchSize();
    }

    /** Sends the next frame, or a heartbeat if that is due or corrects the slave's epoch. */
    Left step() throws IOException {
        // Read before the epochs: an epoch is recorded before its first message is written.
        long end = store.getMaxPhyOffset();
        long nowMs = Clock.monotonicMs();
        boolean resumed = unsent != null;
        ByteBuffer[] frame = resumed ? unsent : nextFrame(end, nowMs);
        if (frame == null) {
            return Left.NOTHING;
        }
        unsent = frame;
        try {
            if (!link.writeNow(frame)) {
                return Left.BLOCKED;
            }
        } catch (InternalError unreadablePage) {
            // Only with TLS: otherwise the kernel reads the page, and reports the error.
            throw new IOException("the commit log cannot be read", unreadablePage);
        }
        sentAtMs = nowMs;
        release();
        return resumed || (frame.length > 1 && next < end) ? Left.MORE : Left.NOTHING;
    }

    private ByteBuffer @Nullable [] nextFrame(long end, long nowMs) throws IOException {
        if (next == UNKNOWN) {
            // An empty slave must begin where a file does. An empty master has none yet, and its offset is unknown too.
            next = fromLastFile ? end - end % config.getMappedFileSizeCommitLog() : store.getMinPhyOffset();
        }
        long offset = next;
        // Before the file is held, because this can fail.
        List<Start> starts = epochs.starts();
        int index = indexOfEpochAt(starts, Math.max(0, offset));
        long limit = Math.min(end - offset, allowedBytes(nowMs));
        // An offset that has expired has no data; such a slave is disconnected by a periodic check.
        SelectMappedBufferResult data =
                offset != UNKNOWN && limit > 0 ? store.getCommitLog().getData(offset, false) : null;
        body = data;
        Start present = starts.get(index);
        boolean hasMessages = data != null || present.offset() < offset;
        Start named = hasMessages || epoch == null ? present : epoch;
        if (data == null && nowMs < heartbeatDueMs() && (epoch == null || named.equals(epoch))) {
            return null;
        }
        epoch = named;
        if (data == null) {
            return new ByteBuffer[] {header(0, offset, named)};
        }
        long epochEnd = index + 1 < starts.size() ? starts.get(index + 1).offset() : Long.MAX_VALUE;
        int bytes = (int) Math.min(Math.min(limit, data.getSize()), epochEnd - offset);
        next = offset + bytes;
        logEndAtLastFrame = end;
        rate.add(FrameHeader.BYTES + bytes, nowMs);
        return new ByteBuffer[] {
            header(bytes, offset, named), data.getByteBuffer().limit(bytes)
        };
    }

    private long allowedBytes(long nowMs) {
        long batch = Math.min(config.getHaTransferBatchSize(), FrameHeader.MAX_FRAME_BYTES - FrameHeader.BYTES);
        return config.isHaFlowControlEnable()
                ? Math.min(batch, config.getMaxHaTransferByteInSecond() - rate.inThisSecond(nowMs))
                : batch;
    }

    private static int indexOfEpochAt(List<Start> starts, long offset) throws IOException {
        for (int index = starts.size() - 1; index >= 0; index--) {
            if (starts.get(index).offset() <= offset) {
                return index;
            }
        }
        throw new IOException("the offset " + offset + " belongs to no epoch of this broker");
    }

    private ByteBuffer header(int bodyBytes, long offset, Start named) {
        return new FrameHeader(bodyBytes, offset, named, store.getConfirmOffset())
                .writeTo(header.clear())
                .flip();
    }

    /** Drops the present frame. The file must stay mapped while a thread writes from it, so this too is for the sending thread. */
    void release() {
        unsent = null;
        if (body != null) {
            body.release();
            body = null;
        }
    }

    long heartbeatDueMs() {
        return sentAtMs + config.getHaSendHeartbeatInterval();
    }

    /** The offset of the next frame; -1 while it is not known. */
    long next() {
        return next;
    }

    /** A slave that confirms this has caught up. */
    long logEndAtLastFrame() {
        return logEndAtLastFrame;
    }

    long bytesInLastSecond() {
        return rate.inLastSecond(Clock.monotonicMs());
    }
}
