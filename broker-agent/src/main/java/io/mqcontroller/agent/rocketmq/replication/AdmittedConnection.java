package io.mqcontroller.agent.rocketmq.replication;

import io.mqcontroller.agent.rocketmq.admission.SlaveHandshake;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

/**
 * Replicates to a slave whose handshake admission has read. It keeps the admitted identity: RocketMQ lets a second handshake change it,
 * and the connection would then acknowledge for another replica.
 */
final class AdmittedConnection extends AutoSwitchHAConnection {
    private final long brokerId;

    AdmittedConnection(AutoSwitchHAService service, SocketChannel channel, EpochFile epochs, SlaveHandshake admitted)
            throws IOException {
        super(service, channel, epochs);
        brokerId = admitted.brokerId();
        StoreInternals.takeHandshake(this, brokerId, admitted.syncFromLastFile(), admitted.learner());
    }

    @Override
    public long getSlaveId() {
        return brokerId;
    }
}
