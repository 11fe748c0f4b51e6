package io.mqcontroller.server.port;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.server.port.RpcObserver.Turned;
import io.mqcontroller.shared.log.LogLimiter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the protocol of a new connection by its first bytes, installs the handlers of that protocol, and removes itself.
 * Netty then passes on the bytes that were received meanwhile.
 */
final class PortUnification extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(PortUnification.class);
    /** By the hash of the cause, so that one that comes all the time does not hide the others. */
    private static final LogLimiter TURNED_AWAY_LOG = new LogLimiter(16, 10_000);

    private final Protocols protocols;
    private final RpcSettings settings;
    private final RpcObserver observer;
    private final boolean onlyPeers;
    private final Behind behind;
    private Future<?> deadline;
    private boolean decided;
    /** What has come waits until the connection can be decrypted. */
    private boolean waiting;

    /** A greeting in TLS has at most four records of this length, and mostly 500 bytes. */
    private static final int MAX_BYTES_BEFORE_AN_ANSWER = 4 * 16_384;

    /**
     * What the port speaks.
     *
     * @param tls in front of each of them
     */
    record Protocols(ProtocolInstaller peers, ProtocolInstaller remoting, ProtocolInstaller agents, PortTls tls) {}

    /** What has been taken off the connection already, and so must not come again. */
    private record Behind(boolean proxyHeader, boolean tls) {}

    /** @param onlyPeers whether the limit of connections is reached, so that only peers are accepted */
    PortUnification(Protocols protocols, RpcSettings settings, RpcObserver observer, boolean onlyPeers) {
        this(protocols, settings, observer, onlyPeers, new Behind(false, false));
    }

    private PortUnification(
            Protocols protocols, RpcSettings settings, RpcObserver observer, boolean onlyPeers, Behind behind) {
        this.protocols = protocols;
        this.settings = settings;
        this.observer = observer;
        this.onlyPeers = onlyPeers;
        this.behind = behind;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        deadline = ctx.executor()
                .schedule(() -> turnAwayForSilence(ctx), settings.firstBytesTimeoutMs(), TimeUnit.MILLISECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        deadline.cancel(false);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (waiting) {
            if (in.readableBytes() > MAX_BYTES_BEFORE_AN_ANSWER) {
                turnAway(ctx, Turned.TLS_FAILED, "the client sent more data before the handshake response");
            }
            return;
        }
        if (decided) {
            in.skipBytes(in.readableBytes());
            return;
        }
        FirstBytes.Kind kind = FirstBytes.kindOf(in);
        if (isPlainWhereTlsIsDemanded(kind)) {
            turnAway(
                    ctx,
                    Turned.PLAIN,
                    "the client does not use TLS, but tls.server.mode is enforcing: start brokers and tools with"
                            + " -Dtls.enable=true");
            return;
        }
        switch (kind) {
            case NOT_YET_KNOWN -> {}
            case PEER -> handOver(ctx, protocols.peers());
            case REMOTING -> handOverUnlessFull(ctx, protocols.remoting());
            case AGENT -> handOverUnlessFull(ctx, protocols.agents());
            case PROXY -> readProxyHeader(ctx);
            case OTHER_PEER_VERSION ->
                turnAway(
                        ctx,
                        Turned.UNKNOWN_PEER_VERSION,
                        "a peer of protocol version " + in.getUnsignedByte(in.readerIndex() + 3));
            case OTHER_AGENT_VERSION ->
                turnAway(
                        ctx,
                        Turned.UNKNOWN_AGENT_VERSION,
                        "an agent with frames of version " + in.getUnsignedByte(in.readerIndex() + 3));
            case TLS -> decrypt(ctx);
            case HTTP -> refuseHttp(ctx);
            case UNKNOWN -> turnAway(ctx, Turned.UNKNOWN_PROTOCOL, "the client uses an unknown protocol");
        }
    }

    /** An unknown protocol may be anything; a PROXY header comes before TLS. */
    private boolean isPlainWhereTlsIsDemanded(FirstBytes.Kind kind) {
        return switch (kind) {
            case PEER, REMOTING, AGENT, OTHER_PEER_VERSION, OTHER_AGENT_VERSION ->
                protocols.tls().isDemanded() && !behind.tls();
            case NOT_YET_KNOWN, PROXY, TLS, HTTP, UNKNOWN -> false;
        };
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ctx.close();
        } else {
            turnAway(ctx, reasonOfFailure(), HandshakeFailure.inWords(cause));
        }
    }

    private Turned reasonOfFailure() {
        if (behind.tls()) {
            return Turned.TLS_FAILED;
        }
        return behind.proxyHeader() ? Turned.BAD_PROXY_HEADER : Turned.UNKNOWN_PROTOCOL;
    }

    private void handOverUnlessFull(ChannelHandlerContext ctx, ProtocolInstaller to) {
        if (onlyPeers) {
            turnAway(
                    ctx,
                    Turned.TOO_MANY_CONNECTIONS,
                    "the limit of " + settings.maxConnections() + " connections (maxConnections) is reached");
        } else {
            handOver(ctx, to);
        }
    }

    private void handOver(ChannelHandlerContext ctx, ProtocolInstaller to) {
        decided = true;
        to.accept(ctx.channel());
        ctx.pipeline().remove(this);
    }

    /** Skips a PROXY header. The protocol is detected anew behind it; a second header is refused. */
    private void readProxyHeader(ChannelHandlerContext ctx) {
        if (behind.proxyHeader() || behind.tls()) {
            turnAway(ctx, Turned.BAD_PROXY_HEADER, "unexpected PROXY header");
            return;
        }
        decided = true;
        ChannelPipeline pipeline = ctx.pipeline();
        pipeline.addLast(new HAProxyMessageDecoder());
        pipeline.addLast(new ProxyHeaderSink());
        pipeline.addLast(new PortUnification(protocols, settings, observer, onlyPeers, new Behind(true, false)));
        pipeline.remove(this);
    }

    /** Decrypts the connection, and detects the protocol anew behind that. */
    private void decrypt(ChannelHandlerContext ctx) {
        if (behind.tls() || !protocols.tls().isOffered()) {
            turnAway(
                    ctx,
                    Turned.TLS,
                    behind.tls()
                            ? "TLS within TLS"
                            : "the client uses TLS, but tls.server.mode is disabled: start brokers and tools without"
                                    + " -Dtls.enable=true");
            return;
        }
        // It is read on meanwhile: otherwise nobody would notice that it has gone, and its handshake would be for
        // nothing.
        waiting = true;
        protocols
                .tls()
                .handlerFor(ctx.channel())
                .whenComplete((handler, failure) -> ctx.executor().execute(() -> {
                    if (failure == null) {
                        decryptWith(ctx, handler);
                    } else {
                        waiting = false;
                        turnAway(ctx, Turned.TLS_FAILED, HandshakeFailure.inWords(failure));
                    }
                }));
    }

    private void decryptWith(ChannelHandlerContext ctx, SslHandler handler) {
        if (ctx.isRemoved()) {
            return;
        }
        decided = true;
        handler.setHandshakeTimeoutMillis(settings.firstBytesTimeoutMs());
        ctx.pipeline()
                .addLast(handler)
                .addLast(new PortUnification(
                        protocols, settings, observer, onlyPeers, new Behind(behind.proxyHeader(), true)))
                .remove(this);
    }

    private void refuseHttp(ChannelHandlerContext ctx) {
        String text = "This port serves RocketMQ's protocol and the controllers' own protocols.\n"
                + "Metrics and health are served over HTTP at port " + settings.httpPort() + " (httpListenPort).\n";
        String response = "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: "
                + text.length() + "\r\nConnection: close\r\n\r\n" + text;
        decide(Turned.HTTP, "the client uses HTTP, which is served at httpListenPort " + settings.httpPort(), ctx);
        ctx.writeAndFlush(Unpooled.copiedBuffer(response, StandardCharsets.US_ASCII))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /**
     * Closes a connection that has shown no protocol in time. Without a log line if it sent nothing: a broker that waits for
     * a master only opens connections to see that it can.
     */
    private void turnAwayForSilence(ChannelHandlerContext ctx) {
        if (!decided && actualReadableBytes() == 0) {
            decided = true;
            observer.onTurnedAway(Turned.SILENT, "the client sent nothing");
        }
        turnAway(ctx, Turned.SILENT, "the client sent too few bytes in time to identify its protocol");
    }

    private void turnAway(ChannelHandlerContext ctx, Turned reason, String detail) {
        if (!decided) {
            decide(reason, detail, ctx);
        }
        ctx.close();
    }

    private void decide(Turned reason, String detail, ChannelHandlerContext ctx) {
        decided = true;
        observer.onTurnedAway(reason, detail);
        if (TURNED_AWAY_LOG.admits(detail)) {
            LOG.atWarn()
                    .addKeyValue("remote", ctx.channel().remoteAddress())
                    .addKeyValue("reason", reason)
                    .addKeyValue("detail", quoted(detail))
                    .addKeyValue("skipped", TURNED_AWAY_LOG.takeSkipped())
                    .log("event=connection_turned_away");
        }
    }
}
