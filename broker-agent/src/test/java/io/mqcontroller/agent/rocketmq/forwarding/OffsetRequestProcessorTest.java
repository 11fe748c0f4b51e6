package io.mqcontroller.agent.rocketmq.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.mqcontroller.agent.spi.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

class OffsetRequestProcessorTest {
    private static final String MASTER = "10.0.0.2:10911";
    private static final long LONG_MS = 60_000;

    private final FakeClients clients = new FakeClients();
    private final FakeMaster next = new FakeMaster(MASTER);
    private final WritePermit permit = new WritePermit();
    private final List<RemotingCommand> ownTable = new ArrayList<>();
    private final SendRelay relay = new SendRelay(next, Optional::empty, new SendRelay.Limits(LONG_MS, LONG_MS, 10));
    private Optional<FollowedMaster> following = Optional.empty();
    private boolean stale;
    private volatile Optional<String> master = Optional.empty();
    private volatile long nowMs;
    private final HeldOffsetQueries held = new HeldOffsetQueries(next, () -> master, () -> nowMs);
    private final OffsetRequestProcessor offsets = new OffsetRequestProcessor(
            new Table(), new WritesInProgress(permit), relay::take, held, () -> following, () -> stale, next);

    /** RocketMQ's processor, which writes to this broker's own table. */
    private final class Table implements NettyRequestProcessor {
        @Override
        public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
            ownTable.add(request);
            return RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }

    /** The relay of its last switch-over is still open for clients that send seldom, and knows the old master. */
    @Test
    void aMasterAgainTakesACommitItself() throws Exception {
        relay.open();
        permit.grantWithoutEnd(3);
        assertEquals(
                ResponseCode.SUCCESS,
                offsets.processRequest(clients.context(), commit()).getCode());
        assertEquals(1, ownTable.size());
    }

    @Test
    void aCommitIsKeptWhileTheRoleIsGivenAway() throws Exception {
        relay.open();
        assertNull(offsets.processRequest(clients.context(), commit()));
        assertEquals(List.of(), ownTable);
    }

    /** What it wrote to its own table would be lost with the next copy of the master's. */
    @Test
    void whoIsNotMasterRefusesWhatAnotherBrokerPassesOn() throws Exception {
        RemotingCommand passedOn = ProxyForwarder.copyOf(commit());
        int refused = ResponseCode.SERVICE_NOT_AVAILABLE;
        assertEquals(
                refused, offsets.processRequest(clients.context(), passedOn).getCode());
        following = Optional.of(new FollowedMaster(MASTER, false));
        assertEquals(
                refused, offsets.processRequest(clients.context(), passedOn).getCode());
        assertEquals(List.of(), ownTable);
    }

    @Test
    void aSlavePassesACommitOnBeforeItsNewMasterHasAnswered() throws Exception {
        following = Optional.of(new FollowedMaster(MASTER, false));
        assertNull(offsets.processRequest(clients.context(), commit()));
        assertEquals(1, next.passedOn.size());
        assertEquals(List.of(), ownTable);
    }

    @Test
    void aSlaveThatHasTheOffsetsAnswersWhenItsMasterDoesNot() throws Exception {
        following = Optional.of(new FollowedMaster(MASTER, false));
        assertEquals(
                ResponseCode.SUCCESS,
                offsets.processRequest(clients.context(), question()).getCode());
    }

    @Test
    void aStaleSlaveAsksItsMasterAndSaysNothingUntilThatAnswers() throws Exception {
        stale = true;
        following = Optional.of(new FollowedMaster(MASTER, false));
        next.refusals.set(1);
        assertNull(offsets.processRequest(clients.context(), question()));
        assertEquals(0, clients.answers.size());

        master = Optional.of(MASTER);
        assertEquals(
                ResponseCode.SUCCESS,
                await().until(clients.answers::poll, Objects::nonNull).getCode());
        assertEquals(List.of(), ownTable);
    }

    @Test
    void aStaleBrokerWithoutAMasterSaysNothing() throws Exception {
        stale = true;
        assertNull(offsets.processRequest(clients.context(), question()));
        assertEquals(0, clients.answers.size());
        assertEquals(List.of(), ownTable);
    }

    /** The C++ client takes a timeout for "no offset", and asks where the queue ends. */
    @Test
    void aConsumerThatGotNoOffsetIsNotToldWhereItsQueueEnds() throws Exception {
        stale = true;
        StartingPointProcessor ends = new StartingPointProcessor(new Table(), held);
        assertNull(offsets.processRequest(clients.context(), ofQueue(RequestCode.QUERY_CONSUMER_OFFSET, 1)));

        nowMs = HeldOffsetQueries.HELD_MS;
        for (int code : HeldOffsetQueries.STARTING_POINT_CODES) {
            assertEquals(
                    ResponseCode.SYSTEM_BUSY,
                    ends.processRequest(null, ofQueue(code, 1)).getCode());
            assertEquals(
                    ResponseCode.SUCCESS,
                    ends.processRequest(null, ofQueue(code, 2)).getCode());
        }
        nowMs = HeldOffsetQueries.STARTING_POINT_REJECTED_MS;
        assertEquals(
                ResponseCode.SUCCESS,
                ends.processRequest(null, ofQueue(RequestCode.GET_MAX_OFFSET, 1))
                        .getCode());
    }

    private static RemotingCommand ofQueue(int code, int queue) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.addExtField("topic", "orders");
        request.addExtField("queueId", Integer.toString(queue));
        return request;
    }

    private static RemotingCommand question() {
        return RemotingCommand.createRequestCommand(RequestCode.QUERY_CONSUMER_OFFSET, null);
    }

    private static RemotingCommand commit() {
        return RemotingCommand.createRequestCommand(RequestCode.UPDATE_CONSUMER_OFFSET, null);
    }
}
