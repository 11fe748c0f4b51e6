package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Watches the first seconds of each connection, and finds those that a producer has wasted: they bring nothing but a TLS handshake or a few
 * sends. A tool, a consumer, a port check and a script that sends one message all behave differently. For any thread.
 */
@NullMarked
final class NewConnections {
    static final long WATCHED_MS = 3_000;

    /** The attempts of one message. */
    static final int MAX_WASTED_SENDS = 3;

    /** A client that leaves sooner has not timed out. */
    static final long PROMPT_CLOSE_MS = 2_000;

    private static final int MAX_WATCHED = 10_000;
    private static final AttributeKey<Watched> KEY = AttributeKey.valueOf("mqagent-new");

    private final LongSupplier nowMs;
    private final Queue<Watched> watched = new LinkedBlockingQueue<>(MAX_WATCHED);

    NewConnections(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    void onAccepted(Channel channel) {
        Watched added = new Watched(channel);
        if (watched.offer(added)) {
            channel.attr(KEY).set(added);
            channel.closeFuture().addListener(closed -> added.onClose());
        }
    }

    void onRequest(Channel channel, RemotingCommand request) {
        Watched young = channel.attr(KEY).get();
        if (young != null) {
            young.onRequest(request);
        }
    }

    /** Returns the wasted connections whose time has passed since the last call. For one thread. */
    List<Channel> takeWasted() {
        List<Channel> wasted = new ArrayList<>();
        long acceptedUntilMs = nowMs.getAsLong() - WATCHED_MS;
        for (Watched next = watched.peek(); next != null && next.acceptedMs <= acceptedUntilMs; next = watched.peek()) {
            watched.remove();
            next.channel.attr(KEY).set(null);
            if (next.isWasted()) {
                wasted.add(next.channel);
            }
        }
        return wasted;
    }

    private final class Watched {
        final Channel channel;
        final long acceptedMs = nowMs.getAsLong();
        private int sends;
        private boolean useful;
        private boolean abortedHandshake;
        private long openMs = Long.MAX_VALUE;

        Watched(Channel channel) {
            this.channel = channel;
        }

        synchronized void onRequest(RemotingCommand request) {
            useful |= !RequestCodes.SENDS.contains(request.getCode()) || ++sends > MAX_WASTED_SENDS;
        }

        /** The handlers are removed after this. */
        synchronized void onClose() {
            abortedHandshake = sends == 0 && channel.pipeline().get(NettyRemotingServer.TLS_HANDLER_NAME) != null;
            openMs = nowMs.getAsLong() - acceptedMs;
        }

        /** A starved client can take seconds to begin its handshake, so a connection that stays open counts without one. */
        synchronized boolean isWasted() {
            return !useful && (abortedHandshake || openMs >= PROMPT_CLOSE_MS);
        }
    }
}
