package io.mqcontroller.agent.clients.decide;

import static io.mqcontroller.agent.clients.decide.RoutingState.BELOW_MINIMUM;
import static io.mqcontroller.agent.clients.decide.RoutingState.FENCED;
import static io.mqcontroller.agent.clients.decide.RoutingState.FORMER_MASTER;
import static io.mqcontroller.agent.clients.decide.RoutingState.MASTER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.decide.AdmissionQueue.Decision;
import io.mqcontroller.agent.clients.decide.ClientRequest.Origin;
import io.mqcontroller.agent.core.WriteAdmission;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class AdmissionQueueTest {
    private static final long BUDGET_MS = 2_500;
    private static final long MAX_BYTES = 100;
    private static final int MAX_REQUESTS = 5;

    private final AdmissionQueue<Request> queue =
            new AdmissionQueue<>(new AdmissionQueue.Limits(2, MAX_REQUESTS, MAX_BYTES, () -> BUDGET_MS));
    private long nowMs;
    private String successor = "B";

    /** @param name begins with the letter of its connection; that of a producer with a known timeout is k */
    private record Request(String name, RequestKind kind, Origin origin, long bytes, long deadlineMs)
            implements ClientRequest {
        @Override
        public boolean isAsyncSend() {
            return kind == RequestKind.SEND;
        }

        @Override
        public Object connection() {
            return name.charAt(0);
        }

        @Override
        public boolean isAbandoned() {
            return false;
        }

        @Override
        public boolean hasKnownTimeout() {
            return name.startsWith("k");
        }
    }

    @Test
    void sendsWaitForTheLeaseAndASlaveAndKeepTheirOrder() {
        queue.onPromotion();
        send("a1");
        pass(10, BELOW_MINIMUM);
        send("a2");
        assertEquals("", run());
        pass(10, MASTER);
        send("a3");
        assertEquals("SERVE a1, SERVE a2, SERVE a3", run());
    }

    @Test
    void connectionsTakeTurnsOnTheThreads() {
        pass(0, MASTER);
        Stream.of("a1", "a2", "a3", "b1", "b2", "c1").forEach(this::send);
        assertEquals("SERVE a1, SERVE b1, SERVE c1, SERVE a2, SERVE b2, SERVE a3", run());
    }

    @Test
    void theHoldCountsFromTheLossOfTheLastSlave() {
        queue.onSyncStateSet(true);
        pass(60_000, MASTER);
        queue.onSyncStateSet(false);
        pass(WriteAdmission.HOLD_MS - 10, BELOW_MINIMUM);
        queue.onSyncStateSet(false);
        send("a1");
        assertEquals("", run());
        pass(10, BELOW_MINIMUM);
        send("a2");
        assertEquals("REJECT_TOO_FEW_REPLICAS a1, REJECT_TOO_FEW_REPLICAS a2", run());
    }

    @Test
    void sendsWaitForAnExpiredLeaseOnlyAtTheStartOfTheOutage() {
        pass(0, MASTER);
        pass(1, FENCED);
        send("a1");
        assertEquals("", run());
        pass(WriteAdmission.HOLD_MS, FENCED);
        send("a2");
        assertEquals("REJECT_NO_MASTER a1, REJECT_NO_MASTER a2", run());
    }

    @Test
    void aDemotionForwardsTheHeldSends() {
        queue.onPromotion();
        send("a1");
        pass(1, FORMER_MASTER);
        assertEquals("", run());
        queue.onDemotion();
        assertEquals("FORWARD a1", run());
    }

    @Test
    void aSendThatLostItsPermitIsForwardedBeforeLaterOnes() {
        pass(0, MASTER);
        Request first = send("a1");
        Decision<Request> appending = queue.takeDecisions().get(0);
        send("a2");
        pass(1, FORMER_MASTER);
        queue.onNotTaken(first);
        queue.onThreadFree(appending);
        assertEquals("FORWARD a1, FORWARD a2", run());
    }

    @Test
    void appendsThatAreStuckBlockNoForwardingAndAreAnsweredInTime() {
        pass(0, MASTER);
        Stream.of("a1", "b1", "a2", "a3").forEach(this::send);
        assertEquals(2, queue.takeDecisions().size());
        pass(AdmissionQueue.STUCK_MS, FORMER_MASTER);
        assertEquals("FORWARD a2, FORWARD a3", run());
        pass(BUDGET_MS - AdmissionQueue.STUCK_MS, FORMER_MASTER);
        assertEquals("TIME_OUT a1, TIME_OUT b1", run());
        assertTrue(queue.isEmpty());
    }

    @Test
    void aForwardedSendWaitsForThisBrokersElection() {
        arrive("a1", RequestKind.SEND, Origin.FORMER_MASTER, 1);
        arrive("b1", RequestKind.SEND, Origin.COMPANION, 1);
        send("c1");
        assertEquals("REJECT_NO_MASTER c1", run());
        pass(AdmissionQueue.ELECTION_NOTICE_MS - 1, FENCED);
        queue.onPromotion();
        pass(1_000, MASTER);
        assertEquals("SERVE a1, SERVE b1", run());
    }

    @Test
    void theQueueIsBoundedInRequests() {
        passWithoutMaster(0);
        Stream.of("a1", "a2", "a3", "a4", "a5", "a6").forEach(this::send);
        arrive("b1", RequestKind.CLAIM, Origin.CLIENT, 1);
        assertEquals("REJECT_OVERLOADED a6, SERVE b1", run());
    }

    @ParameterizedTest
    @CsvSource({"MASTER,'',SERVE a1", "FORMER_MASTER,B,FORWARD a1", "FORMER_MASTER,'',''"})
    void aSendCountsInEveryStage(RoutingState state, String target, String started) {
        successor = target;
        pass(0, state);
        arrive("a1", RequestKind.SEND, Origin.CLIENT, MAX_BYTES);
        assertEquals(started, start());
        send("b1");
        assertEquals("REJECT_OVERLOADED b1", start());
    }

    @Test
    void aSendLargerThanTheLimitPassesBesideSmallRequests() {
        pass(0, MASTER);
        arrive("a1", RequestKind.CLAIM, Origin.CLIENT, 1);
        arrive("b1", RequestKind.SEND, Origin.CLIENT, 2 * MAX_BYTES);
        assertEquals("SERVE a1, SERVE b1", run());
        send("b2");
        assertEquals("SERVE b2", run());
    }

    @Test
    void unconfirmedSendsLeaveRoomForTransactionEndsAndConsumers() {
        pass(0, MASTER);
        arrive("a1", RequestKind.SEND, Origin.CLIENT, MAX_BYTES);
        arrive("b1", RequestKind.TRANSACTION_END, Origin.CLIENT, 1);
        arrive("c1", RequestKind.POP, Origin.CLIENT, 1);
        assertEquals("SERVE a1, SERVE b1, SERVE c1", start());
    }

    @ParameterizedTest
    @ValueSource(strings = {"timed out", "abandoned", "one-way"})
    void aSendCountsUntilTheStoreHasDroppedIt(String end) {
        pass(0, MASTER);
        Request stored = arrive("a1", RequestKind.SEND, Origin.CLIENT, MAX_BYTES);
        start();
        switch (end) {
            case "timed out" -> pass(BUDGET_MS, MASTER);
            case "abandoned" -> queue.onAbandoned(stored);
            default -> queue.onFinished(stored);
        }
        start();
        assertTrue(queue.isEmpty());

        send("b1");
        queue.onProcessed(stored);
        send("b2");
        assertEquals("REJECT_OVERLOADED b1, SERVE b2", run());
    }

    @Test
    void aSendCountsUntilItsResponseAfterTheStoreHasGivenUp() {
        pass(0, MASTER);
        Request stored = arrive("k1", RequestKind.SEND, Origin.CLIENT, MAX_BYTES);
        start();
        queue.onProcessed(stored);
        send("b1");
        queue.onFinished(stored);
        send("b2");
        assertEquals("REJECT_OVERLOADED b1, SERVE b2", run());
    }

    @Test
    void aSendThatItsProcessorNeverReportsDoesNotCountForever() {
        pass(0, MASTER);
        arrive("a1", RequestKind.SEND, Origin.CLIENT, MAX_BYTES);
        start();
        pass(BUDGET_MS, MASTER);
        pass(AdmissionQueue.PROCESSOR_GRACE_MS, MASTER);
        send("b1");
        assertEquals("TIME_OUT a1, SERVE b1", run());
        pass(1, MASTER);
        run();
        arrive("a8", RequestKind.SEND, Origin.CLIENT, MAX_BYTES);
        assertEquals("SERVE a8", run());
    }

    @Test
    void theEndOfATransactionNeedsOnlyThePermit() {
        queue.onPromotion();
        arrive("a1", RequestKind.POP, Origin.CLIENT, 1);
        arrive("a2", RequestKind.TRANSACTION_END, Origin.CLIENT, 1);
        assertEquals("", run());
        pass(1, BELOW_MINIMUM);
        assertEquals("SERVE a2", run());
    }

    @Test
    void oneSendOfAConnectionIsInFlightUntilTheTargetHasTakenOne() {
        forwardTo("B");
        Request first = send("a1");
        Stream.of("a2", "a3").forEach(this::send);
        assertEquals("FORWARD a1", start());

        queue.onNotTaken(first);
        pass(AdmissionQueue.SWEEP_MS, FORMER_MASTER);
        assertEquals("FORWARD a1", start());
        take(first);
        assertEquals("FORWARD a2, FORWARD a3", start());
    }

    @Test
    void aRejectedSendWaitsForTheLaterOnesInFlight() {
        List<Request> open = pipelineTo("B");
        queue.onNotTaken(open.get(0));
        Request other = send("b1");
        start();
        take(other);
        send("a4");
        pass(AdmissionQueue.SWEEP_MS, FORMER_MASTER);
        assertEquals("", start());

        queue.onNotTaken(open.get(1));
        pass(2 * AdmissionQueue.SWEEP_MS, FORMER_MASTER);
        assertEquals("FORWARD a2, FORWARD a3, FORWARD a4", run());
    }

    @ParameterizedTest
    @CsvSource({"MASTER, '', SERVE", "FORMER_MASTER, C, FORWARD"})
    void noSendOvertakesThoseAtThePreviousMaster(RoutingState next, String target, Verdict verdict) {
        List<Request> open = pipelineTo("B");
        successor = target;
        pass(1, next);
        send("a4");
        assertEquals("", start());

        open.forEach(queue::onNotTaken);
        pass(AdmissionQueue.SWEEP_MS, next);
        assertEquals("%1$s a2, %1$s a3, %1$s a4".formatted(verdict), run());
    }

    @Test
    void aPreviousMasterThatHangsDelaysLaterSendsOnlyBriefly() {
        pipelineTo("B");
        pass(AdmissionQueue.ORDER_WAIT_MS - AdmissionQueue.SWEEP_MS, MASTER);
        send("a4");
        assertEquals("", start());
        pass(AdmissionQueue.SWEEP_MS, MASTER);
        assertEquals("SERVE a4", start());
    }

    @Test
    void aMasterThatHasJustFoundItsSuccessorReturnsForwardedSends() {
        passWithoutMaster(0);
        arrive("a1", RequestKind.SEND, Origin.FORMER_MASTER, 1);
        assertEquals("", run());
        pass(1, FORMER_MASTER);
        assertEquals("REJECT_NO_MASTER a1", run());

        pass(AdmissionQueue.ELECTION_NOTICE_MS, FORMER_MASTER);
        arrive("a2", RequestKind.SEND, Origin.FORMER_MASTER, 1);
        assertEquals("", run(), "it may have been elected again");
    }

    @ParameterizedTest
    @CsvSource({"2500, 2000, false", "14500, 2000, true", "14500, 11000, false"})
    void aMasterIsOverloadedOnceASendHasNeededMostOfItsOwnTime(long budgetMs, long tookMs, boolean admits) {
        AdmissionQueue<Request> roomy =
                new AdmissionQueue<>(new AdmissionQueue.Limits(2, 1_000, 1_000, () -> BUDGET_MS));
        roomy.advance(0, MASTER, "");
        Request slow = new Request("k0", RequestKind.SEND, Origin.CLIENT, 1, budgetMs);
        roomy.onArrival(slow);
        roomy.advance(tookMs, MASTER, "");
        roomy.onFinished(slow);

        for (int i = 1; i <= 2 * SendCapacity.MIN_UNFINISHED; i++) {
            roomy.onArrival(new Request("k" + i, RequestKind.SEND, Origin.CLIENT, 1, tookMs + budgetMs));
        }
        assertEquals(
                admits, roomy.takeDecisions().stream().noneMatch(one -> one.verdict() == Verdict.REJECT_OVERLOADED));
    }

    private void forwardTo(String master) {
        successor = master;
        pass(0, FORMER_MASTER);
    }

    /** Leaves a2 and a3 in flight. */
    private List<Request> pipelineTo(String master) {
        forwardTo(master);
        Request first = send("a1");
        start();
        take(first);
        List<Request> open = List.of(send("a2"), send("a3"));
        assertEquals("FORWARD a2, FORWARD a3", start());
        return open;
    }

    private void take(Request forwarded) {
        queue.onTaken(forwarded);
        queue.onFinished(forwarded);
    }

    private void pass(long ms, RoutingState state) {
        nowMs += ms;
        queue.advance(nowMs, state, state == FORMER_MASTER ? successor : "");
    }

    private void passWithoutMaster(long ms) {
        nowMs += ms;
        queue.advance(nowMs, FORMER_MASTER, "");
    }

    private Request send(String name) {
        return arrive(name, RequestKind.SEND, Origin.CLIENT, 1);
    }

    private Request arrive(String name, RequestKind kind, Origin origin, long bytes) {
        Request request = new Request(name, kind, origin, bytes, nowMs + BUDGET_MS);
        queue.onArrival(request);
        return request;
    }

    /** Finishes every request that starts, and returns the decisions. */
    private String run() {
        return carryOut(true);
    }

    /** Leaves the requests unfinished. */
    private String start() {
        return carryOut(false);
    }

    private String carryOut(boolean finishing) {
        List<Decision<Request>> all = new ArrayList<>(queue.takeDecisions());
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).takesThread()) {
                queue.onThreadFree(all.get(i));
            }
            if (finishing) {
                queue.onProcessed(all.get(i).request());
                queue.onFinished(all.get(i).request());
            }
            all.addAll(queue.takeDecisions());
        }
        return all.stream()
                .map(decision -> decision.verdict() + " " + decision.request().name())
                .collect(Collectors.joining(", "));
    }
}
