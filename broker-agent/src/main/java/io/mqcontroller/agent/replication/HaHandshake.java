package io.mqcontroller.agent.replication;

import static org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection.HANDSHAKE_HEADER_SIZE;

import io.mqcontroller.agent.core.EpochHistory.Start;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.store.ha.HAConnectionState;

/**
 * What a master tells a slave in the first frame of a connection for replication. The frame has the connection's state, the length of
 * its body, the end of the log and the newest epoch; then pairs of epoch and offset.
 */
record HaHandshake(List<Start> epochs, long logEnd) {
    /**
     * @param read what has come so far, up to its position; stays as it is
     * @return empty if that is not yet all of the frame, or another one
     */
    static Optional<HaHandshake> parse(ByteBuffer read) {
        ByteBuffer frame = read.duplicate().flip();
        if (frame.limit() < HANDSHAKE_HEADER_SIZE || frame.getInt() != HAConnectionState.HANDSHAKE.ordinal()) {
            return Optional.empty();
        }
        int bodyBytes = frame.getInt();
        long logEnd = frame.getLong();
        if (frame.limit() - HANDSHAKE_HEADER_SIZE < bodyBytes) {
            return Optional.empty();
        }
        ByteBuffer body = frame.slice(HANDSHAKE_HEADER_SIZE, bodyBytes);
        List<Start> epochs = new ArrayList<>();
        while (body.hasRemaining()) {
            epochs.add(new Start(body.getInt(), body.getLong()));
        }
        return Optional.of(new HaHandshake(epochs, logEnd));
    }

    int lastEpoch() {
        return epochs.isEmpty() ? 0 : epochs.get(epochs.size() - 1).epoch();
    }
}
