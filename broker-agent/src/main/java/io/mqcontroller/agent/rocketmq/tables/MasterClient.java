package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.WakeableHaClient;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.rocketmq.peers.Peer;
import io.mqcontroller.agent.rocketmq.peers.ReconnectPace;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sends a slave's requests for broker metadata to its master, and tells whether that master's commit log is arriving. */
@NullMarked
record MasterClient(BrokerController broker, String address, ReconnectPace pace) {
    /** Marks the requests of an agent that replicates tables by entries. */
    static final String FOLLOWS_ENTRIES = "followsEntries";
    /** Longer than a response waits for a change. */
    private static final long TIMEOUT_MS = 5_000;

    MasterClient(BrokerController broker, String address) {
        this(broker, address, new ReconnectPace(Clock::monotonicMs));
    }

    RemotingCommand call(AgentRequest kind, byte[] body) throws IOException, InterruptedException {
        RemotingCommand request = GroupIdentity.of(broker.getBrokerConfig()).request(kind.code());
        request.addExtField(FOLLOWS_ENTRIES, "true");
        request.setBody(body);
        return send(request);
    }

    byte[] fetch(int code, @Nullable CommandCustomHeader header) throws IOException, InterruptedException {
        return Peer.bodyOf(address, send(RemotingCommand.createRequestCommand(code, header)));
    }

    long logEnd() throws IOException, InterruptedException {
        return RemotingSerializable.decode(fetch(RequestCode.GET_BROKER_EPOCH_CACHE, null), EpochEntryCache.class)
                .getMaxOffset();
    }

    /** Until then, the log here may hold what the master does not have. */
    boolean isReplicating() {
        return transfer().isPresent();
    }

    /** When the master last sent something of its commit log, or a heartbeat; empty without a connection. */
    Optional<Long> replicatedAtMs() {
        return transfer().map(client -> ((WakeableHaClient) client).lastReadMs());
    }

    private Optional<HAClient> transfer() {
        return Optional.ofNullable(broker.getMessageStore().getHaService().getHAClient())
                .filter(client -> client.getCurrentState() == HAConnectionState.TRANSFER
                        && address.equals(client.getMasterAddress()));
    }

    private RemotingCommand send(RemotingCommand request) throws IOException, InterruptedException {
        Peer master = new Peer(broker.getBrokerOuterAPI().getRemotingClient(), address, TIMEOUT_MS);
        return pace.attempt(() -> master.call(request));
    }
}
