package io.mqcontroller.agent.clients.admission;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.decide.AdmissionQueue;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.retries.LogTip;
import io.mqcontroller.agent.clients.retries.RepeatedSend;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ProducerTimeouts;
import io.mqcontroller.agent.metadata.FollowedMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the deadlines of producers that are not a default Java client. */
@NullMarked
class ProducerDeadlinesTest extends RoutingFixture {
    @Override
    public AdmissionSettings admissionSettings() {
        return new AdmissionSettings(config, storeConfig, true, ProducerTimeouts.TYPE.parse("15000;quick:3000"));
    }

    @BeforeEach
    void lead() {
        permit.grantWithoutEnd(1);
        tip = Optional.of(new LogTip(1, 0));
    }

    private static RemotingCommand send(String group) {
        return request(RequestCode.SEND_MESSAGE_V2, "a", group, "b", "t", "i", "UNIQ_KEY\1" + group);
    }

    private static RemotingCommand grpcSend() {
        return request(RequestCode.SEND_MESSAGE_V2, "a", "t", "b", "t", "i", "UNIQ_KEY\1a\2__BORNHOST\1host");
    }

    private RemotingCommand store(RemotingCommand send) throws Exception {
        respondsHere = false;
        arrive(send);
        return next(servedHere);
    }

    private void reportUnconfirmed(RemotingCommand stored) {
        WriteAnswers.send(
                client, stored, RemotingCommand.createResponseCommand(ResponseCode.FLUSH_SLAVE_TIMEOUT, null));
    }

    @Test
    void eachProducerGetsItsOwnTime() throws Exception {
        RemotingCommand patient = store(send("t"));
        List<RemotingCommand> others =
                List.of(store(send("quick")), store(send("CLIENT_INNER_PRODUCER")), store(grpcSend()));
        nowMs.set(2_500);
        for (RemotingCommand other : others) {
            assertEquals(other.getOpaque(), next(responses).getOpaque());
        }
        nowMs.set(14_500 - AdmissionQueue.SWEEP_MS);
        respondsHere = true;
        assertEquals(ResponseCode.SUCCESS, codeFor(send("next")));
        nowMs.set(14_500);
        assertEquals(patient.getOpaque(), next(responses).getOpaque());
    }

    @Test
    void aSendOutwaitsTheTimeoutOfTheStore() throws Exception {
        reportUnconfirmed(store(send("patient")));
        nowMs.set(6_000);
        next(confirmations).complete(false);
        assertTrue(responses.isEmpty());

        next(confirmations).complete(true);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
    }

    @Test
    void aMasterWithoutItsPermitStopsWaiting() throws Exception {
        reportUnconfirmed(store(send("patient")));
        nowMs.set(6_000);
        permit.revoke();
        next(confirmations).complete(false);

        assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
    }

    @Test
    void aSendWaitsForTheSlavesToReturn() throws Exception {
        forwarding.admission().onSyncStateSet(true);
        forwarding.admission().onSyncStateSet(false);
        rule = new CommitRule(1, Set.of(1L), 1, 2);
        arrive(send("patient"));
        nowMs.set(10_000);
        assertEquals(
                arrive(request(RequestCode.SEND_REPLY_MESSAGE)).getOpaque(),
                next(responses).getOpaque());

        rule = new CommitRule(1, Set.of(1L, 2L), 2, 2);
        assertEquals(ResponseCode.SUCCESS, next(responses).getCode());
    }

    @Test
    void aSendThatIsStuckInAFormerMasterLeavesItsProducerTimeForARetry() throws Exception {
        store(send("patient"));
        permit.revoke();
        forwarding.beginSwitchover();
        follow(true);
        nowMs.set(2_500);

        assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
    }

    @Test
    void aForwardedSendLeavesAMasterThatHangsOnceItIsReplaced() throws Exception {
        permit.revoke();
        forwarding.beginSwitchover();
        follow(true);
        arrive(send("patient"));
        assertEquals(14_500, next(forwarded).timeoutMs());
        followed = Optional.of(new FollowedMaster("10.0.0.3:10911", true, true));

        await().atMost(Duration.ofMinutes(1)).until(() -> nowMs.incrementAndGet() > 0 && !forwarded.isEmpty());
        Forwarded repeated = next(forwarded);
        assertEquals("10.0.0.3:10911", repeated.broker());
        assertEquals(RepeatedSend.CODE, repeated.request().getCode());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClientWithATimeoutForEachAttemptGetsItsAttempts(boolean grpc) throws Exception {
        for (int attempt = 1; attempt <= 3; attempt++) {
            RemotingCommand send = grpc ? grpcSend() : send("quick");
            send.setLanguage(grpc ? LanguageCode.JAVA : LanguageCode.GO);
            store(send);
            nowMs.addAndGet(2_500);
            assertEquals(ResponseCode.SYSTEM_ERROR, next(responses).getCode());
            await().until(forwarding.admission()::isIdle);
        }
    }

    @Test
    void onlyAGrpcClientIsToldOfAnOverloadBySystemBusy() throws Exception {
        closedToConsumers = true;

        assertEquals(ResponseCode.SYSTEM_BUSY, codeFor(grpcSend()));
        assertEquals(REFUSED, codeFor(send("t")));
    }
}
