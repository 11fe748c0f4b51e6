package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.ChannelHandlerContext;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Holds what clients send to this broker while it has no permit to write. The relay for the present occasion keeps it:
 * the end of the broker, or a switch-over.
 */
public final class HeldSends {
    private final SendRelay atStop;
    private final Supplier<SendRelay> relays;
    private volatile SendRelay atSwitchOver;

    /**
     * @param atStop opened when the broker ends
     * @param relays makes one for each switch-over
     */
    public HeldSends(SendRelay atStop, Supplier<SendRelay> relays) {
        this.atStop = atStop;
        this.relays = relays;
    }

    /** Takes a request; true: it will be answered. Any thread. */
    public boolean take(ChannelHandlerContext ctx, RemotingCommand request) {
        SendRelay now = atSwitchOver;
        return atStop.take(ctx, request) || now != null && now.take(ctx, request);
    }

    /**
     * Keeps sends from now on, and passes them on for this long, on a thread of its own: the broker goes on, and
     * clients that have not looked for the new master yet still send to this one. Does not wait.
     */
    public void keepFor(long withinMs) {
        if (atStop.isOpen()) {
            return;
        }
        SendRelay relay = relays.get();
        relay.open();
        atSwitchOver = relay;
        relay.start(withinMs);
    }
}
