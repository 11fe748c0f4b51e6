package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.core.EpochHistory.Start;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.jspecify.annotations.NullMarked;

/**
 * Encodes what precedes each part of the commit log that a master sends. A frame without a body is a heartbeat.
 *
 * @param offset where the body belongs in the log
 * @param confirmOffset up to where consumers may read
 */
@NullMarked
record FrameHeader(int bodyBytes, long offset, Start epoch, long confirmOffset) {
    static final int BYTES = AutoSwitchHAConnection.TRANSFER_HEADER_SIZE;

    /** The buffer of an unmodified slave, which a frame must fit. */
    static final int MAX_FRAME_BYTES = 4 << 20;

    static FrameHeader read(ByteBuffer from) throws ProtocolException {
        int state = from.getInt();
        FrameHeader header = new FrameHeader(
                from.getInt(), from.getLong(), new Start(from.getInt(), from.getLong()), from.getLong());
        if (state != HAConnectionState.TRANSFER.ordinal()
                || header.bodyBytes < 0
                || header.bodyBytes > MAX_FRAME_BYTES - BYTES) {
            throw new ProtocolException(
                    "the master has sent a frame with the state " + state + " and " + header.bodyBytes + " bytes");
        }
        return header;
    }

    ByteBuffer writeTo(ByteBuffer to) {
        return to.putInt(HAConnectionState.TRANSFER.ordinal())
                .putInt(bodyBytes)
                .putLong(offset)
                .putInt(epoch.epoch())
                .putLong(epoch.offset())
                .putLong(confirmOffset);
    }
}
