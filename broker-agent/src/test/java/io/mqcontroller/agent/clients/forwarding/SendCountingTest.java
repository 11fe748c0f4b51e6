package io.mqcontroller.agent.clients.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.core.reports.SendOutcome;
import io.mqcontroller.agent.health.Counts;
import io.mqcontroller.agent.health.SendCounter;
import java.util.List;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SendCountingTest extends RoutingFixture {
    private static RemotingCommand send(String message) {
        return request(RequestCode.SEND_MESSAGE_V2, "i", "UNIQ_KEY\u0001" + message);
    }

    @Test
    void aMessageFailsOnceHoweverOftenItIsRetried() throws Exception {
        for (String message : List.of("a", "a", "a", "b")) {
            assertEquals(REFUSED, codeFor(send(message)));
        }
        assertEquals(Counts.sends(0, 0, 2, 0, 0), forwarding.admission().sends().total());
    }

    @Test
    void sendsAreCountedByTheirResponseOrTheirDeadline() throws Exception {
        permit.grantWithoutEnd(1);
        respondsHere = false;
        int unknownCode = 4_711;
        for (int code :
                List.of(ResponseCode.SUCCESS, ResponseCode.NO_PERMISSION, ResponseCode.TOPIC_NOT_EXIST, unknownCode)) {
            arrive(send("m" + code));
            WriteAnswers.send(client, next(servedHere), RemotingCommand.createResponseCommand(code, null));
            next(responses);
        }
        arrive(send("late"));
        next(servedHere);
        nowMs.addAndGet(3_000);
        next(responses);
        assertEquals(Counts.sends(1, 1, 1, 0, 2), forwarding.admission().sends().total());
    }

    @Test
    void aSendWhoseClientHasGoneIsAbandoned() throws Exception {
        client.channel().close().sync();
        arrive(send("a"));
        assertEquals(Counts.sends(0, 0, 0, 1, 0), forwarding.admission().sends().total());
    }

    @Test
    void aPropertyThatIsNoNumberIsTheClientsError() {
        Message message = new Message();
        MessageAccessor.putProperty(message, "DELAY", "soon");
        String remark = UtilAll.exceptionSimpleDesc(assertThrows(RuntimeException.class, message::getDelayTimeLevel));
        assertEquals(
                SendOutcome.INVALID,
                SendCounter.outcomeOf(RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, remark)));
    }

    @Test
    void abandonedAttemptsFailOnceWithinTheClientsTimeout() throws Exception {
        client.channel().close().sync();
        for (int second = 0; second < 4; second++) {
            arrive(send("a"));
            nowMs.addAndGet(1_000);
        }
        assertEquals(2, forwarding.admission().sends().total().getAbandoned());
    }
}
