package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.forwarding.Forwarder.NotSentException;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.retries.RepeatedSend;
import io.mqcontroller.agent.config.TlsFiles;
import io.mqcontroller.agent.peers.ProxyHeader;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.HostLookup;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Forwards requests with the client's signature, over one connection per client that begins with a {@link ProxyHeader}. The broker's
 * own client would sign them as the brokers' super user, from the brokers' address.
 */
public final class ProxyForwarder implements Forwarder {
    /** The master responds this much earlier, so that its verdict reaches the client. */
    private static final long RETURN_MS = 50;

    private static final AttributeKey<UpstreamConnection> UPSTREAM = AttributeKey.valueOf("mqagent-upstream");

    /** A broker that takes longer to close a connection with withdrawn polls probably hangs. */
    private static final long CLOSE_WITHIN_MS = 1_000;

    private static final long CONNECT_WITHIN_MS = 10_000;
    /** Every broker rejects it, without an effect. */
    static final int UNASSIGNED_CODE = 0;

    private final Optional<Supplier<SslContext>> tls;
    private final long closeWithinMs;

    /** @param tls empty: the broker connects to others without TLS */
    ProxyForwarder(Optional<Supplier<SslContext>> tls, long closeWithinMs) {
        this.closeWithinMs = closeWithinMs;
        this.tls = tls;
    }

    /** A forwarder that uses TLS as the broker's own client does. */
    public static ProxyForwarder of(NettyClientConfig client, BrokerConfig names) {
        return new ProxyForwarder(
                client.isUseTLS()
                        ? Optional.of(TlsFiles.follow(
                                names.getBrokerClusterName(),
                                names.getBrokerName(),
                                () -> TlsHelper.buildSslContext(true)))
                        : Optional.empty(),
                CLOSE_WITHIN_MS);
    }

    @Override
    public CompletableFuture<RemotingCommand> forward(
            ChannelHandlerContext ctx, RemotingCommand request, String broker, long timeoutMs, BooleanSupplier inTurn) {
        CompletableFuture<RemotingCommand> response =
                new CompletableFuture<RemotingCommand>().orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
        RemotingCommand copy = ForwardedRequests.copyOf(request);
        long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs - RETURN_MS);
        // Stamped when it is written, because the connection may still have to open.
        Runnable stamp = () -> copy.setRemark(
                ForwardedRequests.remarkFor(Math.max(0, -Clock.msSince(dueNanos))) + RepeatedSend.markOf(request));
        boolean oneWay = request.isOnewayRPC();
        withUpstream(ctx.channel(), broker, oneWay, response, upstream -> {
            if (inTurn.getAsBoolean()) {
                upstream.send(new UpstreamConnection.Outgoing(copy, oneWay, stamp), response);
            } else {
                response.completeExceptionally(new NotSentException("an earlier request has to be repeated first"));
            }
        });
        return response;
    }

    @Override
    public CompletableFuture<Void> connect(ChannelHandlerContext ctx, String broker) {
        // BoringSSL sends a session ticket only with a response, and each ticket resumes one connection.
        return forward(ctx, RemotingCommand.createRequestCommand(UNASSIGNED_CODE, null), broker, CONNECT_WITHIN_MS)
                .thenAccept(rejection -> {});
    }

    @Override
    public void withdrawPolls(ChannelHandlerContext ctx, String broker) {
        Channel client = ctx.channel();
        try {
            InetSocketAddress address = HostLookup.resolve(broker).get(0);
            client.eventLoop()
                    .execute(() -> Optional.ofNullable(client.attr(UPSTREAM).get())
                            .filter(upstream -> upstream.leadsTo(address))
                            .ifPresent(UpstreamConnection::closeWhenIdle));
        } catch (IOException | RejectedExecutionException unreachable) {
            // The polls end with their timeout, or with this broker's port.
        }
    }

    /** Runs the action on the client's event loop, or fails the result. */
    private void withUpstream(
            Channel client,
            String broker,
            boolean oneWay,
            CompletableFuture<?> result,
            Consumer<UpstreamConnection> action) {
        try {
            InetSocketAddress address = HostLookup.resolve(broker).get(0);
            client.eventLoop()
                    .execute(() -> Optional.of(client)
                            .filter(present -> oneWay || client.isActive())
                            .flatMap(present -> upstreamOf(client, address))
                            .ifPresentOrElse(
                                    action,
                                    () -> result.completeExceptionally(
                                            new NotSentException("the client has gone, or has no IP address"))));
        } catch (IOException | RejectedExecutionException e) {
            result.completeExceptionally(new NotSentException("cannot connect to " + broker + ": " + e.getMessage()));
        }
    }

    private Optional<UpstreamConnection> upstreamOf(Channel client, InetSocketAddress broker) {
        UpstreamConnection last = client.attr(UPSTREAM).get();
        if (last != null && last.leadsTo(broker)) {
            return Optional.of(last);
        }
        if (last != null) {
            last.closeWhenIdle();
        }
        Optional<UpstreamConnection> opened = headerFor(client)
                .map(header -> new UpstreamConnection(client, broker, header, tls.map(Supplier::get), closeWithinMs));
        opened.ifPresent(client.attr(UPSTREAM)::set);
        return opened;
    }

    /** RocketMQ's address of a client is the one that its ACL sees. */
    private static Optional<ProxyHeader> headerFor(Channel client) {
        return ProxyHeader.parseAddress(RemotingHelper.parseChannelRemoteAddr(client))
                .map(source -> new ProxyHeader(source, BornHosts.of(client).orElse(source)));
    }
}
