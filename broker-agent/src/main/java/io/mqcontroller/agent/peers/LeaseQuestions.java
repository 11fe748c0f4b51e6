package io.mqcontroller.agent.peers;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Sends the requests of this broker's agent to the other agents of its group. Never blocks. */
@NullMarked
public final class LeaseQuestions {
    private static final long KEEP_ALIVE_TIMEOUT_MS = 10_000;

    private LeaseQuestions() {}

    public static CompletableFuture<byte[]> ask(Peers peers, String address, byte[] question, long timeoutMs) {
        RemotingCommand request = RemotingCommand.createRequestCommand(AgentRequest.LEASE_QUESTION.code(), null);
        request.setBody(question);
        return peers.callNow(address, request, timeoutMs).thenApply(response -> {
            try {
                return Peers.bodyOf(address, response);
            } catch (Peers.RejectedException e) {
                throw new CompletionException(e);
            }
        });
    }

    /**
     * Keeps the connections to the other agents open. A master has half a lease to get their confirmation, and sends wait for the slaves of
     * a new master. Neither has time for TLS handshakes and class loading.
     */
    public static void keepAlive(Peers peers, String ownAddress, BrokerAgent agent) {
        for (ReplicaView replica : agent.replicas()) {
            if (replica.alive() && replica.agent() && !replica.address().equals(ownAddress)) {
                // The controllers report a replica that is down.
                ask(peers, replica.address(), agent.peerPing(), KEEP_ALIVE_TIMEOUT_MS);
            }
        }
    }
}
