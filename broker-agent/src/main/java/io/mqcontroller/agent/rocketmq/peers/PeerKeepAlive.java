package io.mqcontroller.agent.rocketmq.peers;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.BrokerAgent;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the connections to the other agents of the group open. A master has half a lease to get their confirmation, and sends wait
 * for the slaves of a new master. Neither has time for TLS handshakes and class loading.
 */
@NullMarked
public record PeerKeepAlive(RemotingClient client, String ownAddress, BrokerAgent agent) implements FollowerLoop.Round {
    public static final long PERIOD_MS = 3_000;
    /** Generous, because a timeout closes the connection for its other users too. */
    private static final long TIMEOUT_MS = 10_000;

    @Override
    public long run() throws InterruptedException {
        for (ReplicaView replica : agent.replicas()) {
            if (replica.alive() && replica.agent() && !replica.address().equals(ownAddress)) {
                ping(replica.address());
            }
        }
        return PERIOD_MS;
    }

    private void ping(String address) throws InterruptedException {
        RemotingCommand request = RemotingCommand.createRequestCommand(AgentRequest.LEASE_QUESTION.code(), null);
        request.setBody(agent.peerPing());
        try {
            new Peer(client, address, TIMEOUT_MS).call(request);
        } catch (Peer.UnreachableException e) {
            // The controllers report a replica that is down.
        }
    }
}
