package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.peers.ForwardedConnection;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.heartbeat.HeartbeatData;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a client's process on its connections to different replicas, by marks that each replica computes alike. It takes only
 * authenticated requests. For any thread.
 *
 * <ul>
 *   <li>A <b>session</b> mark is a hash of the client's host and heartbeat. A client id alone can recur in containers, but the heartbeat
 *       also has the times at which the process subscribed.
 *   <li>A <b>sender</b> mark is a hash of the host, the producer group, and the part of a message id that names the process.
 * </ul>
 *
 * <p>A mark that two connections of one broker have identifies neither.
 */
@NullMarked
final class ClientProcesses {
    private static final AttributeKey<Connection> KEY = AttributeKey.valueOf("mqagent-process");
    private static final String MESSAGE_ID = "UNIQ_KEY\1";

    /** A message id ends with a time and a counter. */
    private static final int CHANGING_ID_CHARS = 12;

    private static final int MAX_PROCESS_CHARS = 64;

    /** Each rebalance changes the heartbeat, and a held poll may be older than several. */
    private static final int MAX_MARKS_OF_A_KIND = 16;

    private final Map<Long, List<Connection>> holders = new ConcurrentHashMap<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final LongSupplier nowMs;
    private final LongConsumer onNewSender;

    /** @param onNewSender takes the sender mark that a connection has just got */
    ClientProcesses(LongSupplier nowMs, LongConsumer onNewSender) {
        this.nowMs = nowMs;
        this.onNewSender = onNewSender;
    }

    /** Empty before the connection's first heartbeat or send. */
    static Optional<Connection> find(Channel channel) {
        return Optional.ofNullable(channel.attr(KEY).get());
    }

    List<Connection> withMark(long mark) {
        return holders.getOrDefault(mark, List.of());
    }

    /** Takes a heartbeat that has the subscriptions. */
    void onHeartbeat(Channel channel, HeartbeatData heartbeat) {
        // Brokers also forward heartbeats, over connections on which the client's request numbers mean other calls.
        if (ForwardedConnection.isForwarded(channel)) {
            return;
        }
        Stream<String> subscriptions = heartbeat.getConsumerDataSet().stream()
                .flatMap(consumer -> Stream.concat(
                        Stream.of(consumer.getGroupName()),
                        Stream.ofNullable(consumer.getSubscriptionDataSet())
                                .flatMap(all -> all.stream()
                                        .map(each -> consumer.getGroupName() + " " + each.getTopic() + " "
                                                + each.getSubVersion()))));
        // Sorted, because the Go client lists them in another order each time.
        String content = subscriptions.map(String::valueOf).sorted().collect(Collectors.joining("\n"));
        of(channel).onSession(markOf(channel, "session", heartbeat.getClientID(), content), !content.isEmpty());
    }

    void onSend(Channel channel, RemotingCommand send) {
        if (ProxyForwarder.isForwarded(send)) {
            return;
        }
        String properties = SendField.PROPERTIES.in(send);
        int from = properties.indexOf(MESSAGE_ID) + MESSAGE_ID.length();
        int end = properties.indexOf('\2', from);
        int until = (end < 0 ? properties.length() : end) - CHANGING_ID_CHARS;
        if (from >= MESSAGE_ID.length() && until > from && until - from <= MAX_PROCESS_CHARS) {
            long mark =
                    of(channel).onSend(SendField.GROUP.in(send), properties.substring(from, until), send.getOpaque());
            if (mark != 0) {
                onNewSender.accept(mark);
            }
        }
    }

    private Connection of(Channel channel) {
        Connection known = channel.attr(KEY).get();
        if (known != null) {
            return known;
        }
        Connection first = new Connection(channel);
        if (channel.attr(KEY).setIfAbsent(first) == null) {
            channel.closeFuture().addListener(closed -> first.close());
        }
        return channel.attr(KEY).get();
    }

    /** The client's address up to its port, with the colon. */
    static String hostOf(Channel channel) {
        String address = RemotingHelper.parseChannelRemoteAddr(channel);
        return address.substring(0, address.lastIndexOf(':') + 1);
    }

    private static long markOf(Channel channel, String kind, @Nullable String name, String details) {
        String text = String.join("\0", hostOf(channel), kind, name, details);
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(hash).getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Holds the marks of one connection. */
    final class Connection {
        private final Channel channel;
        private final int id = Math.floorMod(connections.getAndIncrement(), Integer.MAX_VALUE) + 1;
        private final long knownSinceMs = nowMs.getAsLong();
        private final Deque<Long> sessions = new ArrayDeque<>(1);
        private final Map<String, Long> sendersByGroup = new HashMap<>();
        private @Nullable String process;
        private int lowestNumber;
        private boolean closed;
        private volatile long session;
        private volatile long sender;
        private volatile boolean consumes;

        /** A proxy, or an application that forwards messages with their ids. */
        private boolean sendsForOthers;

        private Connection(Channel channel) {
            this.channel = channel;
        }

        Channel channel() {
            return channel;
        }

        /** Above 0. */
        int id() {
            return id;
        }

        long knownSinceMs() {
            return knownSinceMs;
        }

        /** The latest mark; 0 if there is none, or if another connection has it too. */
        long session() {
            return unique(session);
        }

        /** Like {@link #session}. */
        long sender() {
            return unique(sender);
        }

        private long unique(long mark) {
            return mark != 0 && withMark(mark).size() == 1 ? mark : 0;
        }

        /** Whether the client is known to have long polls, at this broker or at others. */
        boolean consumes() {
            return consumes;
        }

        void onPoll() {
            consumes = true;
        }

        /** The earliest request number among its sends. */
        synchronized int lowestNumber() {
            return lowestNumber;
        }

        private synchronized void onSession(long mark, boolean hasConsumers) {
            consumes |= hasConsumers;
            if (!sessions.contains(mark) && !closed) {
                hold(mark);
                sessions.add(mark);
                if (sessions.size() > MAX_MARKS_OF_A_KIND) {
                    release(sessions.remove());
                }
            }
            session = mark;
        }

        /** Returns the mark if it is new, and otherwise 0. */
        private synchronized long onSend(String group, String ofProcess, int number) {
            // By their difference, because the numbers wrap around.
            lowestNumber = process == null || number - lowestNumber < 0 ? number : lowestNumber;
            sendsForOthers |= process != null && !process.equals(ofProcess);
            process = ofProcess;
            if (sendsForOthers || closed) {
                releaseSenders();
                return 0;
            }
            Long known = sendersByGroup.get(group);
            if (known != null || sendersByGroup.size() >= MAX_MARKS_OF_A_KIND) {
                sender = known == null ? sender : known;
                return 0;
            }
            long mark = markOf(channel, "sender", group, ofProcess);
            sendersByGroup.put(group, mark);
            hold(mark);
            sender = mark;
            return mark;
        }

        private void releaseSenders() {
            sender = 0;
            sendersByGroup.values().forEach(this::release);
            sendersByGroup.clear();
        }

        private synchronized void close() {
            closed = true;
            session = 0;
            sessions.forEach(this::release);
            sessions.clear();
            releaseSenders();
        }

        private void hold(long mark) {
            holders.merge(
                    mark,
                    List.of(this),
                    (others, own) ->
                            Stream.concat(others.stream(), own.stream()).toList());
        }

        private void release(long mark) {
            holders.computeIfPresent(mark, (same, all) -> {
                List<Connection> others = new ArrayList<>(all);
                others.remove(this);
                return others.isEmpty() ? null : others;
            });
        }
    }
}
