package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AttributeKey;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Closes the connections that are meant for the master once this broker neither serves nor forwards them. A Service moves only new
 * connections, and a later master registers the same address, so clients could stay with a former master permanently.
 *
 * <p>A connection does not show whether it came through the Service. It counts as meant for the master if it was used while this
 * broker was master, or carries a request that clients address to the master.
 */
public final class PinnedConnections implements RequestPipeline {
    /** The nodes need about this long to route to a new master. Requests are forwarded meanwhile. */
    static final long CHECK_PERIOD_MS = 1_500;

    private static final AttributeKey<Boolean> WATCHED = AttributeKey.valueOf("mqagent-pinned");
    private static final Set<Integer> FOR_THE_MASTER = Set.of(
            RequestCode.SEND_MESSAGE,
            RequestCode.SEND_MESSAGE_V2,
            RequestCode.SEND_BATCH_MESSAGE,
            RequestCode.UPDATE_CONSUMER_OFFSET,
            RequestCode.LOCK_BATCH_MQ,
            RequestCode.POP_MESSAGE);

    private final BooleanSupplier isMaster;
    private final LongSupplier forwardsForMs;

    /** Neither supplier may block. */
    public PinnedConnections(BooleanSupplier isMaster, LongSupplier forwardsForMs) {
        this.forwardsForMs = forwardsForMs;
        this.isMaster = isMaster;
    }

    @Override
    public void execute(ChannelHandlerContext ctx, RemotingCommand request) {
        Channel channel = ctx.channel();
        if (channel.attr(WATCHED).get() == null
                && (isMaster.getAsBoolean() || FOR_THE_MASTER.contains(request.getCode()))
                && channel.attr(WATCHED).setIfAbsent(true) == null) {
            check(channel, true);
        }
    }

    private void check(Channel channel, boolean wasMaster) {
        if (!channel.isActive()) {
            return;
        }
        boolean master = isMaster.getAsBoolean();
        // A close loses the polls in flight. Most clients leave before the forwarding ends, when their route changes.
        if (master || wasMaster || forwardsForMs.getAsLong() > 2 * CHECK_PERIOD_MS) {
            later(channel, CHECK_PERIOD_MS, () -> check(channel, master));
        } else {
            // Reading continues: a request that is left in the socket would fail with the close.
            CallsInFlight.closeWhenIdle(channel);
        }
    }

    private static void later(Channel channel, long delayMs, Runnable task) {
        channel.eventLoop().schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }
}
