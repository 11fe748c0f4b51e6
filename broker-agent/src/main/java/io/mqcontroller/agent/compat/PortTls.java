package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.jspecify.annotations.NullMarked;

/** Stands in for the TLS context of a client port, so that a socket's thread can encrypt without running the long tasks of handshakes. */
@NullMarked
final class PortTls extends SslContext {
    private final Supplier<SslContext> context;
    private final Supplier<Executor> handshakes;

    PortTls(Supplier<SslContext> context, Supplier<Executor> handshakes) {
        this.context = context;
        this.handshakes = handshakes;
    }

    static PortTls of(RemotingServer port, Supplier<SslContext> context) {
        return new PortTls(context, () -> handshakeThreadsOf(port));
    }

    /** A port that has started has codec threads, even if it runs no handler on them. */
    private static Executor handshakeThreadsOf(RemotingServer port) {
        boolean onSocketThreads = ((NettyRemotingServer) port).getDefaultEventExecutorGroup() == null;
        return onSocketThreads && Feature.HANDSHAKE_THREADS.isAvailable()
                ? (Executor) HiddenAccess.get(Hidden.CODEC_THREADS, port)
                : ImmediateExecutor.INSTANCE;
    }

    @Override
    protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls) {
        return context.get().newHandler(allocator, handshakes.get());
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return context.get().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // Netty has no other type for it.
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return context.get().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return context.get().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
        return context.get().newEngine(allocator, peerHost, peerPort);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return context.get().sessionContext();
    }
}
