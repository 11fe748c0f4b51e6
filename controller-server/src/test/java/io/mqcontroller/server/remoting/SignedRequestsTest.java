package io.mqcontroller.server.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.Heartbeat;
import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.controller.state.Origin.Trust;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.AccessObserver;
import io.mqcontroller.server.access.Enforcement;
import io.mqcontroller.server.access.TrustedHosts;
import io.mqcontroller.server.access.Users;
import io.mqcontroller.server.access.Users.User;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.FrameWriter;
import io.mqcontroller.wire.remoting.HeaderType;
import io.mqcontroller.wire.remoting.RequestSignature;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests of brokers and of {@code mqadmin} where a right to them is demanded. */
class SignedRequestsTest {
    private static final int SUCCESS = 0;
    private static final int NO_PERMISSION = 16;

    private final AtomicLong nowMs = new AtomicLong();
    private TestConnection connection = connect(Demand.FORCE, "203.0.113.9");

    private TestConnection connect(Demand demand, String host) {
        return new TestConnection(
                RemotingSettings.DEFAULT,
                new AccessControl(
                        "c",
                        new AccessSettings(
                                demand,
                                Optional.empty(),
                                Optional.empty(),
                                new TreeSet<>(),
                                Optional.empty(),
                                List.of()),
                        new Users(Map.of(
                                "inner",
                                new User(UserRole.BROKER, "of-brokers"),
                                "alice",
                                new User(UserRole.OPERATOR, "of-alice"),
                                "rocketmq",
                                new User(UserRole.OPERATOR, "12345678"))),
                        new Enforcement(demand, false, 0),
                        TrustedHosts.loopback(),
                        channel -> List.of(),
                        AccessObserver.NONE,
                        nowMs::get),
                new EmbeddedChannel() {
                    @Override
                    protected SocketAddress remoteAddress0() {
                        return new InetSocketAddress(InetAddress.ofLiteral(host), 4711);
                    }
                });
    }

    private int codeOf(Answer request) {
        return connection
                .call(FrameWriter.write(
                        UnpooledByteBufAllocator.DEFAULT, HeaderType.JSON, request, 1, FrameWriter.REQUEST))
                .code();
    }

    private static Answer heartbeat() {
        return Answer.of(RequestCode.BROKER_HEARTBEAT, "")
                .with("brokerAddr", "10.0.0.1:10911")
                .with("brokerId", "1")
                .with("brokerName", "a")
                .with("clusterName", "C");
    }

    @Test
    void aBrokerIsHeardBySignatureOnly() {
        assertEquals(NO_PERMISSION, codeOf(heartbeat()));
        assertEquals(NO_PERMISSION, codeOf(RequestSignature.sign(heartbeat(), "inner", "guessed")));
        // The key of RocketMQ's distribution is everybody's, and nobody's here.
        assertEquals(NO_PERMISSION, codeOf(RequestSignature.sign(heartbeat(), "rocketmq2", "12345678")));
        assertEquals(0, connection.service.calls.size());
        assertEquals(SUCCESS, codeOf(RequestSignature.sign(heartbeat(), "inner", "of-brokers")));
        assertEquals(1, connection.service.calls.size());
    }

    /** More requests than would be throttled if they were failed authentications. */
    @ParameterizedTest
    @CsvSource({"127.0.0.1,rocketmq2,0", "127.0.0.1,rocketmq,0", "203.0.113.9,rocketmq2,16", "203.0.113.9,rocketmq,16"})
    void theSampleSecretCountsAsNoSignature(String host, String user, int code) {
        connection = connect(Demand.PROTECTED, host);
        for (int i = 0; i < 30; i++) {
            Answer request = Answer.of(RequestCode.GET_CONTROLLER_CONFIG, "");
            assertEquals(code, codeOf(RequestSignature.sign(request, user, "12345678")));
        }
    }

    @Test
    void anOperatorsSignatureDoesNotCountWithoutTls() {
        Answer change = RequestSignature.sign(Answer.of(RequestCode.GET_CONTROLLER_CONFIG, ""), "alice", "of-alice");
        assertEquals(NO_PERMISSION, codeOf(change));
        assertEquals(
                SUCCESS,
                codeOf(RequestSignature.sign(Answer.of(RequestCode.GET_METADATA_INFO, ""), "alice", "of-alice")));
        assertTrue(connection.history.all().isEmpty());
    }

    @Test
    void afterManyWrongSignaturesARequestThatNeedsNoneCountsAsUnsigned() {
        connection = connect(Demand.PROTECTED, "203.0.113.9");
        for (int i = 0; i < 11; i++) {
            assertEquals(SUCCESS, codeOf(RequestSignature.sign(heartbeat(), "inner", "guess " + i)));
        }
        assertEquals(Trust.RESTRICTED, trustOfRightSignature());

        nowMs.set(100);
        assertEquals(Trust.TRUSTED, trustOfRightSignature());
    }

    private Trust trustOfRightSignature() {
        assertEquals(SUCCESS, codeOf(RequestSignature.sign(heartbeat(), "inner", "of-brokers")));
        return ((Heartbeat) connection.service.calls.getLast())
                .connection()
                .origin()
                .trust();
    }

    @Test
    void afterManyWrongSignaturesTheNextRequestWaitsAndIsThenServed() {
        for (int i = 0; i < 11; i++) {
            assertEquals(NO_PERMISSION, codeOf(RequestSignature.sign(heartbeat(), "inner", "guess " + i)));
        }
        Answer right = RequestSignature.sign(heartbeat(), "inner", "of-brokers");
        connection.send(FrameWriter.write(Frames.UNTRACKED, HeaderType.JSON, right, 1, FrameWriter.REQUEST));
        assertEquals(0, connection.service.calls.size());

        nowMs.set(100);
        connection.channel.advanceTimeBy(100, TimeUnit.MILLISECONDS);
        connection.channel.runPendingTasks();
        assertEquals(SUCCESS, connection.receive().code());
    }
}
