package io.mqcontroller.it.driver.send;

import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.MixAll;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the {@code NAME=VALUE} arguments of {@link SendCommand}.
 *
 * @param keys what each key begins with; the topic by default
 * @param rate sends a second, to each broker if they are direct
 * @param count the number of sends; 0 sends until the input ends
 * @param bytes the size of a random body; with 0, the body is the key
 * @param callers the threads that keep up the rate with synchronous sends; with 0, one thread pauses after each send
 * @param async whether that one thread continues without waiting for the response
 * @param connections the number of producers, which take turns
 * @param watch the broker group for a {@link ClientWatch}; empty for none
 * @param brokers the addresses for a {@link DirectSender} each; empty for RocketMQ's producer
 * @param largeBytes by which each twentieth direct message is padded
 * @param settings all other arguments, which are properties of RocketMQ's clients, such as {@code sendMsgTimeout}
 */
@NullMarked
record SendOptions(
        String keys,
        int rate,
        int count,
        int bytes,
        int callers,
        boolean async,
        int connections,
        String watch,
        List<String> brokers,
        int largeBytes,
        Properties settings) {

    static SendOptions parse(String topic, List<String> arguments) {
        Properties given = new Properties();
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException("expected NAME=VALUE, not " + argument);
            }
            given.setProperty(pair[0], pair[1]);
        }
        SendOptions options = new SendOptions(
                take(given, "keys", topic),
                Integer.parseInt(take(given, "rate", "1000")),
                Integer.parseInt(take(given, "count", "0")),
                Integer.parseInt(take(given, "bytes", "0")),
                Integer.parseInt(take(given, "callers", "0")),
                Boolean.parseBoolean(take(given, "async", "false")),
                Integer.parseInt(take(given, "connections", "1")),
                take(given, "watch", ""),
                Stream.of(take(given, "brokers", "").split(","))
                        .filter(address -> !address.isEmpty())
                        .toList(),
                Integer.parseInt(take(given, "largeBytes", "0")),
                given);
        given.stringPropertyNames().forEach(SendOptions::requireSetter);
        return options;
    }

    private static String take(Properties given, String name, String fallback) {
        Object value = given.remove(name);
        return value == null ? fallback : value.toString();
    }

    /** RocketMQ ignores an unknown property, so a misspelled setting would be measured as the default. */
    private static void requireSetter(String name) {
        String setter = "set" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
        if (Stream.of(DefaultMQProducer.class, DefaultMQPushConsumer.class)
                .flatMap(type -> Arrays.stream(type.getMethods()))
                .noneMatch(method -> method.getName().equals(setter))) {
            throw new IllegalArgumentException("this release of the client has no setting " + name);
        }
    }

    long timeoutMs() {
        return Long.parseLong(settings.getProperty("sendMsgTimeout", "3000"));
    }

    void applyTo(ClientConfig client) {
        MixAll.properties2Object(settings, client);
    }
}
