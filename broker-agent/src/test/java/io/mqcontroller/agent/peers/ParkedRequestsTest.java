package io.mqcontroller.agent.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class ParkedRequestsTest implements NettyRequestProcessor {
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private boolean leads;
    private boolean promotedMeanwhile;
    private int processed;

    /** Deadlines pass when the channel runs its tasks. */
    private final ParkedRequests parked = new ParkedRequests(() -> leads, channel.eventLoop());

    @Test
    void aRequestIsSeenOnArrivalAndServedOnceAfterThePromotion() throws Exception {
        assertNull(send());
        assertEquals(1, processed);
        assertNull(channel.readOutbound());
        leads = true;
        parked.release();
        assertOnlyResponse(ResponseCode.SUCCESS);
    }

    @Test
    void aPromotionJustBeforeTheParkingIsNotMissed() throws Exception {
        promotedMeanwhile = true;
        assertNull(send());
        assertOnlyResponse(ResponseCode.SUCCESS);
    }

    @Test
    void aRequestIsRejectedAtItsDeadline() throws Exception {
        assertNull(send());
        channel.runPendingTasks();
        leads = true;
        parked.release();
        assertOnlyResponse(ResponseCode.SYSTEM_ERROR);
    }

    @Test
    void aRequestBeyondTheLimitIsRejectedImmediately() throws Exception {
        for (int i = 0; i < ParkedRequests.MAX_PARKED; i++) {
            assertNull(send());
        }
        assertEquals(ResponseCode.SYSTEM_ERROR, send().getCode());
    }

    private RemotingCommand send() throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(1, null);
        request.setOpaque(-7);
        return parked.around(this, Runnable::run)
                .processRequest(channel.pipeline().firstContext(), request);
    }

    private void assertOnlyResponse(int code) {
        channel.runPendingTasks();
        RemotingCommand response = channel.readOutbound();
        assertEquals(code, response.getCode());
        assertEquals(-7, response.getOpaque());
        assertNull(channel.readOutbound());
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        processed++;
        int code = leads ? ResponseCode.SUCCESS : ResponseCode.SYSTEM_ERROR;
        leads |= promotedMeanwhile;
        return RemotingCommand.createResponseCommand(code, null);
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
