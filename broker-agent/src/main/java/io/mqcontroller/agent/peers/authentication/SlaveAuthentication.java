package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.peers.GroupIdentity;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Authenticates a slave to its master inside RocketMQ's handshake. RocketMQ's client repeats its handshake after each read that did not
 * bring the master's; the proof is sent in place of that repetition. All but {@link #problem} runs on the client's thread.
 */
public final class SlaveAuthentication {
    private final BrokerCredentials credentials;
    private final GroupIdentity group;
    /** Empty until it is sent on the current connection. */
    private Optional<SlaveHandshake> sent = Optional.empty();

    private Optional<byte[]> nonce = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();

    SlaveAuthentication(BrokerCredentials credentials, GroupIdentity group) {
        this.credentials = credentials;
        this.group = group;
    }

    public void onConnected() {
        sent = Optional.empty();
        nonce = Optional.empty();
    }

    /** What to send in place of RocketMQ's handshake; possibly nothing. */
    public ByteBuffer inPlaceOf(ByteBuffer handshake) {
        // Only once: half a TLS record also ends a read without the master's handshake.
        if (sent.isEmpty()) {
            SlaveHandshake own = SlaveHandshake.parse(handshake).orElseThrow();
            sent = Optional.of(credentials.areConfigured() ? own.offeringProof() : own);
            return sent.get().encode();
        }
        byte[] proof = nonce.map(challenge -> credentials.prove(
                        AuthenticationFrames.statement(challenge, sent.get().brokerId(), group)))
                .orElse(new byte[0]);
        nonce = Optional.empty();
        return ByteBuffer.wrap(proof);
    }

    /** @param read what the master has sent during the handshake, up to its position; a challenge is removed from it */
    public void onRead(ByteBuffer read) {
        if (read.position() < AuthenticationFrames.BYTES) {
            return;
        }
        problem = AuthenticationFrames.reasonIn(read)
                .map(reason -> "its master rejects it at the replication port: " + reason)
                .or(() -> problem);
        Optional<byte[]> challenge = AuthenticationFrames.nonceIn(read);
        if (challenge.isPresent() && sent.isPresent() && credentials.areConfigured()) {
            nonce = challenge;
            read.clear();
        }
    }

    public void onTlsFailure(SSLException failure) {
        problem = Optional.of("TLS with its master fails: " + failure.getMessage());
    }

    /** Why the master rejected this slave last; empty once it is accepted, or follows another master. Any thread. */
    public Optional<String> problem() {
        return problem;
    }

    public void clearProblem() {
        problem = Optional.empty();
    }
}
