package io.mqcontroller.agent.metadata;

import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.jspecify.annotations.NullMarked;

/** Tells whether the commit log of one master is arriving at this broker, and how far it has got. */
@NullMarked
public record ArrivingLog(BrokerController broker, String masterAddress) implements FollowedLog {
    /** Adds to RocketMQ's view of the client that replicates the commit log. */
    public interface Client {
        /** The newest epoch of the master's last handshake, or of the log here. */
        int newestKnownEpoch();

        /** When the master last sent something, by the monotonic clock. RocketMQ's timestamp is of the wall clock, which can jump. */
        long lastReadMs();
    }

    @Override
    public boolean isReplicating() {
        return transfer().isPresent();
    }

    @Override
    public int newestKnownEpoch() {
        return transfer().map(Client::newestKnownEpoch).orElse(-1);
    }

    @Override
    public long end() {
        return broker.getMessageStore().getMaxPhyOffset();
    }

    /** When the master last sent something of its commit log, or a heartbeat; empty without a connection. */
    public Optional<Long> replicatedAtMs() {
        return transfer().map(Client::lastReadMs);
    }

    private Optional<Client> transfer() {
        return Optional.ofNullable(broker.getMessageStore().getHaService().getHAClient())
                .filter(client -> client.getCurrentState() == HAConnectionState.TRANSFER
                        && masterAddress.equals(client.getMasterAddress()))
                .map(Client.class::cast);
    }
}
