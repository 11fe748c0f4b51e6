package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.netty.channel.Channel;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.net.Broker2Client;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.header.CheckTransactionStateRequestHeader;
import org.jspecify.annotations.NullMarked;

/** Corrects the requests that the broker sends to its clients. */
@NullMarked
public final class AgentBroker2Client extends Broker2Client {

    private final BrokerController broker;
    private final ConsumerNotices notices;

    public AgentBroker2Client(BrokerController broker, BooleanSupplier expectsClients) {
        super(broker);
        this.broker = broker;
        TaskQueue sender = new TaskQueue(JobKind.NOTIFY_CONSUMERS);
        notices = new ConsumerNotices(
                expectsClients, this::notifyIfChanged, task -> sender.offerAfter(ConsumerNotices.QUIET_MS, task));
    }

    /**
     * Names the transaction's own topic. The producer repeats that name in its response, and ACL 2.0 authorizes the response by it.
     * RocketMQ names its internal topic of half messages, to which a producer has no permission.
     *
     * @param message has its own topic again
     */
    @Override
    public void checkProducerTransactionState(
            String group, Channel channel, CheckTransactionStateRequestHeader header, MessageExt message)
            throws Exception {
        header.setTopic(message.getTopic());
        super.checkProducerTransactionState(group, channel, header, message);
    }

    @Override
    public void notifyConsumerIdsChanged(Channel channel, String group) {
        notices.send(channel, group);
    }

    private void notifyIfChanged(Channel channel, String group) {
        if (new DistinctConsumers(broker.getConsumerManager()).noteChange(channel, group)) {
            super.notifyConsumerIdsChanged(channel, group);
        }
    }
}
