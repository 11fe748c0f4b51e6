package io.mqcontroller.agent.rocketmq.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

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
