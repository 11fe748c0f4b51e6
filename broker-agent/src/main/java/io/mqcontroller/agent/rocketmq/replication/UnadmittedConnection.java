package io.mqcontroller.agent.rocketmq.replication;

import java.nio.channels.SocketChannel;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.HAConnectionState;

/** Hands a new socket from RocketMQ's accepting thread to the agent. It replicates nothing, and is never listed as a connection. */
record UnadmittedConnection(SocketChannel channel, Runnable takeOver) implements HAConnection {
    @Override
    public void start() {
        takeOver.run();
    }

    @Override
    public void shutdown() {
        // The agent owns the socket.
    }

    @Override
    public void close() {
        // Likewise.
    }

    @Override
    public SocketChannel getSocketChannel() {
        return channel;
    }

    @Override
    public HAConnectionState getCurrentState() {
        return HAConnectionState.READY;
    }

    @Override
    public String getClientAddress() {
        return String.valueOf(channel.socket().getRemoteSocketAddress());
    }

    @Override
    public long getTransferredByteInSecond() {
        return 0;
    }

    @Override
    public long getTransferFromWhere() {
        return -1;
    }

    @Override
    public long getSlaveAckOffset() {
        return -1;
    }
}
