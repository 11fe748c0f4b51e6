package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.core.admission.AdmissionQueue;
import io.mqcontroller.agent.core.admission.AdmissionQueue.Decision;
import io.mqcontroller.agent.core.admission.Availability;
import io.mqcontroller.agent.core.admission.ClientRequest.Type;
import io.mqcontroller.agent.core.admission.Deadlines;
import io.mqcontroller.agent.core.admission.Deadlines.Deadline;
import io.mqcontroller.agent.core.admission.DefaultProducers;
import io.mqcontroller.agent.core.admission.Verdict;
import io.mqcontroller.agent.core.health.SendOutcome;
import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.rocketmq.fencing.CallsInFlight;
import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.rocketmq.health.SendCounter;
import io.mqcontroller.agent.runtime.AgentFailure;
import io.mqcontroller.agent.runtime.WakeUpBatch;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Drives the {@link AdmissionQueue}: reports requests and responses to it, and carries out its decisions. For any thread; never blocks. */
@NullMarked
public final class RequestAdmission {
    /** The permit announces no change, so it is polled while requests are held. */
    private static final long HOLDING_POLL_MS = 1;

    private static final long IDLE_POLL_MS = 100;
    private static final int MAX_DELAYED_REJECTIONS = 10_000;
    /** A longer series would leave the slaves and the clients idle meanwhile. */
    private static final int SENDS_PER_WAKE_UP = 32;

    /** RocketMQ's task passes only the request on to its processor. */
    private static final ThreadLocal<@Nullable Attempt> CURRENT = new ThreadLocal<>();

    private final AdmissionSettings settings;
    private final ClientForwarding forwarding;
    private final RoutedBroker broker;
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

    /** One run of a request's task. */
    private static final class Attempt {
        final Decision<Call> decision;
        boolean continuesLater;

        /** Whether the store still holds the send after the run; see {@link #onProcessed}. */
        boolean awaitsStore;

        Attempt(Decision<Call> decision) {
            this.decision = decision;
        }
    }

    RequestAdmission(RoutedBroker broker, ClientForwarding forwarding, LongSupplier nowMs) {
        this.broker = broker;
        settings = broker.admissionSettings();
        this.forwarding = forwarding;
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

    public void onDemotion() {
        report(queue::onDemotion);
    }

    void onOutageEnd() {
        report(queue::onOutageEnd);
    }

    /** To be called when the processor has dropped a request, whether or not its client awaits a response. */
    public synchronized void onProcessed(RemotingCommand request) {
        queue.onProcessed(request);
    }

    synchronized boolean isIdle() {
        return queue.isEmpty() && delaySlots.availablePermits() == MAX_DELAYED_REJECTIONS;
    }

    synchronized boolean isServingSends() {
        return queue.isServingSends();
    }

    synchronized boolean isInTurn(Call forwarded) {
        return queue.isInTurn(forwarded);
    }

    synchronized int unfinishedSends() {
        return queue.unfinishedSends();
    }

    /** The deadline of the request that the calling thread is processing. Any other, and a poll, gets a new one. */
    public long deadlineOf(RequestKind kind, RemotingCommand request) {
        return attemptOf(request)
                .map(attempt -> attempt.decision.request())
                .filter(Call::isAnsweredByDeadline)
                .map(Call::deadlineMs)
                .orElseGet(() ->
                        nowMs.getAsLong() + Deadlines.budgetMs(settings.clientTimeoutMs(kind, request.getCode())));
    }

    private static Optional<Attempt> attemptOf(RemotingCommand request) {
        return Optional.ofNullable(CURRENT.get())
                .filter(attempt -> attempt.decision.request().request().equals(request));
    }

    /** The request that the calling thread is processing. */
    static @Nullable Call currentCall() {
        Attempt attempt = CURRENT.get();
        return attempt == null ? null : attempt.decision.request();
    }

    void onArrival(Call.Arrival arrival) {
        Optional<LogTip> lostAfter = RepeatedSend.restore(arrival.request());
        int code = arrival.request().getCode();
        OptionalLong knownTimeoutMs = settings.producerTimeoutMs(arrival, this::hasDefaultTimeout);
        Deadline deadline =
                assignDeadline(arrival, knownTimeoutMs.orElse(settings.clientTimeoutMs(arrival.kind(), code)));
        Call call = new Call(arrival, settings.typeOf(arrival.kind(), code), deadline, knownTimeoutMs.isPresent());
        lostAfter.ifPresent(call.attempts()::onRepeated);
        if (call.isAnsweredByDeadline()) {
            CallsInFlight.of(arrival.channel()).add(arrival.request(), new Responses(call));
            forwarding.journal().onCall(arrival.kind(), arrival.channel(), arrival.request());
        }
        report(() -> queue.onArrival(call));
    }

    private synchronized boolean hasDefaultTimeout(String producerGroup) {
        return defaultProducers.contains(producerGroup, nowMs.getAsLong());
    }

    private synchronized void onGivenUp(Call send) {
        long now = nowMs.getAsLong();
        defaultProducers.onAbandoned(
                SendField.GROUP.in(send.request()), now - send.deadline().arrivedMs(), now);
    }

    private synchronized Deadline assignDeadline(Call.Arrival arrival, long timeoutMs) {
        long arrivedMs = nowMs.getAsLong();
        if (!arrival.isOwnSend()) {
            long leftMs = Math.min(Deadlines.budgetMs(timeoutMs), ProxyForwarder.remainingMs(arrival.request()));
            return Deadline.ofFirstAttempt(arrivedMs, leftMs);
        }
        return deadlines.ofSend(arrival::messageId, timeoutMs, arrival.hasTimeoutPerAttempt(), arrivedMs);
    }

    /** Follows the responses to one request. */
    private final class Responses implements CallsInFlight.Listener {
        private final Call call;

        Responses(Call call) {
            this.call = call;
        }

        @Override
        public void onResponse(RemotingCommand response) {
            RequestAdmission.this.onResponse(call, response);
        }

        @Override
        public boolean defers(RemotingCommand response) {
            // Without asyncSendEnable, RocketMQ writes each response twice.
            return WriteAnswers.isUnconfirmed(response)
                    && (call.attempts().isConfirming() || maybeAwaitConfirmation(call, response));
        }

        @Override
        public void onClose() {
            if (call.hasKnownTimeout()) {
                onGivenUp(call);
            }
            if (call.attempts().isServedHere()) {
                call.countIn(sends, SendOutcome.ABANDONED, null);
                report(() -> queue.onAbandoned(call));
            }
        }
    }

    /** The response keeps its ticket, so the permit is checked when it is finally written. */
    private boolean maybeAwaitConfirmation(Call call, RemotingCommand response) {
        SendAttempts attempts = call.attempts();
        boolean waits =
                (attempts.joinedEnd().isPresent() && !attempts.hasAwaitedConfirmation()) || outwaitsTheStore(call);
        if (!waits || !attempts.beginConfirmation(nowMs.getAsLong())) {
            return false;
        }
        broker.confirm(attempts.joinedEnd()).thenAccept(confirmed -> {
            if (confirmed) {
                response.setCode(ResponseCode.SUCCESS);
            }
            attempts.endConfirmation();
            call.connection().writeAndFlush(response);
        });
        return true;
    }

    /** RocketMQ gives up after {@code slaveTimeout} or {@code syncFlushTimeout}, whatever time the producer has left. */
    private boolean outwaitsTheStore(Call call) {
        Availability now = forwarding.availability();
        return call.hasKnownTimeout()
                && call.attempts().isServedHere()
                && !call.isAbandoned()
                && (now == Availability.WRITABLE || now == Availability.BELOW_MINIMUM);
    }

    private void onResponse(Call call, RemotingCommand response) {
        call.markAnswered();
        // Also RocketMQ's fast failure, which takes a request from its pool without running it.
        boolean fromProcessor = !WriteAnswers.isTimeout(response);
        boolean overloaded = response.getCode() == ResponseCode.SYSTEM_BUSY || WriteAnswers.isOverloaded(response);
        if (response.getCode() != ResponseCode.SUCCESS && call.arrival().isOwnSend()) {
            WriteAnswers.admitEarlierAttempts(
                    response, call.attempts().lostAfter().isPresent());
        }
        if (call.arrival().kind() == RequestKind.SEND) {
            SendOutcome outcome =
                    WriteAnswers.isTimeout(response) ? SendOutcome.LATE : sends.outcomeOf(call.request(), response);
            call.countIn(sends, outcome, response.getRemark());
            // Both ends of a forwarded send do this, because either may be an older agent.
            if (outcome != SendOutcome.ACKNOWLEDGED && settings.failsUnconfirmedSends()) {
                WriteAnswers.failIfUnconfirmed(response);
            }
        }
        boolean failedSend =
                response.getCode() != ResponseCode.SUCCESS && call.arrival().isOwnSend();
        if (failedSend && overloaded && call.attempts().lostAfter().isEmpty()) {
            // A gRPC client backs off only after SYSTEM_BUSY. Java up to 5.2.0 and Go do not retry that code.
            response.setCode(
                    call.arrival().isFromGrpcClient() ? ResponseCode.SYSTEM_BUSY : ResponseCode.SERVICE_NOT_AVAILABLE);
        }
        Optional<String> retried = failedSend ? call.arrival().messageId() : Optional.empty();
        report(() -> {
            retried.ifPresent(message -> deadlines.onFailure(message, call.deadline(), nowMs.getAsLong()));
            if (fromProcessor) {
                queue.onProcessed(call.request());
            }
            queue.onFinished(call);
        });
    }

    /** Takes back the write that the calling thread is processing, because the broker cannot commit it any more. */
    public boolean takeBack(RemotingCommand request) {
        Optional<Attempt> current = attemptOf(request);
        current.ifPresent(attempt -> {
            attempt.continuesLater = true;
            attempt.decision.request().attempts().setServedHere(false);
            report(() -> queue.onNotTaken(attempt.decision.request()));
        });
        return current.isPresent();
    }

    /** Applies the verdict once RocketMQ has authenticated the request. The processor needs an {@link AdmittingExecutor}. */
    public NettyRequestProcessor before(NettyRequestProcessor local) {
        return new NettyRequestProcessor() {
            @Override
            public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
                    throws Exception {
                return process(attemptOf(request).orElseThrow(), ctx, local);
            }

            @Override
            public boolean rejectRequest() {
                return false;
            }
        };
    }

    private @Nullable RemotingCommand process(Attempt attempt, ChannelHandlerContext ctx, NettyRequestProcessor local)
            throws Exception {
        Call call = attempt.decision.request();
        if (call.arrival().isProducersSend()) {
            forwarding.onSend(ctx, call.request());
        }
        if (call.type() == Type.OTHER) {
            return local.processRequest(ctx, call.request());
        } else if (call.isAnswered() || call.isAbandoned()) {
            if (!call.isAnswered()) {
                call.countIn(sends, SendOutcome.ABANDONED, null);
            }
            finish(call);
            return null;
        } else if (attempt.decision.verdict() == Verdict.REJECT_NO_MASTER) {
            reject(call, WriteAnswers.refused(call.request()));
            finish(call);
            return null;
        }
        if (attempt.decision.verdict() == Verdict.FORWARD) {
            attempt.continuesLater = true;
            forwarding
                    .forwardOnce(ctx, call, attempt.decision.target())
                    .thenAccept(response -> onForwarded(call, response));
            return null;
        } else if (call.type() != Type.TRANSACTION_END && forwarding.availability() == Availability.BELOW_MINIMUM) {
            takeBack(call.request());
            return null;
        } else if (local.rejectRequest()) {
            reject(call, WriteAnswers.overloaded(call.request()));
            finish(call);
            return null;
        }
        if (call.arrival().isProducersSend()) {
            call.attempts().setServedHere(true);
        }
        RemotingCommand response = local.processRequest(ctx, call.request());
        attempt.awaitsStore = response == null && call.type() == Type.SEND;
        return response;
    }

    private void onForwarded(Call call, Optional<RemotingCommand> response) {
        if (response.isEmpty()) {
            report(() -> queue.onNotTaken(call));
            return;
        }
        // A timeout, or a client that has gone, shows no master.
        if (Relay.isFromMaster(response.get())) {
            report(() -> queue.onTaken(call));
        }
        if (response.get().getCode() == ResponseCode.SERVICE_NOT_AVAILABLE) {
            reject(call, response.get());
        } else {
            call.respond(response.get());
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
        Availability now = forwarding.availability();
        queue.onTarget(now == Availability.FORWARDING ? forwarding.master().orElse("") : "");
        queue.advance(nowMs.getAsLong(), now);
        event.run();
        if (queue.isHolding() && pollMs != HOLDING_POLL_MS) {
            LockSupport.unpark(timer);
        }
        pollMs = queue.isHolding() ? HOLDING_POLL_MS : queue.isEmpty() ? IDLE_POLL_MS : AdmissionQueue.SWEEP_MS;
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
                if (call.type() == Type.SEND && forwarding.availability() == Availability.FENCED) {
                    // RocketMQ's pipeline must see the send, so that PinnedConnections ends a connection to the wrong
                    // broker.
                    startProcessing(decision);
                } else {
                    reject(call, WriteAnswers.refused(call.request()));
                }
            }
            case REJECT_TOO_FEW_REPLICAS ->
                reject(call, WriteAnswers.tooFewReplicas(call.request(), broker.commitRule()));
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
            // As RocketMQ's own kind of task, so that its limits and metrics of that queue apply.
            call.arrival().threads().submit(new RequestTask(() -> run(decision), call.connection(), call.request()));
        } catch (RejectedExecutionException full) {
            reject(call, WriteAnswers.overloaded(call.request()));
            finish(call);
        }
    }

    /** Continues with the next send itself, which saves waking another thread. */
    private void work(Decision<Call> first) {
        Decision<Call> next = first;
        for (int count = 1; next != null; count++) {
            Decision<Call> current = next;
            wakeUps.collect(() -> run(current));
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

    private void run(Decision<Call> decision) {
        Attempt attempt = new Attempt(decision);
        CURRENT.set(attempt);
        try {
            decision.request().arrival().processing().run();
        } finally {
            // A removal would allocate a weak reference for each request.
            CURRENT.set(null);
        }
        if (attempt.continuesLater) {
            return;
        }
        Call call = decision.request();
        if (!attempt.awaitsStore) {
            onProcessed(call.request());
        }
        if (!call.isAnsweredByDeadline()) {
            report(() -> queue.onFinished(call));
        }
    }
}
