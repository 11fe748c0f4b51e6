package io.mqcontroller.it.application;

import io.mqcontroller.it.client.ParsedOutput;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.delivery.ConsumerKind;
import io.mqcontroller.it.delivery.Delivery;
import io.mqcontroller.it.delivery.DeliveryChecker;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.delivery.Receipt;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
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
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Controls the process of the reference application, and collects its history. */
public final class ReferenceApplication implements AutoCloseable {
    /** The JVM options for half of the usual rates. At the full ones, a secured cluster can saturate two cores without any fault. */
    public static final List<String> HALF_RATE = List.of("-Dit.slowdown=2");

    /** The JVM options for the client settings of docs/applications.md. */
    public static final List<String> RECOMMENDED_SETTINGS =
            List.of("-Dit.recommendedSettings=true", "-Dcom.rocketmq.remoting.client.connect.timeout=500");

    private static final int QUEUES = 4;
    /** Covers a pop's invisible time of 60 s, followed by a retry or a route refresh. */
    private static final long TIMEOUT_S = 120;

    private final ManagedProcess process;
    private final ParsedOutput<Send> sends;
    private final ParsedOutput<Delivery> deliveries;
    private final Set<MessageKind> kinds = EnumSet.complementOf(EnumSet.of(MessageKind.REQUEST));

    /** @param process the client driver's command {@code application}, wherever it runs */
    public ReferenceApplication(ManagedProcess process) {
        this.process = process;
        sends = new ParsedOutput<>(process::lines, Send::parse);
        deliveries = new ParsedOutput<>(process::lines, Delivery::parse);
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

    public List<Send> sends() {
        return sends.get();
    }

    public List<Delivery> deliveries() {
        return deliveries.get();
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
        Map<ConsumerKind, Set<String>> queues = deliveries.get().stream()
                .filter(delivery -> fresh.contains(delivery.key()))
                .collect(Collectors.groupingBy(
                        Delivery::consumer, Collectors.mapping(Delivery::queue, Collectors.toSet())));
        return Stream.of(ConsumerKind.values())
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
                () -> deliveries.get().stream()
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
                    () -> deliveries.get().stream()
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

    /** Returns when every send has its outcome. The consumers continue. */
    public void stopSending() {
        instruct("stop-sending");
    }

    /** Stops sending, and fails unless every acknowledged message reaches each of its consumer groups. */
    public void awaitAllDelivered() {
        stopSending();
        await(
                "every acknowledged message is delivered",
                () -> outstanding().stream().limit(20).toList(),
                List::isEmpty);
    }

    private List<Receipt> outstanding() {
        return checker().outstanding();
    }

    /** Returns the checker of the history so far, without reading the topics again. */
    public DeliveryChecker checker() {
        return new DeliveryChecker(sends(), deliveries.get(), key -> true);
    }

    /** Stops sending, waits for outstanding deliveries, and returns the checker of the history. A loss is left to the checker. */
    public DeliveryChecker finish() {
        stopSending();
        try {
            // Not scaled by the machine's speed: RocketMQ's timers decide, and a known loss uses all of this time.
            poll(Duration.ofSeconds(TIMEOUT_S * 3 / 2), () -> outstanding().size(), count -> count == 0);
        } catch (ConditionTimeoutException e) {
            System.out.println(process.name() + " gives up on " + outstanding().size() + " deliveries");
        }
        return new DeliveryChecker(sends(), deliveries.get(), readStoredKeys()::contains);
    }

    /** The running consumers may have received a message before it was lost, so a new one reads all queues. */
    private Set<String> readStoredKeys() {
        return readTopics().stream().flatMap(List::stream).map(Stored::key).collect(Collectors.toSet());
    }

    /** Reads each of the two topics from its first to its last message. */
    public List<List<Stored>> readTopics() {
        return List.of(Stored.parse(instruct("read")), Stored.parse(instruct("read-ordered")));
    }

    /** Returns the lines that the application printed until it had carried out the instruction. */
    private List<String> instruct(String instruction) {
        int before = process.lines().size();
        process.input(instruction);
        await(instruction + " is done", () -> linesFrom(before).contains("DONE " + instruction), done -> done);
        return linesFrom(before);
    }

    private List<String> linesFrom(int first) {
        List<String> lines = process.lines();
        return lines.subList(first, lines.size());
    }

    private <T> void await(String what, Supplier<T> value, Predicate<T> condition) {
        try {
            poll(Patience.of(TIMEOUT_S), value, condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "timed out waiting until " + what + "; found " + value.get() + "\n" + process.tail(30), e);
        }
    }

    private <T> void poll(Duration timeout, Supplier<T> value, Predicate<T> condition) {
        Awaitility.await()
                .atMost(timeout)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(250))
                .until(() -> {
                    if (!process.isRunning()) {
                        throw new IllegalStateException("the application has exited:\n" + process.tail(30));
                    }
                    return condition.test(value.get());
                });
    }

    /** Closes its input, because killing {@code kubectl exec} would leave it running in its Pod. */
    @Override
    public void close() {
        try (process) {
            if (process.isRunning()) {
                process.endInput(60);
            }
        }
    }
}
