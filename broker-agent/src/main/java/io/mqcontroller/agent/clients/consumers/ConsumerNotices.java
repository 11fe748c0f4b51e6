package io.mqcontroller.agent.clients.consumers;

import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Sends a consumer group one notice for a burst of changes, while the clients of a former master arrive. RocketMQ would notify every
 * member of each arrival, and each would rebalance by an incomplete list. For any thread.
 */
@NullMarked
public final class ConsumerNotices {

    /** A burst ends after this long without a change. Longer than the rest between two copies of {@code ClientSessions}. */
    public static final long QUIET_MS = 300;

    /** A group that keeps changing is notified after this many times {@link #QUIET_MS}. */
    static final int MAX_WAITS = 10;

    private final BooleanSupplier expectsClients;
    private final BiConsumer<Channel, String> sender;
    private final Executor afterQuietTime;
    private final Map<String, Burst> bursts = new HashMap<>();

    private static final class Burst {
        final Set<Channel> members = new HashSet<>();
        boolean changed;
        int waits;
    }

    /** @param afterQuietTime runs a task {@link #QUIET_MS} later */
    public ConsumerNotices(
            BooleanSupplier expectsClients, BiConsumer<Channel, String> sender, Executor afterQuietTime) {
        this.expectsClients = expectsClients;
        this.sender = sender;
        this.afterQuietTime = afterQuietTime;
    }

    public void send(Channel member, String group) {
        if (expectsClients.getAsBoolean()) {
            defer(member, group);
        } else {
            sender.accept(member, group);
        }
    }

    private synchronized void defer(Channel member, String group) {
        Burst burst = bursts.get(group);
        if (burst == null) {
            burst = new Burst();
            bursts.put(group, burst);
            checkLater(group);
        }
        // Each change names all members.
        burst.changed |= !burst.members.add(member);
    }

    private void checkLater(String group) {
        afterQuietTime.execute(() -> takeIfOver(group).forEach(member -> sender.accept(member, group)));
    }

    private synchronized Set<Channel> takeIfOver(String group) {
        Burst burst = Objects.requireNonNull(bursts.get(group));
        if (burst.changed && ++burst.waits < MAX_WAITS) {
            burst.changed = false;
            checkLater(group);
            return Set.of();
        }
        bursts.remove(group);
        return burst.members;
    }
}
