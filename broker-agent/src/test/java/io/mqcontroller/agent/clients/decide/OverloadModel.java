package io.mqcontroller.agent.clients.decide;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.decide.AdmissionQueue.Decision;
import io.mqcontroller.agent.core.Deadlines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Simulates a former master, its successor with one CPU, and RocketMQ's Java client at a constant rate. The client makes three attempts
 * within one timeout. Each timeout costs it its connection, and the successor a handshake.
 */
@NullMarked
final class OverloadModel {
    static final long TIMEOUT_MS = 3_000;
    private static final long HANDSHAKE_MS = 12;
    private static final int ATTEMPTS = 3;

    /**
     * @param pauseMs until the successor accepts writes; the former master knows it from half that time
     * @param costMs the successor's CPU time for a send, until {@code warmAtMs} {@code coldCostMs}
     * @param resetAtMs when the network resets the client's connection; negative for never
     * @param assumedTimeoutMs the client's timeout as the brokers assume it
     */
    record Plan(
            long periodMs,
            long pauseMs,
            long costMs,
            long coldCostMs,
            long warmAtMs,
            long resetAtMs,
            long assumedTimeoutMs) {}

    record Outcome(long beganMs, long endedMs, boolean acknowledged) {}

    private record Event(long atMs, long number, Runnable action) {}

    private static final class Connection {
        final Set<Attempt> pending = new LinkedHashSet<>();
        long openAtMs;
        long lastStored;
        boolean closed;
    }

    private record Attempt(long number, long beganMs, int count, Connection connection) {}

    private record Send(Attempt attempt, Origin origin, long deadlineMs, Consumer<Boolean> respond)
            implements ClientRequest {
        @Override
        public RequestKind kind() {
            return RequestKind.SEND;
        }

        @Override
        public boolean isAsyncSend() {
            return true;
        }

        @Override
        public Connection connection() {
            return attempt.connection();
        }

        @Override
        public long bytes() {
            return 1;
        }

        @Override
        public boolean isAbandoned() {
            return connection().closed;
        }
    }

    final List<Outcome> outcomes = new ArrayList<>();
    int timeouts;

    private final Plan plan;
    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
    private final Deadlines deadlines = new Deadlines();
    private final AdmissionQueue<Send> former;
    private final AdmissionQueue<Send> successor;
    private Connection current = new Connection();
    private long nowMs;
    private long numbers;
    private long cpuFreeAtMs;

    OverloadModel(Plan plan) {
        this.plan = plan;
        AdmissionQueue.Limits limits =
                new AdmissionQueue.Limits(2, 10_000, Long.MAX_VALUE, () -> Deadlines.budgetMs(plan.assumedTimeoutMs()));
        former = new AdmissionQueue<>(limits);
        successor = new AdmissionQueue<>(limits);
    }

    OverloadModel run(long sendsUntilMs) {
        at(plan.pauseMs() / 2, successor::onPromotion);
        for (; nowMs <= sendsUntilMs + TIMEOUT_MS; nowMs++) {
            former.advance(nowMs, RoutingState.FORMER_MASTER, nowMs < plan.pauseMs() / 2 ? "" : "successor");
            successor.advance(nowMs, nowMs < plan.pauseMs() ? RoutingState.BELOW_MINIMUM : RoutingState.MASTER, "");
            carryOutDecisions();
            if (nowMs == plan.resetAtMs()) {
                reconnect(current);
            }
            if (nowMs < sendsUntilMs && nowMs % plan.periodMs() == 0) {
                attempt(nowMs, 1);
            }
            while (!events.isEmpty() && events.element().atMs() <= nowMs) {
                events.remove().action().run();
                carryOutDecisions();
            }
        }
        return this;
    }

    private void attempt(long beganMs, int count) {
        if (count > ATTEMPTS || nowMs >= beganMs + TIMEOUT_MS) {
            outcomes.add(new Outcome(beganMs, nowMs, false));
            return;
        }
        Attempt attempt = new Attempt(++numbers, beganMs, count, current);
        current.pending.add(attempt);
        at(Math.max(nowMs, current.openAtMs) + 1, () -> arrive(attempt));
        at(beganMs + TIMEOUT_MS, () -> {
            if (attempt.connection().pending.contains(attempt)) {
                timeouts++;
                reconnect(attempt.connection());
            }
        });
    }

    private void reconnect(Connection old) {
        old.closed = true;
        current = new Connection();
        current.openAtMs = useCpu(HANDSHAKE_MS);
        List.copyOf(old.pending).forEach(attempt -> onResponse(attempt, false));
    }

    private void onResponse(Attempt attempt, boolean stored) {
        if (!attempt.connection().pending.remove(attempt)) {
            return;
        }
        if (stored) {
            outcomes.add(new Outcome(attempt.beganMs(), nowMs, true));
        } else {
            attempt(attempt.beganMs(), attempt.count() + 1);
        }
    }

    private void arrive(Attempt attempt) {
        String id = Long.toString(attempt.beganMs());
        Deadlines.Deadline deadline = deadlines.ofSend(() -> Optional.of(id), plan.assumedTimeoutMs(), false, nowMs);
        former.onArrival(new Send(attempt, ClientRequest.Origin.CLIENT, deadline.atMs(), stored -> {
            if (!stored) {
                deadlines.onFailure(id, deadline, nowMs);
            }
            at(nowMs + 1, () -> onResponse(attempt, stored));
        }));
    }

    private void carryOutDecisions() {
        former.takeDecisions().forEach(this::carryOut);
        successor.takeDecisions().forEach(this::carryOut);
    }

    private void carryOut(Decision<Send> decision) {
        Send send = decision.request();
        assertFalse(decision.takesThread() && send.isAbandoned(), "works for a client that has gone");
        switch (decision.verdict()) {
            case FORWARD ->
                at(nowMs, () -> {
                    former.onThreadFree(decision);
                    successor.onArrival(new Send(
                            send.attempt(),
                            ClientRequest.Origin.FORMER_MASTER,
                            send.deadlineMs(),
                            stored -> at(nowMs + 1, () -> {
                                if (stored) {
                                    former.onTaken(send);
                                }
                                former.onFinished(send);
                                send.respond().accept(stored);
                            })));
                });
            case SERVE ->
                at(useCpu(nowMs < plan.warmAtMs() ? plan.coldCostMs() : plan.costMs()), () -> {
                    assertTrue(send.attempt().number() > send.connection().lastStored, "reorders a connection's sends");
                    send.connection().lastStored = send.attempt().number();
                    successor.onThreadFree(decision);
                    successor.onFinished(send);
                    send.respond().accept(true);
                });
            default -> send.respond().accept(false);
        }
    }

    private long useCpu(long ms) {
        cpuFreeAtMs = Math.max(cpuFreeAtMs, nowMs) + ms;
        return cpuFreeAtMs;
    }

    private void at(long atMs, Runnable action) {
        events.add(new Event(atMs, ++numbers, action));
    }
}
