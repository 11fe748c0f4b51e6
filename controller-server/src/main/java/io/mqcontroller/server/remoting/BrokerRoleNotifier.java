package io.mqcontroller.server.remoting;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.RoleNotifier;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.raft.transport.ConnectionFailure;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.wire.remoting.FrameWriter;
import io.mqcontroller.wire.remoting.HeaderType;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies brokers of role changes by code 1008, one way. Connections are kept for a while, because elections come in groups.
 * What cannot be sent is dropped: brokers ask for their role every few seconds anyway. One event loop owns all state.
 */
public final class BrokerRoleNotifier implements RoleNotifier, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRoleNotifier.class);
    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final int IDLE_CLOSE_MS = 30_000;

    /** Bounds what invented addresses can take; beyond it brokers learn of their role by asking. */
    private static final int MAX_TARGETS = 4096;

    private final EventLoop loop;
    private final Executor blockingCalls;
    private final BrokerAccess access;
    private final RemotingObserver observer;
    private final Bootstrap bootstrap;
    private final Map<String, Target> targets = new HashMap<>();
    private int nextOpaque;
    private boolean closed;

    /**
     * @param loops one of them is used; they stay the caller's
     * @param blockingCalls looks up host names
     * @param access how brokers are dialled, so that they listen
     */
    public BrokerRoleNotifier(
            EventLoops loops, Executor blockingCalls, BrokerAccess access, RemotingObserver observer) {
        this.access = Objects.requireNonNull(access, "access");
        this.blockingCalls = Objects.requireNonNull(blockingCalls, "blockingCalls");
        this.observer = Objects.requireNonNull(observer, "observer");
        loop = loops.group().next();
        bootstrap = new Bootstrap()
                .group(loop)
                .channel(loops.clientChannel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS);
    }

    private ChannelInitializer<Channel> handlers(boolean withTls) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                if (withTls) {
                    channel.pipeline().addLast(access.tls().apply(channel));
                }
                channel.pipeline()
                        .addLast(new IdleStateHandler(0, 0, IDLE_CLOSE_MS, TimeUnit.MILLISECONDS))
                        .addLast(new Discard());
            }
        };
    }

    @Override
    public void notifyRole(String address, BrokerGroup group) {
        if (group.masterReplica().isPresent()) {
            try {
                loop.execute(() -> onNotify(address, group));
            } catch (RejectedExecutionException e) {
                LOG.atDebug()
                        .addKeyValue("address", address)
                        .addKeyValue("cause", "stopping")
                        .log("event=role_notification_dropped");
            }
        }
    }

    /** Ends what is open; what still waits is dropped. */
    @Override
    public void close() {
        loop.execute(() -> {
            closed = true;
            // A copy: each one whose connection ends leaves the map.
            List.copyOf(targets.values()).forEach(Target::close);
            targets.clear();
        });
    }

    private void onNotify(String address, BrokerGroup group) {
        Target target = targets.get(address);
        if (target == null) {
            Optional<HostPort> parsed = HostPort.read(address);
            if (closed || targets.size() >= MAX_TARGETS || parsed.isEmpty()) {
                observer.onNotification(false);
                return;
            }
            target = new Target(address, parsed.get());
            targets.put(address, target);
        }
        target.offer(group);
    }

    private static boolean isNewer(BrokerGroup group, BrokerGroup than) {
        if (!group.key().equals(than.key()) || group.masterEpoch() > than.masterEpoch()) {
            return true;
        }
        return group.masterEpoch() == than.masterEpoch()
                && group.syncStateSet().epoch() >= than.syncStateSet().epoch();
    }

    /** The connection to one broker: connecting, connected, or failed and to be tried again. */
    private final class Target {
        private final String address;
        private final HostPort parsed;
        private BrokerGroup newest;
        private Channel channel;
        private boolean connecting;
        private boolean failedBefore;

        private Target(String address, HostPort parsed) {
            this.address = address;
            this.parsed = parsed;
        }

        private void offer(BrokerGroup group) {
            if (newest == null || isNewer(group, newest)) {
                newest = group;
            }
            if (channel != null && channel.isActive()) {
                send();
            } else if (!connecting) {
                connecting = true;
                resolveAndConnect();
            }
        }

        private void resolveAndConnect() {
            byte[] literal = NetUtil.createByteArrayFromIpAddressString(parsed.host());
            try {
                if (literal != null) {
                    connect(new InetSocketAddress(InetAddress.getByAddress(literal), parsed.port()));
                } else {
                    blockingCalls.execute(this::lookUpAndConnect);
                }
            } catch (UnknownHostException | RejectedExecutionException e) {
                onFailure(e);
            }
        }

        /** On a thread that may block. */
        private void lookUpAndConnect() {
            try {
                InetSocketAddress resolved = new InetSocketAddress(InetAddress.getByName(parsed.host()), parsed.port());
                loop.execute(() -> connect(resolved));
            } catch (UnknownHostException e) {
                loop.execute(() -> onFailure(e));
            }
        }

        private void connect(InetSocketAddress to) {
            ChannelFuture connected = bootstrap
                    .clone()
                    .handler(handlers(access.routes().isWithTls(newest.key(), address)))
                    .connect(to);
            connected.addListener(result -> {
                connecting = false;
                if (!result.isSuccess()) {
                    onFailure(result.cause());
                } else if (closed) {
                    connected.channel().close();
                } else {
                    onConnected(connected.channel());
                }
            });
        }

        private void onConnected(Channel newChannel) {
            channel = newChannel;
            channel.closeFuture().addListener(closing -> targets.remove(address, this));
            if (failedBefore) {
                failedBefore = false;
                LOG.atInfo().addKeyValue("address", address).log("event=broker_reachable");
            }
            send();
        }

        private void send() {
            BrokerGroup group = newest;
            newest = null;
            channel.writeAndFlush(FrameWriter.onewayRequest(
                            channel.alloc(), HeaderType.JSON, nextOpaque++, access.signed(Answers.roleChanged(group))))
                    .addListener(sent -> observer.onNotification(sent.isSuccess()));
        }

        /** Logs the first failure only: the target is kept for a while, to remember that it was logged. */
        private void onFailure(Throwable cause) {
            connecting = false;
            newest = null;
            observer.onNotification(false);
            if (!failedBefore) {
                failedBefore = true;
                LOG.atWarn()
                        .addKeyValue("address", address)
                        .addKeyValue("cause", quoted(ConnectionFailure.inWords(cause)))
                        .log("event=broker_unreachable");
                loop.schedule(this::forgetIfFailed, IDLE_CLOSE_MS, TimeUnit.MILLISECONDS);
            }
        }

        private void forgetIfFailed() {
            if (channel == null && !connecting) {
                targets.remove(address, this);
            } else if (channel == null) {
                loop.schedule(this::forgetIfFailed, IDLE_CLOSE_MS, TimeUnit.MILLISECONDS);
            }
        }

        private void close() {
            newest = null;
            if (channel != null) {
                channel.close();
            }
        }
    }

    /** Discards what a broker sends on this connection; no answer is expected. */
    private static final class Discard extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof IdleStateEvent) {
                ctx.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
