package io.mqcontroller.agent.clients.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.proto.controller.ConnectionCount;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.netty.AttributeKeys;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ClientConnectionsTest {
    private static final long ROLE_CHANGE_MS = 10_000;
    private static final int OF_AGENT = 19_002;

    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private long nowMs;
    private final ClientConnections connections = new ClientConnections(() -> nowMs);

    @Test
    void aSlowProducerIsAwaitedUntilItHasMissedSeveralSends() {
        receive(RequestCode.SEND_MESSAGE_V2, 1_000, 6_000, 11_000);
        assertTrue(expectsSendsAt(22_000));
        assertFalse(expectsSendsAt(27_000));
    }

    @Test
    void aProducerThatWasSilentAtTheRoleChangeIsAwaitedUntilItsRouteRefresh() {
        receive(RequestCode.SEND_MESSAGE_V2, 1_000, 1_001);
        assertTrue(expectsSendsAt(40_000));
        assertFalse(expectsSendsAt(45_000));
    }

    @Test
    void aProducerOfUnknownPaceIsAwaitedUntilItDisconnects() {
        receive(RequestCode.SEND_MESSAGE_V2, 11_000);
        assertTrue(expectsSendsAt(30_000));
        channel.finish();
        assertFalse(expectsSendsAt(30_000));
    }

    @Test
    void anotherBrokerIsNoProducerWhateverItSends() {
        receive(RequestCode.SEND_MESSAGE_V2, 1_000);
        assertEquals(List.of(), connections.ofBrokersAndTools());
        receive(OF_AGENT, 2_000);
        assertEquals(List.of(channel), connections.ofBrokersAndTools());
        assertFalse(expectsSendsAt(11_000));
    }

    @Test
    void aSendThatFailsAuthenticationDelaysNothing() {
        connections.execute(
                channel.pipeline().firstContext(),
                RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null));

        assertEquals(List.of(), connections.activeProducers());
        assertFalse(expectsSendsAt(11_000));
    }

    @Test
    void theCensusCountsOpenConnectionsWithoutTlsAndNamesAFew() {
        connect("10.0.0.1", LanguageCode.GO, 317)
                .pipeline()
                .addLast(NettyRemotingServer.TLS_HANDLER_NAME, new ChannelInboundHandlerAdapter());
        connect("10.0.0.2", LanguageCode.GO, 317).finish();
        connect("10.0.0.3", LanguageCode.JAVA, 407);
        connect("10.0.0.3", LanguageCode.JAVA, 407);
        assertEquals(
                ConnectionCount.newBuilder()
                        .setCount(2)
                        .addExamples("10.0.0.3 (Java 4.9.7)")
                        .build(),
                connections.census().getWithoutTls());

        for (int host = 0; host < 10; host++) {
            connect("10.0.1." + host, LanguageCode.GO, 317);
        }
        assertEquals(12, connections.census().getWithoutTls().getCount());
        assertEquals(5, connections.census().getWithoutTls().getExamplesList().size());
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA, 481, 0, Java 5.3.4",
        "JAVA, 493, 1, Java 5.4.0",
        "JAVA, 515, 1, Java 5.5.1",
        "JAVA, 517, 0, Java 5.5.2",
        "CPP, 515, 0, CPP",
        "JAVA, -1, 0, JAVA",
        ", 515, 0, unknown language"
    })
    void theCensusKnowsTheVersionsWithAFailoverBug(LanguageCode language, int version, int affected, String text) {
        EmbeddedChannel client = connect("no address", language, version);
        assertEquals(affected, connections.census().getWithFailoverBug().getCount());
        assertEquals(
                List.of("unknown host (" + text + ")"),
                connections.census().getWithoutTls().getExamplesList());

        connections.execute(client.pipeline().firstContext(), RemotingCommand.createRequestCommand(OF_AGENT, null));
        assertEquals(0, connections.census().getWithFailoverBug().getCount(), "another broker");
    }

    @Test
    void theCensusDoesNotTakeTheProxyForAClientWithAFailoverBug() {
        RemotingCommand heartbeat = RoutingFixture.request(RequestCode.HEART_BEAT);
        heartbeat.setBody("{\"groupName\":\"CID_DefaultHeartBeatSyncerTopic\"}".getBytes(StandardCharsets.UTF_8));
        Stream.of(
                        heartbeat,
                        RoutingFixture.request(RequestCode.POP_MESSAGE),
                        RoutingFixture.request(
                                RequestCode.SEND_MESSAGE_V2, "a", "g", "b", "DefaultHeartBeatSyncerTopic"),
                        RoutingFixture.request(
                                RequestCode.SEND_MESSAGE_V2, "a", "t", "b", "t", "i", "__BORNHOST\1host"))
                .forEach(this::connectWithTheBug);
        assertEquals(0, connections.census().getWithFailoverBug().getCount());

        connectWithTheBug(RoutingFixture.request(RequestCode.SEND_MESSAGE_V2, "a", "t", "b", "t"));
        assertEquals(1, connections.census().getWithFailoverBug().getCount());
    }

    private void connectWithTheBug(RemotingCommand first) {
        first.setVersion(515);
        connections.execute(
                new EmbeddedChannel(new ChannelInboundHandlerAdapter())
                        .pipeline()
                        .firstContext(),
                first);
    }

    private EmbeddedChannel connect(String host, LanguageCode language, int version) {
        EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        client.attr(AttributeKeys.REMOTE_ADDR_KEY).set(host + ":40000");
        RemotingCommand heartbeat = RemotingCommand.createRequestCommand(RequestCode.HEART_BEAT, null);
        heartbeat.setLanguage(language);
        heartbeat.setVersion(version);
        connections.execute(client.pipeline().firstContext(), heartbeat);
        return client;
    }

    private boolean expectsSendsAt(long timeMs) {
        nowMs = timeMs;
        return connections.expectsSends(ROLE_CHANGE_MS);
    }

    private void receive(int code, long... timesMs) {
        for (long timeMs : timesMs) {
            nowMs = timeMs;
            connections.execute(channel.pipeline().firstContext(), RemotingCommand.createRequestCommand(code, null));
            if (code == RequestCode.SEND_MESSAGE_V2) {
                connections.onSend(channel.pipeline().firstContext());
            }
        }
    }
}
