package io.mqcontroller.it.application;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Delivery;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The load that sends every {@link MessageKind} to every kind of consumer, with the instructions and waits that only it has. */
public final class ReferenceApplication extends Load {
    /** The JVM options for half of the usual rates. At the full ones, a secured cluster can saturate two cores without any fault. */
    public static final List<String> HALF_RATE = List.of("-Dit.slowdown=2");

    /** The JVM options for the client settings of docs/applications.md. */
    public static final List<String> RECOMMENDED_SETTINGS =
            List.of("-Dit.recommendedSettings=true", "-Dcom.rocketmq.remoting.client.connect.timeout=500");

    private static final int QUEUES = 4;
    /** Covers a pop's invisible time of 60 s, followed by a retry or a route refresh. */
    private static final long TIMEOUT_S = 120;

    private final Set<MessageKind> kinds = EnumSet.complementOf(EnumSet.of(MessageKind.PLAIN, MessageKind.REQUEST));

    /** @param process the client driver's command {@code application}, wherever it runs */
    public ReferenceApplication(ManagedProcess process) {
        super(process.name(), process, ConsumerKind.OF_APPLICATION);
    }

    /** Starts the application on the cluster's group, without waiting for it. Its topics and consumer groups begin with the name. */
    public static ReferenceApplication start(TestCluster cluster, String name, List<String> jvmOptions) {
        return start(cluster, List.of(cluster.groupName()), name, jvmOptions);
    }

    /** Starts it on several broker groups that share the cluster's name server. */
    public static ReferenceApplication start(
            TestCluster cluster, Collection<String> brokerGroups, String name, List<String> jvmOptions) {
        return start(Host.LOCAL, cluster.folder(), cluster.nameServer().address(), brokerGroups, name, jvmOptions);
    }

    /** Starts it on any host, in this working directory. */
    public static ReferenceApplication start(
            Host host,
            Path folder,
            String nameServers,
            Collection<String> brokerGroups,
            String name,
            List<String> jvmOptions) {
        List<String> arguments = new ArrayList<>(List.of("application", nameServers, name));
        arguments.addAll(brokerGroups);
        List<String> options = new ArrayList<>(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        // A rebalancing consumer otherwise unlocks a queue 20 s after its last renewal, even during its handler.
        options.add("-Drocketmq.client.unlockDelayTimeMills=600000");
        options.addAll(jvmOptions);
        List<String> command = ApacheCommand.driver(
                Checkout.CLIENT_RELEASE,
                folder.resolve("home-" + name),
                String.join(" ", options),
                arguments.toArray(new String[0]));
        return new ReferenceApplication(
                ManagedProcess.start("application-" + name, folder, host.command(command), Map.of()));
    }

    /** Adds request-reply to the other kinds of message, and waits for the first replies. */
    public void startRequests() {
        if (Checkout.CLIENT_RELEASE.matches("5\\.3\\.[123]")) {
            // These releases fail each request as soon as its message is stored; see docs/applications.md.
            return;
        }
        instruct("start-requests");
        kinds.add(MessageKind.REQUEST);
        awaitAcknowledged(MessageKind.REQUEST, 2);
    }

    /** Waits until this many more messages of a kind are acknowledged. */
    public void awaitAcknowledged(MessageKind kind, int count) {
        long nowMs = System.currentTimeMillis();
        await(
                count + " more " + kind + " messages are acknowledged",
                () -> acknowledgedSince(nowMs)
                        .filter(key -> MessageKind.of(key) == kind)
                        .count(),
                acknowledged -> acknowledged >= count);
    }

    /** Waits until each consumer group has processed, from each queue, a message that is sent from now on. */
    public void awaitFlow() {
        long nowMs = System.currentTimeMillis();
        await("no consumer is stalled", () -> stalledSince(nowMs), List::isEmpty);
    }

    private List<ConsumerKind> stalledSince(long sinceMs) {
        Set<String> fresh = acknowledgedSince(sinceMs)
                .filter(key -> MessageKind.of(key).isImmediate())
                .collect(Collectors.toSet());
        Map<ConsumerKind, Set<String>> queues = deliveries().stream()
                .filter(delivery -> fresh.contains(delivery.key()))
                .collect(Collectors.groupingBy(
                        Delivery::consumer, Collectors.mapping(Delivery::queue, Collectors.toSet())));
        return ConsumerKind.OF_APPLICATION.stream()
                .filter(consumer -> queues.getOrDefault(consumer, Set.of()).size() < QUEUES)
                .toList();
    }

    private Stream<String> acknowledgedSince(long sinceMs) {
        return sends().stream()
                .filter(send -> send.isAcknowledged() && send.startMs() >= sinceMs)
                .map(Send::key);
    }

    /** Waits until the orderly consumers have divided their queues, and messages flow. */
    public void awaitBalanced() {
        long nowMs = System.currentTimeMillis();
        await(
                "both orderly consumers process messages",
                () -> deliveries().stream()
                        .filter(delivery -> delivery.consumer() == ConsumerKind.ORDERLY && delivery.startMs() >= nowMs)
                        .map(Delivery::instance)
                        .collect(Collectors.toSet()),
                instances -> instances.size() == 2);
        awaitFlow();
    }

    /** Waits until each consumer group has processed each of its kinds of message. */
    public void awaitEachKind() {
        for (MessageKind kind : kinds) {
            await(
                    kind + " messages are consumed",
                    () -> deliveries().stream()
                            .filter(delivery -> MessageKind.of(delivery.key()) == kind)
                            .map(Delivery::consumer)
                            .collect(Collectors.toSet()),
                    consumers -> consumers.containsAll(kind.consumers()));
        }
    }

    /** Runs an action while one orderly consumer holds a message of every queue. The other consumer joins before they are released. */
    public void whileOrderedQueuesAreHeld(Runnable action) {
        instruct("leave");
        awaitFlow();
        instruct("hold");
        awaitAcknowledged(MessageKind.ORDERED, 3 * QUEUES);
        action.run();
        instruct("join");
        awaitAcknowledged(MessageKind.ORDERED, 10 * QUEUES);
        instruct("release");
        awaitBalanced();
    }

    /** Runs an action without ordered messages and requests. RocketMQ's client fails those if they are in flight at a master's crash. */
    public void withRetriedSendsOnly(Runnable action) {
        instruct("pause-unretried");
        action.run();
        instruct("resume-unretried");
    }

    @Override
    public void stopSending() {
        instruct("stop-sending");
    }

    /** Stops sending, and fails unless every acknowledged message reaches each of its consumer groups. */
    public void awaitAllDelivered() {
        stopSending();
        await(
                "every acknowledged message is delivered",
                () -> checker().outstanding().stream().limit(20).toList(),
                List::isEmpty);
    }

    @Override
    public List<List<Stored>> readTopics() {
        return List.of(Stored.parse(instruct("read")), Stored.parse(instruct("read-ordered")));
    }

    private List<String> instruct(String instruction) {
        return instruct(instruction, ("DONE " + instruction)::equals);
    }

    private <T> void await(String what, Supplier<T> value, Predicate<T> condition) {
        await(what, TIMEOUT_S, value, condition);
    }

    /** Its conditions take long to evaluate. */
    @Override
    protected Duration pollInterval() {
        return Duration.ofMillis(250);
    }

    /** Closes its input, because killing {@code kubectl exec} would leave it running in its Pod. */
    @Override
    public void close() {
        try {
            if (process().isRunning()) {
                stop();
            }
        } finally {
            super.close();
        }
    }
}
