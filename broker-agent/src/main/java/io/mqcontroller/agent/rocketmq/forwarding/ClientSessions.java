package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AttributeKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;

/**
 * Registers the clients of a former master with its successor, by a copy of their last heartbeat. A producer sends heartbeats only to
 * the master of its route, so replies and transaction checks would not find it. For any thread.
 */
@NullMarked
final class ClientSessions {

    private static final AttributeKey<Boolean> WATCHED = AttributeKey.valueOf("mqagent-session");
    private static final AttributeKey<Boolean> COPIED = AttributeKey.valueOf("mqagent-session-copied");

    private final Relay relay;
    private final Map<Channel, Heartbeat> heartbeats = new ConcurrentHashMap<>();

    private record Heartbeat(ChannelHandlerContext client, RemotingCommand request) {}

    ClientSessions(Relay relay) {
        this.relay = relay;
    }

    /** Takes a heartbeat or a deregistration that this broker serves. */
    void onRequest(ChannelHandlerContext client, RemotingCommand request, Route route) {
        Channel channel = client.channel();
        boolean leaves = request.getCode() != RequestCode.HEART_BEAT;
        if (leaves) {
            // A copy would register a consumer that is gone, and its queues would have no reader.
            heartbeats.remove(channel);
        } else {
            remember(new Heartbeat(client, request));
        }
        if (route == Route.COPY || (leaves && channel.hasAttr(COPIED))) {
            copy(client, request);
        }
    }

    void copyAll() {
        heartbeats.values().forEach(last -> copy(last.client(), last.request()));
    }

    private void remember(Heartbeat heartbeat) {
        Channel channel = heartbeat.client().channel();
        heartbeats.put(channel, heartbeat);
        if (channel.attr(WATCHED).setIfAbsent(true) == null || !channel.isActive()) {
            channel.closeFuture().addListener(closed -> heartbeats.remove(channel));
        }
    }

    private void copy(ChannelHandlerContext client, RemotingCommand request) {
        client.channel().attr(COPIED).set(true);
        relay.forward(RequestKind.SESSION, client, request);
    }
}
