package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.proto.raft.Proof;
import java.util.List;
import java.util.Optional;

/**
 * Proves to the other end of a connection that this one has the secret of the members: over a random text of each end, the cluster
 * and both members. So no proof is of use on another connection, for another member, or in the other direction.
 *
 * @param nonce of the dialling member
 * @param challenge of the accepting member
 */
record PeerProof(String cluster, String dialling, String accepting, ByteString nonce, ByteString challenge) {
    /** The end that proves itself. */
    enum By {
        DIALLING,
        ACCEPTING
    }

    ByteString make(By by, String secret) {
        return SecretProof.make(
                secret,
                List.of(
                        ByteString.copyFromUtf8("mqcontroller peer " + by),
                        ByteString.copyFromUtf8(cluster),
                        ByteString.copyFromUtf8(dialling),
                        ByteString.copyFromUtf8(accepting),
                        nonce,
                        challenge));
    }

    boolean isRight(By by, String secret, ByteString proof) {
        return SecretProof.isSame(make(by, secret), proof);
    }

    /** The dialling member's answer to the challenge. */
    PeerFrame answer(Optional<String> secret) {
        ByteString proof = secret.map(known -> make(By.DIALLING, known)).orElse(ByteString.EMPTY);
        return PeerFrame.newBuilder()
                .setProof(Proof.newBuilder().setProof(proof))
                .build();
    }
}
