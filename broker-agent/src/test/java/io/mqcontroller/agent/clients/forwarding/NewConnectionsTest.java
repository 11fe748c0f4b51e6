package io.mqcontroller.agent.clients.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class NewConnectionsTest {
    private static final int SEND = RequestCode.SEND_MESSAGE_V2;

    private long nowMs;
    private final NewConnections connections = new NewConnections(() -> nowMs);

    private EmbeddedChannel connect(int... codes) {
        EmbeddedChannel channel = new EmbeddedChannel();
        connections.onAccepted(channel);
        for (int code : codes) {
            connections.onRequest(channel, RoutingFixture.request(code));
        }
        return channel;
    }

    @Test
    void anUnfinishedHandshakeAndAForgottenConnectionAreWasted() {
        EmbeddedChannel handshake = connect();
        handshake.pipeline().addLast(NettyRemotingServer.TLS_HANDLER_NAME, new ChannelInboundHandlerAdapter());
        handshake.finish();
        EmbeddedChannel forgotten = connect(SEND);
        EmbeddedChannel timedOut = connect(SEND);
        EmbeddedChannel silent = connect();
        nowMs = NewConnections.WATCHED_MS - 1;
        timedOut.finish();
        assertEquals(List.of(), connections.takeWasted());

        nowMs++;

        assertEquals(List.of(handshake, forgotten, timedOut, silent), connections.takeWasted());
        assertEquals(List.of(), connections.takeWasted());
    }

    @Test
    void portChecksToolsScriptsAndWorkingProducersWasteNothing() {
        connect().finish();
        connect(RequestCode.GET_BROKER_RUNTIME_INFO).finish();
        connect(SEND).finish();
        connect(SEND, RequestCode.HEART_BEAT);
        connect(SEND, SEND, SEND, SEND);

        nowMs = NewConnections.WATCHED_MS;

        assertEquals(List.of(), connections.takeWasted());
    }
}
