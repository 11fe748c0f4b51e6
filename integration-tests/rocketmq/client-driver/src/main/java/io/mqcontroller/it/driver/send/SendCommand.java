package io.mqcontroller.it.driver.send;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.report.CommandReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.jspecify.annotations.NullMarked;

/**
 * {@code send NAMESRV TOPIC KEY_PREFIX [NAME=VALUE...]}: sends numbered messages with a default producer, changed by
 * {@link SendOptions}. A send that finds all callers busy is not made, and is reported as {@code BUSY time}.
 *
 * <p>The input line {@code RATE n} changes the rate. {@code REFRESH ms} and {@code PREFER host} go to {@link ClientWatch}.
 */
@NullMarked
public final class SendCommand {
    private final String topic;
    private final String keyPrefix;
    private final SendOptions options;
    private final byte[] body;
    private final List<DefaultMQProducer> producers = new ArrayList<>();
    private final Phaser inFlight = new Phaser(1);
    private final Optional<ClientWatch> watch;
    private volatile int rate;
    private volatile boolean running = true;

    private SendCommand(String[] args) {
        topic = args[1];
        keyPrefix = args[2];
        options = SendOptions.parse(List.of(args).subList(3, args.length));
        rate = options.rate();
        body = new byte[options.bytes()];
        new Random(1).nextBytes(body);
        for (int i = 0; i < options.connections(); i++) {
            String name = i == 0 ? keyPrefix : keyPrefix + "-" + i;
            DefaultMQProducer producer = new DefaultMQProducer("producer-" + name, Credentials.hook());
            producer.setNamesrvAddr(args[0]);
            producer.setInstanceName(name);
            options.applyTo(producer);
            producers.add(producer);
        }
        watch = options.watch().isEmpty() ? Optional.empty() : Optional.of(new ClientWatch(producers.get(0), options));
    }

    public static void run(String[] args) throws Exception {
        new SendCommand(args).run();
    }

    private void run() throws Exception {
        start();
        Thread sender = new Thread(options.callers() > 0 ? this::sendAtFixedRate : this::sendWithPauses, "sender");
        sender.start();
        CommandReport.line("READY");
        if (options.count() == 0) {
            followInput();
            running = false;
        }
        sender.join();
        inFlight.arriveAndAwaitAdvance();
        producers.forEach(DefaultMQProducer::shutdown);
    }

    private void start() throws Exception {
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

    private void followInput() throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            switch (words[0]) {
                case "RATE" -> rate = Integer.parseInt(words[1]);
                case "REFRESH" -> watch.orElseThrow().refresh(Long.parseLong(words[1]));
                case "PREFER" -> watch.orElseThrow().preferNameServer(words[1]);
                default -> throw new IllegalArgumentException("expected RATE, REFRESH or PREFER, not " + line);
            }
        }
    }

    private boolean continuesWith(int number) {
        return running && (options.count() == 0 || number < options.count());
    }

    private void sendWithPauses() {
        for (int number = 0; continuesWith(number); number++) {
            new Attempt(number).send();
            sleepUntil(System.nanoTime() + 1_000_000_000L / rate);
        }
    }

    private void sendAtFixedRate() {
        ExecutorService threads = Executors.newCachedThreadPool();
        Semaphore idleCallers = new Semaphore(options.callers());
        int number = 0;
        for (long dueNanos = System.nanoTime(); continuesWith(number); dueNanos += 1_000_000_000L / rate) {
            sleepUntil(dueNanos);
            if (idleCallers.tryAcquire()) {
                Attempt attempt = new Attempt(number++);
                threads.execute(() -> {
                    attempt.send();
                    idleCallers.release();
                });
            } else {
                CommandReport.line("BUSY " + System.currentTimeMillis());
            }
        }
        threads.shutdown();
    }

    private static void sleepUntil(long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
    }

    private final class Attempt implements SendCallback {
        private final long startMs = System.currentTimeMillis();
        private final DefaultMQProducer producer;
        private final String key;

        Attempt(int number) {
            producer = producers.get(number % producers.size());
            key = keyPrefix + "-" + number;
            inFlight.register();
        }

        void send() {
            Message message =
                    new Message(topic, "", key, body.length > 0 ? body : key.getBytes(StandardCharsets.UTF_8));
            try {
                if (options.async()) {
                    producer.send(message, this);
                } else {
                    onSuccess(producer.send(message));
                }
            } catch (Exception e) {
                end(SendOutcome.ofSynchronous(e, key));
            }
        }

        @Override
        public void onSuccess(SendResult result) {
            watch.ifPresent(watching -> watching.onResponse(result));
            end(SendOutcome.of(result, key));
        }

        @Override
        public void onException(Throwable e) {
            end(SendOutcome.ofFailure(e, key));
        }

        private void end(String outcome) {
            CommandReport.line("SEND " + startMs + " " + System.currentTimeMillis() + " " + outcome);
            inFlight.arriveAndDeregister();
        }
    }
}
