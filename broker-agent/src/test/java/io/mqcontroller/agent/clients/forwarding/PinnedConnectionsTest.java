package io.mqcontroller.agent.clients.forwarding;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.Test;

class PinnedConnectionsTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private boolean master;
    private long forwardsForMs;
    private final PinnedConnections connections = new PinnedConnections(() -> master, () -> forwardsForMs);

    @Test
    void aFormerMasterClosesAConnectionWhenItsCallsAreAnswered() {
        master = true;
        receive(RequestCode.HEART_BEAT);
        passChecks(3);
        RemotingCommand send = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        CallsInFlight.of(channel).add(send, response -> {});
        master = false;
        passChecks(5);
        assertTrue(channel.isOpen());

        RemotingCommand response = RemotingCommand.createResponseCommand(0, "");
        response.setOpaque(send.getOpaque());
        channel.writeOutbound(response);
        passChecks(1);
        assertFalse(channel.isOpen());
    }

    @Test
    void aConnectionStaysUntilJustBeforeTheForwardingEnds() {
        forwardsForMs = 35_000;
        receive(RequestCode.POP_MESSAGE);
        passChecks(10);
        assertTrue(channel.isOpen());
        forwardsForMs = 2 * PinnedConnections.CHECK_PERIOD_MS;
        passChecks(2);
        assertFalse(channel.isOpen());
    }

    @Test
    void noHandlerCanDelayTheClose() {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void close(ChannelHandlerContext ctx, ChannelPromise promise) {}
        });
        receive(RequestCode.SEND_MESSAGE_V2);
        passChecks(2);
        assertFalse(channel.isOpen());
    }

    @Test
    void aBriefFenceClosesNothing() {
        master = true;
        receive(RequestCode.SEND_MESSAGE_V2);
        master = false;
        passChecks(1);
        master = true;
        passChecks(3);
        assertTrue(channel.isOpen());
    }

    @Test
    void aSlaveKeepsItsReadersButNotAProducerThatAnOutdatedNodeHasSentThere() {
        receive(RequestCode.PULL_MESSAGE);
        passChecks(3);
        assertTrue(channel.isOpen());
        receive(RequestCode.SEND_MESSAGE_V2);
        passChecks(2);
        assertFalse(channel.isOpen());
    }

    private void receive(int code) {
        channel.freezeTime();
        connections.execute(channel.pipeline().firstContext(), RemotingCommand.createRequestCommand(code, null));
    }

    private void passChecks(int checks) {
        for (int i = 0; i < checks; i++) {
            channel.advanceTimeBy(PinnedConnections.CHECK_PERIOD_MS, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
    }
}
