package io.mqcontroller.agent.metadata;

import io.mqcontroller.agent.compat.WakeableHaClient;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.jspecify.annotations.NullMarked;

/** Tells whether the commit log of one master is arriving at this broker, and how far it has got. */
@NullMarked
public record ArrivingLog(BrokerController broker, String masterAddress) implements FollowedLog {
    @Override
    public boolean isReplicating() {
        return transfer().isPresent();
    }

    @Override
    public int newestKnownEpoch() {
        return transfer().map(WakeableHaClient::newestKnownEpoch).orElse(-1);
    }

    @Override
    public long end() {
        return broker.getMessageStore().getMaxPhyOffset();
    }

    /** When the master last sent something of its commit log, or a heartbeat; empty without a connection. */
    public Optional<Long> replicatedAtMs() {
        return transfer().map(WakeableHaClient::lastReadMs);
    }

    private Optional<WakeableHaClient> transfer() {
        return Optional.ofNullable(broker.getMessageStore().getHaService().getHAClient())
                .filter(client -> client.getCurrentState() == HAConnectionState.TRANSFER
                        && masterAddress.equals(client.getMasterAddress()))
                .map(WakeableHaClient.class::cast);
    }
}
