package io.mqcontroller.server.port;

import io.mqcontroller.raft.transport.EventLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** Listens on the controller's port, and limits the number and the memory of connections. The event loops belong to the caller. */
public final class RpcServer implements AutoCloseable {
    private static final int BACKLOG = 1024;
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 * 1024, 1024 * 1024);
    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private final ChannelGroup connections = new DefaultChannelGroup("connections", GlobalEventExecutor.INSTANCE, true);
    private final ConnectionBudget unauthenticated = new ConnectionBudget();
    private final Channel listener;

    private RpcServer(
            RpcSettings settings,
            EventLoops acceptor,
            EventLoops workers,
            PortUnification.Protocols protocols,
            RpcObserver observer)
            throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(acceptor.group(), workers.group())
                .channel(acceptor.serverChannel())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        boolean onlyPeers = connections.size() >= settings.maxConnections();
                        connections.add(channel);
                        unauthenticated.chargeUntilAdmitted(channel);
                        channel.pipeline().addLast(new PortUnification(protocols, settings, observer, onlyPeers));
                    }
                })
                .bind(settings.host(), settings.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + settings.host() + ":" + settings.port() + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        listener = bound.channel();
    }

    /**
     * Opens the port.
     *
     * @param peers takes connections of other controllers, for instance {@code NettyTransport::accept}
     * @param remoting takes those of brokers and tools, for instance {@code RemotingProtocol::accept}
     * @param agents takes those of agents and of tools of ours, for instance {@code AgentProtocol::accept}
     * @param tls in which any of them may be wrapped
     * @throws IOException when the address is taken or not of this host; the message names it
     */
    public static RpcServer start(
            RpcSettings settings,
            EventLoops acceptor,
            EventLoops workers,
            ProtocolInstaller peers,
            ProtocolInstaller remoting,
            ProtocolInstaller agents,
            PortTls tls,
            RpcObserver observer)
            throws IOException {
        // Separate budgets, so that no flood of clients can displace a peer in the middle of a snapshot.
        ConnectionBudget clients = new ConnectionBudget();
        PortUnification.Protocols protocols = new PortUnification.Protocols(
                within(new ConnectionBudget(), peers), within(clients, remoting), within(clients, agents), tls);
        return new RpcServer(settings, acceptor, workers, protocols, observer);
    }

    private static ProtocolInstaller within(ConnectionBudget budget, ProtocolInstaller protocol) {
        return channel -> {
            budget.chargeOnceAdmitted(channel);
            protocol.accept(channel);
        };
    }

    /** The address on which it listens, with the actual port. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listener.localAddress();
    }

    /** The number of open connections, of all protocols. Any thread. */
    public int connections() {
        return connections.size();
    }

    /** Stops accepting connections; open ones go on. */
    public void stopAccepting() {
        listener.close().awaitUninterruptibly(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** Stops accepting, and closes every connection. Blocks for up to some seconds, so not to be called on an event loop. */
    @Override
    public void close() {
        stopAccepting();
        connections.close().awaitUninterruptibly(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
}
