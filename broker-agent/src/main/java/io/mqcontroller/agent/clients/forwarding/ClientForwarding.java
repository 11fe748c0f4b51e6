package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.admission.Call;
import io.mqcontroller.agent.clients.admission.RequestAdmission;
import io.mqcontroller.agent.clients.consumers.LongPolls;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.decide.RoutingState;
import io.mqcontroller.agent.clients.retries.CallJournal;
import io.mqcontroller.agent.clients.retries.LostCalls;
import io.mqcontroller.agent.companion.OpenCalls;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.jobs.Wait;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Follows the role changes and the stop of a broker: derives its {@link RoutingState}, and moves its clients to the next master. */
@NullMarked
public final class ClientForwarding {
    /** A stopping broker stays for this long after the last sign of a client. */
    static final long QUIET_MS = 3_000;

    /** A poll that RocketMQ is just processing escapes one sweep. */
    private static final List<Long> SWEEP_DELAYS_MS = List.of(0L, 50L, 250L, 1_000L);

    private static final long SLOW_SWITCH_MS = 500;

    /** Clients refresh their routes every 30 s, and send a heartbeat a second later. */
    private static final long ARRIVAL_MS = 35_000;

    private static final int MAX_WAITING_AT_STOP = 65_535;

    private final RoutedBroker broker;
    private final BooleanSupplier hasPermit;
    private final long relayMs;
    private final LongSupplier nowMs;
    private final Forwarder forwarder;
    private final MasterLookup masters;
    private final Relay relay;
    private final RequestAdmission admission;
    private final ClientSessions sessions;
    private final ClientConnections connections;
    private final CallJournal journal;
    private final LostCalls lostCalls;
    private final TaskQueue sweeper = new TaskQueue(JobKind.MOVE_CLIENTS);

    private volatile long formerMasterUntilMs = Long.MIN_VALUE;
    private volatile long quietFromMs = Long.MIN_VALUE;
    private volatile boolean stopping;
    private volatile @Nullable ExecutorService threadsAtStop;
    private volatile long expectsClientsUntilMs = Long.MIN_VALUE;

    /**
     * @param relayMs how long a broker counts as a former master
     * @param nowMs a monotonic clock
     */
    public ClientForwarding(
            RoutedBroker broker,
            ClientConnections connections,
            BooleanSupplier hasPermit,
            Forwarder forwarder,
            Supplier<Optional<OpenCalls>> openCalls,
            long relayMs,
            LongSupplier nowMs) {
        this.broker = broker;
        this.connections = connections;
        this.hasPermit = hasPermit;
        this.relayMs = relayMs;
        this.nowMs = nowMs;
        this.forwarder = forwarder;
        masters = new MasterLookup(broker, hasPermit, () -> stopping);
        journal = new CallJournal(openCalls, nowMs);
        lostCalls = new LostCalls(nowMs, new TaskQueue(JobKind.ANSWER_LOST_CALLS)::offerAfter);
        admission = new RequestAdmission(
                broker.admissionSettings(),
                broker::commitRule,
                () -> state(hasPermit.getAsBoolean()),
                masters::current,
                nowMs);
        relay = new Relay(forwarder, masters, broker::logTip, admission, nowMs);
        sessions = new ClientSessions(relay, lostCalls.processes(), admission::unfinishedSends);
    }

    public RequestAdmission admission() {
        return admission;
    }

    /** Takes a producer's send once it is authenticated. */
    public void onSend(ChannelHandlerContext client, RemotingCommand send) {
        connections.onSend(client);
        lostCalls.processes().onSend(client.channel(), send);
    }

    public RoutedBroker broker() {
        return broker;
    }

    public ClientSessions sessions() {
        return sessions;
    }

    public CallJournal journal() {
        return journal;
    }

    /** Does not wait. */
    public void answerLostCalls(List<LostCall> calls) {
        lostCalls.onHandOver(calls);
    }

    public CompletableFuture<Optional<RemotingCommand>> forwardOnce(
            ChannelHandlerContext client, Call write, String target) {
        quietFromMs = nowMs.getAsLong() + QUIET_MS;
        return relay.forwardOnce(client, write, target);
    }

    public RoutingState state(boolean permitted) {
        if (permitted) {
            return broker.commitRule().hasMinimum() ? RoutingState.MASTER : RoutingState.BELOW_MINIMUM;
        }
        if (stopping) {
            return relay.isClosed() ? RoutingState.CLOSED : RoutingState.STOPPING;
        }
        if (isFormerMaster()) {
            return RoutingState.FORMER_MASTER;
        }
        return broker.followedMaster()
                .map(master -> master.answers() ? RoutingState.SLAVE : RoutingState.LONE_SLAVE)
                .orElse(RoutingState.FENCED);
    }

    /** How much longer this broker counts as a former master. */
    public long remainingMs() {
        return isFormerMaster() ? formerMasterUntilMs - nowMs.getAsLong() : 0;
    }

    private boolean isFormerMaster() {
        return nowMs.getAsLong() < formerMasterUntilMs;
    }

    public CompletableFuture<Optional<RemotingCommand>> forward(ChannelHandlerContext client, Call call) {
        RequestKind kind = call.kind();
        RemotingCommand request = call.request();
        CompletableFuture<Void> turn = sessions.turnOf(client.channel());
        if (kind.isPoll() && !turn.isDone()) {
            // A role change wakes all polls, and each would open a connection. One that has waited for long gets an
            // empty response, because the master's own wait would exceed the client's timeout.
            long forwardUntilMs = nowMs.getAsLong() + Relay.HOLD_MS;
            return turn.thenApply(begun -> nowMs.getAsLong() < forwardUntilMs)
                    .completeOnTimeout(
                            false, Math.max(Relay.HOLD_MS, LongPolls.waitMs(kind, request)), TimeUnit.MILLISECONDS)
                    .thenCompose(begun ->
                            begun ? forward(client, call) : CompletableFuture.completedFuture(Optional.empty()));
        }
        long dueMs = call.isAnsweredByDeadline() ? call.deadlineMs() : admission.deadlineFromNow(kind, request);
        return relay.forward(kind, client, request, dueMs).whenComplete((response, failure) -> {
            if (response.isPresent() && kind.showsRoute()) {
                quietFromMs = nowMs.getAsLong() + QUIET_MS;
            }
        });
    }

    /** Opens the clients' connections to the successor while this master still writes. Does not wait. A cancellation ends the work. */
    public CompletableFuture<Void> prepare(String successorAddress) {
        if (relayMs == 0) {
            return CompletableFuture.completedFuture(null);
        }
        long othersUntilMs = nowMs.getAsLong() + Preconnection.OTHERS_WITHIN_MS;
        Stream<ChannelHandlerContext> clients = Stream.concat(
                connections.activeProducers().stream(),
                sessions.clients().stream().takeWhile(other -> nowMs.getAsLong() < othersUntilMs));
        return new Preconnection(forwarder, clients.iterator(), successorAddress, sweeper).start();
    }

    /** Whether each send that this broker has stored has its response in the socket. A response needs the permit until then. */
    public boolean hasAnsweredStoredSends() {
        return !admission.isServingSends() && connections.haveProducersTheirResponses();
    }

    /** To be called when the agent learns of an election, before the role switch. Does not wait. */
    public void onMasterKnown(String address) {
        masters.onElection(Optional.of(address).filter(master -> !masters.isThisBroker(master)));
        admission.onOutageEnd();
    }

    /** Forwards from now on what clients address to the master, whenever this broker has no permit. Does not wait. */
    public void beginSwitchover() {
        masters.expectElection();
        formerMasterUntilMs = nowMs.getAsLong() + relayMs;
        quietFromMs = nowMs.getAsLong() + QUIET_MS;
        relay.onRoleChange();
        admission.onOutageEnd();
    }

    /** To be called when this broker has become master. Does not wait. */
    public void onPromotion() {
        expectsClientsUntilMs = nowMs.getAsLong() + ARRIVAL_MS;
        masters.onElection(Optional.empty());
        onRoleChange();
    }

    /** Whether this broker is a master whose predecessor's clients may not have arrived yet. */
    public boolean expectsClients() {
        return nowMs.getAsLong() < expectsClientsUntilMs && hasPermit.getAsBoolean();
    }

    /** To be called when this master begins its switch to slave. A stalled disk can delay the switch, and clients must not wait for it. */
    public void onDemotion() {
        beginSwitchover();
        sweeper.offerAfter(SLOW_SWITCH_MS, () -> {
            if (!hasPermit.getAsBoolean() && broker.followedMaster().isEmpty()) {
                sessions.copyAll(0);
                sweep();
            }
        });
    }

    /** To be called when this broker has another role or master. Does not wait. */
    public void onRoleChange() {
        onRoleChange(0);
    }

    /** @param connectAfterMs how long the clients' connections to the new master leave its CPU to the first writes */
    public void onRoleChange(long connectAfterMs) {
        if (isFormerMaster() && (stopping || broker.followedMaster().isPresent())) {
            sessions.copyAll(connectAfterMs);
        }
        SWEEP_DELAYS_MS.forEach(delayMs -> sweeper.offerAfter(delayMs, this::sweep));
    }

    private void sweep() {
        relay.onRoleChange();
        admission.onOutageEnd();
        if (!hasPermit.getAsBoolean()) {
            broker.wakePolls();
        }
    }

    /** Makes a former master forward everything that needs its store. To be called when it has no permit any more. */
    public void beginStop() {
        stopping = isFormerMaster();
        onRoleChange();
    }

    /** Moves the requests of clients to a queue that outlives the store, with which RocketMQ stops its own threads. */
    public void outliveStore() {
        threadsAtStop = new TaskQueue(JobKind.FORWARD_AT_STOP, MAX_WAITING_AT_STOP);
    }

    /** The threads that do the work of one of RocketMQ's pools now. */
    public ExecutorService threadsFor(ExecutorService pool) {
        return Objects.requireNonNullElse(threadsAtStop, pool);
    }

    /** Whether the ports must stay open for {@link #awaitClientsGone}. */
    public boolean isStopping() {
        return stopping;
    }

    /**
     * Waits until the clients have found the next master, or have had the time for it. Forwarding continues.
     *
     * @param expectsSends whether a silent producer may not know of the role change at the given time
     */
    public void awaitQuiet(LongPredicate expectsSends) {
        Wait.until(() -> !isFormerMaster() || haveClientsLeft(expectsSends), Wait.UNLIMITED);
    }

    private boolean haveClientsLeft(LongPredicate expectsSends) {
        if (nowMs.getAsLong() < quietFromMs || relay.hasPollsAtMaster()) {
            return false;
        }
        // Without a master, as when the whole group stops, waiting would help no producer.
        if (expectsSends.test(formerMasterUntilMs - relayMs)
                && broker.lookUpMaster().isPresent()) {
            quietFromMs = nowMs.getAsLong() + QUIET_MS;
            return false;
        }
        return true;
    }

    /** Waits until nothing is forwarded any more, ends the forwarding, and responds to the last requests. */
    public void awaitClientsGone() {
        awaitQuiet(roleChangeMs -> false);
        relay.close();
        Wait.until(() -> relay.isIdle() && admission.isIdle(), Relay.HOLD_MS);
    }
}
