package io.mqcontroller.it.driver.application;

import org.apache.rocketmq.client.ClientConfig;

/** Names the application's topics and groups, and points its clients at the cluster. */
record Target(String nameServer, String name) {
    static final boolean SHORT_TIMERS = Boolean.getBoolean("it.shortTimers");

    String topic() {
        return name;
    }

    String orderedTopic() {
        return name + "-ordered";
    }

    String group(String role) {
        return name + "-" + role;
    }

    /** Leaves RocketMQ's defaults, unless the test asks for other timers. */
    void configure(ClientConfig client) {
        client.setNamesrvAddr(nameServer);
        client.setPollNameServerInterval(Integer.getInteger("it.routeRefreshMs", client.getPollNameServerInterval()));
        client.setHeartbeatBrokerInterval(Integer.getInteger("it.heartbeatMs", client.getHeartbeatBrokerInterval()));
        if (SHORT_TIMERS) {
            client.setHeartbeatBrokerInterval(2_000);
            client.setPersistConsumerOffsetInterval(1_000);
        }
    }
}
