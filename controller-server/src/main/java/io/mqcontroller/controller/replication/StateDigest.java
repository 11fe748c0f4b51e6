package io.mqcontroller.controller.replication;

import static io.mqcontroller.controller.replication.StorageFormat.hasGroup;

import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.proto.release.Release;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Hashes the replicated state, so that controllers can be compared. The hash is that of a snapshot whose header names the lowest
 * format that can hold the state. 0.7.0 hashes the same bytes, and its {@code mqctl verify} reports any other hash as a difference,
 * whatever the controllers' versions.
 */
@NullMarked
public final class StateDigest {
    private StateDigest() {}

    /** Takes some milliseconds for ten thousand groups. */
    public static byte[] sha256(ReplicatedState state) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest);
            SnapshotCodec.write(state, lowestFormatOf(state.metadata()), out);
            return digest.digest();
        } catch (NoSuchAlgorithmException | IOException impossible) {
            throw new IllegalStateException("every Java has SHA-256, and nothing is written anywhere", impossible);
        }
    }

    private static int lowestFormatOf(ClusterMetadata state) {
        int written = StorageFormat.of(state);
        if (written > Release.OLDEST_PEER_FORMAT || state.lifecycles().size() > 0) {
            return written;
        } else if (state.pause().isPresent() || hasGroup(state, StateDigest::needsFormat7)) {
            return 7;
        } else if (hasReplica(state, replica -> replica.partedAt().isPresent())) {
            return 6;
        } else if (hasGroup(state, group -> group.weakestAckRule() == AckRule.ALL_IN_SYNC)) {
            return 5;
        } else if (hasReplica(state, Replica::drained)) {
            return 4;
        } else if (SnapshotCodec.hasItsOwnLease(state)) {
            return 3;
        }
        return hasReplica(state, Replica::agent) ? 2 : 1;
    }

    private static boolean needsFormat7(BrokerGroup group) {
        return group.promotion().isPresent()
                || !group.losses().isEmpty()
                || group.pause().isPresent()
                || group.replicas().values().stream()
                        .anyMatch(replica -> !replica.mark().equals(LogMark.NONE) || replica.drainedAtWallMs() != 0);
    }

    private static boolean hasReplica(ClusterMetadata state, Predicate<Replica> kind) {
        return hasGroup(state, group -> group.replicas().values().stream().anyMatch(kind));
    }
}
