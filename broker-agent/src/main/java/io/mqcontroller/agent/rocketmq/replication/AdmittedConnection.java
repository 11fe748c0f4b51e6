package io.mqcontroller.agent.rocketmq.replication;

import io.mqcontroller.agent.rocketmq.admission.SlaveHandshake;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

/**
 * Replicates to a slave whose handshake admission has read. It keeps the admitted identity: RocketMQ lets a second handshake change it,
 * and the connection would then acknowledge for another replica.
 */
final class AdmittedConnection extends AutoSwitchHAConnection {
    private final long brokerId;
    private final Runnable transfers;

    AdmittedConnection(
            AutoSwitchHAService service,
            SocketChannel channel,
            EpochFile epochs,
            SlaveHandshake admitted,
            Runnable transfers)
            throws IOException {
        super(service, channel, epochs);
        brokerId = admitted.brokerId();
        this.transfers = transfers;
        StoreInternals.takeHandshake(this, brokerId, admitted.syncFromLastFile(), admitted.learner());
    }

    /** RocketMQ's sender polls for this state, and the slave's first confirmation is announced before it. */
    @Override
    public void changeCurrentState(HAConnectionState state) {
        super.changeCurrentState(state);
        if (state == HAConnectionState.TRANSFER) {
            StoreInternals.wakeSender(this);
            transfers.run();
        }
    }

    @Override
    public long getSlaveId() {
        return brokerId;
    }
}
