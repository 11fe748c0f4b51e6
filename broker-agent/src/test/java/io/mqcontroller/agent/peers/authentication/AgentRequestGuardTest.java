package io.mqcontroller.agent.peers.authentication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.ReplicaViews;
import io.mqcontroller.agent.peers.FakePeers;
import io.mqcontroller.agent.peers.PeerToken;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.PeerProfile;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final String TRUSTED = "192.0.2.10";
    private static final int CODE = AgentRequest.LOG_RANGE.code();

    private List<ReplicaView> view = List.of(ReplicaViews.of(2, REPLICA + ":10911", "", true, true));
    private final KnownReplicas replicas =
            new KnownReplicas(() -> view, host -> host.getHostAddress().equals(TRUSTED));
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
        assertRejected(from(TRUSTED), unsigned(CODE));

        execute(from(REPLICA), unsigned(CODE));
        assertEquals(List.of("agent"), stages);
    }

    /** An agent takes NO_PERMISSION for the response of an unmodified broker. */
    private String failure(EmbeddedChannel channel, RemotingCommand request) {
        AbortProcessException rejection = assertThrows(AbortProcessException.class, () -> execute(channel, request));
        assertEquals(ResponseCode.SYSTEM_ERROR, rejection.getResponseCode());
        return rejection.getErrorMessage();
    }

    @ParameterizedTest
    @MethodSource("codes")
    void withDefaultSettingsOnlyAReplicaOrATrustedHostIsServed(int code) throws Exception {
        users = List.of();
        checksClients = false;
        EmbeddedChannel stranger = from(ELSEWHERE);
        stranger.attr(AttributeKey.valueOf("proxy_protocol_addr")).set(REPLICA);
        stranger.attr(AttributeKey.valueOf("proxy_protocol_port")).set("4711");
        String message = failure(stranger, unsigned(code));
        assertTrue(message.startsWith(ELSEWHERE) && message.contains("trustedHosts"), message);
        assertEquals(List.of(), stages);

        execute(from(REPLICA), unsigned(code));
        execute(from(TRUSTED), unsigned(code));
        execute(stranger, unsigned(RequestCode.SEND_MESSAGE));
        assertEquals(List.of("agent", "agent", "client"), stages);
    }

    @Test
    void withoutAnAclBrokersGetTheirCredentialsOneByOne() throws Exception {
        checksClients = false;
        failure(from(ELSEWHERE), unsigned(CODE));
        execute(from(REPLICA), unsigned(CODE));
        execute(from(ELSEWHERE), signed(CODE, INNER.name(), SIGNATURE));
        assertEquals(List.of("agent", "agent"), stages);
    }

    @Test
    void withoutAnAclASignatureDoesNotStandInForAToken() throws Exception {
        checksClients = false;
        PeerProfile profile = new PeerProfile(Optional.empty(), PeerToken.OWN_DIGEST);
        view = List.of(
                new ReplicaView(2, REPLICA + ":10911", "", true, true, "", List.of(), profile),
                replica(3, /* alive= */ false, /* agent= */ true));

        execute(from(ELSEWHERE), signed(RequestCode.GET_ALL_TOPIC_CONFIG, INNER.name(), SIGNATURE));
        assertFalse(replicas.isFromAny(from(ELSEWHERE)));
        failure(from(ELSEWHERE), signed(CODE, INNER.name(), SIGNATURE));

        execute(from(REPLICA), signed(CODE, INNER.name(), SIGNATURE));
        execute(from(TRUSTED), signed(CODE, INNER.name(), SIGNATURE));
        assertEquals(List.of("client", "agent", "agent"), stages);
    }

    @Test
    void aSignatureSpeaksOnlyForTheReplicasThatHaveNoToken() throws Exception {
        checksClients = false;
        PeerProfile profile = new PeerProfile(Optional.empty(), PeerToken.OWN_DIGEST);
        view = List.of(
                new ReplicaView(2, REPLICA + ":10911", "", true, true, "", List.of(), profile),
                replica(3, /* alive= */ false, /* agent= */ false),
                replica(4, /* alive= */ true, /* agent= */ true));

        execute(from(ELSEWHERE), signed(RequestCode.GET_ALL_TOPIC_CONFIG, INNER.name(), SIGNATURE));

        InetAddress source = InetAddress.ofLiteral(ELSEWHERE);
        InetAddress local = InetAddress.ofLiteral("192.0.2.1");
        assertFalse(replicas.isFrom(2, source, local));
        assertTrue(replicas.isFrom(3, source, local));
        assertTrue(replicas.isFrom(4, source, local));
    }

    private static ReplicaView replica(long id, boolean alive, boolean agent) {
        return ReplicaViews.of(id, "192.0.2." + id + ":10911", "", alive, agent);
    }

    @Test
    void aRemovedReplicaLosesItsOpenConnection() throws Exception {
        checksClients = false;
        EmbeddedChannel connection = from(REPLICA);
        execute(connection, unsigned(CODE));
        view = List.of(ReplicaViews.of(3, "192.0.2.3:10911", "", true, true));
        failure(connection, unsigned(CODE));
    }

    @Test
    void aBrokerThatHasNotRegisteredOnlyTellsThatItIsNoMaster() throws Exception {
        checksClients = false;
        view = List.of();
        assertTrue(failure(from(REPLICA), unsigned(CODE)).contains("has not registered"));
        execute(from(REPLICA), unsigned(AgentRequest.LOG_STATE.code()));
        assertEquals(List.of("agent"), stages);
    }

    @Test
    void anAgentBehindNatIsKnownByTheTokenWhoseDigestItHasReported() throws Exception {
        checksClients = false;
        PeerProfile profile = new PeerProfile(Optional.empty(), PeerToken.OWN_DIGEST);
        view = List.of(new ReplicaView(2, REPLICA + ":10911", "", true, true, "", List.of(), profile));
        RemotingCommand withDigest = unsigned(CODE);
        withDigest.addExtField("peerToken", PeerToken.OWN_DIGEST);
        failure(from(ELSEWHERE), withDigest);

        RemotingCommand request = unsigned(CODE);
        Peers.await(FakePeers.of(sent -> {
                    execute(from(ELSEWHERE), sent);
                    return RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
                })
                .call("master", request, 60_000));
        assertEquals(Map.of(), request.getExtFields(), "no log shows the token");
        assertTrue(replicas.isFrom(2, InetAddress.ofLiteral(ELSEWHERE), InetAddress.ofLiteral("192.0.2.1")));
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
