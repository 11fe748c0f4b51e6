package io.mqcontroller.agent.clients.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.agent.clients.decide.AdmissionQueue;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.retries.LogTip;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a former master holds, forwards and retries sends. */
@NullMarked
class RelayTest extends RoutingFixture {
    @BeforeEach
    void giveUpTheRole() {
        forwarding.beginSwitchover();
    }

    private static RemotingCommand send() {
        return request(RequestCode.SEND_MESSAGE_V2);
    }

    @Test
    void heldSendsAreForwardedInOrder() throws Exception {
        List<RemotingCommand> sends = List.of(arrive(send()), arrive(send()), arrive(send()));
        assertTrue(responses.isEmpty());
        listedMaster = Optional.of(MASTER);
        for (RemotingCommand send : sends) {
            Forwarded sent = next(forwarded);
            assertSame(send, sent.request());
            sent.respond(ResponseCode.SUCCESS);
            RemotingCommand response = next(responses);
            assertTrue(response.isResponseType());
            assertEquals(send.getOpaque(), response.getOpaque());
            assertEquals(MASTER, response.getExtFields().get(Relay.RELAYED_FIELD));
        }
    }

    /** A new master asks the name servers before it has its permit, when they still list its predecessor. */
    @Test
    void aSwitchoverDoesNotForwardToTheMastersPredecessor() {
        listedMaster = Optional.of(MASTER);
        MasterLookup masters = new MasterLookup(this, () -> false, () -> false);
        masters.onElection(Optional.empty());
        await().until(() -> masters.current().isPresent());

        masters.expectElection();

        assertEquals(Optional.empty(), masters.current());
    }

    @Test
    void aDeposedMasterKeepsTheSuccessorThatItHasLearnedOf() {
        MasterLookup masters = new MasterLookup(this, () -> false, () -> false);
        masters.onElection(Optional.of(MASTER));

        masters.expectElection();

        assertEquals(Optional.of(MASTER), masters.current());
    }

    @Test
    void largeLookupsFillAQuarterOfTheHeapAtMost() throws Exception {
        Relay relay = new Relay(
                this, new MasterLookup(this, () -> false, () -> false), () -> tip, forwarding.admission(), nowMs::get);
        RemotingCommand large = request(RequestCode.QUERY_ASSIGNMENT);
        large.setBody(new byte[8 << 20]);
        long limit = Runtime.getRuntime().maxMemory() / 4 / large.getBody().length;
        assertFalse(relay.forward(RequestKind.LOOKUP, client, large).isDone());
        for (int i = 0; i < limit; i++) {
            relay.forward(RequestKind.LOOKUP, client, large);
        }
        assertTrue(relay.forward(RequestKind.LOOKUP, client, large).isDone());

        relay.close();
        await().until(relay::isIdle);
    }

    @Test
    void sendsArePipelinedOnceTheMasterHasTakenOne() throws Exception {
        follow(true);
        arrive(send());
        List<RemotingCommand> later = List.of(arrive(send()), arrive(send()));
        next(forwarded).respond(ResponseCode.SUCCESS);

        await().until(() -> forwarded.size() == later.size());
        assertEquals(later, forwarded.stream().map(Forwarded::request).toList());
    }

    @Test
    void aSendThatHasNotLeftYetDoesNotOvertakeOneThatComesBack() throws Exception {
        follow(true);
        arrive(send());
        List<RemotingCommand> sends = List.of(arrive(send()), arrive(send()));
        next(forwarded).respond(ResponseCode.SUCCESS);
        Forwarded earlier = next(forwarded);
        Forwarded later = next(forwarded);
        assertTrue(later.inTurn().getAsBoolean());

        earlier.respond(REFUSED);
        await().until(() -> !later.inTurn().getAsBoolean());
        later.response().completeExceptionally(new Forwarder.NotSentException("not in turn"));
        for (RemotingCommand send : sends) {
            Forwarded again = nextRetry();
            assertSame(send, again.request());
            assertTrue(again.inTurn().getAsBoolean());
            again.respond(ResponseCode.SUCCESS);
        }
    }

    @Test
    void aRejectedSendGoesToTheMasterOfANewLookup() throws Exception {
        listedMaster = Optional.of("10.0.0.3:10911");
        arrive(send());
        Forwarded first = next(forwarded);
        listedMaster = Optional.of(MASTER);
        first.respond(REFUSED);
        Forwarded second = nextRetry();
        while (!second.broker().equals(MASTER)) {
            second.respond(REFUSED);
            second = nextRetry();
        }
        second.response().completeExceptionally(new Forwarder.NotSentException("cannot connect"));
        nextRetry().respond(ResponseCode.SUCCESS);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
    }

    @Test
    void aHungNameServerDelaysNoSendOnceTheAgentKnowsTheMaster() throws Exception {
        nameServerResponds = new CompletableFuture<>();
        arrive(send());
        next(lookups);
        follow(true);
        assertEquals(MASTER, next(forwarded).broker());
        nameServerResponds.complete(null);
    }

    @Test
    void aSwitchoverThatIsCalledOffReturnsSendsToThisBroker() throws Exception {
        arrive(send());
        permit.grantWithoutEnd(1);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
        assertTrue(forwarded.isEmpty());
    }

    @Test
    void aLostSendWithoutAnIdIsNotRepeated() throws Exception {
        follow(true);
        tip = Optional.of(new LogTip(4, 1_000));
        arrive(send());
        next(forwarded).response().completeExceptionally(new IOException("connection lost"));
        assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
        assertTrue(forwarded.isEmpty());
    }

    @Test
    void aLostSendIsRepeatedWithTheTipBeforeItsFirstAttempt() throws Exception {
        loseASend();
        Forwarded second = nextRetry();
        tip = Optional.of(new LogTip(5, 1_200));
        second.response()
                .complete(WriteAnswers.unknown(second.request(), "this broker stopped being master during the write"));
        Forwarded third = nextRetry();
        tip = Optional.of(new LogTip(6, 1_400));
        third.response().completeExceptionally(new IOException("connection lost"));
        Forwarded fourth = nextRetry();

        assertEquals(19_100, fourth.request().getCode());
        assertEquals(" _mqcRepeats=310,4,1000", fourth.request().getRemark());
        fourth.respond(ResponseCode.SUCCESS);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
    }

    @ParameterizedTest
    @ValueSource(ints = {ResponseCode.REQUEST_CODE_NOT_SUPPORTED, ResponseCode.NO_PERMISSION})
    void anOlderSuccessorLeavesTheOutcomeUnknown(int rejection) throws Exception {
        loseASend();
        nextRetry().respond(rejection);

        assertOutcomeIsUnknown();
        assertTrue(forwarded.isEmpty());
    }

    @Test
    void withoutASuccessorTheOutcomeIsUnknown() throws Exception {
        loseASend();
        Forwarded again = nextRetry();
        nowMs.set(Relay.HOLD_MS - 1);
        again.response().completeExceptionally(new Forwarder.NotSentException("cannot connect"));

        assertOutcomeIsUnknown();
    }

    static Stream<RemotingCommand> sendsOfTheSameMessage() {
        Message part = new Message("t", new byte[] {1});
        MessageAccessor.putProperty(part, "UNIQ_KEY", "a");
        RemotingCommand batch = request(RequestCode.SEND_BATCH_MESSAGE, "i", "UNIQ_KEY\1b", "g", "77", "m", "true");
        batch.setBody(MessageDecoder.encodeMessages(List.of(part)));
        return Stream.of(
                identifiedSend(),
                request(RequestCode.SEND_MESSAGE_V2, "i", "UNIQ_KEY\1a\2WAIT\1false", "g", "77"),
                batch);
    }

    @ParameterizedTest
    @MethodSource("sendsOfTheSameMessage")
    void aLostSendIsNotRepeatedIfItsCopyCouldBeThatOfAnother(RemotingCommand other) throws Exception {
        follow(true);
        tip = Optional.of(new LogTip(4, 1_000));
        arrive(other);
        next(forwarded).respond(ResponseCode.SUCCESS);
        next(responses);
        loseASend();

        assertOutcomeIsUnknown();
        assertTrue(forwarded.isEmpty());
    }

    private void assertOutcomeIsUnknown() throws InterruptedException {
        RemotingCommand response = next(responses);
        assertEquals(ResponseCode.SYSTEM_ERROR, response.getCode());
        assertTrue(response.getRemark().startsWith("the message may or may not be stored"), response.getRemark());
    }

    private static RemotingCommand identifiedSend() {
        return request(RequestCode.SEND_MESSAGE_V2, "i", "UNIQ_KEY\1a", "g", "77");
    }

    private void loseASend() throws Exception {
        follow(true);
        tip = Optional.of(new LogTip(4, 1_000));
        arrive(identifiedSend());
        next(forwarded).response().completeExceptionally(new IOException("connection lost"));
    }

    @Test
    void anUnansweredOneWayRequestIsNoReasonToDoubtTheMaster() throws Exception {
        listedMaster = Optional.of(MASTER);
        RemotingCommand undecided = request(RequestCode.END_TRANSACTION);
        undecided.markOnewayRPC();
        arrive(undecided);
        Forwarded sent = next(forwarded);
        arrive(send());
        Forwarded later = next(forwarded);
        lookups.clear();

        sent.response().completeExceptionally(new TimeoutException());
        later.respond(ResponseCode.SUCCESS);
        next(responses);
        Thread.sleep(2 * MasterLookup.LOOKUP_PERIOD_MS);
        arrive(send());

        assertEquals(MASTER, next(forwarded).broker());
        assertTrue(lookups.isEmpty());
    }

    @Test
    void withoutAMasterSendsAreRejectedAtTheDeadlineAndThenImmediately() throws Exception {
        RemotingCommand oneWay = send();
        oneWay.markOnewayRPC();
        arrive(oneWay);
        RemotingCommand held = arrive(send());
        nowMs.set(Relay.HOLD_MS);
        assertEquals(held.getOpaque(), next(responses).getOpaque());
        assertEquals(REFUSED, codeFor(send()));
        assertTrue(responses.isEmpty());
    }

    @Test
    void onlyAMastersResponseEndsTheImmediateRejections() throws Exception {
        arrive(send());
        nowMs.set(Relay.HOLD_MS);
        assertEquals(REFUSED, next(responses).getCode());
        follow(true);

        arrive(send());
        next(forwarded).response().completeExceptionally(new TimeoutException());
        assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
        arrive(send());
        next(forwarded).respond(REFUSED);
        assertEquals(REFUSED, next(responses).getCode());

        arrive(send());
        next(forwarded).respond(ResponseCode.SUCCESS);
        next(responses);
        arrive(send());
        next(forwarded).respond(REFUSED);
        nextRetry().respond(ResponseCode.SUCCESS);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
    }

    @Test
    void aMasterThatNeverBeginsIsNotAwaitedLongerThanAClientWaits() throws Exception {
        follow(true);
        arrive(send());
        Forwarded sent = next(forwarded);
        nowMs.set(Relay.HOLD_MS - 1);
        sent.respond(REFUSED);
        assertEquals(REFUSED, next(responses).getCode());
    }

    @Test
    void theMasterGetsOnlyTheRemainingTimeAndItsOverloadIsFinal() throws Exception {
        arrive(send());
        nowMs.set(2_000);
        forwarding.onMasterKnown(MASTER);

        Forwarded sent = next(forwarded);
        assertEquals(500, sent.timeoutMs());
        sent.response().complete(WriteAnswers.overloaded(sent.request()));
        assertTrue(next(responses).getRemark().startsWith("broker busy"));
    }

    @Test
    void aLockIsAnsweredWithinItsClientsSecond() throws Exception {
        arrive(request(RequestCode.LOCK_BATCH_MQ));
        nowMs.set(799);
        assertEquals(REFUSED, next(responses).getCode());
    }

    /** The refusal may still be on its way to the queue, so the clock moves in steps. */
    private Forwarded nextRetry() throws InterruptedException {
        await().until(() -> nowMs.addAndGet(AdmissionQueue.SWEEP_MS) > 0 && !forwarded.isEmpty());
        return next(forwarded);
    }

    @Test
    void anOrdinarySlaveRejectsSends() throws Exception {
        follow(true);
        nowMs.set(RELAY_MS);
        assertEquals(REFUSED, codeFor(send()));
    }

    /** A producer answers a check to the broker that delivered it, for as long as that broker's copy of its session lives. */
    @ParameterizedTest
    @ValueSource(strings = {"slave", "lone slave", "fenced"})
    void theEndOfATransactionReachesTheMasterLongAfterTheRoleChange(String state) throws Exception {
        listedMaster = Optional.of(MASTER);
        if (!state.equals("fenced")) {
            follow(state.equals("slave"));
        }
        nowMs.set(RELAY_MS);
        RemotingCommand commit = request(RequestCode.END_TRANSACTION);
        commit.markOnewayRPC();
        arrive(commit);

        await().until(() -> nowMs.incrementAndGet() > 0 && !forwarded.isEmpty());
        assertSame(commit, next(forwarded).request());
    }

    @Test
    void aStoppingBrokerLeavesNoRequestUnanswered() throws Exception {
        forwarding.beginStop();
        nowMs.set(RELAY_MS);
        FutureTask<Boolean> sending = new FutureTask<>(() -> {
            for (int i = 0; i < 2_000; i++) {
                arrive(send());
            }
            return true;
        });
        arrive(send());
        new Thread(sending).start();
        forwarding.awaitClientsGone();
        sending.get();
        await().until(() -> responses.size() == 2_001);
    }
}
