package io.mqcontroller.agent.rocketmq.authentication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AgentRequestGuardTest {
    private static final User INNER = new User("rocketmq2", "12345678");
    /** RocketMQ's signature by that user of a request with this body and no other field. */
    private static final String SIGNATURE = "kCulfJfnRcxl5cTQvjR8q7axAZo=";

    private static final String BODY = "enableElectUncleanMaster=true\n";
    private static final String REPLICA = "192.0.2.2";
    private static final String ELSEWHERE = "192.0.2.9";
    private static final int CODE = AgentRequest.LOG_RANGE.code();

    private final KnownReplicas replicas =
            new KnownReplicas(() -> List.of(new ReplicaView(2, REPLICA + ":10911", "", true, true)));
    private final List<String> stages = new ArrayList<>();
    private List<User> users = List.of(INNER);
    private boolean checksClients = true;

    private static EmbeddedChannel from(String source) {
        return new EmbeddedChannel(new ChannelInboundHandlerAdapter()) {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(source, 4711);
            }

            @Override
            protected SocketAddress localAddress0() {
                return new InetSocketAddress("192.0.2.1", 10911);
            }
        };
    }

    private static RemotingCommand unsigned(int code) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setBody(BODY.getBytes(StandardCharsets.UTF_8));
        return request;
    }

    private static RemotingCommand signed(int code, String user, String signature) {
        RemotingCommand request = unsigned(code);
        request.addExtField("AccessKey", user);
        request.addExtField("Signature", signature);
        return request;
    }

    private void execute(EmbeddedChannel channel, RemotingCommand request) throws Exception {
        new AgentRequestGuard(
                        new BrokerCredentials(users),
                        replicas,
                        () -> checksClients,
                        (ctx, command) -> stages.add("client"),
                        (ctx, command) -> stages.add("agent"))
                .execute(channel.pipeline().firstContext(), request);
    }

    private void assertRejected(EmbeddedChannel channel, RemotingCommand request) {
        assertEquals(
                ResponseCode.NO_PERMISSION,
                assertThrows(AbortProcessException.class, () -> execute(channel, request))
                        .getResponseCode());
    }

    static IntStream codes() {
        return IntStream.concat(
                Arrays.stream(AgentRequest.values()).mapToInt(AgentRequest::code), IntStream.of(19_099));
    }

    @ParameterizedTest
    @MethodSource("codes")
    void onlyTheBrokersSignatureOpensAReservedCode(int code) throws Exception {
        assertRejected(from(REPLICA), unsigned(code));
        assertRejected(from(REPLICA), signed(code, "app", SIGNATURE));
        assertRejected(from(REPLICA), signed(code, INNER.name(), "guessed"));
        RemotingCommand altered = signed(code, INNER.name(), SIGNATURE);
        altered.addExtField("from", "0");
        assertRejected(from(REPLICA), altered);
        assertEquals(List.of(), stages);

        execute(from(ELSEWHERE), signed(code, INNER.name(), SIGNATURE));
        assertEquals(List.of("agent"), stages);
    }

    @Test
    void theAlternateCredentialsAreAccepted() throws Exception {
        users = List.of(new User("next", "of-next"), INNER);
        execute(from(REPLICA), signed(CODE, INNER.name(), SIGNATURE));
        assertEquals(List.of("agent"), stages);
    }

    @Test
    void brokersWithoutCredentialsKnowEachOtherByTheirSockets() throws Exception {
        users = List.of();
        EmbeddedChannel claimsToBeReplica = from(ELSEWHERE);
        claimsToBeReplica.attr(AttributeKey.valueOf("proxy_protocol_addr")).set(REPLICA);
        claimsToBeReplica.attr(AttributeKey.valueOf("proxy_protocol_port")).set("4711");
        assertRejected(claimsToBeReplica, unsigned(CODE));
        assertRejected(from(REPLICA), signed(CODE, "app", SIGNATURE));

        execute(from(REPLICA), unsigned(CODE));
        assertEquals(List.of("agent"), stages);
    }

    /** Brokers get their credentials one by one. */
    @Test
    void aBrokerThatChecksNoClientChecksNoAgent() throws Exception {
        checksClients = false;
        execute(from(ELSEWHERE), unsigned(CODE));
        assertEquals(List.of("agent"), stages);
    }

    @Test
    void aForwardedRequestBetweenAgentsEndsItsConnection() throws Exception {
        checksClients = false;
        EmbeddedChannel forwarded = from(REPLICA);
        forwarded.attr(AttributeKey.valueOf("proxy_protocol_tlv_0xe7")).set(ELSEWHERE + ":4711");
        execute(forwarded, unsigned(RequestCode.SEND_MESSAGE));
        assertThrows(AbortProcessException.class, () -> execute(forwarded, signed(CODE, INNER.name(), SIGNATURE)));
        assertFalse(forwarded.isOpen());
        assertEquals(List.of("client"), stages);
    }

    @Test
    void aBrokerBehindNatIsKnownByItsSignedRequests() throws Exception {
        execute(from(ELSEWHERE), signed(RequestCode.GET_ALL_TOPIC_CONFIG, INNER.name(), "guessed"));
        assertFalse(replicas.isFromAny(from(ELSEWHERE)));
        execute(from(ELSEWHERE), signed(RequestCode.GET_ALL_TOPIC_CONFIG, INNER.name(), SIGNATURE));
        assertTrue(replicas.isFromAny(from(ELSEWHERE)));
    }
}
