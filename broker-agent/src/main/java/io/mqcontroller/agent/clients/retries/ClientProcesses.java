package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.requests.SendField;
import io.mqcontroller.agent.peers.ForwardedConnection;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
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
 * <p>A master records no call under a mark that two of its connections have.
 */
@NullMarked
public final class ClientProcesses {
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
    private final LongConsumer onNewMark;

    /** @param onNewMark takes the mark that a connection has just got */
    ClientProcesses(LongSupplier nowMs, LongConsumer onNewMark) {
        this.nowMs = nowMs;
        this.onNewMark = onNewMark;
    }

    /** Empty before the connection's first heartbeat or send. */
    static Optional<Connection> find(Channel channel) {
        return Optional.ofNullable(channel.attr(KEY).get());
    }

    List<Connection> withMark(long mark) {
        return holders.getOrDefault(mark, List.of());
    }

    /** Leaves out the connections through a companion, which a process has in addition to its direct one. */
    List<Connection> withSession(long mark) {
        return withMark(mark).stream().filter(Connection::isDirect).toList();
    }

    /** Takes a heartbeat that has the subscriptions, and the number that the client itself has given it. */
    public void onHeartbeat(Channel channel, HeartbeatData heartbeat, int number) {
        Stream<String> subscriptions = heartbeat.getConsumerDataSet().stream()
                .flatMap(consumer -> Stream.concat(
                        Stream.of(consumer.getGroupName()),
                        Stream.ofNullable(consumer.getSubscriptionDataSet())
                                .flatMap(all -> all.stream()
                                        .map(each -> consumer.getGroupName() + " " + each.getTopic() + " "
                                                + each.getSubVersion()))));
        // Sorted, because the Go client lists them in another order each time.
        String content = subscriptions.map(String::valueOf).sorted().collect(Collectors.joining("\n"));
        long mark = markOf(channel, "session", heartbeat.getClientID(), content);
        if (of(channel).onSession(mark, number, hasTimeOfSubscription(heartbeat))) {
            onNewMark.accept(mark);
        }
    }

    /** A producer has no subscriptions, and some pull consumers give them no time. Their mark can recur after a restart. */
    private static boolean hasTimeOfSubscription(HeartbeatData heartbeat) {
        return heartbeat.getConsumerDataSet().stream()
                .flatMap(consumer -> Stream.ofNullable(consumer.getSubscriptionDataSet()))
                .flatMap(Set::stream)
                .anyMatch(subscription -> subscription.getSubVersion() > 0);
    }

    public void onSend(Channel channel, RemotingCommand send) {
        if (ForwardedRequests.isForwarded(send)) {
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
                onNewMark.accept(mark);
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
    public static String hostOf(Channel channel) {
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
        /** Each with whether it is certain to change at a restart. */
        private final SequencedMap<Long, Boolean> sessions = new LinkedHashMap<>(2);

        private final Map<String, Long> sendersByGroup = new HashMap<>();
        private @Nullable String process;
        private int lowestSendNumber;
        private int firstHeartbeatNumber;
        private boolean closed;
        private volatile long session;
        private volatile long sender;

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
            long mark = session;
            return mark != 0 && isDirect() && withSession(mark).size() == 1 ? mark : 0;
        }

        /** Like {@link #session}. */
        long sender() {
            long mark = sender;
            return mark != 0 && withMark(mark).size() == 1 ? mark : 0;
        }

        private boolean isDirect() {
            return !ForwardedConnection.isForwarded(channel);
        }

        /** The earliest request number among the sends or the heartbeats that gave it this mark; empty if the mark is too weak. */
        synchronized OptionalInt firstNumberWith(long mark) {
            if (sendersByGroup.containsValue(mark)) {
                return OptionalInt.of(lowestSendNumber);
            }
            return sessions.getOrDefault(mark, false) ? OptionalInt.of(firstHeartbeatNumber) : OptionalInt.empty();
        }

        /** Returns whether the mark is new. */
        private synchronized boolean onSession(long mark, int number, boolean changesAtRestart) {
            session = mark;
            if (sessions.containsKey(mark) || closed) {
                return false;
            }
            firstHeartbeatNumber = sessions.isEmpty() ? number : firstHeartbeatNumber;
            hold(mark);
            sessions.put(mark, changesAtRestart);
            if (sessions.size() > MAX_MARKS_OF_A_KIND) {
                release(sessions.sequencedKeySet().removeFirst());
            }
            return true;
        }

        /** Returns the mark if it is new, and otherwise 0. */
        private synchronized long onSend(String group, String ofProcess, int number) {
            // By their difference, because the numbers wrap around.
            lowestSendNumber = process == null || number - lowestSendNumber < 0 ? number : lowestSendNumber;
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
            sessions.keySet().forEach(this::release);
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
