package io.mqcontroller.it.driver.application;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.read.ReadCommand;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageRequestMode;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** Creates the application's topics, groups and user, with the requests that {@code mqadmin} sends. */
final class Provisioning {
    private static final int QUEUES = 4;
    private static final long TIMEOUT_MS = 10_000;

    private final DefaultMQAdminExt admin = new DefaultMQAdminExt(Credentials.adminHook(), TIMEOUT_MS);
    private final Target target;

    Provisioning(Target target) {
        this.target = target;
        admin.setNamesrvAddr(target.nameServer());
    }

    void run(List<String> brokerGroups) throws Exception {
        admin.start();
        try {
            for (String brokerGroup : brokerGroups) {
                Startup.retry(() -> provision(brokerGroup));
            }
            Startup.retry(() -> {
                admin.examineTopicRouteInfo(target.topic());
                admin.examineTopicRouteInfo(target.orderedTopic());
            });
        } finally {
            admin.shutdown();
        }
    }

    private void provision(String brokerGroup) throws Exception {
        BrokerData brokers =
                admin.examineBrokerClusterInfo().getBrokerAddrTable().get(brokerGroup);
        Map<Long, String> addresses = brokers == null ? Map.of() : new TreeMap<>(brokers.getBrokerAddrs());
        String master = addresses.get(MixAll.MASTER_ID);
        if (brokers == null || master == null) {
            throw new IllegalStateException(
                    target.nameServer() + " lists no master of " + brokerGroup + "; start the group first");
        }
        if (Credentials.hasSeparateAdmin() && !Boolean.getBoolean("it.userExists")) {
            for (String address : addresses.values()) {
                createUser(address, brokers.getCluster());
            }
        }
        for (String role : List.of("push", "lite-pull", "pop", "orderly")) {
            SubscriptionGroupConfig group = new SubscriptionGroupConfig();
            group.setGroupName(target.group(role));
            admin.createAndUpdateSubscriptionGroupConfig(master, group);
        }

        // The consumer would otherwise find its retry topic only after a route refresh and a rebalance.
        admin.createAndUpdateTopicConfig(master, new TopicConfig(MixAll.getRetryTopic(target.group("push")), 1, 1));
        admin.createAndUpdateTopicConfig(master, new TopicConfig(target.topic(), QUEUES, QUEUES));
        admin.createAndUpdateTopicConfig(master, new TopicConfig(target.orderedTopic(), QUEUES, QUEUES));
        admin.setMessageRequestMode(master, target.topic(), target.group("pop"), MessageRequestMode.POP, 0, TIMEOUT_MS);
    }

    private void createUser(String broker, String cluster) throws Exception {
        String user = System.getProperty("it.user");
        if (admin.getUser(broker, user) == null) {
            admin.createUser(broker, user, System.getProperty("it.password"), "Normal");
        }
        List<String> resources = List.of(
                "Topic:" + target.name() + "*",
                "Group:" + target.name() + "*",
                "Group:" + ReadCommand.GROUP,
                "Topic:" + MixAll.getReplyTopic(cluster),
                // A pop consumer requests the assignment of its retry topic.
                "Topic:" + MixAll.getRetryTopic(target.group("pop")));
        admin.createAcl(broker, "User:" + user, resources, List.of("Pub", "Sub", "Get"), List.of(), "Allow");
        if (!Boolean.getBoolean("it.ownTopicsOnly")) {
            // An unmodified broker names this topic in a transaction check, and denies the response.
            admin.createAcl(
                    broker,
                    "User:" + user,
                    List.of("Topic:RMQ_SYS_TRANS_HALF_TOPIC"),
                    List.of("Pub"),
                    List.of(),
                    "Allow");
        }
    }
}
