package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameDecoder;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.NodeId;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * {@link Transport} over TCP, with Netty. Each member dials every other member and sends over the connection that it
 * dialled; it receives over the connections that other members dialled, which the owner of the listening port hands to
 * {@link #accept}.
 */
public final class NettyTransport implements Transport, PeerCalls {
    /** Longest message of the application: what fits into a frame beside its wrapping. */
    public static final int MAX_APPLICATION_BYTES = FrameFormat.MAX_PAYLOAD_BYTES - 16;

    private final PeerSettings settings;
    private final EventLoops loops;
    private final PeerSecurity security;
    private final PeerLinks links;
    private final Admission admission;
    private final InboundCalls calls;

    /** Resolves names of peers: it may block, which no event loop may. */
    private final ExecutorService resolver;

    /**
     * Remembers the stores of peers, which may wait for the disk: beside the other, so that no name server holds it up.
     */
    private final ExecutorService memory;

    /** Probes block too, and must not delay the dials of an election. */
    private final ExecutorService prober;

    /** The connection that each peer sends over: the newest one counts. */
    private final Map<NodeId, Channel> inbound = new ConcurrentHashMap<>();

    private final RefusalLog refusals = new RefusalLog();
    private volatile Optional<Receiver> receiver = Optional.empty();

    /** A transport whose connections are neither encrypted nor proved. */
    public NettyTransport(PeerSettings settings, EventLoops loops) {
        this(settings, loops, PeerSecurity.NONE);
    }

    /** @param loops for dialled connections; stay the caller's */
    public NettyTransport(PeerSettings settings, EventLoops loops, PeerSecurity security) {
        this.settings = settings;
        this.loops = loops;
        this.security = security;
        this.resolver = threadNamed("raft-resolver-" + settings.self());
        this.memory = threadNamed("raft-peers-" + settings.self());
        this.prober = threadNamed("raft-prober-" + settings.self());
        this.admission = new Admission(settings, memory);
        this.links = new PeerLinks(settings, loops, resolver, new Answers(), security);
        this.calls = new InboundCalls(links::isMember);
    }

    private static ExecutorService threadNamed(String name) {
        return Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /**
     * Takes over a connection that a peer dialled and that began with {@link FrameFormat#PEER_PREFACE}. Adds its handlers
     * at the end of the channel's pipeline; the caller passes on everything received, the preface included, to them (as
     * a {@code ByteToMessageDecoder} does that removes itself). Called on the channel's event loop.
     */
    public void accept(Channel channel) {
        if (receiver.isEmpty()) {
            channel.close();
            return;
        }
        channel.pipeline()
                .addLast(FrameDecoder.limitedUntilAdmitted(FrameFormat.PEER_PREFACE))
                .addLast(new InboundPeerHandler(
                        settings, receiver.get(), inbound, refusals, admission, links, calls, security));
    }

    @Override
    public void start(Receiver receiver) {
        this.receiver = Optional.of(receiver);
    }

    @Override
    public void send(NodeId to, Message message) {
        links.find(to).ifPresent(link -> link.send(Outgoing.of(message)));
    }

    /** @throws IllegalArgumentException if the payload is longer than {@link #MAX_APPLICATION_BYTES} */
    @Override
    public void sendApplication(NodeId to, Bytes payload) {
        if (payload.size() > MAX_APPLICATION_BYTES) {
            throw new IllegalArgumentException("a message of the application has up to " + MAX_APPLICATION_BYTES
                    + " bytes, this one has " + payload.size());
        }
        links.find(to).ifPresent(link -> link.send(Outgoing.of(payload)));
    }

    @Override
    public CompletionStage<Result> call(NodeId to, ByteString request, long timeoutMs) {
        if (request.size() > MAX_REQUEST_BYTES) {
            throw new IllegalArgumentException(
                    "a request has up to " + MAX_REQUEST_BYTES + " bytes, this one has " + request.size());
        }
        return links.find(to)
                .map(link -> link.call(request, timeoutMs))
                .orElseGet(() -> CompletableFuture.completedFuture(Failure.UNREACHABLE));
    }

    @Override
    public void serve(Service service) {
        calls.serve(service);
    }

    @Override
    public Optional<Boolean> responds(NodeId member) {
        return links.find(member).flatMap(PeerLink::responds);
    }

    @Override
    public void reach(SortedMap<NodeId, String> members) {
        links.reach(members);
    }

    @Override
    public void refuse(SortedSet<NodeId> removed) {
        admission.refuse(removed);
        removed.forEach(peer -> Optional.ofNullable(inbound.get(peer)).ifPresent(Channel::close));
    }

    @Override
    public void hangUp(NodeId peer, String reason) {
        Optional.ofNullable(inbound.get(peer)).ifPresent(channel -> {
            refusals.log(channel, peer + " sent an impossible reply: " + reason);
            channel.close();
        });
    }

    @Override
    public void probe(NodeId peer, long timeoutMs) {
        links.find(peer).ifPresent(link -> link.probe(prober, timeoutMs));
        // An election may follow, and followers may never have sent each other anything.
        links.greet();
    }

    @Override
    public void greet() {
        links.greet();
    }

    @Override
    public SortedMap<NodeId, Integer> formats() {
        return links.formats();
    }

    @Override
    public List<String> hostsOf(NodeId member) {
        return links.hostsOf(member);
    }

    @Override
    public int commonFormat() {
        return links.commonFormat();
    }

    @Override
    public CompletableFuture<Identity> identityOf(NodeId wanted, String address) {
        CompletableFuture<Identity> answer = new CompletableFuture<>();
        Optional<InetSocketAddress> at = PeerAddress.parse(address);
        if (at.isEmpty()) {
            answer.completeExceptionally(new IOException("\"" + address + "\" is not host:port"));
            return answer;
        }
        try {
            resolver.execute(() -> PeerQuestion.ask(
                    settings,
                    wanted,
                    new InetSocketAddress(at.get().getHostString(), at.get().getPort()),
                    loops,
                    security,
                    answer));
        } catch (RejectedExecutionException closing) {
            answer.completeExceptionally(new IOException("the transport is closed", closing));
        }
        return answer;
    }

    /** Makes new connections to all members, because they are to be protected in another way from now on. Any thread. */
    public void redial() {
        links.redial();
    }

    /** The members that have moved from their addresses in the configuration to those of the file given at start. */
    public SortedSet<NodeId> moved() {
        return links.moved();
    }

    /** Ends all connections; nothing is delivered any more once they are closed. */
    @Override
    public void close() {
        receiver = Optional.empty();
        links.close();
        inbound.values().forEach(Channel::close);
        resolver.shutdownNow();
        memory.shutdownNow();
        prober.shutdownNow();
    }

    /** Passes the answers of peers to the receiver. */
    private final class Answers implements PeerLink.Observer {
        @Override
        public void onWelcome(NodeId peer, boolean remembers) {
            receiver.ifPresent(remembers ? told -> told.onWelcome(peer) : told -> told.onWelcomeAfterLoss(peer));
        }

        @Override
        public void onRefused(NodeId peer, Refusal refusal) {
            receiver.ifPresent(told -> told.onRefused(peer, refusal));
        }

        @Override
        public void onGone(NodeId peer) {
            receiver.ifPresent(told -> told.onGone(peer));
        }
    }
}
