package io.mqcontroller.agent.clients.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PreconnectionTest implements Forwarder {
    private final List<CompletableFuture<Void>> opening = new ArrayList<>();

    /** A busy successor takes about 100 ms for a round trip, and a preparation may take 8 s. */
    @Test
    void thousandsOfProducersNeedFewRoundTrips() {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        CompletableFuture<Void> done = new Preconnection(
                        this,
                        Collections.nCopies(2_000, channel.pipeline().firstContext())
                                .iterator(),
                        "successor",
                        Runnable::run)
                .start();
        assertEquals(Preconnection.INITIAL_WINDOW, opening.size());

        for (int roundTrip = 0; roundTrip < 80; roundTrip++) {
            List.copyOf(opening).forEach(connection -> connection.complete(null));
        }

        assertEquals(2_000, opening.size());
        assertTrue(done.isDone());
    }

    @Override
    public CompletableFuture<Void> connect(ChannelHandlerContext client, String broker) {
        CompletableFuture<Void> connection = new CompletableFuture<>();
        opening.add(connection);
        return connection;
    }

    @Override
    public CompletableFuture<RemotingCommand> forward(
            ChannelHandlerContext client,
            RemotingCommand request,
            String broker,
            long timeoutMs,
            BooleanSupplier inTurn) {
        throw new AssertionError("a preparation forwards nothing");
    }

    @Override
    public void withdrawPolls(ChannelHandlerContext client, String broker) {
        throw new AssertionError("a preparation withdraws nothing");
    }
}
