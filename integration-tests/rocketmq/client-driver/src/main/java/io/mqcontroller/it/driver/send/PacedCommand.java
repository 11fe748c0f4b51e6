package io.mqcontroller.it.driver.send;

import io.mqcontroller.it.driver.read.ConsumeCommand;
import io.mqcontroller.it.driver.report.CommandReport;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/**
 * {@code paced NAMESRV TOPIC KEY_PREFIX RATE_PER_S BROKER_GROUP}: starts synchronous sends at a fixed rate, however long earlier ones
 * take, with RocketMQ's default timeout and retries. A push consumer shares the producer's routes.
 *
 * <p>Routes are refreshed at the default interval, but the caller sets the phase. A line of the input causes a refresh, and gives the
 * milliseconds until the next one. The response is {@code ROUTE master}. The line {@code SKIP n} omits the next n sends.
 */
public final class PacedCommand {
    private static final String SKIP = "SKIP ";

    private PacedCommand() {}

    public static void run(String[] args) throws Exception {
        DefaultMQProducer producer = ProduceCommand.ordinaryProducer(args[0], args[2]);
        long refreshIntervalMs = producer.getPollNameServerInterval();
        producer.setPollNameServerInterval(Integer.MAX_VALUE);
        producer.start();
        DefaultMQPushConsumer consumer = ConsumeCommand.start(() -> {
            DefaultMQPushConsumer made =
                    ConsumeCommand.consumer(new String[] {args[0], args[1], args[2] + "-consumer"});
            made.setInstanceName(producer.getInstanceName());
            return made;
        });
        ProduceCommand sender = new ProduceCommand(args, producer);
        // The send timeout bounds the number of threads.
        ExecutorService sends = Executors.newCachedThreadPool();
        ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
        AtomicLong number = new AtomicLong();
        AtomicLong toSkip = new AtomicLong();
        Future<?> pace = timers.scheduleAtFixedRate(
                () -> {
                    if (toSkip.getAndDecrement() <= 0) {
                        sends.execute(() -> sender.sendOne(args[2] + "-" + number.getAndIncrement()));
                    }
                },
                0,
                1_000_000 / Long.parseLong(args[3]),
                TimeUnit.MICROSECONDS);

        MQClientInstance client = MQClientManager.getInstance().getOrCreateMQClientInstance(producer);
        Runnable refresh = () -> refreshRoutes(client);
        Future<?> refreshes = timers.scheduleAtFixedRate(refresh, 0, refreshIntervalMs, TimeUnit.MILLISECONDS);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.startsWith(SKIP)) {
                toSkip.set(Long.parseLong(line.substring(SKIP.length())));
                continue;
            }
            refreshes.cancel(false);
            refresh.run();
            refreshes =
                    timers.scheduleAtFixedRate(refresh, Long.parseLong(line), refreshIntervalMs, TimeUnit.MILLISECONDS);
            CommandReport.line("ROUTE " + client.findBrokerAddressInPublish(args[4]));
        }

        pace.cancel(false);
        timers.shutdown();
        sends.shutdown();
        sends.awaitTermination(30, TimeUnit.SECONDS);
        consumer.shutdown();
        producer.shutdown();
    }

    private static void refreshRoutes(MQClientInstance client) {
        try {
            client.updateTopicRouteInfoFromNameServer();
        } catch (IllegalStateException nameServerIsSilent) {
            // RocketMQ's own timer continues too.
            CommandReport.line("RETRY " + nameServerIsSilent);
        }
    }
}
