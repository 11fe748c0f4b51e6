package io.mqcontroller.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.reports.SendOutcome;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SendCounterTest {
    private final SendCounter sends = new SendCounter();

    private SendOutcome outcomeOf(int bytes, int code, String remark) {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        request.setBody(new byte[bytes]);
        return sends.outcomeOf(request, RemotingCommand.createResponseCommand(code, remark));
    }

    private SendOutcome illegal(int bytes) {
        return outcomeOf(bytes, ResponseCode.MESSAGE_ILLEGAL, "the message is illegal");
    }

    @Test
    void aMessageAboveTheUsualLimitIsTheClientsError() {
        sends.onOwnLimit(4_096);

        assertEquals(SendOutcome.INVALID, illegal(100));
        assertFalse(sends.takeOversized());
        assertEquals(SendOutcome.INVALID, illegal(5_000));
        assertEquals(SendOutcome.INVALID, outcomeOf(5_000, ResponseCode.SYSTEM_ERROR, "message body size exceeded"));
        assertTrue(sends.takeOversized());
    }

    @Test
    void aMessageFailsIfThisBrokerOrAnotherReplicaAllowedItsSize() {
        sends.onOwnLimit(4_096);
        sends.onOwnLimit(1_024);
        assertEquals(SendOutcome.REJECTED, illegal(2_000));
        assertEquals(SendOutcome.INVALID, illegal(5_000));

        sends.onOtherLimit(8_192);
        assertEquals(SendOutcome.REJECTED, illegal(5_000));
    }

    @Test
    void aTinyLimitIsTheBrokersError() {
        sends.onOwnLimit(4);

        assertEquals(SendOutcome.REJECTED, illegal(100));
    }
}
