package io.mqcontroller.agent.metadata.tables;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/** Makes a real broker with its tables, but without a message store or an open port. */
public final class UnstartedBroker {
    private UnstartedBroker() {}

    /** @param keys as in {@code broker.conf} */
    public static BrokerController in(Path store, String... keys) {
        Properties properties = new Properties();
        properties.setProperty("storePathRootDir", store.toString());
        for (String key : keys) {
            properties.setProperty(key.substring(0, key.indexOf('=')), key.substring(key.indexOf('=') + 1));
        }
        BrokerConfig broker = new BrokerConfig();
        MessageStoreConfig storeConfig = new MessageStoreConfig();
        MixAll.properties2Object(properties, broker);
        MixAll.properties2Object(properties, storeConfig);
        return new BrokerController(broker, new NettyServerConfig(), new NettyClientConfig(), storeConfig);
    }

    /** Some releases ask the message store for its configuration while they stop. */
    public static void stop(BrokerController broker) {
        broker.setMessageStore((MessageStore) Proxy.newProxyInstance(
                MessageStore.class.getClassLoader(),
                new Class<?>[] {MessageStore.class},
                (store, method, arguments) ->
                        method.getName().equals("getMessageStoreConfig") ? broker.getMessageStoreConfig() : null));
        broker.shutdown();
    }
}
