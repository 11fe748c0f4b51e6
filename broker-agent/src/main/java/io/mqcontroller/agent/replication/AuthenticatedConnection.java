package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.peers.authentication.SlaveHandshake;
import io.mqcontroller.agent.peers.tls.Link;
import java.io.IOException;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

/**
 * Replicates to a slave whose handshake the authenticator has read. It keeps the accepted identity: RocketMQ lets a second handshake change it,
 * and the connection would then acknowledge for another replica.
 */
final class AuthenticatedConnection extends AutoSwitchHAConnection {
    private final Link link;
    private final long brokerId;
    private final Runnable transfers;

    AuthenticatedConnection(
            AutoSwitchHAService service, Link link, EpochFile epochs, SlaveHandshake accepted, Runnable transfers)
            throws IOException {
        super(service, link.socket(), epochs);
        this.link = link;
        brokerId = accepted.brokerId();
        this.transfers = transfers;
        StoreInternals.takeHandshake(this, brokerId, accepted.syncFromLastFile(), accepted.learner());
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

    /** RocketMQ closes only the socket. */
    void closeLink() {
        link.close();
    }

    @Override
    public long getSlaveId() {
        return brokerId;
    }
}
