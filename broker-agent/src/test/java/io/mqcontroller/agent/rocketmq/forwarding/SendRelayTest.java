package io.mqcontroller.agent.rocketmq.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

class SendRelayTest {
    private static final String MASTER = "10.0.0.2:10911";
    private static final long LONG_MS = 60_000;
    private static final SendRelay.Limits PATIENT = new SendRelay.Limits(LONG_MS, LONG_MS, 100);

    private final FakeClients clients = new FakeClients();
    private final FakeMaster next = new FakeMaster(MASTER);
    private volatile Optional<String> successor = Optional.empty();

    private SendRelay relay(SendRelay.Limits limits) {
        return new SendRelay(next, () -> successor, limits);
    }

    @Test
    void nothingIsTakenBeforeTheRoleIsGivenBack() {
        assertFalse(relay(PATIENT).take(clients.context(), send(1)));
    }

    @Test
    void whatIsKeptIsPassedOnInOrderWhenThereIsANewMaster() {
        SendRelay relay = relay(PATIENT);
        relay.open();
        for (int opaque = 1; opaque <= 3; opaque++) {
            assertTrue(relay.take(clients.context(), send(opaque)));
        }
        CompletableFuture<Void> run = CompletableFuture.runAsync(() -> relay.run(LONG_MS));
        assertTrue(clients.answers.isEmpty());
        successor = Optional.of(MASTER);
        await().until(() -> clients.answers.size() == 3);
        assertEquals(
                List.of("1", "2", "3"),
                next.passedOn.stream().map(one -> one.getExtFields().get("n")).toList());
        assertEquals(List.of(1, 2, 3), opaques());
        RemotingCommand first = clients.answers.peek();
        assertTrue(first.isResponseType());
        assertEquals(ResponseCode.SUCCESS, first.getCode());
        assertEquals(MASTER, first.getExtFields().get(SendRelay.RELAYED_FIELD));
        assertFalse(run.isDone());
    }

    @Test
    void aMasterThatHasNotBegunIsAskedAgain() {
        next.refusals.set(3);
        successor = Optional.of(MASTER);
        SendRelay relay = relay(PATIENT);
        relay.open();
        relay.take(clients.context(), send(1));
        CompletableFuture.runAsync(() -> relay.run(LONG_MS));
        await().until(() -> clients.answers.size() == 1);
        assertEquals(ResponseCode.SUCCESS, clients.answers.peek().getCode());
        assertEquals(4, next.passedOn.size());
    }

    /** Two brokers that each take the other for master would pass a request to and fro. */
    @Test
    void whatAnotherRelayHasPassedOnIsNotKept() {
        successor = Optional.of(MASTER);
        SendRelay relay = relay(PATIENT);
        relay.open();
        relay.take(clients.context(), send(1));
        CompletableFuture.runAsync(() -> relay.run(LONG_MS));
        await().until(() -> clients.answers.size() == 1);
        assertFalse(relay.take(clients.context(), next.passedOn.peek()));
    }

    @Test
    void theMasterIsLookedUpAnewWhenItRefuses() {
        next.refusals.set(1);
        AtomicInteger lookedUp = new AtomicInteger();
        SendRelay relay = new SendRelay(
                next,
                () -> {
                    lookedUp.incrementAndGet();
                    return Optional.of(MASTER);
                },
                PATIENT);
        relay.open();
        relay.take(clients.context(), send(1));
        CompletableFuture.runAsync(() -> relay.run(LONG_MS));
        await().until(() -> clients.answers.size() == 1);
        assertEquals(2, lookedUp.get());
        assertEquals(List.of(ResponseCode.SUCCESS), codes());
    }

    @Test
    void whatMayBeStoredIsNotSentAgain() {
        next.failure = new IllegalStateException("connection lost");
        successor = Optional.of(MASTER);
        SendRelay relay = relay(new SendRelay.Limits(200, LONG_MS, 100));
        relay.open();
        relay.take(clients.context(), send(1));
        relay.run(LONG_MS);
        assertEquals(List.of(ResponseCode.SYSTEM_ERROR), codes());
        assertEquals(1, next.passedOn.size());
    }

    @Test
    void withoutANewMasterAllAreRefusedAtTheDeadline() {
        SendRelay relay = relay(new SendRelay.Limits(LONG_MS, 50, 100));
        relay.open();
        relay.take(clients.context(), send(1));
        relay.take(clients.context(), send(2));
        relay.run(LONG_MS);
        assertEquals(List.of(1, 2), opaques());
        assertEquals(List.of(ResponseCode.SERVICE_NOT_AVAILABLE, ResponseCode.SERVICE_NOT_AVAILABLE), codes());
        assertFalse(relay.take(clients.context(), send(3)));
    }

    @Test
    void aMasterThatNeverBeginsIsNotWaitedForLongerThanAClientWaits() {
        next.failure = new Forwarder.NotSentException("cannot connect");
        successor = Optional.of(MASTER);
        SendRelay relay = relay(new SendRelay.Limits(LONG_MS, 50, 100));
        relay.open();
        relay.take(clients.context(), send(1));
        CompletableFuture.runAsync(() -> relay.run(LONG_MS));
        await().until(() -> clients.answers.size() == 1);
        assertEquals(List.of(ResponseCode.SERVICE_NOT_AVAILABLE), codes());
    }

    @Test
    void noMoreIsKeptThanThereIsRoomFor() {
        SendRelay relay = relay(new SendRelay.Limits(LONG_MS, LONG_MS, 2));
        relay.open();
        assertTrue(relay.take(clients.context(), send(1)));
        assertTrue(relay.take(clients.context(), send(2)));
        assertFalse(relay.take(clients.context(), send(3)));
    }

    @Test
    void whoeverExpectsNoAnswerGetsNone() {
        SendRelay relay = relay(PATIENT);
        relay.open();
        RemotingCommand oneway = send(1);
        oneway.markOnewayRPC();
        relay.take(clients.context(), oneway);
        relay.run(0);
        assertTrue(clients.answers.isEmpty());
    }

    @Test
    void whoIsInterruptedWhilePassingOnLeavesNothingUnanswered() {
        Forwarder interrupted = (client, request, broker, timeoutMs) -> {
            Thread.currentThread().interrupt();
            return next.forward(client, request, broker, timeoutMs);
        };
        SendRelay relay = new SendRelay(interrupted, () -> Optional.of(MASTER), PATIENT);
        relay.open();
        relay.take(clients.context(), send(1));
        relay.take(clients.context(), send(2));
        relay.run(LONG_MS);
        assertTrue(Thread.interrupted());
        assertEquals(List.of(1, 2), opaques());
    }

    /** Whatever was said to be kept in the moment in which the relay closes. */
    @Test
    void whatIsTakenAtTheVeryEndIsAnsweredToo() throws Exception {
        for (int round = 0; round < 2_000; round++) {
            FakeClients atTheEnd = new FakeClients();
            AtomicInteger taken = new AtomicInteger();
            SendRelay relay = relay(PATIENT);
            relay.open();
            CountDownLatch sending = new CountDownLatch(1);
            CompletableFuture<Void> sender = CompletableFuture.runAsync(() -> {
                sending.countDown();
                while (relay.take(atTheEnd.context(), send(1))) {
                    taken.incrementAndGet();
                }
            });
            sending.await();
            relay.run(0);
            sender.get(LONG_MS, TimeUnit.MILLISECONDS);
            assertEquals(taken.get(), atTheEnd.answers.size(), "in round " + round);
        }
    }

    private List<Integer> opaques() {
        return clients.answers.stream().map(RemotingCommand::getOpaque).toList();
    }

    private List<Integer> codes() {
        return clients.answers.stream().map(RemotingCommand::getCode).toList();
    }

    private static RemotingCommand send(int opaque) {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        request.setOpaque(opaque);
        request.addExtField("n", Integer.toString(opaque));
        return request;
    }
}
