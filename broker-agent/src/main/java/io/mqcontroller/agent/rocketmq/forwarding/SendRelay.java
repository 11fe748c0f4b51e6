package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.runtime.Clock;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Relays the sends of clients that still come to a broker after it has given its role back: they are kept until there
 * is a new master, and passed on to it; its answer goes back to the client. RocketMQ's producers look for a new master
 * every 30 s, and try again at once, on the same broker, when they are refused: without this a planned stop fails their
 * sends until they look.
 */
public final class SendRelay {
    /** Field of an answer: the master that gave it. Clients skip fields that they don't know. */
    static final String RELAYED_FIELD = "_mqcRelayedTo";

    private static final long RETRY_MS = 10;
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final Forwarder forwarder;
    private final Supplier<Optional<String>> successor;
    private final Limits limits;
    /** Gets more requests only while the relay is open; the thread that closes it answers all that are left. */
    private final BlockingQueue<Kept> kept;

    private final Object openOrClosed = new Object();
    private boolean open;
    private final AtomicInteger underWay = new AtomicInteger();
    private volatile long lastSentNanos;
    private volatile boolean refused;

    /**
     * The limits of a relay.
     *
     * @param quietMs a producer that sends as seldom as this finds the old address once it is gone
     * @param keptMs longer than an election with nothing to wait for takes; less than clients wait for an answer by
     *     default (3 s)
     * @param maxKept a send that comes when this many wait is refused
     */
    public record Limits(long quietMs, long keptMs, int maxKept) {
        public static final Limits DEFAULT = new Limits(3_000, 2_500, 10_000);
    }

    private record Kept(ChannelHandlerContext ctx, RemotingCommand request, long sinceNanos) {}

    /** @param successor address of the master that clients are told of now, if it is another broker; may block */
    public SendRelay(Forwarder forwarder, Supplier<Optional<String>> successor, Limits limits) {
        this.forwarder = forwarder;
        this.successor = successor;
        this.limits = limits;
        kept = new LinkedBlockingQueue<>(limits.maxKept());
    }

    /** Begins to take sends. */
    public void open() {
        lastSentNanos = System.nanoTime();
        synchronized (openOrClosed) {
            open = true;
        }
    }

    boolean isOpen() {
        synchronized (openOrClosed) {
            return open;
        }
    }

    /** Takes a request; true: it will be answered. Any thread. */
    boolean take(ChannelHandlerContext ctx, RemotingCommand request) {
        if (ProxyForwarder.isForwarded(request)) {
            return false;
        }
        long nowNanos = System.nanoTime();
        if (request.getCode() != RequestCode.UPDATE_CONSUMER_OFFSET && !PopRequestProcessor.handles(request)) {
            // Requests of consumers don't count: they come all the time, also when nothing is sent, and a broker that
            // ends does not stay for them.
            lastSentNanos = nowNanos;
        }
        return keep(new Kept(ctx, request, nowNanos));
    }

    /** Keeps a request. In one step, so that nothing is kept after {@link #close} has looked for the last time. */
    private boolean keep(Kept one) {
        synchronized (openOrClosed) {
            return open && kept.offer(one);
        }
    }

    private void close() {
        List<Kept> left = new ArrayList<>();
        synchronized (openOrClosed) {
            open = false;
            kept.drainTo(left);
        }
        left.forEach(SendRelay::refuse);
    }

    /** Begins to pass sends on, on a thread of its own, which ends as {@link #run} does. */
    public Thread start(long withinMs) {
        Thread thread = new Thread(() -> run(withinMs), "mqagent-relay");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Passes sends on until no client sends any more, or the time is over, or there is no new master for too long. */
    void run(long withinMs) {
        long beganNanos = System.nanoTime();
        long masterSeenNanos = beganNanos;
        Optional<String> master = Optional.empty();
        try {
            while (Clock.msSince(beganNanos) < withinMs && Clock.msSince(lastSentNanos) < limits.quietMs()) {
                if (refused) {
                    // The new master may have begun meanwhile, or not be the master any more.
                    refused = false;
                    Thread.sleep(RETRY_MS);
                    master = Optional.empty();
                }
                if (master.isEmpty()) {
                    master = successor.get();
                }
                if (master.isPresent()) {
                    masterSeenNanos = System.nanoTime();
                    passOnNext(master.get());
                } else if (Clock.msSince(masterSeenNanos) > limits.keptMs()) {
                    break;
                } else {
                    Thread.sleep(RETRY_MS);
                }
            }
            close();
            awaitAnswers();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    private void awaitAnswers() throws InterruptedException {
        long sinceNanos = System.nanoTime();
        while (underWay.get() > 0 && Clock.msSince(sinceNanos) < limits.keptMs()) {
            Thread.sleep(RETRY_MS);
        }
    }

    private void passOnNext(String master) throws InterruptedException {
        Kept next = kept.poll(RETRY_MS, TimeUnit.MILLISECONDS);
        if (next == null) {
            return;
        }
        if (isOver(next)) {
            refuse(next);
            return;
        }
        underWay.incrementAndGet();
        // The master holds a pop until a message arrives.
        long timeoutMs = next.request.getCode() == RequestCode.POP_MESSAGE ? ConsumerRelay.TIMEOUT_MS : limits.keptMs();
        forwarder.forward(next.ctx, next.request, master, timeoutMs).whenComplete((response, failure) -> {
            if (failure != null) {
                fail(next, master, failure);
            } else if (response.getCode() == ResponseCode.SERVICE_NOT_AVAILABLE) {
                again(next);
            } else {
                answer(next, relayed(response, master));
                underWay.decrementAndGet();
            }
        });
    }

    private void fail(Kept one, String master, Throwable failure) {
        LOG.warn("agent: a message could not be forwarded to " + master, failure);
        if (failure instanceof Forwarder.NotSentException) {
            again(one);
        } else {
            underWay.decrementAndGet();
            answer(one, WriteAnswers.unknown(one.request, "the new master did not respond: " + failure));
        }
    }

    /** Keeps a request again that was not stored: the new master may not have begun yet. */
    private void again(Kept one) {
        underWay.decrementAndGet();
        refused = true;
        if (isOver(one) || !keep(one)) {
            refuse(one);
        }
    }

    private boolean isOver(Kept one) {
        return Clock.msSince(one.sinceNanos) > limits.keptMs();
    }

    private static void refuse(Kept one) {
        answer(one, WriteAnswers.refused(one.request));
    }

    private static void answer(Kept one, RemotingCommand response) {
        answer(one.ctx, one.request, response);
    }

    static void answer(ChannelHandlerContext ctx, RemotingCommand request, RemotingCommand response) {
        if (!request.isOnewayRPC()) {
            response.setOpaque(request.getOpaque());
            response.markResponseType();
            ctx.writeAndFlush(response);
        }
    }

    /** The master's answer, for the client. */
    static RemotingCommand relayed(RemotingCommand response, String master) {
        RemotingCommand passed = RemotingCommand.createResponseCommand(response.getCode(), response.getRemark());
        HashMap<String, String> fields =
                response.getExtFields() == null ? new HashMap<>() : new HashMap<>(response.getExtFields());
        fields.put(RELAYED_FIELD, master);
        passed.setExtFields(fields);
        passed.setBody(response.getBody());
        return passed;
    }
}
