package io.mqcontroller.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
class PullCounterTest {
    private final PullCounter pulls = new PullCounter();
    private final EmbeddedChannel client = new EmbeddedChannel();

    @AfterEach
    void stop() {
        client.finishAndReleaseAll();
    }

    private static RemotingCommand pull() {
        return RemotingCommand.createRequestCommand(RequestCode.PULL_MESSAGE, null);
    }

    private void arrive(RemotingCommand request) {
        pulls.await(client, request);
    }

    private void respond(RemotingCommand request, int code, String remark) {
        RemotingCommand response = RemotingCommand.createResponseCommand(code, remark);
        response.setOpaque(request.getOpaque());
        client.writeOutbound(response);
        assertEquals(response, client.readOutbound());
    }

    private void serve(int code, String remark) {
        RemotingCommand request = pull();
        arrive(request);
        respond(request, code, remark);
    }

    @Test
    void onlyTheBrokersOwnRejectionsAreFailures() {
        serve(ResponseCode.SUCCESS, "FOUND");
        serve(ResponseCode.PULL_NOT_FOUND, "");
        serve(ResponseCode.POLLING_TIMEOUT, "");
        serve(ResponseCode.NO_PERMISSION, "the topic[t] pulling message is forbidden");
        serve(ResponseCode.SUBSCRIPTION_NOT_EXIST, "");
        serve(ResponseCode.SYSTEM_ERROR, "queueId[9] is illegal");
        serve(ResponseCode.SYSTEM_BUSY, "This consumer group is reading cold data");
        serve(4_711, "an unknown cause");
        serve(ResponseCode.NO_PERMISSION, "the broker[a] pulling message is forbidden");
        respond(pull(), ResponseCode.SYSTEM_ERROR, "the response to another kind of request");

        assertEquals(Counts.sends(3, 0, 2, 0, 4), pulls.total());
        assertEquals("the broker[a] pulling message is forbidden", pulls.lastFailure());
    }

    @Test
    void aPullThatGetsNoThreadIsRejected() {
        RemotingCommand request = pull();
        arrive(request);
        respond(request, ResponseCode.SYSTEM_BUSY, "[OVERLOAD]");

        assertEquals(1, pulls.total().getRejected());
    }
}
