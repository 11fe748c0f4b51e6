package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.decide.Route;
import io.mqcontroller.agent.clients.retries.ClientProcesses;
import io.mqcontroller.agent.jobs.JobKind;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AttributeKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumerData;
import org.apache.rocketmq.remoting.protocol.heartbeat.HeartbeatData;
import org.jspecify.annotations.NullMarked;

/**
 * Registers the clients of a former master with its successor, by a copy of their last full heartbeat. A producer sends heartbeats only to
 * the master of its route, so replies and transaction checks would not find it. For any thread.
 */
@NullMarked
public final class ClientSessions {

    private static final AttributeKey<Boolean> WATCHED = AttributeKey.valueOf("mqagent-session");
    private static final AttributeKey<Boolean> COPIED = AttributeKey.valueOf("mqagent-session-copied");

    public static final int MAX_CONCURRENT_COPIES = 8;

    private static final long MAX_REST_MS = 250;

    private final Relay relay;
    private final ClientProcesses processes;
    private final IntSupplier waitingSends;
    private final Map<Channel, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();
    private final Queue<Channel> order = new ConcurrentLinkedQueue<>();
    private final Semaphore copySlots = new Semaphore(MAX_CONCURRENT_COPIES);
    private final Map<Channel, Heartbeat> heartbeats = new ConcurrentHashMap<>();

    /** @param group the first of the client's consumer groups; empty for a producer */
    private record Heartbeat(ChannelHandlerContext client, RemotingCommand request, String group) {}

    ClientSessions(Relay relay, ClientProcesses processes, IntSupplier waitingSends) {
        this.processes = processes;
        this.waitingSends = waitingSends;
        this.relay = relay;
    }

    /** The clients that have sent a heartbeat. A producer can send long before its first one. */
    List<ChannelHandlerContext> clients() {
        return heartbeats.values().stream().map(Heartbeat::client).toList();
    }

    /** Takes a heartbeat or a deregistration that this broker serves. */
    public void onRequest(ChannelHandlerContext client, RemotingCommand request, Route route) {
        Channel channel = client.channel();
        boolean leaves = request.getCode() != RequestCode.HEART_BEAT;
        if (leaves) {
            // A copy would register a consumer that is gone, and its queues would have no reader.
            heartbeats.remove(channel);
        } else {
            remember(client, request);
        }
        if (route == Route.COPY || (leaves && channel.hasAttr(COPIED))) {
            copy(client, request);
        }
    }

    /**
     * Each copy opens a connection, so only a few run at a time. Thousands would delay the promotion and the sends. The members of a
     * consumer group follow each other, so that the master has an incomplete list of them only briefly. Producers come last.
     *
     * @param afterMs how long the copies wait, and the clients' polls with them
     */
    void copyAll(long afterMs) {
        heartbeats.values().stream()
                .sorted(Comparator.comparing(Heartbeat::group).reversed())
                .map(heartbeat -> heartbeat.client().channel())
                .forEach(channel -> {
                    if (waiting.putIfAbsent(channel, new CompletableFuture<>()) == null) {
                        order.add(channel);
                    }
                });
        if (afterMs == 0) {
            copyMore();
        } else {
            JobKind.CLIENT_TIMER.after(afterMs).execute(this::copyMore);
        }
    }

    /**
     * Makes the client include its subscriptions in its next heartbeat, unless this connection has carried them. With
     * {@code useHeartbeatV2} a client sends them once, and a restarted broker would never ask for them.
     */
    public void askForSubscriptions(Channel channel, RemotingCommand request, RemotingCommand response) {
        if (request.getCode() == RequestCode.HEART_BEAT && !heartbeats.containsKey(channel)) {
            response.addExtField("IS_SUB_CHANGE", "true");
        }
    }

    /** Completes when the copy of this client's session has begun, or immediately if none is waiting. */
    CompletableFuture<Void> turnOf(Channel channel) {
        return waiting.getOrDefault(channel, CompletableFuture.completedFuture(null));
    }

    private void copyMore() {
        while (!order.isEmpty() && copySlots.tryAcquire()) {
            Optional<Channel> next = Optional.ofNullable(order.poll());
            CompletableFuture<Void> turn = next.map(waiting::remove).orElse(null);
            Heartbeat last = turn == null ? null : heartbeats.get(next.get());
            if (last == null) {
                copySlots.release();
            } else {
                copy(last.client(), last.request()).thenRun(this::restAfterCopy);
            }
            if (turn != null) {
                turn.complete(null);
            }
        }
    }

    /** Leaves the master's CPU to the sends while they are backed up: a millisecond for each. */
    private void restAfterCopy() {
        JobKind.CLIENT_TIMER.executeAfter(Math.min(MAX_REST_MS, waitingSends.getAsInt()), () -> {
            copySlots.release();
            copyMore();
        });
    }

    private void remember(ChannelHandlerContext client, RemotingCommand request) {
        HeartbeatData content = request.getBody() == null
                ? new HeartbeatData()
                : HeartbeatData.decode(request.getBody(), HeartbeatData.class);
        if (content.isWithoutSub()) {
            return;
        }
        String group = content.getConsumerDataSet().stream()
                .map(ConsumerData::getGroupName)
                .min(Comparator.naturalOrder())
                .orElse("");
        Channel channel = client.channel();
        processes.onHeartbeat(channel, content, request.getOpaque());
        heartbeats.put(channel, new Heartbeat(client, request, group));
        if (channel.attr(WATCHED).setIfAbsent(true) == null || !channel.isActive()) {
            channel.closeFuture().addListener(closed -> heartbeats.remove(channel));
        }
    }

    private CompletableFuture<Optional<RemotingCommand>> copy(ChannelHandlerContext client, RemotingCommand request) {
        client.channel().attr(COPIED).set(true);
        return relay.forward(RequestKind.SESSION, client, request);
    }
}
