package io.mqcontroller.agent.peers.authentication;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;

/**
 * Encodes the first frame that a slave sends on a replication connection: the state, two flags and the slave's id.
 *
 * @param offersProof travels in a flag that is off, because RocketMQ takes every value but 1 for off; so it is lost if both are on
 */
public record SlaveHandshake(long brokerId, boolean syncFromLastFile, boolean learner, boolean offersProof) {
    static final int BYTES = AutoSwitchHAClient.HANDSHAKE_HEADER_SIZE;

    private static final short ON = 1;
    private static final short OFF_WITH_PROOF = 0x4D51;

    /** Empty for any other frame. */
    static Optional<SlaveHandshake> parse(ByteBuffer frame) {
        if (frame.remaining() != BYTES || frame.getInt() != HAConnectionState.HANDSHAKE.ordinal()) {
            return Optional.empty();
        }
        short lastFile = frame.getShort();
        short learner = frame.getShort();
        return Optional.of(new SlaveHandshake(
                frame.getLong(),
                lastFile == ON,
                learner == ON,
                lastFile == OFF_WITH_PROOF || learner == OFF_WITH_PROOF));
    }

    /** The handshake as the master will read it. */
    SlaveHandshake offeringProof() {
        return new SlaveHandshake(brokerId, syncFromLastFile, learner, !(syncFromLastFile && learner));
    }

    ByteBuffer encode() {
        short off = offersProof ? OFF_WITH_PROOF : 0;
        return ByteBuffer.allocate(BYTES)
                .putInt(HAConnectionState.HANDSHAKE.ordinal())
                .putShort(syncFromLastFile ? ON : off)
                .putShort(learner ? ON : off)
                .putLong(brokerId)
                .flip();
    }
}
