package io.mqcontroller.raft.transport;

import static io.mqcontroller.shared.log.Quoted.quoted;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameDecoder;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.raft.CallReply;
import io.mqcontroller.proto.raft.HelloRefusal;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.net.PortProbe;
import io.mqcontroller.shared.net.PortState;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing link to one peer: a bounded queue, and a connection that is dialled when there is something to send. One
 * event loop owns all but the queue.
 *
 * <p>States: idle (nothing dialled, perhaps waiting out a pause after a failure), dialling (resolving, connecting,
 * waiting for the answer to hello), ready. Messages that are sent while dialling wait; messages that are sent during a
 * pause are dropped.
 */
final class PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** Limit of the queue: beyond it bulk is dropped, beyond twice this everything. */
    private static final long MAX_QUEUED_BYTES = 32L << 20;

    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(8 << 20, 16 << 20);
    private static final long FIRST_PAUSE_MS = 20;
    private static final long LONGEST_PAUSE_MS = 1_000;

    /** The release that introduced this format also introduced calls. Older ones would skip the frame, and never respond. */
    private static final int FIRST_FORMAT_WITH_CALLS = 9;

    private enum State {
        IDLE,
        DIALLING,
        READY,
        CLOSED
    }

    private final PeerSettings settings;
    private final NodeId peer;
    private final PeerAddresses addresses;
    private final EventLoops loops;
    private final EventLoop loop;
    private final ExecutorService resolver;
    private final Observer observer;
    private final PeerSecurity security;

    private final Queue<Outgoing> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private final OutboundCalls calls = new OutboundCalls();

    /** The newest format that the peer read when it last answered; until then, the one that every peer reads. */
    private volatile int format = Release.OLDEST_PEER_FORMAT;

    private volatile boolean welcomed;

    private volatile boolean answeredByFile;

    /** Where the peer last answered a ping; empty before the first. */
    private volatile Optional<Reached> reached = Optional.empty();

    private final AtomicBoolean probing = new AtomicBoolean();

    /** Written by the event loop only. */
    private volatile State state = State.IDLE;

    /** Why the attempts since the last connection have failed. Written by the event loop only. */
    private volatile Optional<String> loggedFailure = Optional.empty();

    // Owned by the event loop.
    private InetSocketAddress address;
    private long failingSinceNanos;
    private Optional<Channel> channel = Optional.empty();
    private long pauseMs = FIRST_PAUSE_MS;
    private long notBeforeNanos = System.nanoTime();

    private record Reached(InetSocketAddress address, InetSocketAddress local, long roundTripMs) {}

    /** Is told how peers answer hello. Called on event loops. */
    interface Observer {
        /** The peer accepts this member; {@code remembers} as in {@link PeerLink#onReady}. */
        void onWelcome(NodeId peer, boolean remembers);

        void onRefused(NodeId peer, Refusal refusal);

        /** The address of a peer that had answered there accepts no connections. Also called by a probe's thread. */
        void onGone(NodeId peer);
    }

    PeerLink(
            PeerSettings settings,
            NodeId peer,
            PeerAddresses addresses,
            EventLoops loops,
            ExecutorService resolver,
            Observer observer,
            PeerSecurity security) {
        this.settings = settings;
        this.peer = peer;
        this.addresses = addresses;
        this.address = addresses.first();
        this.observer = observer;
        this.loops = loops;
        this.loop = loops.group().next();
        this.resolver = resolver;
        this.security = security;
    }

    PeerAddresses addresses() {
        return addresses;
    }

    /** Whether the address of this member's file is dialled, and not the one in the log. On the event loop. */
    boolean isByFile() {
        return !address.equals(addresses.first());
    }

    /** Whether the peer answered last at the address of this member's file, and not at the one in the log. */
    boolean answeredByFile() {
        return answeredByFile;
    }

    boolean hasAnswered() {
        return welcomed;
    }

    int format() {
        return format;
    }

    /** The format that the peer is proven to read now. One that is not connected may have been rolled back. */
    int provenFormat() {
        return state == State.READY ? format : Release.OLDEST_PEER_FORMAT;
    }

    /** Dials the peer, unless it is connected or a pause is under way. From any thread. */
    void greet() {
        onLoop(() -> {
            if (mayDial()) {
                dial();
            }
        });
    }

    /** Queues a message, or drops it. From any thread. */
    void send(Outgoing message) {
        long limit = message.urgent() ? 2 * MAX_QUEUED_BYTES : MAX_QUEUED_BYTES;
        if (queuedBytes.get() + message.roughBytes() > limit) {
            return;
        }
        queuedBytes.addAndGet(message.roughBytes());
        queue.add(message);
        if (drainScheduled.compareAndSet(false, true)) {
            onLoop(this::drain);
        }
    }

    /** See {@link PeerCalls#call}. From any thread. */
    CompletionStage<PeerCalls.Result> call(ByteString request, long timeoutMs) {
        CompletableFuture<PeerCalls.Result> result = calls.begin(timeoutMs);
        if (!result.isDone()) {
            onLoop(() -> {
                if (state != State.READY) {
                    greet();
                    result.complete(PeerCalls.Failure.UNREACHABLE);
                } else if (format < FIRST_FORMAT_WITH_CALLS) {
                    result.complete(PeerCalls.Failure.TOO_OLD);
                } else {
                    calls.send(channel.orElseThrow(), request, result);
                }
            });
        }
        return result;
    }

    /** On the event loop. */
    void onCallReply(CallReply reply) {
        calls.onReply(reply);
    }

    /** See {@link PeerCalls#responds}. From any thread. */
    Optional<Boolean> responds() {
        if (state == State.READY) {
            return Optional.of(true);
        }
        greet();
        return loggedFailure.map(_ -> false);
    }

    private void disconnect() {
        Optional<Channel> ended = channel;
        // First, so that the end of this channel is not taken for a failure of the link.
        channel = Optional.empty();
        ended.ifPresent(Channel::close);
        calls.onDisconnected();
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException loopEnded) {
            LOG.atDebug().addKeyValue("peer", peer).log("event=peer_loop_ended");
        }
    }

    private void drain() {
        // Before looking at the queue: what is added from here on schedules another drain.
        drainScheduled.set(false);
        if (mayDial() && !queue.isEmpty()) {
            dial();
        }
        if (state == State.READY) {
            writeQueue(channel.orElseThrow());
        } else if (state != State.DIALLING) {
            clearQueue();
        }
    }

    private boolean mayDial() {
        return state == State.IDLE && System.nanoTime() - notBeforeNanos >= 0;
    }

    private void writeQueue(Channel to) {
        boolean wrote = false;
        for (Outgoing message = queue.poll(); message != null; message = queue.poll()) {
            queuedBytes.addAndGet(-message.roughBytes());
            if (message.urgent() || to.isWritable()) {
                to.write(FrameWriter.frame(to.alloc(), message.frame().get()), to.voidPromise());
                wrote = true;
            }
        }
        if (wrote) {
            to.flush();
        }
    }

    private void clearQueue() {
        for (Outgoing message = queue.poll(); message != null; message = queue.poll()) {
            queuedBytes.addAndGet(-message.roughBytes());
        }
    }

    private void dial() {
        state = State.DIALLING;
        InetSocketAddress next = addresses.next(address, failingMs(), 2 * settings.silenceTimeoutMs());
        address = next;
        try {
            resolver.execute(() -> {
                InetSocketAddress resolved = new InetSocketAddress(next.getHostString(), next.getPort());
                onLoop(() -> connect(resolved));
            });
        } catch (RejectedExecutionException closing) {
            state = State.CLOSED;
        }
    }

    private long failingMs() {
        return loggedFailure.isEmpty() ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - failingSinceNanos);
    }

    private void connect(InetSocketAddress resolved) {
        if (state != State.DIALLING) {
            return;
        }
        if (resolved.isUnresolved()) {
            fail("no address is known for " + resolved.getHostString());
            return;
        }
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(loops.clientChannel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(settings.silenceTimeoutMs(), 10_000))
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel created) {
                        security.onDialled(created, peer, address);
                        created.pipeline()
                                .addLast(new FrameDecoder(FrameFormat.PEER_PREFACE))
                                .addLast(new OutboundPeerHandler(settings, peer, PeerLink.this, security));
                    }
                })
                .localAddress(PeerAddress.sourceFor(resolved, security))
                .connect(resolved);
        channel = Optional.of(connecting.channel());
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                onFailure(connecting.channel(), ConnectionFailure.inWords(done.cause()));
                if (welcomed && isRefusal(done.cause())) {
                    observer.onGone(peer);
                }
            }
        });
    }

    /** The peer has answered a ping. On the event loop. */
    void onPong(InetSocketAddress from, InetSocketAddress local, long fastestRoundTripMs) {
        reached = Optional.of(new Reached(from, local, fastestRoundTripMs));
    }

    /** The name and the IP address at which the peer last answered, or else the host to dial. From any thread. */
    Stream<String> hosts() {
        return reached.map(Reached::address)
                .map(known ->
                        Stream.of(known.getHostString(), known.getAddress().getHostAddress()))
                .orElseGet(() -> Stream.of(addresses.first().getHostString()));
    }

    /** The IP address from which this member last reached the peer. From any thread. */
    Optional<String> localHost() {
        return reached.map(known -> known.local().getAddress().getHostAddress());
    }

    /** See {@link Transport#probe}. From any thread. */
    void probe(ExecutorService prober, long timeoutMs) {
        Optional<Reached> known = reached;
        if (known.isPresent() && probing.compareAndSet(false, true)) {
            try {
                prober.execute(() -> {
                    try {
                        probe(known.get(), timeoutMs);
                    } finally {
                        probing.set(false);
                    }
                });
            } catch (RejectedExecutionException closing) {
                probing.set(false);
            }
        }
    }

    private void probe(Reached known, long timeoutMs) {
        InetSocketAddress source = PeerAddress.sourceFor(known.address(), security);
        long limitMs = timeoutMs + 2 * known.roundTripMs();
        PortState port = PortProbe.stateOf(known.address(), source, limitMs);
        if (port == PortState.UNREACHABLE) {
            // One failed probe may be one lost packet.
            port = PortProbe.stateOf(known.address(), source, limitMs);
        }
        if (port == PortState.UNREACHABLE || port == PortState.REFUSED) {
            observer.onGone(peer);
        }
    }

    /**
     * The peer has answered hello. On the event loop.
     *
     * @param remembers whether it would know if it had met this member with another store
     */
    void onReady(Channel answered, int newestFormat, boolean remembers) {
        if (state != State.DIALLING || !channel.equals(Optional.of(answered))) {
            return;
        }
        format = newestFormat;
        welcomed = true;
        state = State.READY;
        answeredByFile = isByFile();
        pauseMs = FIRST_PAUSE_MS;
        loggedFailure = Optional.empty();
        LOG.atInfo()
                .addKeyValue("peer", peer)
                .addKeyValue("address", address.getHostString() + ":" + address.getPort())
                .log("event=peer_connected");
        observer.onWelcome(peer, remembers);
        drain();
    }

    /** The peer has answered hello with a refusal. On the event loop; the connection ends after it. */
    void onRefused(Channel refusing, HelloRefusal kind) {
        if (channel.equals(Optional.of(refusing)) && kind == HelloRefusal.REMOVED) {
            observer.onRefused(peer, Refusal.REMOVED);
        } else if (channel.equals(Optional.of(refusing)) && kind == HelloRefusal.ANOTHER_STORE) {
            observer.onRefused(peer, Refusal.ANOTHER_STORE);
        }
    }

    private static boolean isRefusal(Throwable cause) {
        return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
    }

    /** The connection, or the try to make one, is over. On the event loop; the first reason counts. */
    void onFailure(Channel failed, String reason) {
        if (state == State.CLOSED || !channel.equals(Optional.of(failed))) {
            return;
        }
        boolean wasReady = state == State.READY;
        fail(reason);
        if (wasReady && !loop.isShuttingDown()) {
            // Whether the peer has ended the connection, or itself, shows when it is dialled again.
            loop.schedule(this::greet, notBeforeNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private void fail(String reason) {
        state = State.IDLE;
        disconnect();
        clearQueue();
        // A random part, so that members that lost each other at once don't dial in step.
        long pause = pauseMs + ThreadLocalRandom.current().nextLong(pauseMs);
        notBeforeNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause);
        pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
        if (loggedFailure.isEmpty()) {
            failingSinceNanos = System.nanoTime();
        }
        // One line per kind of failure, not one per attempt.
        if (!loggedFailure.equals(Optional.of(reason))) {
            loggedFailure = Optional.of(reason);
            LOG.atWarn()
                    .addKeyValue("peer", peer)
                    .addKeyValue("address", address.getHostString() + ":" + address.getPort())
                    .addKeyValue("cause", quoted(reason))
                    .log("event=peer_unreachable");
        }
    }

    /** Makes a new connection in place of the present one. */
    void redial() {
        onLoop(() -> {
            if (state == State.READY) {
                disconnect();
                state = State.IDLE;
                dial();
            }
        });
    }

    void close() {
        onLoop(() -> {
            state = State.CLOSED;
            disconnect();
            clearQueue();
        });
    }
}
