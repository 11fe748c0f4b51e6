package io.mqcontroller.agent.clients.admission;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.decide.AdmissionQueue;
import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.retries.LogTip;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.runtime.WakeUpBatch;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the responses that a master's clients get by their deadlines. */
@NullMarked
class RequestAdmissionTest extends RoutingFixture {
    @BeforeEach
    void lead() {
        permit.grantWithoutEnd(1);
    }

    private static RemotingCommand send(String id) {
        return request(RequestCode.SEND_MESSAGE_V2, "i", "UNIQ_KEY\1" + id);
    }

    @Test
    void anUnconfirmedSendGetsOneResponseAndItsRetryNoMoreTime() throws Exception {
        respondsHere = false;
        RemotingCommand stored = arrive(send("a"));
        next(servedHere);
        assertFalse(CallsInFlight.isIdle(client.channel()) || forwarding.hasAnsweredStoredSends());
        nowMs.set(2_500);
        assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
        WriteAnswers.send(client, stored, RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null));
        assertTrue(responses.isEmpty() && CallsInFlight.isIdle(client.channel()));

        respondsHere = true;
        assertEquals(REFUSED, codeFor(send("a")));
        assertEquals(ResponseCode.SUCCESS, codeFor(send("b")));
        nowMs.set(3_000);
        assertEquals(ResponseCode.SUCCESS, codeFor(send("a")), "the application sends it again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unconfirmed", "timed out", "closed", "one-way"})
    void sendsThatTheStoreHoldsFillAQuarterOfTheHeapAtMost(String state) throws Exception {
        respondsHere = false;
        tip = Optional.of(new LogTip(1, 0));
        byte[] body = new byte[8 << 20];
        List<RemotingCommand> stored = new ArrayList<>();
        while ((long) stored.size() * body.length < admissionSettings().limits().bytes()) {
            RemotingCommand large = send("a" + stored.size());
            large.setBody(body);
            if (state.equals("one-way")) {
                large.markOnewayRPC();
            }
            arrive(large);
            stored.add(next(servedHere));
        }
        switch (state) {
            case "timed out" -> nowMs.set(2_500);
            case "closed" -> client.close();
            default -> {}
        }
        await().until(() ->
                state.equals("unconfirmed") || forwarding.admission().isIdle());
        await().until(() -> !state.equals("timed out") || responses.size() == stored.size());
        responses.clear();
        client = newClient();
        respondsHere = true;

        arrive(send("b"));
        assertTrue(next(responses).getRemark().contains("broker busy"));

        stored.forEach(forwarding.admission()::onProcessed);
        nowMs.set(2_500);
        await().until(forwarding.admission()::isIdle);
        assertSame(arrive(send("c")), next(servedHere));
    }

    @Test
    void aStalledAppendDoesNotWithholdTheWakeUpsBeforeIt() throws Exception {
        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        whileServing = () -> {
            WakeUpBatch.runOrDefer(() -> woken.complete(true));
            woken.completeOnTimeout(false, 20, TimeUnit.SECONDS).join();
        };

        arrive(send("a"));

        assertTrue(woken.orTimeout(30, TimeUnit.SECONDS).join());
    }

    @Test
    void byDefaultAnUnconfirmedSendKeepsItsStatus() throws Exception {
        respondsHere = false;
        arrive(send("a"));
        WriteAnswers.send(
                client,
                next(servedHere),
                RemotingCommand.createResponseCommand(ResponseCode.FLUSH_SLAVE_TIMEOUT, null));

        assertEquals(ResponseCode.FLUSH_SLAVE_TIMEOUT, next(responses).getCode());
    }

    @Test
    void theFourthRejectionWaitsWithoutItsMessageAndDelaysNoOtherSend() throws Exception {
        EmbeddedChannel channel = (EmbeddedChannel) client.channel();
        channel.freezeTime();
        rule = new CommitRule(1, Set.of(1L), 1, 2);
        for (int attempt = 1; attempt <= 3; attempt++) {
            assertEquals(REFUSED, codeFor(send("a")));
        }
        RemotingCommand fourth = send("a");
        fourth.setBody(new byte[1]);

        arrive(fourth);

        assertEquals(arrive(send("b")).getOpaque(), next(responses).getOpaque());
        assertNull(fourth.getBody());
        assertFalse(forwarding.admission().isIdle() || CallsInFlight.isIdle(channel));

        channel.advanceTimeBy(50, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        assertEquals(fourth.getOpaque(), next(responses).getOpaque());
        assertTrue(forwarding.admission().isIdle());
        rule = new CommitRule(1, Set.of(1L, 2L), 2, 2);
        assertEquals(ResponseCode.SUCCESS, codeFor(send("a")));
    }

    @Test
    void aLongerSlaveTimeoutMovesTheDeadline() throws Exception {
        storeConfig.setSlaveTimeout(10_000);
        respondsHere = false;
        arrive(send("a"));
        next(servedHere);
        nowMs.set(9_000);
        respondsHere = true;
        assertEquals(ResponseCode.SUCCESS, codeFor(send("b")));
        nowMs.set(9_500);
        assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
    }

    @Test
    void aForwardedSendKeepsItsDeadline() throws Exception {
        RemotingCommand late = ForwardedRequests.copyOf(send("a"));
        late.setRemark("_mqcRemainingMs=100");
        assertEquals(REFUSED, codeFor(late));
        assertTrue(servedHere.isEmpty());
    }

    @Test
    void ofAClientThatHasGoneOnlyOneWaySendsAreStored() throws Exception {
        permit.revoke();
        forwarding.admission().onPromotion();
        arrive(send("awaited"));
        RemotingCommand oneWay = send("one-way");
        oneWay.markOnewayRPC();
        arrive(oneWay);
        client.close();
        permit.grantWithoutEnd(2);

        assertSame(oneWay, next(servedHere));
        await().until(forwarding.admission()::isIdle);
    }

    @Test
    void rejectionsNameTheirCauseUnderACodeThatAllClientsRetry() throws Exception {
        respondsHere = false;
        arrive(send("a"));
        WriteAnswers.send(
                client, next(servedHere), RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_BUSY, null));
        assertEquals(REFUSED, next(responses).getCode());

        rule = new CommitRule(1, Set.of(1L), 1, 2);
        arrive(send("b"));
        assertEquals(
                "in-sync replicas not enough: 1 of minInSyncReplicas=2; this attempt is not stored, but an earlier one may be",
                next(responses).getRemark());
    }

    @Test
    void aPreparationSkipsTheConnectionsThatAProducerHasAbandoned() throws Exception {
        assertEquals(ResponseCode.SUCCESS, codeFor(send("a")));
        CompletableFuture<Void> whileSending = forwarding.prepare(MASTER);
        next(connecting).complete(null);
        whileSending.get();

        nowMs.set(20_000);
        CompletableFuture<Void> later = forwarding.prepare(MASTER);
        await().until(() -> later.isDone() || !connecting.isEmpty());
        assertTrue(connecting.isEmpty());
    }

    @Test
    void aHeldReplyIsServedBeforeItsDeadlineUnlessItsClientHasGone() throws Exception {
        forwarding.onPromotion();
        RemotingCommand reply = request(RequestCode.SEND_REPLY_MESSAGE_V2, "i", "REPLY_TO_CLIENT\1late");
        ChannelHandlerContext gone = newClient();
        arrive(gone, request(RequestCode.SEND_REPLY_MESSAGE_V2, "i", "REPLY_TO_CLIENT\1late"));
        arrive(client, reply);

        gone.close();
        nowMs.set(2_500 - AdmissionQueue.MIN_REMAINING_MS);

        assertSame(reply, next(servedHere));
    }
}
