package io.mqcontroller.agent.clients;

import io.mqcontroller.agent.clients.admission.Call;
import io.mqcontroller.agent.clients.admission.EarlyReplies;
import io.mqcontroller.agent.clients.admission.RequestAdmission;
import io.mqcontroller.agent.clients.consumers.LongPolls;
import io.mqcontroller.agent.clients.consumers.UnansweredQueries;
import io.mqcontroller.agent.clients.decide.AdmissionQueue.Decision;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.decide.Route;
import io.mqcontroller.agent.clients.decide.RoutingState;
import io.mqcontroller.agent.clients.decide.Verdict;
import io.mqcontroller.agent.clients.fencing.AcceptanceLimits;
import io.mqcontroller.agent.clients.fencing.AnswerGate;
import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.mqcontroller.agent.clients.fencing.CommitHook;
import io.mqcontroller.agent.clients.fencing.ConfirmedWrites;
import io.mqcontroller.agent.clients.fencing.MinimumHook;
import io.mqcontroller.agent.clients.fencing.OwnWrites;
import io.mqcontroller.agent.clients.fencing.PermitHook;
import io.mqcontroller.agent.clients.fencing.PermittedSendProcessor;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.fencing.WritesInProgress;
import io.mqcontroller.agent.clients.forwarding.BornHosts;
import io.mqcontroller.agent.clients.forwarding.ClientForwarding;
import io.mqcontroller.agent.clients.forwarding.Relay;
import io.mqcontroller.agent.clients.forwarding.RoutedBroker;
import io.mqcontroller.agent.clients.requests.ClientPolicy;
import io.mqcontroller.agent.clients.retries.JoinHook;
import io.mqcontroller.agent.clients.retries.LogTip;
import io.mqcontroller.agent.clients.retries.RepeatedChanges;
import io.mqcontroller.agent.clients.retries.RepeatedSend;
import io.mqcontroller.agent.clients.retries.SendAttempts;
import io.mqcontroller.agent.compat.ArrivalExecutor;
import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.core.reports.SendOutcome;
import io.mqcontroller.agent.health.PullCounter;
import io.mqcontroller.agent.runtime.WritePermit;
import io.mqcontroller.agent.services.pops.MisdatedPopHook;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes each request of a client from its arrival to its response, by the table in {@link RequestKind}. The stages follow in this order:
 *
 * <ol>
 *   <li>{@link #classify} makes the {@link Call}, with its kind, its client's policy and its deadline.
 *   <li>{@link #admit} queues it until it can start. RocketMQ's task then runs its RPC hooks, authenticates and authorizes it.
 *   <li>{@link #fence} counts a write, takes its ticket from the write permit, and decides the route under that permit.
 *   <li>{@link #serve} calls RocketMQ's processor, whose message passes the {@link StoreHooks}; or {@link #forward} sends it to the master.
 *   <li>{@link #confirm} lets a response promise only what the permit and the replicas cover.
 *   <li>{@link #respond} counts the outcome, words it for the client, and frees the call's place in the queue.
 * </ol>
 *
 * <p>For any thread. The first two stages run on the socket's thread, and do not block.
 */
@NullMarked
public final class Dispatcher {
    /**
     * The attempt that this thread runs. RocketMQ's task must authenticate the request, but passes only the request on to the processor, and
     * the store passes only the message to its hooks.
     */
    private static final ScopedValue<Attempt> CURRENT = ScopedValue.newInstance();

    private final RoutedBroker broker;
    private final WritesInProgress writes;
    private final ClientForwarding forwarding;
    private final RequestAdmission admission;
    private final Consumers consumers;
    private final ConfirmedChanges changes;
    private final PullCounter pulls;
    private final LongSupplier nowMs;
    private final boolean failsUnconfirmedSends;
    private final AnswerGate gate;
    private final EarlyReplies earlyReplies;
    private final RepeatedChanges repeatedChanges;
    private final UnansweredQueries queries;

    /** Calls RocketMQ's processor for a request that stores no message, under the claims and the rewinds of consumers. */
    @FunctionalInterface
    public interface Consumers {
        @Nullable
        RemotingCommand serve(
                RequestKind kind, ChannelHandlerContext ctx, RemotingCommand request, NettyRequestProcessor stock)
                throws Exception;
    }

    /**
     * Lists the agent's hooks in the order in which each message passes them. They precede RocketMQ's, which give a delayed message
     * another topic.
     *
     * @param ownWrites retries the broker's own writes; it is first, so that it sees every rejection
     * @param confirmed notes what the store says to a reply, a recall or a commit
     * @param limits exempts the copies of accepted messages from the limits on new ones
     * @param topic syncs a new topic; a sync must not come between the check of the permit and the append
     * @param permit checks the write permit, and that the store takes writes
     * @param commit makes a client's write wait for the commit rule
     * @param misdatedPops corrects the pop records that a wrong clock has dated
     * @param minimum lets the broker's own writes and commits pass below {@code minInSyncReplicas}
     * @param bornHosts gives a forwarded message its producer's address
     * @param join joins a repeated send to the copy that its lost attempt has stored
     */
    public record StoreHooks(
            OwnWrites ownWrites,
            ConfirmedWrites confirmed,
            AcceptanceLimits limits,
            PutMessageHook topic,
            PermitHook permit,
            CommitHook commit,
            MisdatedPopHook misdatedPops,
            MinimumHook minimum,
            BornHosts bornHosts,
            JoinHook join) {
        public void addTo(List<PutMessageHook> stock) {
            stock.replaceAll(limits::around);
            stock.addAll(
                    0,
                    List.of(
                            ownWrites,
                            confirmed,
                            limits,
                            topic,
                            permit,
                            commit,
                            misdatedPops,
                            minimum,
                            bornHosts,
                            join));
        }
    }

    /** One run of a call's task. A call that returns to the queue runs again, possibly before this run has ended. */
    private static final class Attempt {
        final Decision<Call> decision;
        final Call call;
        final Entry entry;

        /** Whether the queue or the next master has the call after this run. */
        boolean continuesLater;

        /** Whether the store still holds the send after this run; see {@link #onStored}. */
        boolean awaitsStore;

        /** Waits until the slaves have what the request has changed beside the commit log. */
        Consumer<RemotingCommand> confirmChange = _ -> {};

        Attempt(Decision<Call> decision, Entry entry) {
            this.decision = decision;
            this.entry = entry;
            call = decision.request();
        }
    }

    /** @param nowMs a monotonic clock */
    public Dispatcher(
            ClientForwarding forwarding,
            WritesInProgress writes,
            Consumers consumers,
            ConfirmedChanges changes,
            PullCounter pulls,
            LongSupplier nowMs) {
        this.writes = writes;
        this.forwarding = forwarding;
        this.consumers = consumers;
        this.changes = changes;
        this.pulls = pulls;
        this.nowMs = nowMs;
        broker = forwarding.broker();
        admission = forwarding.admission();
        failsUnconfirmedSends = broker.admissionSettings().failsUnconfirmedSends();
        gate = new AnswerGate(writes);
        earlyReplies = new EarlyReplies(broker::hasProducer, forwarding::expectsClients, nowMs);
        repeatedChanges = new RepeatedChanges(nowMs);
        queries = new UnansweredQueries(nowMs);
    }

    /** Stands in for RocketMQ's processor of one request code. It must be registered together with its {@link #arrivals}. */
    public final class Entry implements NettyRequestProcessor, Call.Runner {
        private final RequestKind kind;
        private final NettyRequestProcessor stock;
        private final ExecutorService pool;

        private Entry(RequestKind kind, NettyRequestProcessor stock, ExecutorService pool) {
            this.kind = kind;
            this.stock = stock;
            this.pool = pool;
        }

        public ExecutorService arrivals() {
            return new ArrivalExecutor(task -> admit(classify(this, task)));
        }

        private ExecutorService threads() {
            return kind == RequestKind.ADMIN ? pool : forwarding.threadsFor(pool);
        }

        @Override
        public void submit(Decision<Call> decision) {
            Call call = decision.request();
            if (kind.deliversMessages()) {
                pulls.await(call.connection(), call.request());
            }
            // As RocketMQ's own kind of task, so that its limits and metrics of that queue apply.
            threads().submit(new RequestTask(() -> run(decision), call.connection(), call.request()));
        }

        @Override
        public void run(Decision<Call> decision) {
            authenticate(new Attempt(decision, this));
        }

        @Override
        public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
                throws Exception {
            return onAuthenticated(CURRENT.get(), ctx);
        }

        /** RocketMQ's own verdict counts only for the requests that are served here. */
        @Override
        public boolean rejectRequest() {
            return false;
        }
    }

    /** @param pool RocketMQ's threads for that processor */
    public Entry entry(RequestKind kind, NettyRequestProcessor stock, ExecutorService pool) {
        return new Entry(kind, stock, pool);
    }

    // 1. Classify

    private Call classify(Entry entry, RequestTask task) {
        RemotingCommand request = ClientInternals.requestOf(task);
        Optional<LogTip> lostAfter = RepeatedSend.restore(request);
        RequestKind kind = switch (entry.kind) {
            case POP ->
                Boolean.parseBoolean(RequestFields.get(request, "order")) ? RequestKind.ORDERED_POP : RequestKind.POP;
            case PULL ->
                RequestFields.get(request, "consumerGroup").equals(MixAll.TOOLS_CONSUMER_GROUP)
                        ? RequestKind.TOOL_PULL
                        : RequestKind.PULL;
            default -> entry.kind;
        };
        Call call = admission.newCall(new Call.Arrival(
                kind, ClientPolicy.of(kind, request), ClientInternals.channelOf(task), request, task, entry));
        lostAfter.ifPresent(tip -> call.attempts().onRepeated(tip, call.connection()));
        return call;
    }

    // 2. Admit

    private void admit(Call call) {
        if (call.isAnsweredByDeadline()) {
            CallsInFlight.of(call.connection()).add(call.request(), new Responses(call));
        }
        // Before the call waits for a thread, because a busy master is killed with calls in that queue.
        if (call.isAnsweredByDeadline() || call.kind().isPoll()) {
            forwarding.journal().onCall(call.kind(), call.connection(), call.request());
        }
        if (call.kind().isQueued()) {
            admission.onArrival(call);
        } else {
            call.arrival().runner().submit(new Decision<>(call, Verdict.SERVE));
        }
    }

    /** Runs RocketMQ's task, which calls {@link #onAuthenticated} unless it rejects the request, and writes the response from there. */
    private void authenticate(Attempt attempt) {
        Call call = attempt.call;
        ScopedValue.where(CURRENT, attempt).run(call.arrival().task());
        if (attempt.continuesLater || !call.kind().isQueued()) {
            return;
        }
        if (!attempt.awaitsStore) {
            admission.onProcessed(call.request());
        }
        if (!call.isAnsweredByDeadline()) {
            admission.onFinished(call);
        }
    }

    /** Applies the queue's verdict. Here and below, null means that the response is written elsewhere, or that there is none. */
    private @Nullable RemotingCommand onAuthenticated(Attempt attempt, ChannelHandlerContext ctx) throws Exception {
        Call call = attempt.call;
        if (call.kind() == RequestKind.SEND) {
            forwarding.onSend(ctx, call.request());
        }
        if (call.kind().appends() && (call.isAnswered() || call.isAbandoned())) {
            admission.drop(call);
        } else if (attempt.decision.verdict() == Verdict.REJECT_NO_MASTER) {
            admission.finishWith(call, WriteAnswers.refused(call.request()));
        } else if (attempt.decision.verdict() == Verdict.FORWARD) {
            forwardWrite(attempt, ctx);
        } else if (call.kind() != RequestKind.REPLY || !earlyReplies.maybeHold(call, () -> resume(attempt, ctx))) {
            return fence(attempt, ctx);
        }
        return null;
    }

    private void resume(Attempt held, ChannelHandlerContext ctx) {
        RemotingCommand request = held.call.request();
        Attempt attempt = new Attempt(held.decision, held.entry);
        try {
            held.entry.threads().execute(() -> WriteAnswers.sendResultOf(ctx, request, () -> fence(attempt, ctx)));
        } catch (RejectedExecutionException full) {
            held.call.respond(WriteAnswers.refused(request));
        }
    }

    // 3. Fence

    private @Nullable RemotingCommand fence(Attempt attempt, ChannelHandlerContext ctx) throws Exception {
        RequestKind kind = attempt.call.kind();
        if (kind.isPoll()) {
            LongPolls.resetOnClose(ctx.channel());
        } else if (kind == RequestKind.STARTING_POINT && queries.blocks(attempt.call.request())) {
            return busy("this broker could not tell a consumer its offset in this queue a moment ago; try again");
        }
        if (!kind.storesMessage()) {
            attempt.confirmChange = changes.begin(attempt.call.request());
        }
        return kind.countsAsWrite()
                ? writes.run(kind.storesCopy(), ticket -> route(attempt, ctx, ticket))
                : route(attempt, ctx, writes.currentTicket());
    }

    private @Nullable RemotingCommand route(Attempt attempt, ChannelHandlerContext ctx, long ticket) throws Exception {
        Call call = attempt.call;
        RoutingState state = forwarding.state(ticket != WritePermit.REFUSED);
        RequestKind row = isUnknownToMaster(call) ? RequestKind.ADMIN : call.kind();
        Route route = row.route(state, call.isForwarded(), state.hasPermit() || hasUsableCopy(attempt));
        if (call.kind() == RequestKind.SESSION && !call.isForwarded() && route != Route.FORWARD) {
            forwarding.sessions().onRequest(ctx, call.request(), route);
        }
        // The queue keeps the order of messages, so only it may forward or reject one.
        return switch (call.kind().storesMessage() && route != Route.SERVE ? Route.HOLD : route) {
            case SERVE, COPY -> serve(attempt, ctx, ticket);
            case TRY -> {
                RemotingCommand own = serve(attempt, ctx, ticket);
                yield own == null || own.getCode() == ResponseCode.SUCCESS ? own : forward(attempt, ctx);
            }
            case FORWARD -> forward(attempt, ctx);
            case HOLD -> {
                attempt.continuesLater = true;
                admission.onNotTaken(call);
                yield null;
            }
            case REJECT -> rejection(call);
        };
    }

    /** A master that does not replicate users and ACLs would reject the request that {@code mqadmin -c} sends to it next. */
    private boolean isUnknownToMaster(Call call) {
        return call.kind() == RequestKind.ACCESS_CHANGE
                && broker.followedMaster()
                        .filter(master -> !master.knowsAllTables())
                        .isPresent();
    }

    private boolean hasUsableCopy(Attempt attempt) {
        return switch (attempt.call.kind()) {
            // RocketMQ rejects pulls on a slave without slaveReadEnable.
            case PULL, POP, ORDERED_POP, POP_NOTICE -> !broker.hasStaleLog() && !attempt.entry.stock.rejectRequest();
            case TOOL_PULL -> !broker.hasStaleLog();
            case OFFSET_QUERY -> !broker.hasStaleOffsets();
            default -> true;
        };
    }

    /** Fences the pops that RocketMQ has held, and wakes. They cannot be forwarded, because it may have changed their signed fields. */
    public NettyRequestProcessor beforeWoken(RequestKind kind, NettyRequestProcessor stock) {
        return new NettyRequestProcessor() {
            @Override
            public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
                    throws Exception {
                return writes.run(
                        false,
                        ticket -> forwarding.state(ticket != WritePermit.REFUSED) == RoutingState.MASTER
                                ? stock.processRequest(ctx, request)
                                : LongPolls.emptyResponse(kind, request));
            }

            @Override
            public boolean rejectRequest() {
                return false;
            }
        };
    }

    // 4. Serve or forward

    private @Nullable RemotingCommand serve(Attempt attempt, ChannelHandlerContext ctx, long ticket) throws Exception {
        Call call = attempt.call;
        RemotingCommand request = call.request();
        NettyRequestProcessor stock = attempt.entry.stock;
        if (stock.rejectRequest()) {
            if (!call.kind().storesMessage()) {
                return busy("[REJECTREQUEST]system busy, start flow control for a while");
            }
            admission.finishWith(call, WriteAnswers.overloaded(request));
            return null;
        }
        RemotingCommand response = switch (call.kind()) {
            case SEND, SEND_BACK -> {
                call.attempts().setServedHere(call.kind() == RequestKind.SEND);
                PermittedSendProcessor.attachTicket(request, ticket);
                yield stock.processRequest(ctx, request);
            }
            case REPLY, RECALL, TRANSACTION_END ->
                failsUnconfirmedSends ? ConfirmedWrites.serve(ctx, request, stock) : stock.processRequest(ctx, request);
            default -> consumers.serve(call.kind(), ctx, request, stock);
        };
        attempt.awaitsStore = response == null && call.isAsyncSend();
        return response == null ? null : confirm(attempt, ctx, ticket, response);
    }

    /** The attempts of the send that this thread is storing, for the {@link JoinHook}. */
    public static @Nullable SendAttempts currentSend() {
        return CURRENT.isBound() ? CURRENT.get().call.attempts() : null;
    }

    /** Gives a message one attempt at the master. It keeps its place in the queue meanwhile. */
    private void forwardWrite(Attempt attempt, ChannelHandlerContext ctx) {
        attempt.continuesLater = true;
        Call call = attempt.call;
        forwarding.forwardOnce(ctx, call, attempt.decision.target()).thenAccept(response -> {
            if (response.isEmpty()) {
                admission.onNotTaken(call);
                return;
            }
            // A timeout, or a client that has gone, shows no master.
            if (Relay.isFromMaster(response.get())) {
                admission.onTaken(call);
            }
            admission.finishWith(call, response.get());
        });
    }

    /** Leaves any other request to the {@link Relay}, which repeats it until its deadline. */
    private @Nullable RemotingCommand forward(Attempt attempt, ChannelHandlerContext ctx) {
        Call call = attempt.call;
        CompletableFuture<Boolean> answered = forwarding.forward(ctx, call).thenApply(ofMaster -> {
            Optional<RemotingCommand> response = ofMaster.or(() -> withoutMaster(attempt, ctx))
                    .filter(present -> !call.arrival().client().isMisledBy(call.kind(), present));
            response.ifPresent(present -> WriteAnswers.send(ctx, call.request(), present));
            return response.isPresent();
        });
        if (call.kind() == RequestKind.OFFSET_QUERY) {
            queries.watch(call.request(), answered);
        }
        return null;
    }

    /** The response to a request that no master has taken; empty for the {@link UnansweredQueries}. */
    private Optional<RemotingCommand> withoutMaster(Attempt attempt, ChannelHandlerContext ctx) {
        RequestKind kind = attempt.call.kind();
        if (kind.isPoll()) {
            return Optional.of(LongPolls.emptyResponse(kind, attempt.call.request()));
        }
        if (forwarding.isStopping() || kind.route(RoutingState.FENCED, false, hasUsableCopy(attempt)) != Route.SERVE) {
            return kind == RequestKind.OFFSET_QUERY ? Optional.empty() : Optional.of(rejection(attempt.call));
        }
        try {
            return Optional.ofNullable(serve(attempt, ctx, WritePermit.REFUSED));
        } catch (Exception e) {
            return Optional.of(RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.toString()));
        }
    }

    private RemotingCommand rejection(Call call) {
        if (!call.kind().changesMetadata() || call.isForwarded()) {
            return WriteAnswers.refused(call.request());
        }
        String master = broker.followedMaster()
                .map(followed -> " " + followed.address())
                .orElse("");
        return RemotingCommand.createResponseCommand(
                ResponseCode.SERVICE_NOT_AVAILABLE,
                "this broker is not the master, and no master has confirmed the change; repeat it on the master"
                        + master);
    }

    private static RemotingCommand busy(String remark) {
        return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_BUSY, remark);
    }

    // 5. Confirm

    /** Takes a response that RocketMQ's processor has returned. The gate checks its ticket now, and again at the socket. */
    private RemotingCommand confirm(Attempt attempt, ChannelHandlerContext ctx, long ticket, RemotingCommand response) {
        Call call = attempt.call;
        switch (call.kind()) {
            case SEND, SEND_BACK, REPLY, RECALL, TRANSACTION_END, RESEND, RESEND_CHECK -> {
                return gate.guard(ctx, ticket, call.request(), response);
            }
            case SESSION -> forwarding.sessions().askForSubscriptions(ctx.channel(), call.request(), response);
            case ACCESS_CHANGE -> repeatedChanges.onResponse(call.request(), response);
            default -> {}
        }
        attempt.confirmChange.accept(response);
        return response;
    }

    /** The same for a send, whose response is built on the thread that reads the last confirmation of a slave or of the disk. */
    public RemotingCommand onStored(
            ChannelHandlerContext ctx, long ticket, RemotingCommand send, RemotingCommand response) {
        admission.onProcessed(send);
        return gate.guard(ctx, ticket, send, response);
    }

    /** Returns whether an unconfirmed send waits on. Its response keeps its ticket, so the permit is checked when it is finally written. */
    private boolean maybeAwaitConfirmation(Call send, RemotingCommand response) {
        SendAttempts attempts = send.attempts();
        boolean joined = attempts.joinedEnd().isPresent() && !attempts.hasAwaitedConfirmation();
        // RocketMQ gives up after slaveTimeout or syncFlushTimeout, whatever time the producer has left.
        boolean hasTime = send.hasKnownTimeout() && attempts.isServedHere() && !send.isAbandoned() && writes.mayBegin();
        if (!(joined || hasTime) || !attempts.beginConfirmation(nowMs.getAsLong())) {
            return false;
        }
        broker.confirm(attempts.joinedEnd()).thenAccept(confirmed -> {
            if (confirmed) {
                response.setCode(ResponseCode.SUCCESS);
            }
            attempts.endConfirmation();
            send.connection().writeAndFlush(response);
        });
        return true;
    }

    // 6. Respond

    /** Sees the response to a call with a deadline on its way to the socket, from RocketMQ or from the agent. */
    private final class Responses implements CallsInFlight.Listener {
        private final Call call;

        Responses(Call call) {
            this.call = call;
        }

        @Override
        public boolean defers(RemotingCommand response) {
            // Without asyncSendEnable, RocketMQ writes each response twice.
            return WriteAnswers.isUnconfirmed(response)
                    && (call.attempts().isConfirming() || maybeAwaitConfirmation(call, response));
        }

        @Override
        public void onResponse(RemotingCommand response) {
            respond(call, response);
        }

        @Override
        public void onClose() {
            admission.onClose(call);
        }
    }

    private void respond(Call call, RemotingCommand response) {
        call.markAnswered();
        // RocketMQ's fast failure counts as a processor's response. It takes a request from its pool without running
        // it.
        boolean fromProcessor = !WriteAnswers.isTimeout(response);
        boolean overloaded = response.getCode() == ResponseCode.SYSTEM_BUSY || WriteAnswers.isOverloaded(response);
        boolean failedSend =
                response.getCode() != ResponseCode.SUCCESS && call.arrival().isOwnSend();
        boolean mayBeStored = call.attempts().lostAfter().isPresent();
        if (failedSend) {
            WriteAnswers.admitEarlierAttempts(response, mayBeStored);
        }
        if (call.kind().isSend()) {
            SendOutcome outcome = WriteAnswers.isTimeout(response)
                    ? SendOutcome.LATE
                    : admission.sends().outcomeOf(call.request(), response);
            call.countIn(admission.sends(), outcome, response.getRemark());
            // Both ends of a forwarded send do this, because the other may be an unmodified broker.
            if (outcome != SendOutcome.ACKNOWLEDGED && failsUnconfirmedSends) {
                WriteAnswers.failIfUnconfirmed(response);
            }
        }
        if (failedSend && overloaded && !mayBeStored) {
            response.setCode(call.arrival().client().codeForOverload());
        }
        admission.onResponse(call, fromProcessor, failedSend);
    }
}
