package io.mqcontroller.it.driver.read;

import io.mqcontroller.it.driver.report.CommandReport;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.jspecify.annotations.NullMarked;

/**
 * {@code poll NAMESRV TOPIC GROUP}: repeats a push consumer's periodic requests. The input line {@code ROUTES n} queries the topic's route
 * n times, and {@code HEARTBEATS n} sends each replica n heartbeats. The response is {@code DONE}.
 */
@NullMarked
public final class PollCommand {
    private static final int TIMEOUT_MS = 30_000;

    private PollCommand() {}

    public static void run(String[] args) throws Exception {
        DefaultMQPushConsumer consumer =
                ConsumeCommand.start(() -> ConsumeCommand.consumer(new String[] {args[0], args[1], args[2], "30000"}));
        MQClientInstance client = MQClientManager.getInstance().getOrCreateMQClientInstance(consumer);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", 2);
            for (int left = Integer.parseInt(words[1]); left > 0; left--) {
                switch (words[0]) {
                    case "ROUTES" -> client.getMQClientAPIImpl().getTopicRouteInfoFromNameServer(args[1], TIMEOUT_MS);
                    case "HEARTBEATS" -> sendHeartbeats(client);
                    default -> throw new IllegalArgumentException("expected ROUTES or HEARTBEATS, not " + line);
                }
            }
            CommandReport.line("DONE");
        }
        consumer.shutdown();
    }

    /** The client skips them while its own timer sends some. */
    private static void sendHeartbeats(MQClientInstance client) throws InterruptedException {
        for (int waitedMs = 0; !client.sendHeartbeatToAllBrokerWithLock(); waitedMs++) {
            if (waitedMs == TIMEOUT_MS) {
                throw new IllegalStateException("the client sends no heartbeats");
            }
            Thread.sleep(1);
        }
    }
}
