package io.mqcontroller.agent.clients.decide;

import io.mqcontroller.agent.clients.decide.ClientRequest.Origin;
import io.mqcontroller.agent.core.Deadlines;
import io.mqcontroller.agent.core.WriteAdmission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Keeps each request from its arrival to its response, and decides when its {@link Route} is taken, or that it is rejected. A send waits
 * nowhere else: it starts only when a thread is free. Connections take turns, and the sends of each keep their order.
 *
 * <p>The caller calls {@link #advance}, reports an event, and then carries out {@link #takeDecisions}.
 */
public final class AdmissionQueue<R extends ClientRequest> {
    /** A write with less time left would probably be stored after its client was told to retry. */
    public static final long MIN_REMAINING_MS = 250;

    /** A forwarder may learn of this broker's election before this broker does. */
    public static final long ELECTION_NOTICE_MS = 500;

    /** How often deadlines and retries are checked. */
    public static final long SWEEP_MS = 10;

    /** An append that takes longer is stuck in a stalled disk. The sends behind it may be forwarded. */
    static final long STUCK_MS = 250;

    /** A previous master that takes longer to return a forwarded send hangs, and later sends stop waiting for it. */
    static final long ORDER_WAIT_MS = 1_500;

    /** The store gives up on a send after about the default budget, but no sooner than after 5 s. This is added to the budget. */
    static final long PROCESSOR_GRACE_MS = 10_000;

    /**
     * @param threads how many sends may be appended concurrently; one more thread forwards
     * @param requests bounds the requests that wait here or at the next master
     * @param bytes bounds all requests in memory. The last one may exceed it, so that a request of any size can pass.
     * @param budgetMs the time that a send has on arrival, unless its timeout is known
     */
    public record Limits(int threads, int requests, long bytes, LongSupplier budgetMs) {}

    /**
     * @param takesThread whether it runs on one of the {@link Limits#threads}, which {@link #onThreadFree} must give back
     * @param target the master to forward to; empty for whichever is known
     */
    public record Decision<R>(R request, Verdict verdict, boolean takesThread, String target) {
        public Decision(R request, Verdict verdict) {
            this(request, verdict, false, "");
        }
    }

    private final Limits limits;
    private final WriteAdmission window = new WriteAdmission();
    private final SendCapacity capacity = new SendCapacity();
    private final RequestBytes held = new RequestBytes();
    private final Map<R, Entry> unfinished = new LinkedHashMap<>();
    private final Map<Object, Lane> lanes = new LinkedHashMap<>();
    private final Set<Lane> awaitingThread = new LinkedHashSet<>();
    private final List<Decision<R>> decisions = new ArrayList<>();

    private RoutingState state = RoutingState.FENCED;
    private long nowMs;

    /** When the route of sends last changed, or a master to forward them to was found or lost. */
    private long routeSinceMs;

    private long sweepDueMs = Long.MIN_VALUE;
    private long arrivals;
    private int unfinishedSends;
    private int queued;
    private int appending;
    private boolean forwarding;

    /** The master to which sends are forwarded now; empty if there is none. */
    private String target = "";

    /** Whether the target has taken a forwarded send, and has rejected none since. */
    private boolean targetTakesSends;

    /** Whether a send has waited in vain. Until a master takes one, others get one attempt, so that producers try other groups. */
    private boolean outage;

    private final class Entry {
        final R request;
        final long number = ++arrivals;
        final long arrivedMs = nowMs;
        long retryAtMs = nowMs;
        Verdict state = Verdict.HOLD;
        String forwardedTo = "";
        long returnsBefore;

        Entry(R request) {
            this.request = request;
        }
    }

    /** The waiting sends of one connection, or a single request of another type. */
    private final class Lane {
        final Object key;
        final NavigableSet<Entry> waiting = new TreeSet<>(Comparator.comparingLong(entry -> entry.number));
        int running;
        long startedMs;

        /** How many of its requests are at another broker. */
        int forwarded;

        String lastTarget = "";
        long lastForwardedMs;

        /** Whether one of them has come back, so that the others may come back too. */
        boolean returned;

        /** How many have come back. */
        long returns;

        Lane(Object key) {
            this.key = key;
        }
    }

    public AdmissionQueue(Limits limits) {
        this.limits = limits;
    }

    /**
     * To be called before each event, and every {@link #SWEEP_MS} unless the queue is empty.
     *
     * @param master the master to which this broker forwards sends; empty if it knows none, or forwards no sends in this state
     */
    public void advance(long nowMs, RoutingState now, String master) {
        this.nowMs = nowMs;
        boolean changed = now.routeOfSends() != state.routeOfSends() || master.isEmpty() != target.isEmpty();
        if (state == RoutingState.MASTER && now.routeOfSends() == Route.REJECT) {
            window.onLeaseExpiry(nowMs);
        }
        state = now;
        targetTakesSends &= master.equals(target);
        target = master;
        if (changed) {
            routeSinceMs = nowMs;
        }
        if (changed || nowMs >= sweepDueMs) {
            sweep();
        }
    }

    public void onPromotion() {
        window.onPromotion(nowMs);
    }

    public void onSyncStateSet(boolean hasMinimum) {
        window.onSyncStateSet(hasMinimum, nowMs);
    }

    public void onDemotion() {
        window.onDemotion();
        sweep();
    }

    /** Another master may exist now. */
    public void onOutageEnd() {
        outage = false;
    }

    /** A master has responded to a forwarded request. {@link #onFinished} follows. */
    public void onTaken(R request) {
        outage = false;
        Entry entry = unfinished.get(request);
        targetTakesSends |= entry != null && entry.forwardedTo.equals(target);
    }

    public void onArrival(R request) {
        Entry entry = new Entry(request);
        if (!hasRoomFor(entry)) {
            decisions.add(new Decision<>(request, Verdict.REJECT_OVERLOADED));
            return;
        }
        unfinished.put(request, entry);
        held.onArrival(request);
        unfinishedSends += request.isAsyncSend() ? 1 : 0;
        count(entry, 1);
        enqueue(entry);
    }

    private boolean hasRoomFor(Entry entry) {
        R request = entry.request;
        // Sends must not crowd out the end of a transaction, whose rejection its producer never sees.
        long reserve = request.kind() == RequestKind.TRANSACTION_END ? limits.bytes() / 2 : 0;
        if (queued >= limits.requests() || held.total() - reserve >= limits.bytes()) {
            return !request.kind().storesMessage() && decide(entry) != Verdict.HOLD;
        }
        return !request.isAsyncSend()
                || state != RoutingState.MASTER
                || capacity.admits(unfinishedSends, limits.budgetMs().getAsLong(), nowMs);
    }

    public void onThreadFree(Decision<R> done) {
        if (done.verdict() == Verdict.SERVE) {
            appending--;
        } else {
            forwarding = false;
        }
        Lane lane = laneOf(done.request());
        lane.running--;
        awaitingThread.add(lane);
        do {
            Lane next = awaitingThread.iterator().next();
            awaitingThread.remove(next);
            examine(next);
        } while (!awaitingThread.isEmpty()
                && hasThreadFor(state == RoutingState.MASTER ? Verdict.SERVE : Verdict.FORWARD));
    }

    /** Nothing of a started request was stored, here or at the next master. It gets its place back. */
    public void onNotTaken(R request) {
        held.onProcessed(request.content());
        Entry entry = unfinished.get(request);
        if (entry == null) {
            decisions.add(new Decision<>(request, rejection()));
            return;
        }
        if (entry.state == Verdict.FORWARD) {
            laneOf(request).returned = true;
            laneOf(request).returns++;
            targetTakesSends &= !entry.forwardedTo.equals(target);
            if (failsFast(entry)) {
                end(entry, Verdict.REJECT_NO_MASTER);
                examine(laneOf(request));
                return;
            }
            entry.retryAtMs = nowMs + SWEEP_MS + (nowMs - entry.arrivedMs) / 10;
        }
        move(entry, Verdict.HOLD);
        enqueue(entry);
    }

    /** The processor no longer holds the request with this {@link ClientRequest#content}. Needs no {@link #advance}, and decides nothing. */
    public void onProcessed(Object content) {
        held.onProcessed(content);
    }

    /** The request has its response, or needs none. If it was served, its bytes count until {@link #onProcessed} too. */
    public void onFinished(R request) {
        Entry entry = unfinished.get(request);
        if (entry != null) {
            remove(entry, entry.state == Verdict.SERVE);
            if (entry.state == Verdict.FORWARD) {
                examine(laneOf(request));
            }
        }
    }

    /** The client of a request that is being served has gone. */
    public void onAbandoned(R request) {
        Entry entry = unfinished.get(request);
        if (entry != null && entry.state == Verdict.SERVE) {
            remove(entry, false);
        }
    }

    public List<Decision<R>> takeDecisions() {
        List<Decision<R>> taken = List.copyOf(decisions);
        decisions.clear();
        return taken;
    }

    public boolean isEmpty() {
        return unfinished.isEmpty();
    }

    /** Whether requests may be waiting for a change of the {@link RoutingState}. */
    public boolean isHolding() {
        return !lanes.isEmpty() && state != RoutingState.MASTER && !hasTarget();
    }

    public boolean isServingSends() {
        return unfinished.values().stream()
                .anyMatch(entry -> entry.state == Verdict.SERVE && entry.request.isAsyncSend());
    }

    /**
     * Whether a request may still leave as it was decided. If another of its connection has come back since, it would overtake that one:
     * the companion of a killed master accepts a new connection at the same address.
     */
    public boolean isInTurn(R request) {
        Entry entry = unfinished.get(request);
        return entry == null || entry.state != Verdict.FORWARD || entry.returnsBefore == laneOf(request).returns;
    }

    public int unfinishedSends() {
        return unfinishedSends;
    }

    private Verdict decide(Entry entry) {
        R request = entry.request;
        if (request.isAbandoned()) {
            return Verdict.DROP;
        } else if (!request.kind().appends()) {
            return Verdict.SERVE;
        } else if (isOverdue(entry)) {
            return expiry(entry);
        }
        Route route = request.kind().route(state, request.origin() == Origin.FORMER_MASTER, true);
        if (route == Route.SERVE && state.hasPermit()) {
            return Verdict.SERVE;
        } else if (window.holds(entry.arrivedMs, nowMs - extraHoldMs(entry))) {
            return Verdict.HOLD;
        } else if (route == Route.HOLD) {
            return rejection();
        } else if (!request.kind().storesMessage()) {
            // It needs no order and may be repeated, so it does not wait here for a master.
            return Verdict.SERVE;
        } else if (route == Route.REJECT) {
            return awaitsElection(entry) ? Verdict.HOLD : rejection();
        } else if (state.routeOfSends() == Route.FORWARD && !hasTarget()) {
            return failsFast(entry) ? rejection() : Verdict.HOLD;
        }
        return nowMs < entry.retryAtMs ? Verdict.HOLD : Verdict.FORWARD;
    }

    private boolean hasTarget() {
        return !target.isEmpty();
    }

    /** A producer with more time waits longer for the slaves. A fenced master holds it no longer, because it may have a successor. */
    private long extraHoldMs(Entry entry) {
        return state == RoutingState.BELOW_MINIMUM && entry.request.hasKnownTimeout()
                ? Math.max(
                        0,
                        entry.request.deadlineMs()
                                - entry.arrivedMs
                                - Deadlines.budgetMs(Deadlines.DEFAULT_CLIENT_TIMEOUT_MS))
                : 0;
    }

    /** A broker that has only just found the next master is not about to be elected, and later sends wait for this one. */
    private boolean awaitsElection(Entry entry) {
        return entry.request.origin() != Origin.CLIENT
                && nowMs - entry.arrivedMs < ELECTION_NOTICE_MS
                && (!hasTarget() || entry.arrivedMs >= routeSinceMs + ELECTION_NOTICE_MS);
    }

    /** While a known master takes requests, one that runs out of time shows a backlog and no outage. */
    private Verdict expiry(Entry entry) {
        boolean refused = entry.retryAtMs > entry.arrivedMs;
        return hasTarget() && !refused && !outage ? Verdict.REJECT_OVERLOADED : rejection();
    }

    private Verdict rejection() {
        return switch (state) {
            case MASTER -> Verdict.REJECT_OVERLOADED;
            case BELOW_MINIMUM -> Verdict.REJECT_TOO_FEW_REPLICAS;
            case FENCED, FORMER_MASTER, SLAVE, LONE_SLAVE, STOPPING, CLOSED -> Verdict.REJECT_NO_MASTER;
        };
    }

    private boolean failsFast(Entry entry) {
        return outage && entry.request.isAsyncSend();
    }

    private boolean isOverdue(Entry entry) {
        if (entry.state == Verdict.SERVE
                && hasTarget()
                && entry.request.hasKnownTimeout()
                && nowMs - entry.arrivedMs >= limits.budgetMs().getAsLong()) {
            // It is stuck in a former master's store, and its producer can use the rest of its time at the successor.
            return true;
        }
        return nowMs >= entry.request.deadlineMs() - (entry.state == Verdict.HOLD ? MIN_REMAINING_MS : 0);
    }

    private void sweep() {
        sweepDueMs = nowMs + SWEEP_MS;
        held.expire(nowMs);
        for (Entry entry : List.copyOf(unfinished.values())) {
            if (isOverdue(entry)) {
                end(entry, entry.state == Verdict.HOLD ? expiry(entry) : Verdict.TIME_OUT);
            }
        }
        for (Lane lane : List.copyOf(lanes.values())) {
            examine(lane);
        }
    }

    private void enqueue(Entry entry) {
        Lane lane = laneOf(entry.request);
        lane.waiting.add(entry);
        examine(lane);
    }

    private Lane laneOf(R request) {
        return lanes.computeIfAbsent(request.isAsyncSend() ? request.connection() : request, Lane::new);
    }

    private void examine(Lane lane) {
        while (!lane.waiting.isEmpty()) {
            Entry first = lane.waiting.first();
            Verdict verdict = decide(first);
            if (verdict != Verdict.HOLD && verdict != Verdict.SERVE && verdict != Verdict.FORWARD) {
                end(first, verdict);
            } else if (verdict == Verdict.HOLD || !maybeStart(lane, first, verdict)) {
                return;
            }
        }
        if (lane.running == 0 && lane.forwarded == 0) {
            lanes.remove(lane.key);
            awaitingThread.remove(lane);
        }
    }

    /** A forwarded send that comes back is stored later, so the next one may start only if that is unlikely. */
    private boolean mayOvertake(Lane lane, Verdict verdict) {
        if (lane.forwarded == 0) {
            return false;
        } else if (verdict == Verdict.FORWARD && lane.lastTarget.equals(target)) {
            return lane.returned || !targetTakesSends;
        }
        return nowMs - lane.lastForwardedMs < ORDER_WAIT_MS;
    }

    private boolean maybeStart(Lane lane, Entry entry, Verdict verdict) {
        if (mayOvertake(lane, verdict)) {
            return false;
        }
        boolean takesThread = verdict == Verdict.FORWARD || entry.request.isAsyncSend();
        if (takesThread) {
            if (lane.running > 0 && (verdict == Verdict.SERVE || nowMs - lane.startedMs < STUCK_MS)) {
                return false;
            }
            if (!hasThreadFor(verdict)) {
                awaitingThread.add(lane);
                return false;
            }
            if (lane.running++ == 0) {
                lane.startedMs = nowMs;
            }
            appending += verdict == Verdict.SERVE ? 1 : 0;
            forwarding |= verdict == Verdict.FORWARD;
        }
        if (verdict == Verdict.FORWARD) {
            entry.forwardedTo = target;
            entry.returnsBefore = lane.returns;
            lane.lastTarget = target;
            lane.lastForwardedMs = nowMs;
        } else {
            held.onProcessing(entry.request.content(), nowMs + limits.budgetMs().getAsLong() + PROCESSOR_GRACE_MS);
        }
        lane.waiting.remove(entry);
        move(entry, verdict);
        decisions.add(new Decision<>(entry.request, verdict, takesThread, target));
        return true;
    }

    private boolean hasThreadFor(Verdict verdict) {
        return verdict == Verdict.SERVE ? appending < limits.threads() : !forwarding;
    }

    private void end(Entry entry, Verdict verdict) {
        outage |= verdict == Verdict.REJECT_NO_MASTER && entry.request.isAsyncSend() && isOverdue(entry);
        remove(entry, false);
        decisions.add(new Decision<>(entry.request, verdict));
    }

    private void remove(Entry entry, boolean served) {
        unfinished.remove(entry.request);
        held.onFinished(entry.request.content());
        count(entry, -1);
        if (entry.state == Verdict.HOLD) {
            laneOf(entry.request).waiting.remove(entry);
        }
        if (entry.request.isAsyncSend()) {
            unfinishedSends--;
            if (state == RoutingState.MASTER) {
                capacity.onEnd(
                        served,
                        nowMs - Math.max(entry.arrivedMs, routeSinceMs),
                        ownBudgetMs(entry),
                        limits.budgetMs().getAsLong(),
                        nowMs);
            }
        }
    }

    private long ownBudgetMs(Entry entry) {
        long knownMs = entry.request.hasKnownTimeout() ? entry.request.deadlineMs() - entry.arrivedMs : 0;
        return Math.max(knownMs, limits.budgetMs().getAsLong());
    }

    private void move(Entry entry, Verdict next) {
        count(entry, -1);
        entry.state = next;
        count(entry, 1);
    }

    private void count(Entry entry, int sign) {
        if (entry.state != Verdict.SERVE) {
            queued += sign;
        }
        if (entry.state == Verdict.FORWARD) {
            Lane lane = laneOf(entry.request);
            lane.forwarded += sign;
            lane.returned &= lane.forwarded > 0;
        }
    }
}
