package io.mqcontroller.it.driver.send;

import io.mqcontroller.it.driver.auth.Credentials;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.jspecify.annotations.NullMarked;

/** Sends through RocketMQ's producers, which take turns. */
@NullMarked
final class ProducerSender implements Sender {
    private final String topic;
    private final SendOptions options;
    private final byte[] body;
    private final List<DefaultMQProducer> producers = new ArrayList<>();
    private final Optional<ClientWatch> watch;

    ProducerSender(String nameServer, String topic, SendOptions options) {
        this.topic = topic;
        this.options = options;
        body = new byte[options.bytes()];
        new Random(1).nextBytes(body);
        for (int i = 0; i < options.connections(); i++) {
            String name = i == 0 ? options.keys() : options.keys() + "-" + i;
            DefaultMQProducer producer = new DefaultMQProducer("producer-" + name, Credentials.hook());
            producer.setNamesrvAddr(nameServer);
            producer.setInstanceName(name);
            options.applyTo(producer);
            producers.add(producer);
        }
        watch = options.watch().isEmpty() ? Optional.empty() : Optional.of(new ClientWatch(producers.get(0), options));
    }

    void start() throws Exception {
        for (DefaultMQProducer producer : producers) {
            producer.start();
        }
        if (watch.isPresent()) {
            watch.get().start(topic);
        }
        for (DefaultMQProducer producer : producers) {
            try {
                // In a new JVM on a busy machine this takes seconds, which would count against the first send.
                producer.fetchPublishMessageQueues(topic);
            } catch (MQClientException e) {
                // The sends report a missing route.
            }
        }
    }

    ClientWatch watch() {
        return watch.orElseThrow();
    }

    @Override
    public void send(int number, Consumer<String> outcome) {
        DefaultMQProducer producer = producers.get(number % producers.size());
        String key = options.keys() + "-" + number;
        Message message = new Message(topic, "", key, body.length > 0 ? body : key.getBytes(StandardCharsets.UTF_8));
        SendCallback callback = new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                watch.ifPresent(watching -> watching.onResponse(result));
                outcome.accept(SendOutcome.of(result, key));
            }

            @Override
            public void onException(Throwable e) {
                outcome.accept(SendOutcome.ofFailure(e, key));
            }
        };
        try {
            if (options.async()) {
                producer.send(message, callback);
            } else {
                callback.onSuccess(producer.send(message));
            }
        } catch (Exception e) {
            outcome.accept(SendOutcome.ofSynchronous(e, key));
        }
    }

    void shutdown() {
        producers.forEach(DefaultMQProducer::shutdown);
    }
}
