package io.mqcontroller.agent.replication;

import static org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection.EPOCH_ENTRY_SIZE;
import static org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection.HANDSHAKE_HEADER_SIZE;

import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.peers.tls.Link;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.store.ha.HAConnectionState;

/**
 * What a master tells a slave in the first frame of a connection for replication. The frame has the connection's state, the length of
 * its body, the end of the log and the newest epoch; then pairs of epoch and offset.
 */
record HaHandshake(List<Start> epochs, long logEnd) {
    /** Far more than the 1,000 epochs that a master can have. */
    private static final int MAX_BODY_BYTES = 1 << 20;

    /** Reads the body that follows this header. */
    static HaHandshake read(ByteBuffer header, Link link) throws IOException {
        int state = header.getInt();
        int bodyBytes = header.getInt();
        if (state != HAConnectionState.HANDSHAKE.ordinal()
                || bodyBytes < 0
                || bodyBytes > MAX_BODY_BYTES
                || bodyBytes % EPOCH_ENTRY_SIZE != 0) {
            throw new ProtocolException("the master's first frame is no handshake: state " + state);
        }
        ByteBuffer body = ByteBuffer.wrap(link.read(bodyBytes));
        if (body.remaining() < bodyBytes) {
            throw new EOFException("the master has closed the connection during the handshake");
        }
        List<Start> epochs = new ArrayList<>();
        while (body.hasRemaining()) {
            epochs.add(new Start(body.getInt(), body.getLong()));
        }
        return new HaHandshake(epochs, header.getLong());
    }

    byte[] encode() {
        int bodyBytes = epochs.size() * EPOCH_ENTRY_SIZE;
        ByteBuffer frame = ByteBuffer.allocate(HANDSHAKE_HEADER_SIZE + bodyBytes)
                .putInt(HAConnectionState.HANDSHAKE.ordinal())
                .putInt(bodyBytes)
                .putLong(logEnd)
                .putInt(epochs.isEmpty() ? -1 : lastEpoch());
        epochs.forEach(start -> frame.putInt(start.epoch()).putLong(start.offset()));
        return frame.array();
    }

    int lastEpoch() {
        return epochs.isEmpty() ? 0 : epochs.get(epochs.size() - 1).epoch();
    }
}
