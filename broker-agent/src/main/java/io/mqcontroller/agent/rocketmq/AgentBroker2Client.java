package io.mqcontroller.agent.rocketmq;

import io.netty.channel.Channel;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.net.Broker2Client;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.header.CheckTransactionStateRequestHeader;
import org.jspecify.annotations.NullMarked;

/**
 * Names a transaction's own topic when the broker asks its producer for the outcome. The producer repeats that name in its response, and
 * ACL 2.0 authorizes the response by it. RocketMQ names its internal topic of half messages, to which a producer has no permission.
 */
@NullMarked
public final class AgentBroker2Client extends Broker2Client {
    public AgentBroker2Client(BrokerController broker) {
        super(broker);
    }

    /** @param message has its own topic again */
    @Override
    public void checkProducerTransactionState(
            String group, Channel channel, CheckTransactionStateRequestHeader header, MessageExt message)
            throws Exception {
        header.setTopic(message.getTopic());
        super.checkProducerTransactionState(group, channel, header, message);
    }
}
