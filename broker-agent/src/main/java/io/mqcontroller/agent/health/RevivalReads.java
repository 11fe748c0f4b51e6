package io.mqcontroller.agent.health;

import java.util.concurrent.CompletableFuture;
import org.apache.commons.lang3.tuple.Triple;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.failover.EscapeBridge;
import org.apache.rocketmq.common.Pair;
import org.jspecify.annotations.NullMarked;

/** Counts the popped messages that pop revival cannot read any more. It reads each one through this bridge, and skips a missing one. */
@NullMarked
public final class RevivalReads extends EscapeBridge {
    private final DropCounter drops;

    public RevivalReads(BrokerController broker, DropCounter drops) {
        super(broker);
        this.drops = drops;
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked"}) // The type of the result differs between releases.
    public CompletableFuture getMessageAsync(
            String topic, long offset, int queue, String brokerName, boolean decompress) {
        CompletableFuture<?> read = super.getMessageAsync(topic, offset, queue, brokerName, decompress);
        read.thenAccept(result -> {
            if (isGivenUp(result)) {
                drops.add("the popped message " + offset + " of queue " + queue + " of " + topic
                        + " was not acknowledged, and is deleted or unreadable");
            }
        });
        return read;
    }

    /** The oldest supported release returns a status and the message. Later ones return the message, a text and whether to retry. */
    private static boolean isGivenUp(Object result) {
        if (result instanceof Triple<?, ?, ?> read) {
            return read.getLeft() == null && Boolean.FALSE.equals(read.getRight());
        }
        return result instanceof Pair<?, ?> read && read.getObject2() == null;
    }
}
