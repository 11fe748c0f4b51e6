package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.compat.ClientInternals;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.client.ProducerChangeListener;
import org.apache.rocketmq.broker.client.ProducerGroupEvent;
import org.apache.rocketmq.broker.client.ProducerManager;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a producer reachable for replies when one of its connections closes: a forwarded one, or one from before a fault. RocketMQ
 * remembers one connection for each client, and forgets it permanently when any connection of that client ends.
 */
@NullMarked
public record ReplyChannels(ProducerManager producers) implements ProducerChangeListener {
    @Override
    public void handle(ProducerGroupEvent event, String group, ClientChannelInfo closed) {
        if (event == ProducerGroupEvent.CLIENT_UNREGISTER) {
            ClientInternals.connectionsOf(producers, group).stream()
                    .filter(other -> other.getClientId().equals(closed.getClientId())
                            && other.getChannel().isActive())
                    .findAny()
                    .ifPresent(other -> ClientInternals.sendRepliesTo(producers, other));
        }
    }
}
