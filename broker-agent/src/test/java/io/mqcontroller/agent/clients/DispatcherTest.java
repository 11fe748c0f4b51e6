package io.mqcontroller.agent.clients;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.agent.clients.consumers.UnansweredQueries;
import io.mqcontroller.agent.clients.decide.AdmissionQueue;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.decide.Route;
import io.mqcontroller.agent.clients.decide.RoutingState;
import io.mqcontroller.agent.clients.forwarding.ClientSessions;
import io.mqcontroller.agent.clients.forwarding.Forwarder;
import io.mqcontroller.agent.clients.forwarding.Preconnection;
import io.mqcontroller.agent.clients.forwarding.Relay;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.metadata.FollowedMaster;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.PullMessageResponseHeader;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks where the requests of consumers and operators go. */
@NullMarked
class DispatcherTest extends RoutingFixture {
    @Test
    void aPollIsRecordedWhileItWaitsForAThread() throws Exception {
        permit.grantWithoutEnd(1);
        assertEquals(ResponseCode.SUCCESS, codeFor(request(RequestCode.HEART_BEAT)));
        RemotingCommand pull = longPull();
        CompletableFuture<Void> released = new CompletableFuture<>();
        List<LostCall> recorded;

        try (ExecutorService busy = Executors.newSingleThreadExecutor()) {
            busy.execute(released::join);
            pool = busy;
            arrive(pull);
            recorded = openCalls.lostAt(0);
            released.complete(null);
        }

        assertEquals(
                List.of(pull.getOpaque()),
                recorded.stream().map(LostCall::number).toList());
    }

    @ParameterizedTest
    @EnumSource
    void aMasterServesEverythingEvenRightAfterASwitchover(RequestKind kind) throws Exception {
        forwarding.beginSwitchover();
        permit.grantWithoutEnd(3);
        assertEquals(Route.SERVE, kind.routeIn(RoutingState.MASTER));
        for (int code : RequestCodes.of(kind)) {
            assertEquals(ResponseCode.SUCCESS, codeFor(request(code)));
            assertEquals(ResponseCode.SUCCESS, codeFor(ForwardedRequests.copyOf(request(code))));
        }
    }

    /** Two brokers that take each other for the master would pass it to and fro. */
    @Test
    void noRequestIsForwardedTwice() throws Exception {
        forwarding.beginSwitchover();
        follow(true);
        for (int code : RequestCodes.where(kind -> kind != RequestKind.SESSION)) {
            arrive(ForwardedRequests.copyOf(request(code)));
            if (responses.isEmpty()) {
                nowMs.addAndGet(AdmissionQueue.ELECTION_NOTICE_MS);
            }
            assertEquals(REFUSED, next(responses).getCode());
        }
        assertTrue(servedHere.isEmpty());
    }

    @Test
    void progressIsHeldDuringASwitchover() throws Exception {
        forwarding.beginSwitchover();
        List<Integer> codes = RequestCodes.where(RequestKind::changesProgress);
        for (int code : codes) {
            arrive(request(code));
        }
        assertTrue(responses.isEmpty());
        follow(false);
        for (int code : codes) {
            assertEquals(code, next(forwarded).request().getCode());
        }
    }

    @Test
    void aSlaveServesPullsOnlyIfItIsOpenToConsumers() throws Exception {
        follow(true);
        assertEquals(ResponseCode.SUCCESS, codeFor(longPull()));
        closedToConsumers = true;
        assertSame(arrive(longPull()), next(forwarded).request());
        assertEquals(
                ResponseCode.SYSTEM_BUSY,
                codeFor(request(RequestCode.PULL_MESSAGE, "consumerGroup", MixAll.TOOLS_CONSUMER_GROUP)));
    }

    @Test
    void aPullWaitsUntilTheMasterKnowsItsConsumer() throws Exception {
        follow(true);
        closedToConsumers = true;
        arrive(longPull());
        next(forwarded).respond(ResponseCode.SUBSCRIPTION_NOT_EXIST);
        next(forwarded).respond(ResponseCode.SUCCESS);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
    }

    @Test
    void aPullThatFindsNoMasterKeepsItsOffset() throws Exception {
        stale = true;
        arrive(longPull());
        nowMs.set(Relay.HOLD_MS);
        PullMessageResponseHeader empty = next(responses).decodeCommandCustomHeader(PullMessageResponseHeader.class);
        assertEquals(17, empty.getNextBeginOffset());
        arrive(request(RequestCode.PULL_MESSAGE, "sysFlag", "0"));
        nowMs.addAndGet(Relay.HOLD_MS);
        assertEquals(ResponseCode.SYSTEM_BUSY, next(responses).getCode());
    }

    @Test
    void aRoleChangeEndsThePollsHereAndAtAReplacedMaster() throws Exception {
        follow(true);
        arrive(request(RequestCode.POP_MESSAGE, "pollTime", "15000"));
        Forwarded pop = next(forwarded);

        followed = Optional.of(new FollowedMaster("10.0.0.3:10911", false, true));
        forwarding.onRoleChange();
        assertEquals(MASTER, next(withdrawnFrom));
        nowMs.set(Relay.HOLD_MS);
        pop.response().completeExceptionally(new IOException("closed"));
        assertEquals(ResponseCode.POLLING_TIMEOUT, next(responses).getCode());
        await().until(() -> sweeps.get() > 0);
    }

    @Test
    void aHeldPopDeliversOnlyWithAPermit() throws Exception {
        NettyRequestProcessor woken = dispatcher.beforeWoken(RequestKind.POP, this);
        RemotingCommand pop = request(RequestCode.POP_MESSAGE, "pollTime", "15000");
        assertEquals(
                ResponseCode.POLLING_TIMEOUT, woken.processRequest(client, pop).getCode());
        permit.grantWithoutEnd(1);
        assertEquals(ResponseCode.SUCCESS, woken.processRequest(client, pop).getCode());
    }

    @Test
    void withoutAMasterASlaveDeliversButConfirmsAndGrantsNothing() throws Exception {
        follow(false);
        assertEquals(ResponseCode.SUCCESS, codeFor(request(RequestCode.POP_MESSAGE, "pollTime", "15000")));
        assertEquals(ResponseCode.SUCCESS, codeFor(request(RequestCode.QUERY_CONSUMER_OFFSET)));
        assertEquals(ResponseCode.SUCCESS, codeWithoutMaster(request(RequestCode.UPDATE_CONSUMER_OFFSET)));
        assertEquals(REFUSED, codeWithoutMaster(request(RequestCode.ACK_MESSAGE)));
        assertEquals(REFUSED, codeWithoutMaster(request(RequestCode.LOCK_BATCH_MQ)));
        assertEquals(
                ResponseCode.POLLING_TIMEOUT,
                codeWithoutMaster(request(RequestCode.POP_MESSAGE, "pollTime", "15000", "order", "true")));
    }

    /** A broker that was restarted knows no consumer until its next heartbeat. */
    @Test
    void aFormerMasterGivesGoAListOfConsumersOrNoResponse() throws Exception {
        forwarding.beginSwitchover();
        follow(true);
        RemotingCommand query = request(RequestCode.GET_CONSUMER_LIST_BY_GROUP);
        query.setLanguage(LanguageCode.GO);
        assertEquals(ResponseCode.SUCCESS, codeFor(query));

        codeHere = ResponseCode.SYSTEM_ERROR;
        arrive(query);
        assertTrue(responses.isEmpty());
        next(forwarded).respond(ResponseCode.SYSTEM_ERROR);
        arrive(query);
        Forwarded withoutMaster = next(forwarded);
        nowMs.addAndGet(Relay.HOLD_MS);
        withoutMaster.respond(REFUSED);
        arrive(query);
        next(forwarded).respond(ResponseCode.SUCCESS);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());

        arrive(request(RequestCode.GET_CONSUMER_LIST_BY_GROUP));
        next(forwarded).respond(ResponseCode.SYSTEM_ERROR);
        assertEquals(
                ResponseCode.SYSTEM_ERROR,
                next(responses).getCode(),
                "a timeout would close a Java client's connection");
        assertTrue(responses.isEmpty());
    }

    private int codeWithoutMaster(RemotingCommand request) throws Exception {
        arrive(request);
        Forwarded sent = next(forwarded);
        nowMs.addAndGet(Math.min(sent.timeoutMs(), 4_500));
        sent.respond(REFUSED);
        return next(responses).getCode();
    }

    @Test
    void staleOffsetsAreNeverServed() throws Exception {
        stale = true;
        arrive(request(RequestCode.QUERY_CONSUMER_OFFSET));
        follow(false);
        next(forwarded).respond(REFUSED);
        next(forwarded).respond(ResponseCode.SUCCESS);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
        assertTrue(servedHere.isEmpty());
    }

    /** The C++ client takes a timeout for "no offset", and asks where the queue ends. */
    @Test
    void aConsumerThatGotNoOffsetIsNotToldWhereItsQueueEnds() throws Exception {
        stale = true;
        arrive(request(RequestCode.QUERY_CONSUMER_OFFSET, "queueId", "1"));
        nowMs.set(4_500);
        for (int code : RequestCodes.of(RequestKind.STARTING_POINT)) {
            await().until(() -> codeFor(request(code, "queueId", "1")) == ResponseCode.SYSTEM_BUSY);
            assertEquals(ResponseCode.SUCCESS, codeFor(request(code, "queueId", "2")));
        }
        assertTrue(responses.isEmpty());
        nowMs.addAndGet(UnansweredQueries.STARTING_POINT_REJECTED_MS);
        assertEquals(ResponseCode.SUCCESS, codeFor(request(RequestCode.GET_MAX_OFFSET, "queueId", "1")));
    }

    @Test
    void theNextMasterLearnsOfAClientAndOfItsDeparture() throws Exception {
        RemotingCommand heartbeat = arrive(request(RequestCode.HEART_BEAT));
        forwarding.beginSwitchover();
        follow(true);
        forwarding.onRoleChange();
        assertSame(heartbeat, next(forwarded).request());
        nowMs.set(RELAY_MS);
        assertSame(
                arrive(request(RequestCode.UNREGISTER_CLIENT)), next(forwarded).request());

        forwarding.beginSwitchover();
        forwarding.onRoleChange();
        assertSame(arrive(request(RequestCode.ACK_MESSAGE)), next(forwarded).request(), "no stale heartbeat");
    }

    @Test
    void aCrowdsSessionsAreCopiedAFewAtATimeAndEachPollFollowsItsSession() throws Exception {
        List<ChannelHandlerContext> crowd =
                Stream.generate(this::newClient).limit(30).toList();
        for (ChannelHandlerContext member : crowd) {
            arrive(member, request(RequestCode.HEART_BEAT));
        }
        responses.clear();
        closedToConsumers = true;
        forwarding.beginSwitchover();
        follow(true);
        forwarding.onRoleChange();
        for (ChannelHandlerContext member : crowd) {
            arrive(member, longPull());
        }
        arrive(request(RequestCode.ACK_MESSAGE));

        List<Forwarded> beforeTheAck = new ArrayList<>();
        for (Forwarded sent = next(forwarded);
                sent.request().getCode() != RequestCode.ACK_MESSAGE;
                sent = next(forwarded)) {
            beforeTheAck.add(sent);
        }
        assertEquals(2 * ClientSessions.MAX_CONCURRENT_COPIES, beforeTheAck.size());

        beforeTheAck.forEach(sent -> sent.respond(ResponseCode.SUCCESS));
        for (int left = 2 * crowd.size() - beforeTheAck.size(); left > 0; left--) {
            next(forwarded).respond(ResponseCode.SUCCESS);
        }
        await().until(() -> responses.size() == crowd.size());
    }

    @Test
    void aStoppingBrokerEndsTheForwardedPollsBeforeItExits() throws Exception {
        forwarding.beginSwitchover();
        forwarding.beginStop();
        listedMaster = Optional.of(MASTER);
        arrive(longPull());
        next(forwarded);
        nowMs.set(RELAY_MS);
        forwarding.awaitClientsGone();
        assertEquals(ResponseCode.PULL_RETRY_IMMEDIATELY, next(responses).getCode());
    }

    @Test
    void aPopAtAReplacedMasterIsNotAnsweredWhileThatMasterMayRespond() throws Exception {
        follow(true);
        arrive(request(RequestCode.POP_MESSAGE, "pollTime", "15000"));
        Forwarded pop = next(forwarded);

        followed = Optional.of(new FollowedMaster("10.0.0.3:10911", true, true));
        forwarding.onRoleChange();
        assertEquals(MASTER, next(withdrawnFrom));
        pop.respond(ResponseCode.SUCCESS);

        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
    }

    @Test
    void aSlaveForwardsAChangeOfMetadataOrRejectsIt() throws Exception {
        follow(true);
        for (int code : List.of(RequestCode.DELETE_SUBSCRIPTIONGROUP, RequestCode.AUTH_CREATE_USER)) {
            arrive(request(code));
            next(forwarded).respond(ResponseCode.SUCCESS);
            assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
        }

        followed = Optional.empty();
        arrive(request(RequestCode.UPDATE_AND_CREATE_TOPIC));
        nowMs.set(Relay.HOLD_MS);

        assertEquals(REFUSED, next(responses).getCode());
        assertTrue(servedHere.isEmpty());
    }

    @Test
    void aMasterThatIsDemotedDuringAChangeDoesNotConfirmIt() throws Exception {
        slaves.lead();
        permit.grantWithoutEnd(1);
        assertEquals(ResponseCode.SUCCESS, codeFor(request(RequestCode.UPDATE_AND_CREATE_TOPIC)));

        whileServing = slaves::resign;

        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(request(RequestCode.UPDATE_AND_CREATE_TOPIC)));
    }

    @Test
    void aSlaveOfAnUnmodifiedMasterServesChangesOfUsers() throws Exception {
        followed = Optional.of(new FollowedMaster(MASTER, true, false));

        assertSame(arrive(request(RequestCode.AUTH_CREATE_USER)), next(servedHere));
    }

    @Test
    void aMasterWhoseDemotionHangsSendsItsClientsToTheNextOne() throws Exception {
        permit.grantWithoutEnd(1);
        RemotingCommand heartbeat = arrive(request(RequestCode.HEART_BEAT));
        permit.revoke();
        listedMaster = Optional.of(MASTER);

        forwarding.onDemotion();

        assertSame(heartbeat, next(forwarded).request());
        await().until(() -> sweeps.get() > 0);
    }

    @Test
    void aNewMasterHoldsAReplyUntilItsRequesterHasRegistered() throws Exception {
        permit.grantWithoutEnd(1);
        forwarding.onPromotion();
        RemotingCommand toLate = request(RequestCode.SEND_REPLY_MESSAGE_V2, "i", "REPLY_TO_CLIENT\1late");
        RemotingCommand toGone = request(RequestCode.SEND_REPLY_MESSAGE, "properties", "REPLY_TO_CLIENT\1gone");

        arrive(toGone);
        arrive(newClient(), toLate);
        assertTrue(servedHere.isEmpty() && responses.isEmpty());
        producers.add("late");
        assertSame(toLate, next(servedHere));
        nowMs.set(2_500 - AdmissionQueue.MIN_REMAINING_MS);
        assertSame(toGone, next(servedHere));
        await().until(forwarding.admission()::isIdle);

        nowMs.set(RELAY_MS);
        assertSame(arrive(newClient(), toGone), servedHere.poll(), "long after the promotion");
    }

    @Test
    void aHeldReplyFollowsTheRoleToTheNextMaster() throws Exception {
        permit.grantWithoutEnd(1);
        forwarding.onPromotion();
        RemotingCommand reply = arrive(request(RequestCode.SEND_REPLY_MESSAGE_V2, "i", "REPLY_TO_CLIENT\1late"));

        forwarding.beginSwitchover();
        follow(true);
        permit.revoke();
        producers.add("late");

        assertSame(reply, next(forwarded).request());
        assertTrue(servedHere.isEmpty());
    }

    @Test
    void aPullThatGetsNoThreadIsLeftToRocketMqsRejection() {
        pool = Executors.newSingleThreadExecutor();
        pool.shutdown();

        assertThrows(RejectedExecutionException.class, () -> arrive(longPull()));
    }

    @Test
    void aFormerMasterRejectsADeletionAndNamesTheMaster() throws Exception {
        forwarding.beginSwitchover();
        follow(true);

        arrive(request(RequestCode.DELETE_TOPIC_IN_BROKER));

        assertTrue(next(responses).getRemark().endsWith("repeat it on the master " + MASTER));
        assertTrue(servedHere.isEmpty() && forwarded.isEmpty());
    }

    @Test
    void aPreparationConnectsEveryClientAndSendsNothing() throws Exception {
        int clients = 3 * Preconnection.INITIAL_WINDOW;
        for (int i = 0; i < clients; i++) {
            arrive(newClient(), request(RequestCode.HEART_BEAT));
        }
        CompletableFuture<Void> prepared = forwarding.prepare(MASTER);
        for (int i = 0; i < clients; i++) {
            CompletableFuture<Void> open = next(connecting);
            assertTrue(!prepared.isDone() && connecting.size() < Preconnection.INITIAL_WINDOW);
            open.complete(null);
        }
        prepared.get();
        assertTrue(forwarded.isEmpty());

        CompletableFuture<Void> slow = forwarding.prepare(MASTER);
        await().until(() -> connecting.size() == Preconnection.INITIAL_WINDOW);
        nowMs.set(Preconnection.OTHERS_WITHIN_MS);
        for (int i = 0; i < Preconnection.INITIAL_WINDOW; i++) {
            next(connecting).complete(null);
        }
        slow.get(60, TimeUnit.SECONDS);

        CompletableFuture<Void> unreachable = forwarding.prepare(MASTER);
        next(connecting).completeExceptionally(new Forwarder.NotSentException("cannot connect"));
        assertThrows(ExecutionException.class, unreachable::get);
    }
}
