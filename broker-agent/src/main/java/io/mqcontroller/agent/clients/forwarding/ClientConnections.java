package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.mqcontroller.agent.clients.requests.ProxyRequests;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.compat.ClientVersion;
import io.mqcontroller.agent.health.DescriptorGuard;
import io.mqcontroller.agent.peers.ForwardedConnection;
import io.mqcontroller.agent.peers.ProxyHeader;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.proto.controller.ConnectedClients;
import io.mqcontroller.proto.controller.ConnectionCount;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tracks a broker's listening sockets and the use of its connections, for a switchover, a stop and the reports. For any thread. */
@NullMarked
public final class ClientConnections implements RequestPipeline {
    /** Clients refresh their routes every 30 s. */
    private static final long ROUTE_REFRESH_MS = 32_000;

    /** A producer has left when it is silent for this many times its longest pause. */
    private static final int SILENT_PAUSES = 3;

    /** After a reset, the Java clients 5.4.0 to 5.5.1 leave hundreds of connections open that they never use again. */
    private static final long ACTIVE_PRODUCER_MS = 15_000;

    private static final int MAX_EXAMPLES = 5;

    /** Bounds the search for different examples, because one host can have thousands of connections. */
    private static final int MAX_DESCRIBED = 200;

    private static final Set<Integer> OF_APPLICATIONS = Set.copyOf(RequestCodes.where(EnumSet.of(
            RequestKind.SEND,
            RequestKind.SEND_BACK,
            RequestKind.REPLY,
            RequestKind.RECALL,
            RequestKind.TRANSACTION_END,
            RequestKind.PULL,
            RequestKind.POP,
            RequestKind.ORDERED_POP,
            RequestKind.POP_NOTICE,
            RequestKind.ACK,
            RequestKind.CLAIM,
            RequestKind.OFFSET_COMMIT,
            RequestKind.SESSION)::contains));

    private final LongSupplier nowMs;
    private final Map<Channel, Usage> connections = new ConcurrentHashMap<>();
    private final NewConnections young;
    private final Set<Channel> listeners = ConcurrentHashMap.newKeySet();
    private final DescriptorGuard descriptors = DescriptorGuard.ofThisProcess(connections::size);

    /** @param nowMs a monotonic clock */
    public ClientConnections(LongSupplier nowMs) {
        this.nowMs = nowMs;
        young = new NewConnections(nowMs);
    }

    @Override
    public void execute(ChannelHandlerContext ctx, RemotingCommand request) {
        usageOf(ctx.channel()).onRequest(request);
        young.onRequest(ctx.channel(), request);
        if (AgentRequest.isReserved(request.getCode())
                && ctx.channel().remoteAddress() instanceof InetSocketAddress remote) {
            descriptors.onAgentRequest(remote.getAddress());
        }
    }

    public DescriptorGuard descriptors() {
        return descriptors;
    }

    /** Takes a producer's send once it is authenticated, so that no other client can delay a switchover. */
    void onSend(ChannelHandlerContext client) {
        usageOf(client.channel()).onSend(client, nowMs.getAsLong());
    }

    List<ChannelHandlerContext> activeProducers() {
        long sinceMs = nowMs.getAsLong() - ACTIVE_PRODUCER_MS;
        return connections.values().stream()
                .flatMap(usage -> usage.senderAfter(sinceMs).stream())
                .toList();
    }

    boolean haveProducersTheirResponses() {
        return select(Usage::hasSent).stream().allMatch(CallsInFlight::hasWrittenResponses);
    }

    private Usage usageOf(Channel channel) {
        Usage usage = connections.get(channel);
        if (usage == null) {
            usage = connections.computeIfAbsent(channel, first -> new Usage());
            channel.closeFuture().addListener(closed -> connections.remove(channel));
            Channel listener = channel.parent();
            if (listener != null && listeners.add(listener)) {
                listener.pipeline().addFirst(new Acceptor());
            }
        }
        return usage;
    }

    /** Empty if no request has arrived at this port. RocketMQ keeps no reference to the socket. */
    public Optional<Channel> listenerAt(int port) {
        return listeners.stream()
                .filter(each -> each.localAddress() instanceof InetSocketAddress local && local.getPort() == port)
                .findAny();
    }

    /** Whether a connected producer may still have the route from before a change of master at this time. */
    public boolean expectsSends(long roleChangeMs) {
        long now = nowMs.getAsLong();
        return now - roleChangeMs < ROUTE_REFRESH_MS
                && connections.values().stream().anyMatch(usage -> usage.maySendAgain(roleChangeMs, now));
    }

    public List<Channel> ofProducers() {
        return select(Usage::isProducer);
    }

    /** Their requests concern this very replica, so they cannot be forwarded. */
    public List<Channel> ofBrokersAndTools() {
        return select(usage -> !usage.isApplication());
    }

    /** Names the client's host for each connection that {@link NewConnections} has found wasted since the last call. */
    public List<String> takeWasted() {
        return young.takeWasted().stream().map(ClientConnections::hostOf).toList();
    }

    /** Visits every connection. Brokers and tools without TLS count too, because a port that requires it would reject them. */
    public ConnectedClients census() {
        return ConnectedClients.newBuilder()
                .setTlsRequired(TlsSystemConfig.tlsMode == TlsMode.ENFORCING)
                .setWithoutTls(
                        count((channel, usage) -> channel.pipeline().get(NettyRemotingServer.TLS_HANDLER_NAME) == null))
                .setWithFailoverBug(count((channel, usage) -> usage.isApplication() && usage.hasFailoverBug()))
                .build();
    }

    private ConnectionCount count(BiPredicate<Channel, Usage> wanted) {
        List<Map.Entry<Channel, Usage>> found = connections.entrySet().stream()
                // A connection has no TLS handler before its first bytes, and after its close.
                .filter(entry -> entry.getValue().version().isPresent()
                        && wanted.test(entry.getKey(), entry.getValue())
                        && entry.getKey().isActive()
                        && !ForwardedConnection.isForwarded(entry.getKey()))
                .toList();
        List<String> examples = found.stream()
                .limit(MAX_DESCRIBED)
                .map(entry -> hostOf(entry.getKey()) + " ("
                        + entry.getValue().version().orElseThrow().text() + ")")
                .distinct()
                .limit(MAX_EXAMPLES)
                .toList();
        return ConnectionCount.newBuilder()
                .setCount(found.size())
                .addAllExamples(examples)
                .build();
    }

    /** A PROXY header can name any text, which must not reach an operator's terminal. */
    private static String hostOf(Channel channel) {
        return ProxyHeader.parseAddress(RemotingHelper.parseChannelRemoteAddr(channel))
                .map(InetSocketAddress::getHostString)
                .orElse("unknown host");
    }

    private List<Channel> select(Predicate<Usage> wanted) {
        return connections.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Rejects new connections near the limit of descriptors. Notes the others, because a stopping broker rejects some requests before its request pipeline. */
    private final class Acceptor extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object accepted) {
            Channel client = (Channel) accepted;
            if (client.remoteAddress() instanceof InetSocketAddress remote
                    && !descriptors.admits(remote.getAddress())) {
                // It has no event loop yet, which an ordinary close needs.
                client.unsafe().closeForcibly();
                return;
            }
            // First, so that the connection has an event loop.
            ctx.fireChannelRead(accepted);
            young.onAccepted(client);
            usageOf(client);
        }
    }

    private static final class Usage {
        private @Nullable ClientVersion version;
        private boolean agent;
        private boolean application;
        private boolean failoverBug;
        private @Nullable ChannelHandlerContext sender;
        private long sends;
        private long sentMs;
        private long longestPauseMs;

        synchronized void onRequest(RemotingCommand request) {
            if (version == null) {
                version = new ClientVersion(request.getLanguage(), request.getVersion());
            }
            int code = request.getCode();
            agent = agent || AgentRequest.isReserved(code);
            application = application || OF_APPLICATIONS.contains(code);
            // The proxy's calls for its clients are asynchronous, so the bug does not affect them.
            failoverBug = failoverBug || (version.hasFailoverBug() && ProxyRequests.rulesOutAProxy(request));
        }

        synchronized boolean hasFailoverBug() {
            return failoverBug;
        }

        synchronized void onSend(ChannelHandlerContext client, long nowMs) {
            sender = client;
            longestPauseMs = sends == 0 ? 0 : Math.max(longestPauseMs, nowMs - sentMs);
            sends++;
            sentMs = nowMs;
        }

        synchronized Optional<ChannelHandlerContext> senderAfter(long timeMs) {
            return sentMs > timeMs ? Optional.ofNullable(sender) : Optional.empty();
        }

        /** Empty before the first request. */
        synchronized Optional<ClientVersion> version() {
            return Optional.ofNullable(version);
        }

        synchronized boolean hasSent() {
            return sends > 0;
        }

        synchronized boolean isApplication() {
            return application && !agent;
        }

        synchronized boolean isProducer() {
            return isApplication() && hasSent();
        }

        /** Silence shows a new route only if the producer has a known pace, and kept it beyond the role change. */
        synchronized boolean maySendAgain(long roleChangeMs, long nowMs) {
            return isProducer()
                    && (sends == 1 || sentMs < roleChangeMs || nowMs - sentMs <= SILENT_PAUSES * longestPauseMs);
        }
    }
}
