package io.mqcontroller.agent.peers.authentication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.AdminRequestGuard;
import io.mqcontroller.agent.clients.admission.AdminRequestGuard.Acl;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.metadata.offsets.Revision;
import io.mqcontroller.agent.metadata.tables.EntryProtocol;
import io.mqcontroller.agent.peers.PeerToken;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.agent.runtime.HostTrust;
import io.mqcontroller.shared.broker.PeerProfile;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class AdminRequestGuardTest {
    private static final User INNER = new User("inner", "secret-of-inner");
    private static final User ADMIN = new User("admin", "secret-of-admin");
    private static final String OWN = "127.0.0.1";
    private static final String REPLICA = "203.0.113.2";
    private static final String CONTROLLER = "203.0.113.4";
    private static final String STRANGER = "203.0.113.9";
    private static final String WORKSTATION = "198.51.100.7";
    private static final int UPDATE = RequestCode.UPDATE_BROKER_CONFIG;

    private static final ReplicaView SLAVE = new ReplicaView(
            2,
            REPLICA + ":10911",
            "",
            true,
            true,
            "",
            List.of(),
            new PeerProfile(Optional.empty(), PeerToken.OWN_DIGEST));

    private HostTrust trust = new HostTrust(() -> CONTROLLER + ":9877");
    private Acl acl = Acl.NONE;
    private List<User> credentials = List.of();

    @BeforeEach
    void learnTheTrustedHosts() {
        trust.learn(List.of(CONTROLLER + "/32", "198.51.100.0/24"));
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                RequestCode.UPDATE_BROKER_CONFIG,
                RequestCode.DELETE_EXPIRED_COMMITLOG,
                RequestCode.CLEAN_UNUSED_TOPIC,
                RequestCode.RESET_MASTER_FLUSH_OFFSET,
                RequestCode.AUTH_CREATE_USER,
                RequestCode.AUTH_UPDATE_ACL
            })
    void aChangeNeedsATrustedHostOrTheBrokersOwn(int code) {
        List.of(OWN, CONTROLLER, WORKSTATION).forEach(host -> assertServed(from(host), request(code)));
        rejection(from(REPLICA), request(code));

        String error = rejection(from(STRANGER), request(code));
        assertTrue(error.contains("from " + STRANGER), error);
        assertTrue(error.contains("mqctl config set trustedHosts LIST," + STRANGER), error);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {RequestCode.SEND_MESSAGE_V2, RequestCode.GET_BROKER_CONFIG, RequestCode.UPDATE_AND_CREATE_TOPIC})
    void otherRequestsStayOpen(int code) {
        assertServed(from(STRANGER), request(code));
    }

    @Test
    void theConfiguredControllersStandInForAMissingList() {
        trust.learn(List.of());
        assertServed(from(WORKSTATION), request(UPDATE));

        trust = new HostTrust(() -> CONTROLLER + ":9877");
        trust.learn(List.of());

        assertServed(from(OWN), request(UPDATE));
        assertServed(from(CONTROLLER), request(UPDATE));
        assertTrue(rejection(from(WORKSTATION), request(UPDATE)).contains("no controller has sent trustedHosts"));
    }

    @Test
    void aProxyHeaderGivesNoTrust() {
        Channel claiming = from(STRANGER);
        claiming.attr(AttributeKey.valueOf("proxy_protocol_addr")).set(CONTROLLER);
        claiming.attr(AttributeKey.valueOf("proxy_protocol_port")).set("4711");

        rejection(claiming, request(UPDATE));
        assertTrue(rejection(forwarded(STRANGER, CONTROLLER), request(UPDATE)).contains("from " + STRANGER));
    }

    @Test
    void aForwarderDoesNotLendItsTrust() {
        RemotingCommand change = request(RequestCode.AUTH_CREATE_USER);
        for (String forwarder : List.of(OWN, REPLICA, CONTROLLER)) {
            assertTrue(rejection(forwarded(forwarder, STRANGER), change).contains("from " + STRANGER));
            rejection(forwarded(forwarder, "unreadable"), change);
            assertServed(forwarded(forwarder, WORKSTATION), change);
            assertServed(forwarded(forwarder, forwarder), change);
        }
    }

    @Test
    void superUsersSignFromAnywhere() {
        credentials = List.of(INNER);
        for (int code : List.of(UPDATE, RequestCode.AUTH_LIST_USER)) {
            assertServed(from(STRANGER), signed(code, ADMIN));
            rejection(from(STRANGER), signed(code, new User(ADMIN.name(), "guessed")));
            rejection(from(STRANGER), signed(code, new User("application", "its-secret")));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {UPDATE, RequestCode.DELETE_EXPIRED_COMMITLOG, RequestCode.AUTH_LIST_USER})
    void theBrokersSignatureCountsOnlyFromAReplicaOrATrustedHost(int code) {
        credentials = List.of(INNER);
        for (String host : List.of(OWN, REPLICA, WORKSTATION)) {
            assertServed(from(host), signed(code, INNER));
            assertServed(forwarded(CONTROLLER, host), signed(code, INNER));
        }

        assertTrue(rejection(from(STRANGER), signed(code, INNER)).contains("trustedHosts LIST," + STRANGER));
        rejection(forwarded(REPLICA, STRANGER), signed(code, INNER));
    }

    @Test
    void aStrangerMayAskForTheReplicationAddressButNotSetIt() {
        RemotingCommand exchange = request(RequestCode.EXCHANGE_BROKER_HA_INFO);
        assertServed(from(STRANGER), exchange);

        exchange.addExtField("masterHaAddress", STRANGER + ":10912");
        assertServed(from(REPLICA), exchange);
        rejection(from(STRANGER), exchange);
    }

    @ParameterizedTest
    @ValueSource(ints = {RequestCode.AUTH_GET_USER, RequestCode.AUTH_LIST_USER})
    void passwordsNeedASignatureOnceTheBrokersCanSign(int code) {
        assertServed(from(REPLICA), request(code));
        rejection(from(STRANGER), request(code));

        credentials = List.of(INNER);
        List.of(OWN, REPLICA, CONTROLLER).forEach(host -> rejection(from(host), request(code)));
    }

    @Test
    void theTableOfUsersNeedsASignatureOrAReplicasToken() {
        credentials = List.of(INNER);
        assertServed(from(REPLICA), entriesOf("topics"));
        assertServed(from(REPLICA), sign(entriesOf("users"), INNER));
        RemotingCommand ofSlave = entriesOf("users");
        PeerToken.addTo(ofSlave);
        assertServed(from(REPLICA), ofSlave);

        assertThrows(AbortProcessException.class, () -> execute(from(REPLICA), entriesOf("users")));
    }

    @Test
    void anAclDecidesOnTheRequestsThatItKnows() {
        acl = Acl.VERSION_1;
        assertServed(from(STRANGER), request(UPDATE));
        rejection(from(STRANGER), request(RequestCode.AUTH_LIST_USER));

        acl = Acl.VERSION_2;
        assertServed(from(STRANGER), request(RequestCode.AUTH_LIST_USER));
    }

    private void assertServed(Channel channel, RemotingCommand request) {
        assertDoesNotThrow(() -> execute(channel, request));
    }

    private String rejection(Channel channel, RemotingCommand request) {
        AbortProcessException error = assertThrows(AbortProcessException.class, () -> execute(channel, request));
        assertEquals(ResponseCode.NO_PERMISSION, error.getResponseCode());
        return error.getErrorMessage();
    }

    private void execute(Channel channel, RemotingCommand request) {
        new AdminRequestGuard(
                        acl,
                        new BrokerCredentials(credentials),
                        // RocketMQ stores the brokers' user as a super user.
                        name -> Stream.of(ADMIN, INNER)
                                .filter(user -> user.name().equals(name))
                                .findAny(),
                        new KnownReplicas(() -> List.of(SLAVE)),
                        trust)
                .execute(channel.pipeline().firstContext(), request);
    }

    private static RemotingCommand request(int code) {
        return RemotingCommand.createRequestCommand(code, null);
    }

    private static RemotingCommand signed(int code, User user) {
        return sign(request(code), user);
    }

    private static RemotingCommand entriesOf(String table) {
        RemotingCommand request = request(AgentRequest.TABLE_ENTRIES.code());
        request.setBody(
                new EntryProtocol.Request(table, 2, List.of(), Revision.NONE, List.of(), List.of(), false).toBytes());
        return request;
    }

    private static RemotingCommand sign(RemotingCommand request, User user) {
        request.addExtField(BrokerCredentials.ACCESS_KEY, user.name());
        request.addExtField("Signature", new String(BrokerCredentials.signature(user, request), UTF_8));
        return request;
    }

    private static Channel forwarded(String forwarder, String client) {
        Channel channel = from(forwarder);
        channel.attr(AttributeKey.valueOf("proxy_protocol_tlv_0xe7")).set(client + ":4711");
        return channel;
    }

    private static Channel from(String source) {
        return new EmbeddedChannel(new ChannelInboundHandlerAdapter()) {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(source, 4711);
            }

            @Override
            protected SocketAddress localAddress0() {
                return new InetSocketAddress("203.0.113.1", 10911);
            }
        };
    }
}
