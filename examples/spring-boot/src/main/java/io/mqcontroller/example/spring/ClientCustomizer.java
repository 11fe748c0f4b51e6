package io.mqcontroller.example.spring;

import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.spring.support.DefaultRocketMQListenerContainer;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.stereotype.Component;

/** Gives TLS and the recommended settings to the starter's producer and to every listener, before they start. */
@NullMarked
@Component
class ClientCustomizer implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ClientConfig client) {
            apply(client);
        } else if (bean instanceof DefaultRocketMQListenerContainer listener) {
            apply(listener.getConsumer());
        }
        return bean;
    }

    private static void apply(ClientConfig client) {
        client.setUseTLS(client.isUseTLS() || Boolean.getBoolean("tls.enable"));
        client.setPollNameServerInterval(500);
        client.setHeartbeatBrokerInterval(1000);
        client.setMqClientApiTimeout(1000);
    }
}
