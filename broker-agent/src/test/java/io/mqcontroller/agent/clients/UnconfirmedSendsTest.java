package io.mqcontroller.agent.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.AdmissionSettings;
import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.core.ProducerTimeouts;
import io.mqcontroller.agent.health.Counts;
import java.util.List;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the responses of a broker with {@code failUnconfirmedSends}. */
@NullMarked
class UnconfirmedSendsTest extends RoutingFixture {
    @Override
    public AdmissionSettings admissionSettings() {
        return new AdmissionSettings(config, storeConfig, true, ProducerTimeouts.NONE);
    }

    private static RemotingCommand send() {
        return request(RequestCode.SEND_MESSAGE_V2, "i", "UNIQ_KEY\1a");
    }

    private RemotingCommand store(RemotingCommand request, int status) throws Exception {
        permit.grantWithoutEnd(1);
        respondsHere = false;
        arrive(request);
        WriteAnswers.send(client, next(servedHere), RemotingCommand.createResponseCommand(status, null));
        return next(responses);
    }

    @ParameterizedTest
    @CsvSource({"10, FLUSH_DISK_TIMEOUT", "11, SLAVE_NOT_AVAILABLE", "12, FLUSH_SLAVE_TIMEOUT"})
    void everyKindOfSendGetsAnErrorThatNamesTheStatus(int status, String name) throws Exception {
        for (int code : RequestCodes.where(RequestKind::isSend)) {
            RemotingCommand response = store(request(code), status);

            assertEquals(ResponseCode.SYSTEM_ERROR, response.getCode());
            assertTrue(response.getRemark().contains(name), response.getRemark());
        }
    }

    @Test
    void otherResponsesStay() throws Exception {
        for (int code : List.of(ResponseCode.SUCCESS, ResponseCode.MESSAGE_ILLEGAL, REFUSED)) {
            assertEquals(code, store(send(), code).getCode());
        }
    }

    @Test
    void theRetriesCountAsOneLateSend() throws Exception {
        store(send(), ResponseCode.FLUSH_SLAVE_TIMEOUT);
        store(send(), ResponseCode.FLUSH_SLAVE_TIMEOUT);

        assertEquals(Counts.sends(0, 1, 0, 0, 0), forwarding.admission().sends().total());
    }

    @Test
    void aForwardedSendIsLateAndNotRepeatedWhicheverBrokerFailsIt() throws Exception {
        RemotingCommand ofMaster = store(ForwardedRequests.copyOf(send()), ResponseCode.FLUSH_SLAVE_TIMEOUT);
        assertEquals(ResponseCode.SYSTEM_ERROR, ofMaster.getCode());
        permit.revoke();
        forwarding.beginSwitchover();
        follow(true);

        for (RemotingCommand response :
                List.of(ofMaster, RemotingCommand.createResponseCommand(ResponseCode.FLUSH_SLAVE_TIMEOUT, null))) {
            arrive(request(RequestCode.SEND_MESSAGE_V2));
            next(forwarded).response().complete(response);
            assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
        }

        assertTrue(forwarded.isEmpty());
        assertEquals(Counts.sends(0, 2, 0, 0, 0), forwarding.admission().sends().total());
    }
}
