package io.mqcontroller.agent.clients.admission;

import io.mqcontroller.agent.clients.decide.AdmissionQueue;
import io.mqcontroller.agent.clients.decide.AdmissionQueue.Decision;
import io.mqcontroller.agent.clients.decide.DefaultProducers;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.decide.Route;
import io.mqcontroller.agent.clients.decide.RoutingState;
import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.requests.SendField;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.Deadlines;
import io.mqcontroller.agent.core.Deadlines.Deadline;
import io.mqcontroller.agent.core.reports.SendOutcome;
import io.mqcontroller.agent.health.SendCounter;
import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.runtime.AgentFailure;
import io.mqcontroller.agent.runtime.WakeUpBatch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Drives the {@link AdmissionQueue}: gives each call its deadline, starts it on a thread when the queue says so, and writes the queue's
 * rejections. For any thread; never blocks.
 */
@NullMarked
public final class RequestAdmission {
    /** The commit rule announces no change, so it is polled while requests wait for the minimum. */
    private static final long HOLDING_POLL_MS = 1;

    private static final long IDLE_POLL_MS = 100;
    private static final int MAX_DELAYED_REJECTIONS = 10_000;
    /** A longer series would leave the slaves and the clients idle meanwhile. */
    private static final int SENDS_PER_WAKE_UP = 32;

    private final AdmissionSettings settings;
    private final Supplier<CommitRule> rule;
    private final Supplier<RoutingState> state;
    private final Supplier<Optional<String>> master;
    private final LongSupplier nowMs;
    private final AdmissionQueue<Call> queue;
    private final Deadlines deadlines = new Deadlines();
    private final DefaultProducers defaultProducers = new DefaultProducers();
    private final SendCounter sends = new SendCounter();
    private final WakeUpBatch wakeUps = new WakeUpBatch();
    private final Semaphore delaySlots = new Semaphore(MAX_DELAYED_REJECTIONS);
    private final int threadCount;
    private final ExecutorService threads;
    private final Thread timer = OwnThread.SEND_DEADLINES.newThread(AgentFailure.ifEnds(this::poll));
    private volatile long pollMs = IDLE_POLL_MS;

    /** @param master is asked only while this broker forwards sends */
    public RequestAdmission(
            AdmissionSettings settings,
            Supplier<CommitRule> rule,
            Supplier<RoutingState> state,
            Supplier<Optional<String>> master,
            LongSupplier nowMs) {
        this.settings = settings;
        this.rule = rule;
        this.state = state;
        this.master = master;
        this.nowMs = nowMs;
        queue = new AdmissionQueue<>(settings.limits());
        threadCount = settings.limits().threads() + 1;
        threads = OwnThread.SEND.newPool(threadCount);
    }

    /** @param prepareThread runs once on each of the threads that append sends */
    public void start(Runnable prepareThread) {
        for (int i = 0; i < threadCount; i++) {
            threads.execute(prepareThread);
        }
        timer.start();
    }

    void close() {
        timer.interrupt();
        threads.shutdown();
    }

    public SendCounter sends() {
        return sends;
    }

    public void onPromotion() {
        report(queue::onPromotion);
    }

    /** To be called before the set is effective: a write in between would be rejected. */
    public void onSyncStateSet(boolean hasMinimum) {
        report(() -> queue.onSyncStateSet(hasMinimum));
    }

    /** Starts the requests that wait for the write permit. */
    public void onPermit() {
        LockSupport.unpark(timer);
    }

    public void onDemotion() {
        report(queue::onDemotion);
    }

    public void onOutageEnd() {
        report(queue::onOutageEnd);
    }

    /** To be called when the processor has dropped a request, whether or not its client awaits a response. */
    public synchronized void onProcessed(RemotingCommand request) {
        queue.onProcessed(request);
    }

    public synchronized boolean isIdle() {
        return queue.isEmpty() && delaySlots.availablePermits() == MAX_DELAYED_REJECTIONS;
    }

    public synchronized boolean isServingSends() {
        return queue.isServingSends();
    }

    public synchronized boolean isInTurn(Call forwarded) {
        return queue.isInTurn(forwarded);
    }

    public synchronized int unfinishedSends() {
        return queue.unfinishedSends();
    }

    /** The deadline that a request gets if its time counts from now. */
    public long deadlineFromNow(RequestKind kind, RemotingCommand request) {
        return nowMs.getAsLong() + Deadlines.budgetMs(settings.clientTimeoutMs(kind, request.getCode()));
    }

    public Call newCall(Call.Arrival arrival) {
        OptionalLong knownTimeoutMs = settings.producerTimeoutMs(arrival, this::hasDefaultTimeout);
        long timeoutMs = knownTimeoutMs.orElse(
                settings.clientTimeoutMs(arrival.kind(), arrival.request().getCode()));
        Deadline deadline = arrival.isOwnSend()
                ? deadlineOfSend(arrival, timeoutMs)
                : Deadline.ofFirstAttempt(
                        nowMs.getAsLong(),
                        Math.min(Deadlines.budgetMs(timeoutMs), ForwardedRequests.remainingMs(arrival.request())));
        return new Call(arrival, settings.isAsyncSend(arrival.kind()), deadline, knownTimeoutMs.isPresent());
    }

    private synchronized boolean hasDefaultTimeout(String producerGroup) {
        return defaultProducers.contains(producerGroup, nowMs.getAsLong());
    }

    private synchronized Deadline deadlineOfSend(Call.Arrival send, long timeoutMs) {
        return deadlines.ofSend(send::messageId, timeoutMs, send.client().hasTimeoutPerAttempt(), nowMs.getAsLong());
    }

    public void onArrival(Call call) {
        report(() -> queue.onArrival(call));
    }

    /** A master has responded to the forwarded call. */
    public void onTaken(Call call) {
        report(() -> queue.onTaken(call));
    }

    /** Nothing of the call was stored, here or at the next master. It gets its place back. */
    public void onNotTaken(Call call) {
        report(() -> queue.onNotTaken(call));
    }

    /** A call that gets no response by its deadline has left its processor. */
    public void onFinished(Call call) {
        report(() -> queue.onFinished(call));
    }

    /**
     * @param fromProcessor whether the processor has dropped the request
     * @param failedSend whether its client may send the message again
     */
    public void onResponse(Call call, boolean fromProcessor, boolean failedSend) {
        Optional<String> retried = failedSend ? call.arrival().messageId() : Optional.empty();
        report(() -> {
            retried.ifPresent(message -> deadlines.onFailure(message, call.deadline(), nowMs.getAsLong()));
            if (fromProcessor) {
                queue.onProcessed(call.request());
            }
            queue.onFinished(call);
        });
    }

    /** The client has closed its connection before the response. */
    public void onClose(Call call) {
        if (call.hasKnownTimeout()) {
            onGivenUp(call);
        }
        if (call.attempts().isServedHere()) {
            call.countIn(sends, SendOutcome.ABANDONED, null);
            report(() -> queue.onAbandoned(call));
        }
    }

    private synchronized void onGivenUp(Call send) {
        long now = nowMs.getAsLong();
        defaultProducers.onAbandoned(
                SendField.GROUP.in(send.request()), now - send.deadline().arrivedMs(), now);
    }

    /** Ends a started call that has its response already, or whose client has gone. */
    public void drop(Call call) {
        if (!call.isAnswered()) {
            call.countIn(sends, SendOutcome.ABANDONED, null);
        }
        finish(call);
    }

    /** Ends a started call that no processor holds. */
    public void finishWith(Call call, RemotingCommand response) {
        if (response.getCode() == ResponseCode.SERVICE_NOT_AVAILABLE) {
            reject(call, response);
        } else {
            call.respond(response);
        }
        finish(call);
    }

    private void reject(Call call, RemotingCommand rejection) {
        long delayMs = call.deadline().earliestRejectionMs() - nowMs.getAsLong();
        if (delayMs <= 0 || call.isAnswered() || !delaySlots.tryAcquire()) {
            call.respond(rejection);
            return;
        }
        // The queue's limit of bytes no longer covers the message.
        call.request().setBody(null);
        Runnable respond = () -> {
            call.respond(rejection);
            delaySlots.release();
        };
        try {
            call.connection().eventLoop().schedule(respond, delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException portClosed) {
            respond.run();
        }
    }

    private void finish(Call call) {
        report(() -> {
            queue.onProcessed(call.request());
            queue.onFinished(call);
        });
    }

    private void report(Runnable event) {
        step(event).forEach(this::carryOut);
    }

    private synchronized List<Decision<Call>> step(Runnable event) {
        RoutingState now = state.get();
        String target = now.routeOfSends() == Route.FORWARD ? master.get().orElse("") : "";
        queue.advance(nowMs.getAsLong(), now, target);
        event.run();
        long lastPollMs = pollMs;
        pollMs = queue.isHolding() && now == RoutingState.BELOW_MINIMUM
                ? HOLDING_POLL_MS
                : queue.isEmpty() ? IDLE_POLL_MS : AdmissionQueue.SWEEP_MS;
        if (queue.isHolding() && pollMs < lastPollMs) {
            LockSupport.unpark(timer);
        }
        return queue.takeDecisions();
    }

    private void poll() {
        while (!timer.isInterrupted()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pollMs));
            // A slow append must not delay the sends before it.
            wakeUps.release();
            if (pollMs != IDLE_POLL_MS) {
                report(() -> {});
            }
        }
    }

    private void carryOut(Decision<Call> decision) {
        Call call = decision.request();
        switch (decision.verdict()) {
            case SERVE, FORWARD -> startProcessing(decision);
            case HOLD -> {}
            case DROP -> call.countIn(sends, SendOutcome.ABANDONED, null);
            case REJECT_NO_MASTER -> {
                if (call.isAsyncSend() && state.get().routeOfSends() == Route.REJECT) {
                    // RocketMQ's pipeline must see the send, so that PinnedConnections ends a connection to the wrong
                    // broker.
                    startProcessing(decision);
                } else {
                    reject(call, WriteAnswers.refused(call.request()));
                }
            }
            case REJECT_TOO_FEW_REPLICAS -> reject(call, WriteAnswers.tooFewReplicas(call.request(), rule.get()));
            case REJECT_OVERLOADED -> reject(call, WriteAnswers.overloaded(call.request()));
            case TIME_OUT -> {
                if (call.isAnsweredByDeadline()) {
                    call.countIn(sends, SendOutcome.LATE, null);
                    CallsInFlight.of(call.connection()).dropSecondResponseTo(call.request());
                    call.respond(WriteAnswers.timedOut(call.request()));
                }
            }
        }
    }

    private void startProcessing(Decision<Call> decision) {
        Call call = decision.request();
        if (decision.takesThread()) {
            threads.execute(AgentFailure.ifEnds(() -> work(decision)));
            return;
        }
        try {
            call.arrival().runner().submit(decision);
        } catch (RejectedExecutionException full) {
            finishWith(call, WriteAnswers.overloaded(call.request()));
        }
    }

    /** Continues with the next send itself, which saves waking another thread. */
    private void work(Decision<Call> first) {
        Decision<Call> next = first;
        for (int count = 1; next != null; count++) {
            Decision<Call> current = next;
            wakeUps.collect(() -> current.request().arrival().runner().run(current));
            next = null;
            for (Decision<Call> decision : step(() -> queue.onThreadFree(current))) {
                if (next == null && decision.takesThread()) {
                    next = decision;
                } else {
                    carryOut(decision);
                }
            }
            // A send that waits for no slave or disk has its response now, and gains nothing from a series.
            if (next == null
                    || count % SENDS_PER_WAKE_UP == 0
                    || current.request().isAnswered()) {
                wakeUps.release();
            }
        }
    }
}
