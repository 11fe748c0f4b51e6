package io.mqcontroller.it.driver.application;

import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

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
        if (Boolean.getBoolean("it.recommendedSettings")) {
            client.setPollNameServerInterval(500);
            client.setHeartbeatBrokerInterval(1_000);
            client.setMqClientApiTimeout(1_000);
            if (client instanceof DefaultMQProducer producer) {
                producer.setSendMsgTimeout(15_000);
                producer.setRetryTimesWhenSendFailed(20);
                producer.setRetryTimesWhenSendAsyncFailed(20);
            }
        }
        if (SHORT_TIMERS) {
            client.setHeartbeatBrokerInterval(2_000);
            client.setPersistConsumerOffsetInterval(1_000);
        }
    }
}
