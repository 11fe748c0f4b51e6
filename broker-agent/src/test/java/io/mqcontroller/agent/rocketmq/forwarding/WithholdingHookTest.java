package io.mqcontroller.agent.rocketmq.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.rocketmq.replication.Withholding;
import java.util.Map;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which requests end a master's withholding. The stored offset is 10. */
@NullMarked
class WithholdingHookTest {

    private boolean active = true;
    private long epoch = 5;
    private long nowMs;
    private String topic = "orders";
    private Runnable agent = () -> {};
    private final Withholding withholding = new Withholding(() -> active, () -> agent.run(), () -> nowMs += 1_000);
    private final WithholdingHook hook = new WithholdingHook(withholding, () -> epoch, new ConsumerOffsetManager() {
        @Override
        public long queryOffset(String group, String topic, int queue) {
            return 10;
        }
    });

    private int respond(int code, String offset, int outcome) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        Map.of("topic", topic, "queueId", "0", "commitOffset", offset).forEach(request::addExtField);
        RemotingCommand response = RemotingCommand.createResponseCommand(outcome, "");
        hook.doBeforeRequest("", request);
        hook.doAfterResponse("", request, response);
        return response.getCode();
    }

    private int deleteUser() {
        return respond(RequestCode.AUTH_DELETE_USER, "", ResponseCode.SUCCESS);
    }

    @Test
    void aChangeIsConfirmedOnlyWhenTheFormerMembersAreDropped() {
        assertEquals(ResponseCode.SYSTEM_ERROR, deleteUser());
        assertFalse(withholding.isAllowed());

        agent = () -> active = false;
        assertEquals(ResponseCode.SUCCESS, deleteUser());
        assertTrue(withholding.isAllowed());
    }

    @Test
    void aLaterEpochDoesNotConfirmIt() {
        agent = () -> {
            active = false;
            epoch = 7;
        };
        assertEquals(ResponseCode.SYSTEM_ERROR, deleteUser());
    }

    @Test
    void aRejectedChangeEndsNothing() {
        respond(RequestCode.AUTH_DELETE_USER, "", ResponseCode.NO_PERMISSION);
        assertTrue(withholding.isAllowed());
    }

    @ParameterizedTest
    @CsvSource({"9, false", "10, true", "11, true", "x, true"})
    void onlyACommitThatMovesBackEndsIt(String offset, boolean allowed) {
        respond(RequestCode.UPDATE_CONSUMER_OFFSET, offset, ResponseCode.SUCCESS);
        assertEquals(allowed, withholding.isAllowed());
    }

    @Test
    void aConsumerWithoutAnOffsetEndsIt() {
        respond(RequestCode.QUERY_CONSUMER_OFFSET, "", ResponseCode.QUERY_NOT_FOUND);
        assertFalse(withholding.isAllowed());
    }

    @Test
    void aRetryTopicNeedsNoStoredOffset() {
        topic = "%RETRY%billing";
        respond(RequestCode.QUERY_CONSUMER_OFFSET, "", ResponseCode.QUERY_NOT_FOUND);
        assertTrue(withholding.isAllowed());
    }

    @Test
    void aSlaveThatLeavesJustAfterAResetDoesNotStayElectable() {
        active = false;
        respond(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, "", ResponseCode.SUCCESS);
        assertFalse(withholding.isAllowed());

        nowMs += 60_000;
        assertTrue(withholding.isAllowed());
    }
}
