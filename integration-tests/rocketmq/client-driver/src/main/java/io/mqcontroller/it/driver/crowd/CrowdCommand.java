package io.mqcontroller.it.driver.crowd;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.report.CommandReport;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/**
 * {@code crowd NAMESRV TOPIC CLIENTS}: runs {@link CrowdClient}s on one thread, because RocketMQ's clients need twenty threads each. Half
 * of them are producers, which send to queue 0, and the others are consumers that wait at queue 1.
 *
 * <p>A line of the input makes all refresh their routes, one after the other. The response is {@code READY}, as after the start.
 */
public final class CrowdCommand {

    private static final long MS_BETWEEN_CLIENTS = 5;
    private static final long ROUTE_PERIOD_MS = 200;

    private CrowdCommand() {}

    public static void run(String[] args) throws Exception {
        DefaultMQAdminExt admin = new DefaultMQAdminExt(Credentials.hook());
        admin.setNamesrvAddr(args[0]);
        admin.start();
        AtomicReference<Map<Long, String>> route = new AtomicReference<>(Map.of());
        Runnable fetch = () -> fetchRoute(admin, args[1], route);
        fetch.run();
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(fetch, 0, ROUTE_PERIOD_MS, TimeUnit.MILLISECONDS);
        EventLoopGroup loop = new NioEventLoopGroup(1);
        List<CrowdClient> clients = new ArrayList<>();
        int count = Integer.parseInt(args[2]);
        for (int number = 0; number < count; number++) {
            CrowdClient client = new CrowdClient(number, args[1], route::get, loop.next());
            clients.add(client);
            client.start((double) number / count);
            Thread.sleep(MS_BETWEEN_CLIENTS);
        }
        CommandReport.line("READY");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (input.readLine() != null) {
            for (CrowdClient client : clients) {
                loop.execute(client::refreshRoute);
                Thread.sleep(MS_BETWEEN_CLIENTS);
            }
            CommandReport.line("READY");
        }
    }

    private static void fetchRoute(DefaultMQAdminExt admin, String topic, AtomicReference<Map<Long, String>> route) {
        try {
            route.set(Map.copyOf(
                    admin.examineTopicRouteInfo(topic).getBrokerDatas().get(0).getBrokerAddrs()));
        } catch (MQClientException | RemotingException | IllegalStateException e) {
            // A client keeps its route then.
            CommandReport.line("RETRY " + e.getClass().getSimpleName());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
