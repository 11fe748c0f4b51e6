package io.mqcontroller.server.http;

import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.port.ConnectionBudget;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP server for pages and calls under fixed paths. All that a client can make it hold is bounded: the request (4 KiB line, 8 KiB in
 * 100 headers, a small body), the time for one (10 s), connections (256), waiting pages (64), and all unread responses together
 * ({@link ConnectionBudget}).
 */
public final class HttpServer implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 256;
    private static final int MAX_WAITING_PAGES = 64;
    private static final int MAX_LINE_BYTES = 4 << 10;
    private static final int MAX_HEADER_BYTES = 8 << 10;
    private static final int MAX_BODY_BYTES = 2 << 10;
    private static final int WRITE_TIMEOUT_SECONDS = 10;

    private final EventLoops loops;
    private final HttpSite site;
    private final HttpDoor door;
    private final ExecutorService worker;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final ConnectionBudget budget = new ConnectionBudget();
    private final Channel listener;

    private HttpServer(String host, int port, EventLoops loops, HttpSite site, HttpDoor door) throws IOException {
        this.door = door;
        this.loops = loops;
        this.site = site;
        this.worker = new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING_PAGES), HttpServer::daemonThread);
        var bound = bootstrap().bind(host, port).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            worker.shutdownNow();
            throw new IOException(
                    "cannot listen for HTTP on " + host + ":" + port + " (httpListenHost, httpListenPort): "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        this.listener = bound.channel();
    }

    /**
     * Starts a server.
     *
     * @param port 0 for any free one
     * @param loops stay the caller's
     * @param site by path, such as {@code /metrics}
     * @param door in front of all of it
     * @throws IOException if the port can't be listened on; the message says why
     */
    public static HttpServer start(String host, int port, EventLoops loops, HttpSite site, HttpDoor door)
            throws IOException {
        return new HttpServer(host, port, loops, site, door);
    }

    /** Starts a server that is open to everybody. */
    public static HttpServer start(String host, int port, EventLoops loops, HttpSite site) throws IOException {
        return start(host, port, loops, site, HttpDoor.OPEN);
    }

    /** Starts a server with pages only. */
    public static HttpServer start(String host, int port, EventLoops loops, Map<String, HttpPage> pages)
            throws IOException {
        return start(host, port, loops, HttpSite.of(pages));
    }

    /** The port on which it listens. */
    public int port() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    /** Stops listening, and drops all connections. */
    @Override
    public void close() {
        listener.close().awaitUninterruptibly();
        connections.close().awaitUninterruptibly();
        worker.shutdownNow();
    }

    private ServerBootstrap bootstrap() {
        return new ServerBootstrap()
                .group(loops.group())
                .channel(loops.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, MAX_CONNECTIONS)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (connections.size() >= MAX_CONNECTIONS) {
                            channel.close();
                            return;
                        }
                        connections.add(channel);
                        budget.chargeUnsent(channel);
                        addHandlers(channel);
                    }
                });
    }

    private void addHandlers(Channel channel) {
        if (door.tls().isOffered()) {
            channel.pipeline().addLast(new TlsDetector(door.tls()));
        }
        channel.pipeline()
                .addLast(new WriteTimeoutHandler(WRITE_TIMEOUT_SECONDS))
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(MAX_LINE_BYTES)
                        .setMaxHeaderSize(MAX_HEADER_BYTES)
                        .setMaxChunkSize(MAX_BODY_BYTES)
                        .setHeadersFactory(CountedHeaders.FACTORY)
                        .setTrailersFactory(CountedHeaders.FACTORY)))
                .addLast(new HttpServerKeepAliveHandler())
                .addLast(new HttpObjectAggregator(MAX_BODY_BYTES))
                .addLast(new HttpRequestHandler(site, door, worker));
    }

    private static Thread daemonThread(Runnable work) {
        Thread thread = new Thread(work, "http-worker");
        thread.setDaemon(true);
        return thread;
    }
}
