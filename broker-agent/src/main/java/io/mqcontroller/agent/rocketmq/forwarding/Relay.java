package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.proto.log.LogLimiter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Queues requests until the group has a master, forwards them in their order of arrival, and retries those that the master has not
 * taken. Clients refresh their routes only every 30 s, and use up their own retries on the same broker immediately.
 *
 * <p>The methods are for any thread. The queue belongs to the relay's own.
 */
@NullMarked
final class Relay {
    /** Field of a response: the master that gave it. Clients skip fields that they don't know. */
    static final String RELAYED_FIELD = "_mqcRelayedTo";

    /** Longer than an election takes, and shorter than clients wait for a response by default (3 s). */
    static final long HOLD_MS = 2_500;
    /** Clients wait 5 s for an offset. */
    static final long QUERY_HOLD_MS = 4_500;

    static final int MAX_SENDS = 10_000;
    private static final int MAX_OTHERS = 65_535;

    /** A larger send takes several slots, which bounds the bodies of all sends to 80 MiB. */
    static final int BYTES_PER_SLOT = 8 << 10;

    /** Longer than a master holds a poll of a default client or proxy. */
    private static final long POLL_TIMEOUT_MS = 60_000;

    private static final long RETRY_MS = 10;
    private static final long PAUSE_MS = 50;
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final Forwarder forwarder;
    private final MasterLookup masters;
    private final LongSupplier nowMs;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(BrokerAgent.daemons("mqagent-relay"));
    private final AtomicLong arrivals = new AtomicLong();
    /** Sends have their own limit, so that a burst of polls and heartbeats cannot displace them. */
    private final Semaphore sendSlots = new Semaphore(MAX_SENDS);

    private final Semaphore otherSlots = new Semaphore(MAX_OTHERS);

    private final Queue<Entry> queue = new PriorityQueue<>(Comparator.comparingLong(Entry::number));
    /** With the master that each was sent to. */
    private final Map<Entry, String> inFlight = new ConcurrentHashMap<>();

    private boolean paused;
    private volatile boolean closed;
    /** Whether a send has waited in vain. Until a master takes one, others get one attempt, so that producers try other groups. */
    private boolean outage;

    /** A master that hangs fails thousands of sends. */
    private final LogLimiter failureLog = new LogLimiter(1, 60_000);

    private record Entry(
            long number,
            long arrivedMs,
            RequestKind kind,
            ChannelHandlerContext client,
            RemotingCommand request,
            CompletableFuture<Optional<RemotingCommand>> result) {}

    Relay(Forwarder forwarder, MasterLookup masters, LongSupplier nowMs) {
        this.forwarder = forwarder;
        this.masters = masters;
        this.nowMs = nowMs;
    }

    /** The response for the client; empty if no master has taken the request in time, or too many are waiting. Does not block. */
    CompletableFuture<Optional<RemotingCommand>> forward(
            RequestKind kind, ChannelHandlerContext client, RemotingCommand request) {
        Semaphore slots = kind.storesMessage() ? sendSlots : otherSlots;
        int needed =
                kind.storesMessage() && request.getBody() != null ? 1 + request.getBody().length / BYTES_PER_SLOT : 1;
        if (closed || !slots.tryAcquire(needed)) {
            pauseReading(client.channel(), () -> closed || slots.availablePermits() >= needed);
            return CompletableFuture.completedFuture(
                    kind.isPoll() ? Optional.of(WriteAnswers.refused(request)) : Optional.empty());
        }
        Entry entry = new Entry(
                arrivals.incrementAndGet(), nowMs.getAsLong(), kind, client, request, new CompletableFuture<>());
        entry.result().thenRun(() -> slots.release(needed));
        thread.execute(() -> enqueue(entry));
        return entry.result();
    }

    /** The client's retry then waits in its socket instead of being rejected too. Every slot is free again within seconds. */
    private void pauseReading(Channel client, BooleanSupplier hasRoom) {
        if (!closed && client.config().isAutoRead()) {
            client.config().setAutoRead(false);
            resumeReading(client, hasRoom);
        }
    }

    private void resumeReading(Channel client, BooleanSupplier hasRoom) {
        if (hasRoom.getAsBoolean()) {
            // RocketMQ itself pauses a client that reads no responses, and resumes it.
            client.config().setAutoRead(client.isWritable());
        } else if (client.isActive()) {
            thread.schedule(() -> resumeReading(client, hasRoom), PAUSE_MS, TimeUnit.MILLISECONDS);
        }
    }

    int waitingSends() {
        return MAX_SENDS - sendSlots.availablePermits();
    }

    boolean isIdle() {
        return sendSlots.availablePermits() + otherSlots.availablePermits() == MAX_SENDS + MAX_OTHERS;
    }

    /** Ends the polls that wait at a replaced master, which may hang. */
    void onRoleChange() {
        thread.execute(() -> {
            outage = false;

            masters.doubt();
            if (!inFlight.isEmpty()) {
                masters.current().ifPresent(master -> endPollsIf(sentTo -> !sentTo.equals(master)));
            }
        });
    }

    boolean hasPollsAtMaster() {
        return inFlight.keySet().stream()
                .anyMatch(entry -> entry.kind().isPoll() && !entry.result().isDone());
    }

    /** Ends all polls and waiting requests, and takes no new ones. */
    void close() {
        closed = true;
        thread.execute(() -> endPollsIf(sentTo -> true));
    }

    private void endPollsIf(Predicate<String> ends) {
        inFlight.forEach((entry, sentTo) -> {
            if (!entry.kind().isPoll() || !ends.test(sentTo)) {
                return;
            }
            if (entry.kind().changesProgress()) {
                // The master may have taken messages for this pop already.
                forwarder.withdrawPolls(entry.client(), sentTo);
            } else {
                entry.result().complete(Optional.empty());
            }
        });
    }

    private void enqueue(Entry entry) {
        queue.add(entry);
        if (!paused) {
            drain();
        }
    }

    private void drain() {
        paused = false;
        Optional<String> master = queue.isEmpty() ? Optional.empty() : masters.current();
        queue.stream()
                .filter(entry -> closed || isOverdue(entry) || (master.isEmpty() && failsFast(entry)))
                .forEach(this::giveUp);
        queue.removeIf(entry -> entry.result().isDone());
        while (master.isPresent() && !queue.isEmpty()) {
            send(queue.remove(), master.get());
        }
        if (!queue.isEmpty()) {
            pause();
        }
    }

    private void pause() {
        if (!paused) {
            paused = true;
            thread.schedule(this::drain, RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void send(Entry entry, String master) {
        // The client is registered here already.
        if (masters.isThisBroker(master) && entry.kind() == RequestKind.SESSION) {
            giveUp(entry);
            return;
        }
        inFlight.put(entry, master);
        forwarder
                .forward(entry.client(), entry.request(), master, entry.kind().isPoll() ? POLL_TIMEOUT_MS : HOLD_MS)
                .whenCompleteAsync(
                        (response, failure) -> {
                            inFlight.remove(entry);
                            if (failure == null) {
                                onResponse(entry, master, response);
                            } else {
                                onFailure(entry, master, failure);
                            }
                        },
                        thread);
    }

    private void onResponse(Entry entry, String master, RemotingCommand response) {
        int code = response.getCode();
        // The consumer's heartbeat is on its way.
        boolean unknownConsumer =
                code == ResponseCode.SUBSCRIPTION_NOT_EXIST || code == ResponseCode.SUBSCRIPTION_NOT_LATEST;
        if (code == ResponseCode.SERVICE_NOT_AVAILABLE || (unknownConsumer && ageMs(entry) < HOLD_MS / 2)) {
            retry(entry);
            return;
        }
        if (entry.kind() == RequestKind.SEND) {
            outage = false;
        }
        RemotingCommand relayed = RemotingCommand.createResponseCommand(code, response.getRemark());
        relayed.setExtFields(response.getExtFields());
        relayed.addExtField(RELAYED_FIELD, master);
        relayed.setBody(response.getBody());
        entry.result().complete(Optional.of(relayed));
    }

    private void onFailure(Entry entry, String master, Throwable failure) {
        if (failure instanceof Forwarder.NotSentException || !entry.kind().storesMessage()) {
            retry(entry);
            return;
        }
        // RocketMQ does not respond to a producer that reports its transaction as undecided.
        if (entry.request().isOnewayRPC() && failure instanceof TimeoutException) {
            entry.result().complete(Optional.empty());
            return;
        }
        masters.doubt();
        if (failureLog.admits()) {
            LOG.warn(
                    "agent: a message could not be forwarded to {}, and more may follow: {}",
                    master,
                    failure.toString());
        }
        entry.result()
                .complete(Optional.of(
                        WriteAnswers.unknown(entry.request(), "the new master did not respond: " + failure)));
    }

    private void retry(Entry entry) {
        masters.doubt();
        if (entry.result().isDone() || isOverdue(entry) || failsFast(entry)) {
            giveUp(entry);
        } else if (entry.kind() == RequestKind.SEND) {
            // Later sends wait behind it.
            queue.add(entry);
            pause();
        } else {
            thread.schedule(() -> enqueue(entry), RETRY_MS + ageMs(entry) / 10, TimeUnit.MILLISECONDS);
        }
    }

    private boolean failsFast(Entry entry) {
        return outage && entry.kind() == RequestKind.SEND;
    }

    private boolean isOverdue(Entry entry) {
        return ageMs(entry) >= (entry.kind() == RequestKind.OFFSET_QUERY ? QUERY_HOLD_MS : HOLD_MS)
                || (entry.kind().isPoll() && !entry.client().channel().isActive());
    }

    private long ageMs(Entry entry) {
        return nowMs.getAsLong() - entry.arrivedMs();
    }

    private void giveUp(Entry entry) {
        outage |= entry.kind() == RequestKind.SEND;
        entry.result().complete(Optional.empty());
    }
}
