package io.mqcontroller.example.plain;

import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.jspecify.annotations.NullMarked;

/** Applies the recommended settings to a producer or consumer that has not started yet. */
@NullMarked
final class FailoverSettings {
    private FailoverSettings() {}

    static void apply(ClientConfig client) {
        client.setPollNameServerInterval(500);
        client.setHeartbeatBrokerInterval(1000);
        client.setMqClientApiTimeout(1000);
        if (client instanceof DefaultMQProducer producer) {
            producer.setSendMsgTimeout(15000);
            producer.setRetryTimesWhenSendFailed(20);
            producer.setRetryTimesWhenSendAsyncFailed(20);
        }
    }
}
