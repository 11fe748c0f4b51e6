package io.mqcontroller.agent.clients.consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.broker.client.ConsumerManager;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("stores")
class SubscriptionTableTest {
    private long nowMs;

    @Test
    void aPromotedSlaveServesThePullsOfAConsumerThatHasNotFoundItYet(@TempDir Path store) {
        BrokerController broker = UnstartedBroker.in(store);
        try {
            SubscriptionGroupManager groups = broker.getSubscriptionGroupManager();
            ConsumerManager atMaster = new ConsumerManager(null, 0);
            SubscriptionData subscription = new SubscriptionData("t", "a || b");
            subscription.setSubVersion(7);
            atMaster.getConsumerTable()
                    .computeIfAbsent("g", ConsumerGroupInfo::new)
                    .updateSubscription(Set.of(subscription));
            SubscriptionTable master = new SubscriptionTable(atMaster, groups, () -> nowMs);
            SubscriptionTable slave = new SubscriptionTable(new ConsumerManager(null, 0), groups, () -> nowMs);
            master.lead();
            master.entries().forEach(slave::put);
            slave.lead();

            assertEquals("6 a || b", pull(slave, 7));
            assertEquals("2 ", pull(slave, 8), "an outdated filter would skip messages");
            assertEquals(master.entries(), slave.entries(), "for the next failover");
            groups.getForbiddenTable().put("g", new ConcurrentHashMap<>(Map.of("t", 1 << PermName.INDEX_PERM_READ)));
            assertEquals("2 ", pull(slave, 7), "a ban holds");
            nowMs += SubscriptionTable.INHERITED_FOR_MS;
            assertEquals(Map.of(), slave.entries());
        } finally {
            UnstartedBroker.stop(broker);
        }
    }

    /** The flags and the subscription that RocketMQ gets. */
    private static String pull(SubscriptionTable table, long version) {
        RemotingCommand pull = RemotingCommand.createRequestCommand(RequestCode.PULL_MESSAGE, null);
        Map.of("consumerGroup", "g", "topic", "t", "sysFlag", "2", "subVersion", Long.toString(version))
                .forEach(pull::addExtField);
        table.complete(pull);
        return RequestFields.get(pull, "sysFlag") + " " + RequestFields.get(pull, "subscription");
    }
}
