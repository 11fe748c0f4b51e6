package io.mqcontroller.it.driver.admin;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.report.CommandReport;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** {@code topic NAMESRV TOPIC QUEUES ADDRESS...}: makes the topic on each of the brokers, and waits until clients find it. */
public final class TopicCommand {
    private static final long ROUTE_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(45);

    private TopicCommand() {}

    public static void run(String[] args) throws Exception {
        DefaultMQAdminExt admin = new DefaultMQAdminExt(Credentials.adminHook(), 5_000);
        admin.setNamesrvAddr(args[0]);
        admin.setInstanceName("topic");
        admin.start();
        try {
            int queues = Integer.parseInt(args[2]);
            for (int i = 3; i < args.length; i++) {
                admin.createAndUpdateTopicConfig(args[i], new TopicConfig(args[1], queues, queues));
            }
            awaitRoute(admin, args[1]);
        } finally {
            admin.shutdown();
        }
        CommandReport.line("END " + (args.length - 3));
    }

    /**
     * A broker tells the name server of a new topic once; if that fails, again after half a minute. Of several name servers some may be
     * gone: the next try asks another one.
     */
    private static void awaitRoute(DefaultMQAdminExt admin, String topic) throws Exception {
        long deadline = System.nanoTime() + ROUTE_WITHIN_NANOS;
        while (true) {
            try {
                admin.examineTopicRouteInfo(topic);
                return;
            } catch (MQClientException | RemotingException | IllegalStateException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }
}
