package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.admission.Call;
import io.mqcontroller.agent.clients.admission.RequestAdmission;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.retries.IdenticalSends;
import io.mqcontroller.agent.clients.retries.LogTip;
import io.mqcontroller.agent.clients.retries.RepeatedSend;
import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.core.Deadlines;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.shared.log.LogLimiter;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Forwards requests to the master. A write gets one attempt, because it waits in the {@link RequestAdmission}. Any other request waits here
 * for a master, and is repeated until its deadline. Clients refresh their routes only every 30 s, and use up their own retries on the same
 * broker immediately.
 *
 * <p>The methods are for any thread. The queue of requests belongs to the relay's {@link TaskQueue}.
 */
@NullMarked
public final class Relay {
    /** Field of a response: the master that gave it. Clients skip fields that they don't know. */
    static final String RELAYED_FIELD = "_mqcRelayedTo";

    /** How long most requests wait for a master. */
    public static final long HOLD_MS = Deadlines.budgetMs(Deadlines.DEFAULT_CLIENT_TIMEOUT_MS);

    private static final int MAX_WAITING = 65_535;

    /** A larger request takes several of those slots, so that all together fill at most a quarter of the heap. */
    private static final long SLOT_BYTES = Math.ceilDiv(Runtime.getRuntime().maxMemory() / 4, MAX_WAITING);

    /** Leaves the dispatcher the time to respond without a master. */
    private static final long FALLBACK_MS = 50;

    /** Longer than a master holds a poll of a default client or proxy. */
    private static final long POLL_TIMEOUT_MS = 60_000;

    private static final long RETRY_MS = 10;
    private static final long REPLACEMENT_CHECK_MS = 250;

    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final Forwarder forwarder;
    private final MasterLookup masters;
    private final Supplier<Optional<LogTip>> log;
    private final RequestAdmission admission;
    private final LongSupplier nowMs;
    private final TaskQueue steps = new TaskQueue(JobKind.FORWARD);
    private final AtomicLong arrivals = new AtomicLong();
    private final Semaphore slots = new Semaphore(MAX_WAITING);

    private final Queue<Entry> queue = new PriorityQueue<>(Comparator.comparingLong(Entry::number));
    /** With the master that each was sent to. */
    private final Map<Entry, String> inFlight = new ConcurrentHashMap<>();

    private final IdenticalSends identicalSends = new IdenticalSends();

    private boolean paused;
    private volatile boolean closed;

    /** A master that hangs fails thousands of sends. */
    private final LogLimiter failureLog = new LogLimiter(1, 60_000);

    private record Entry(
            long number,
            long arrivedMs,
            long deadlineMs,
            RequestKind kind,
            ChannelHandlerContext client,
            RemotingCommand request,
            CompletableFuture<Optional<RemotingCommand>> result) {}

    Relay(
            Forwarder forwarder,
            MasterLookup masters,
            Supplier<Optional<LogTip>> log,
            RequestAdmission admission,
            LongSupplier nowMs) {
        this.admission = admission;
        this.forwarder = forwarder;
        this.masters = masters;
        this.log = log;
        this.nowMs = nowMs;
    }

    /** Forwards a request whose time counts from now. */
    CompletableFuture<Optional<RemotingCommand>> forward(
            RequestKind kind, ChannelHandlerContext client, RemotingCommand request) {
        return forward(kind, client, request, admission.deadlineFromNow(kind, request));
    }

    /** The response for the client; empty if no master has taken the request in time, or too many are waiting. Does not block. */
    CompletableFuture<Optional<RemotingCommand>> forward(
            RequestKind kind, ChannelHandlerContext client, RemotingCommand request, long responseDueMs) {
        int needed = Math.clamp(Math.ceilDiv(Call.sizeOf(request), SLOT_BYTES), 1, MAX_WAITING);
        if (closed || !slots.tryAcquire(needed)) {
            return CompletableFuture.completedFuture(
                    kind.isPoll() ? Optional.of(WriteAnswers.refused(request)) : Optional.empty());
        }
        long arrivedMs = nowMs.getAsLong();
        long deadlineMs = responseDueMs - FALLBACK_MS;
        Entry entry = new Entry(
                arrivals.incrementAndGet(), arrivedMs, deadlineMs, kind, client, request, new CompletableFuture<>());
        entry.result().thenRun(() -> slots.release(needed));
        steps.execute(() -> enqueue(entry));
        return entry.result();
    }

    /**
     * The response to a write; empty if it may be forwarded again, or served here. May wait for the name service.
     *
     * @param target empty for the master that is known now
     */
    CompletableFuture<Optional<RemotingCommand>> forwardOnce(ChannelHandlerContext client, Call write, String target) {
        String master = (target.isEmpty() ? masters.current() : Optional.of(target))
                .filter(known -> !masters.isThisBroker(known))
                .orElse(null);
        if (master == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Optional<LogTip> before = write.kind() == RequestKind.SEND ? log.get() : Optional.empty();
        if (before.isPresent()) {
            write.attempts().onForwarding(identicalSends);
        }
        RemotingCommand request = write.attempts()
                .lostAfter()
                .map(tip -> RepeatedSend.of(write.request(), tip))
                .orElse(write.request());
        long timeoutMs = write.deadlineMs() - nowMs.getAsLong();
        CompletableFuture<RemotingCommand> pending =
                forwarder.forward(client, request, master, timeoutMs, () -> admission.isInTurn(write));
        if (timeoutMs > HOLD_MS) {
            steps.offerAfter(HOLD_MS, () -> failOnceReplaced(pending, master));
        }
        return pending.handle((response, failure) -> failure == null
                ? onResponse(write, master, before, response)
                : onFailure(write, master, before, failure));
    }

    /** A master that hangs, or whose machine is lost, closes no connection. A long deadline must not keep a write there. */
    private void failOnceReplaced(CompletableFuture<RemotingCommand> pending, String master) {
        if (pending.isDone()) {
            return;
        }
        masters.doubt();
        if (masters.current().filter(next -> !next.equals(master)).isPresent()) {
            pending.completeExceptionally(new IOException(master + " was replaced"));
        } else {
            steps.offerAfter(REPLACEMENT_CHECK_MS, () -> failOnceReplaced(pending, master));
        }
    }

    private Optional<RemotingCommand> onResponse(
            Call write, String master, Optional<LogTip> before, RemotingCommand response) {
        if (!WriteAnswers.invitesRetry(response)
                && !(WriteAnswers.isOvertaken(response) && maybeRepeat(write, before))) {
            return Optional.of(relayed(response, master));
        } else if (write.isAbandoned()) {
            return Optional.of(WriteAnswers.timedOut(write.request()));
        }
        masters.doubt();
        return Optional.empty();
    }

    private Optional<RemotingCommand> onFailure(Call write, String master, Optional<LogTip> before, Throwable failure) {
        RemotingCommand request = write.request();
        // RocketMQ does not respond to a producer that reports its transaction as undecided.
        if (write.isAbandoned() || (request.isOnewayRPC() && failure instanceof TimeoutException)) {
            return Optional.of(WriteAnswers.timedOut(request));
        }
        masters.doubt();
        if (failure instanceof Forwarder.NotSentException
                || (!(failure instanceof TimeoutException) && maybeRepeat(write, before))) {
            return Optional.empty();
        }
        if (failureLog.admits()) {
            LOG.warn(
                    "agent: a message could not be forwarded to {}, and more may follow: {}",
                    master,
                    failure.toString());
        }
        return Optional.of(WriteAnswers.unknown(request, "the new master did not respond: " + failure));
    }

    /** An asynchronous producer does not retry after an error, so the next master gets the send, and looks for its copy. */
    private static boolean maybeRepeat(Call write, Optional<LogTip> before) {
        return before.isPresent()
                && write.arrival().messageId().isPresent()
                && write.attempts().onLost(before.get());
    }

    boolean isIdle() {
        return slots.availablePermits() == MAX_WAITING;
    }

    boolean isClosed() {
        return closed;
    }

    /** Ends the polls that wait at a replaced master, which may hang. */
    void onRoleChange() {
        steps.execute(() -> {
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
        steps.execute(() -> endPollsIf(sentTo -> true));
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
        queue.stream().filter(entry -> closed || isOverdue(entry)).forEach(this::giveUp);
        queue.removeIf(entry -> entry.result().isDone());
        while (master.isPresent() && !queue.isEmpty()) {
            send(queue.remove(), master.get());
        }
        if (!queue.isEmpty()) {
            paused = true;
            steps.offerAfter(RETRY_MS, this::drain);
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
                .forward(
                        entry.client(),
                        entry.request(),
                        master,
                        entry.kind().isPoll() ? POLL_TIMEOUT_MS : entry.deadlineMs() - nowMs.getAsLong())
                .whenCompleteAsync(
                        (response, failure) -> {
                            inFlight.remove(entry);
                            if (failure == null) {
                                onResponse(entry, master, response);
                            } else {
                                retry(entry);
                            }
                        },
                        steps);
    }

    private void onResponse(Entry entry, String master, RemotingCommand response) {
        int code = response.getCode();
        // The consumer's heartbeat is on its way.
        boolean unknownConsumer =
                code == ResponseCode.SUBSCRIPTION_NOT_EXIST || code == ResponseCode.SUBSCRIPTION_NOT_LATEST;
        if (WriteAnswers.invitesRetry(response) || (unknownConsumer && ageMs(entry) < HOLD_MS / 2)) {
            retry(entry);
            return;
        }
        entry.result().complete(Optional.of(relayed(response, master)));
    }

    public static boolean isFromMaster(RemotingCommand response) {
        return !RequestFields.get(response, RELAYED_FIELD).isEmpty();
    }

    private static RemotingCommand relayed(RemotingCommand response, String master) {
        RemotingCommand relayed = RemotingCommand.createResponseCommand(response.getCode(), response.getRemark());
        relayed.setExtFields(response.getExtFields());
        relayed.addExtField(RELAYED_FIELD, master);
        relayed.setBody(response.getBody());
        return relayed;
    }

    private void retry(Entry entry) {
        masters.doubt();
        if (entry.result().isDone() || isOverdue(entry)) {
            giveUp(entry);
        } else {
            steps.offerAfter(
                    Math.min(RETRY_MS + ageMs(entry) / 10, entry.deadlineMs() - nowMs.getAsLong()),
                    () -> enqueue(entry));
        }
    }

    private boolean isOverdue(Entry entry) {
        return nowMs.getAsLong() >= entry.deadlineMs()
                || (!entry.request().isOnewayRPC() && !entry.client().channel().isActive());
    }

    private long ageMs(Entry entry) {
        return nowMs.getAsLong() - entry.arrivedMs();
    }

    private void giveUp(Entry entry) {

        entry.result().complete(Optional.empty());
    }
}
