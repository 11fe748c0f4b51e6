package io.mqcontroller.quickstart;

import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.check.Violation;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Product;
import java.util.List;

/**
 * Three controllers, a name server and real brokers on this machine; a real producer sends all the time while the master
 * is killed, and, where the brokers have the agent, while the next one is frozen. Shows who was master, when it was noticed,
 * who was elected, when messages were taken again, and that none is lost. Exit code 0 if all went well.
 *
 * <p>There are two unmodified brokers, or three with the agent and default settings.
 */
public final class QuickStart {
    private static final String TOPIC = "quickstart";
    private static final String EXAMPLES_TOPIC = "orders";

    private static final int RATE_PER_S = 100;

    private final Timeline timeline = new Timeline();
    private final boolean keep;
    private final boolean agents;

    private QuickStart(boolean keep, boolean agents) {
        this.keep = keep;
        this.agents = agents;
    }

    public static void main(String[] arguments) throws InterruptedException {
        List<String> options = List.of(arguments);
        boolean allWell = new QuickStart(options.contains("--keep"), options.contains("--agent")).run();
        System.exit(allWell ? 0 : 1);
    }

    private boolean run() throws InterruptedException {
        timeline.say(
                "starting 3 controllers, a name server and %d Apache RocketMQ %s brokers %s",
                agents ? 3 : 2, Checkout.NEWEST_RELEASE, agents ? "with the agent and default settings" : "(all-ack)");
        try (TestCluster cluster = settings().start()) {
            showGroup(cluster, cluster.awaitAllInSync());
            boolean allWell = failOverUnderLoad(cluster);
            if (keep) {
                TestTopic.create(cluster, EXAMPLES_TOPIC);
                showWhereToLook(cluster);
                showExamples(cluster);
                // Ended by Ctrl-C: then processes and files go too.
                Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
                Thread.currentThread().join();
            }
            timeline.say("stopping everything");
            return allWell;
        }
    }

    private TestCluster.Builder settings() {
        TestCluster.Builder builder = TestCluster.of("quickstart").emptyStores().kind(ControllerKind.OURS);
        return agents
                ? builder.defaults()
                : builder.brokerKey("allAckInSyncStateSet", "true").brokerKey("haMaxTimeSlaveNotCatchup", "4000");
    }

    private boolean failOverUnderLoad(TestCluster cluster) {
        TestTopic topic = TestTopic.create(cluster, TOPIC);
        try (Load producer = Load.start(topic, Client.producer(RATE_PER_S));
                Load consumer = Load.start(
                        topic, Client.consumer("readers", ConsumerKind.PUSH, Client.DEFAULT_ROUTE_REFRESH_MS))) {
            cluster.await(
                    "messages flow",
                    60,
                    () -> producer.acknowledged() > 3 * RATE_PER_S
                            && !consumer.history().receivedAtMs().isEmpty());
            timeline.say(
                    "a producer with RocketMQ's default settings sends up to %d messages a second; %d acknowledged so far",
                    RATE_PER_S, producer.acknowledged());
            failOver(cluster, producer, consumer, Fault.KILLED, "kill -9 of the master");
            if (agents) {
                // Without an agent it would take the heartbeat's ten seconds, unknown to the old master.
                failOver(cluster, producer, consumer, Fault.FROZEN, "SIGSTOP of the master");
            }
            return nothingIsLost(producer);
        }
    }

    private void failOver(TestCluster cluster, Load producer, Load consumer, Fault fault, String what) {
        Failover failover = new Failover(cluster, fault);
        timeline.say(
                "%s: broker %d, %s, pid %d",
                what,
                failover.before().master().orElseThrow(),
                failover.oldMaster().address(),
                failover.oldMaster().process().pid());
        failover.strike(() -> {});
        GroupView elected = failover.awaitElection(60);
        timeline.after(failover.noticedMs(), "the controllers have noticed");
        timeline.after(
                failover.electedMs(),
                "broker %d is master, masterEpoch %d",
                elected.master().orElseThrow(),
                elected.masterEpoch());
        if (!agents) {
            timeline.line(
                    "        the clients wait for their next route refresh, up to 30 s; --agent avoids this wait");
        } else if (fault == Fault.FROZEN) {
            timeline.line(
                    "        a hung process keeps its connections, so the clients wait for their next route refresh, up to 30 s;");
            timeline.line("        under a supervisor, killFrozenBroker of conf/broker-safe.conf avoids this wait");
        }
        failover.awaitWritable(producer::sends, 90);
        timeline.after(failover.writableMs(), "the first message sent after the fault is acknowledged");

        String first = producer.history()
                .acknowledgedSince(failover.struckAtMs())
                .getFirst()
                .key();
        cluster.await(
                "the consumer continues",
                90,
                () -> consumer.history().receivedAtMs().containsKey(first));
        timeline.after(
                consumer.history().receivedAtMs().get(first) - failover.struckAtMs(),
                "a push consumer with default timers has received it");
        if (fault == Fault.KILLED) {
            failover.oldMaster().process().awaitExit(60);
        }
        GroupView healed = failover.heal(120);
        timeline.say(
                "the old master %s: slave and in the SyncStateSet after %d ms",
                fault == Fault.FROZEN ? "got SIGCONT" : "was restarted", failover.backInSetMs());
        showGroup(cluster, healed);
    }

    private boolean nothingIsLost(Load producer) {
        Checker checker = producer.finish();
        List<Violation> violations = checker.violations(Rule.STORAGE);
        long acknowledged = producer.acknowledged();
        long lost = checker.lost().size();
        long failed = producer.sends().size() - acknowledged;
        timeline.say(
                "%d messages acknowledged, %d failed during the failover, all read back: %d of %d lost",
                acknowledged, failed, lost, acknowledged);
        violations.stream().limit(10).forEach(violation -> timeline.line("  %s", violation));
        return violations.isEmpty();
    }

    private void showGroup(TestCluster cluster, GroupView view) {
        timeline.say(
                "group %s: master is broker %d, masterEpoch %d, SyncStateSet %s; the leader is controller %s",
                TestCluster.GROUP,
                view.master().orElseThrow(),
                view.masterEpoch(),
                view.inSync(),
                cluster.controllers().leader().map(ControllerNode::id).orElse("?"));
    }

    private void showWhereToLook(TestCluster cluster) {
        ControllerNode node = cluster.controllers()
                .leader()
                .orElse(cluster.controllers().nodes().get(0));
        String admin = "ROCKETMQ_HOME=" + cluster.folder() + " java -cp '" + Checkout.rocketMq(Checkout.NEWEST_RELEASE)
                + "' org.apache.rocketmq.tools.command.MQAdminStartup";
        timeline.line("");
        timeline.line("Everything runs until Ctrl-C. Files and logs: %s", cluster.folder());
        cluster.brokers()
                .forEach(broker -> timeline.line(
                        "  broker %s: %s, pid %d",
                        broker.id().orElse(0),
                        broker.address(),
                        broker.process().pid()));
        cluster.controllers()
                .nodes()
                .forEach(controller -> timeline.line(
                        "  controller %s: %s, pid %d, http://127.0.0.1:%d/metrics",
                        controller.id(),
                        controller.address(),
                        controller.process().pid(),
                        controller.httpPort()));
        timeline.line("Explore the cluster:");
        timeline.line("  in a browser: http://127.0.0.1:%d/", node.httpPort());
        String mqctl = Product.underTest().mqctl() + " --endpoints " + node.address();
        timeline.line("  %s status", mqctl);
        timeline.line("  %s group describe %s", mqctl, TestCluster.GROUP);
        timeline.line("  %s events --inputs", mqctl);
        timeline.line("  curl 'http://127.0.0.1:%d/readyz?verbose'", node.httpPort());
        timeline.line(
                "  %s getControllerMetaData -n %s -a %s",
                admin, cluster.nameServer().address(), node.address());
        timeline.line(
                "  %s getSyncStateSet -n %s -a %s -b %s",
                admin, cluster.nameServer().address(), node.address(), TestCluster.GROUP);
    }

    private void showExamples(TestCluster cluster) {
        timeline.line("Run an application (docs/applications.md):");
        for (String example : List.of("java", "spring-boot")) {
            timeline.line(
                    "  NAMESRV_ADDR=%s %s/examples/run %s", cluster.nameServer().address(), Checkout.root(), example);
        }
    }
}
