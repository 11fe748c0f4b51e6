package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.peers.GroupIdentity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;

/**
 * Encodes what a master may send before RocketMQ's handshake: a challenge or a rejection. Both have the size of that handshake's header
 * and a state that RocketMQ never sends, so that a slave that does not know them logs them and disconnects.
 */
final class AuthenticationFrames {
    static final int BYTES = AutoSwitchHAConnection.HANDSHAKE_HEADER_SIZE;
    static final int NONCE_BYTES = BYTES - Integer.BYTES;

    private static final int CHALLENGE = HAConnectionState.READY.ordinal();
    private static final int REJECTION = HAConnectionState.SHUTDOWN.ordinal();
    /** Where RocketMQ reads an offset, which it logs. */
    private static final int CODE_AT = 2 * Integer.BYTES;

    private AuthenticationFrames() {}

    static byte[] challenge(byte[] nonce) {
        return ByteBuffer.allocate(BYTES).putInt(CHALLENGE).put(nonce).array();
    }

    static byte[] rejection(Rejection rejection) {
        return ByteBuffer.allocate(BYTES)
                .putInt(REJECTION)
                .putLong(CODE_AT, rejection.code)
                .array();
    }

    /** @param frame has at least {@link #BYTES} bytes from index 0 on */
    static Optional<byte[]> nonceIn(ByteBuffer frame) {
        byte[] nonce = new byte[NONCE_BYTES];
        return frame.get(Integer.BYTES, nonce).getInt(0) == CHALLENGE ? Optional.of(nonce) : Optional.empty();
    }

    static Optional<String> reasonIn(ByteBuffer frame) {
        return frame.getInt(0) == REJECTION
                ? Optional.of(Rejection.reasonOf(frame.getLong(CODE_AT)))
                : Optional.empty();
    }

    /** For one write, and so one packet. */
    static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }

    /** What a slave proves. It holds for one connection, one replica and one group. */
    static byte[] statement(byte[] nonce, long brokerId, GroupIdentity group) {
        byte[] name = (group.cluster() + "\0" + group.brokerName()).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(nonce.length + Long.BYTES + name.length)
                .put(nonce)
                .putLong(brokerId)
                .put(name)
                .array();
    }
}
