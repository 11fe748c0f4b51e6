package io.mqcontroller.agent.clients.forwarding;

import io.netty.channel.ChannelHandlerContext;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/**
 * Opens the forwarding connections of a master's clients before it pauses writes. Only a few open at a time, so that sends keep the CPU.
 * Their number grows with the progress, because thousands of round trips in sequence would outlast the time for a preparation.
 */
@NullMarked
public final class Preconnection {
    public static final int INITIAL_WINDOW = 4;

    private static final int MAX_WINDOW = 128;
    private static final int CONNECTIONS_PER_INCREASE = 16;

    /** Other clients than producers are worth no longer wait. They connect after the role change, when their session is copied. */
    public static final long OTHERS_WITHIN_MS = 2_000;

    private final Forwarder forwarder;
    private final String successor;
    private final Executor thread;
    private final Iterator<ChannelHandlerContext> clients;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private int opening;
    private int finished;

    /** @param thread a single one, which may wait for the name service */
    Preconnection(Forwarder forwarder, Iterator<ChannelHandlerContext> clients, String successor, Executor thread) {
        this.forwarder = forwarder;
        this.clients = clients;
        this.successor = successor;
        this.thread = thread;
    }

    /** Fails if the successor cannot be reached. A cancellation opens no more connections. */
    CompletableFuture<Void> start() {
        thread.execute(this::openMore);
        return done;
    }

    private void openMore() {
        int window = Math.min(MAX_WINDOW, INITIAL_WINDOW + finished / CONNECTIONS_PER_INCREASE);
        while (!done.isDone() && opening < window && clients.hasNext()) {
            ChannelHandlerContext client = clients.next();
            opening++;
            forwarder
                    .connect(client, successor)
                    .whenCompleteAsync(
                            (open, failure) -> {
                                opening--;
                                finished++;
                                if (failure != null && client.channel().isActive()) {
                                    done.completeExceptionally(failure);
                                }
                                openMore();
                            },
                            thread);
        }
        if (opening == 0) {
            done.complete(null);
        }
    }
}
