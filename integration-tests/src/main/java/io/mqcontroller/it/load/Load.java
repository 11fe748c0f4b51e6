package io.mqcontroller.it.load;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.check.Violation;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.GroupWatch;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Delivery;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs client processes while a scenario happens, and records what they see in one {@link History}. A client that exits before it is told
 * to fails the test.
 */
public class Load implements AutoCloseable {
    /** No multiple of the time between two sends, so that a fault after a wait falls anywhere between them. */
    public static final Duration POLL_INTERVAL = Duration.ofMillis(73);

    private static final int FLOWING_AFTER = 50;
    private static final long TIMEOUT_S = 60;
    private static final long INSTRUCTION_TIMEOUT_S = 120;

    /** Covers a pop's invisible time and a retry. It is not scaled by the machine's speed, because a known loss uses all of it. */
    private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(3);

    private static final int SHOWN_VIOLATIONS = 25;
    private static final AtomicInteger TOPICS = new AtomicInteger();

    private static final class Running {
        final ManagedProcess process;
        final boolean sends;
        int recordedLines;
        volatile boolean stopped;

        Running(ManagedProcess process, boolean sends) {
            this.process = process;
            this.sends = sends;
        }

        void stop() {
            stopped = true;
            process.endInput(60);
        }
    }

    private final String name;
    private final History history;
    private final List<Running> clients = new ArrayList<>();
    private @Nullable TestTopic topic;
    private @Nullable TestCluster cluster;
    private @Nullable GroupWatch watch;

    private Load(String name, List<ConsumerKind> consumers) {
        this.name = name;
        history = new History(consumers);
    }

    /** Follows a driver that has been started elsewhere, such as a gRPC client or one in a Pod. */
    public Load(String name, ManagedProcess process, List<ConsumerKind> consumers) {
        this(name, consumers);
        clients.add(new Running(process, true));
    }

    /** Starts the usual load: up to 100 sends a second, one after the other, each with a single attempt of 500 ms. */
    public static Load start(TestCluster cluster) {
        return start(cluster, Client.singleAttempt(100, 500));
    }

    /** Starts a producer on a new topic of all brokers, and returns when messages flow. Under a direct one, the masters are recorded too. */
    public static Load start(TestCluster cluster, Client producer) {
        TestTopic topic = TestTopic.create(cluster, "topic" + TOPICS.incrementAndGet());
        Load load;
        if (producer.isDirect()) {
            GroupView before = cluster.awaitGroup(
                    "the group has a master", TIMEOUT_S, view -> view.master().isPresent());
            load = start(
                    topic,
                    producer.to(cluster.brokers().stream().map(Broker::address).toList()));
            load.watch = new GroupWatch(cluster.controllers(), cluster.groupName(), before);
        } else {
            load = start(topic, producer);
        }
        load.cluster = cluster;
        try {
            load.await("messages flow", TIMEOUT_S, load::acknowledged, count -> count > FLOWING_AFTER);
            return load;
        } catch (AssertionError e) {
            load.close();
            String route = new AdminTool(
                            Checkout.NEWEST_RELEASE,
                            cluster.folder(),
                            cluster.nameServer().address())
                    .run("topicRoute", "-t", topic.name());
            throw new AssertionError("the name server's route: " + route + "\n" + e.getMessage(), e);
        }
    }

    /** Starts these clients on an existing topic, without waiting for them. */
    public static Load start(TestTopic topic, Client... clients) {
        Load load = new Load(
                topic.name(),
                Stream.of(clients)
                        .flatMap(client -> client.consumers().stream())
                        .toList());
        load.topic = topic;
        for (Client client : clients) {
            load.clients.add(new Running(topic.start(client), client.sends()));
        }
        return load;
    }

    /** Starts a consumer and a producer with RocketMQ's own retries, as applications have them, without waiting for them. */
    public static Load startWithConsumer(TestTopic topic, int rate) {
        return start(topic, Client.consumer("reader-of-" + topic.name()), Client.producer(rate, 1_000));
    }

    /** Starts a {@link Client#crowd} on a topic of its own, and returns when all its clients have their routes. */
    public static Load startCrowd(DriverLauncher driver, List<Broker> brokers, int clients) {
        driver.createTopic("crowd", brokers);
        Load crowd = start(new TestTopic(driver, "crowd"), Client.crowd(clients));
        crowd.awaitResponse(0, "READY"::equals, "the crowd has started");
        return crowd;
    }

    public TestTopic topic() {
        return Objects.requireNonNull(topic, "this load was started elsewhere, so its topic is unknown");
    }

    /** The process of the first client. */
    public ManagedProcess process() {
        return clients.getFirst().process;
    }

    /** Brings the history up to date, and returns it. */
    public synchronized History history() {
        for (Running client : clients) {
            if (!client.process.isRunning() && !client.stopped) {
                throw new IllegalStateException(client.process.name() + " has exited:\n" + client.process.tail(30));
            }
            List<String> lines = client.process.linesFrom(client.recordedLines);
            client.recordedLines += lines.size();
            history.addLines(lines);
        }
        return watch == null ? history : history.setMasters(watch.seen());
    }

    public List<Send> sends() {
        return history().sends();
    }

    /** The direct sends that this broker has stored, or that failed at it. */
    public List<Send> sends(Broker broker) {
        return history().at(broker.address()).sends();
    }

    public List<Delivery> deliveries() {
        return history().deliveries();
    }

    public int acknowledged() {
        return history().acknowledged().size();
    }

    /** Waits for this many more acknowledgements. */
    public void awaitMore(int count) {
        int enough = acknowledged() + count;
        await(count + " more messages are acknowledged", TIMEOUT_S, this::acknowledged, now -> now >= enough);
    }

    /** Waits for this many more acknowledgements of direct sends by this broker. */
    public void awaitMore(Broker broker, int count) {
        awaitAcknowledged(broker, 0, acknowledgedSince(broker, 0) + count);
    }

    /** Waits until this broker has acknowledged a direct send that began after this time. */
    public void awaitAcknowledgedBy(Broker broker, long sinceMs) {
        awaitAcknowledged(broker, sinceMs, 1);
    }

    private void awaitAcknowledged(Broker broker, long sinceMs, int count) {
        await(
                broker.address() + " has acknowledged " + count + " messages",
                TIMEOUT_S,
                () -> acknowledgedSince(broker, sinceMs),
                now -> now >= count);
    }

    /** Counts the direct sends that began after this time, and that this broker has acknowledged. */
    public int acknowledgedSince(Broker broker, long sinceMs) {
        return history().at(broker.address()).acknowledgedSince(sinceMs).size();
    }

    /** Gives the first client an instruction, and returns its lines from then on, once the response is among them. */
    public List<String> instruct(String instruction, Predicate<String> isResponse) {
        int before;
        synchronized (this) {
            history();
            before = clients.getFirst().recordedLines;
        }
        process().input(instruction);
        awaitResponse(before, isResponse, instruction + " is done");
        return process().linesFrom(before);
    }

    private void awaitResponse(int firstLine, Predicate<String> isResponse, String what) {
        await(
                what,
                INSTRUCTION_TIMEOUT_S,
                () -> process().linesFrom(firstLine).stream().anyMatch(isResponse),
                done -> done);
    }

    /** Returns when every send has its outcome. The consumers continue. */
    public void stopSending() {
        clients.stream().filter(client -> client.sends).forEach(Running::stop);
        stopWatching();
    }

    /** Stops all clients gracefully, so that consumers commit their offsets. */
    public void stop() {
        clients.forEach(Running::stop);
        stopWatching();
    }

    /** Returns the checker of the history so far, without reading the topic again. */
    public Checker checker() {
        if (cluster != null && watch != null) {
            history.setBrokers(
                    cluster.brokers().stream().collect(Collectors.toMap(Broker::address, Broker::id, (one, _) -> one)));
        }
        return new Checker(history());
    }

    /**
     * Stops sending, waits for outstanding deliveries, and returns the checker. The running consumers may have received a message before it
     * was lost, so a new one reads all queues.
     */
    public Checker finish() {
        stopSending();
        if (!history.consumers().isEmpty()) {
            try {
                poll(DELIVERY_TIMEOUT, () -> checker().outstanding().size(), count -> count == 0);
            } catch (ConditionTimeoutException e) {
                System.out.println(
                        name + " gives up on " + checker().outstanding().size() + " deliveries");
            }
        }
        history.setTopics(readTopics());

        return checker();
    }

    /** Reads each topic from its first to its last message. */
    public List<List<Stored>> readTopics() {
        return List.of(topic().read());
    }

    /** Calls {@link #finish}, and fails on any violation of {@link Rule#STORAGE}. */
    public void finishAndCheck() {
        finishAndCheck(Rule.STORAGE);
    }

    /** The same with other rules. */
    public Checker finishAndCheck(Rule... rules) {
        return finishAndCheck(List.of(rules));
    }

    private Checker finishAndCheck(List<Rule> rules) {
        Checker checker = finish();
        failOn(checker.violations(rules));
        System.out.printf(
                "CHECKED %s for %s: %d sends, %d acknowledged, %d lost%n",
                name, rules, sends().size(), acknowledged(), checker.lost().size());
        return checker;
    }

    /** Fails if the history so far breaks one of these rules. */
    public void check(List<Rule> rules) {
        failOn(checker().violations(rules));
    }

    /** Fails if one broker acknowledged anything after its successor as master had begun to. */
    public void checkHandover(Broker old, Broker successor) {
        failOn(checker().ofHandover(old.address(), successor.address()));
    }

    private void failOn(List<Violation> violations) {
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.size() + " violations, the first:\n"
                    + violations.stream()
                            .limit(SHOWN_VIOLATIONS)
                            .map(Violation::toString)
                            .collect(Collectors.joining("\n"))
                    + "\n" + describe());
        }
    }

    /** Reports what each broker acknowledged of direct sends, and for how long none did. */
    public void report(String title, String times) {
        boolean tookTurns = checker().violations(Rule.TWO_MASTERS).isEmpty();
        String silence = history.longestSilence(0)
                .map(longest -> longest.lengthMs() + " ms from "
                        + nameOf(longest.before().broker()) + " to "
                        + nameOf(longest.after().broker()))
                .orElse("ever");
        String counts = history.brokers().keySet().stream()
                .map(address -> nameOf(address) + " "
                        + history.at(address).acknowledged().size() + " of "
                        + history.at(address).sends().size())
                .sorted()
                .collect(Collectors.joining(" "));
        Report.line(title + ": " + times + "; nobody acknowledged for " + silence + "; acknowledged "
                + (tookTurns ? "one after the other" : "both at once") + ": " + counts);
    }

    private String nameOf(String address) {
        OptionalLong id = history.brokers().getOrDefault(address, OptionalLong.empty());
        return "broker " + (id.isPresent() ? Long.toString(id.getAsLong()) : address);
    }

    /** Waits for a value. A timeout shows the clients' last lines and the state of the cluster. */
    public <T> void await(String what, long withinSeconds, Supplier<T> value, Predicate<T> condition) {
        try {
            poll(Patience.of(withinSeconds), value, condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    name + ": timed out waiting until " + what + "; found " + value.get() + "\n" + describe(), e);
        }
    }

    private <T> void poll(Duration timeout, Supplier<T> value, Predicate<T> condition) {
        Awaitility.await()
                .atMost(timeout)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(pollInterval())
                .until(() -> {
                    // Fails at once if a client has exited.
                    history();
                    return condition.test(value.get());
                });
    }

    protected Duration pollInterval() {
        return POLL_INTERVAL;
    }

    private String describe() {
        return clients.stream()
                        .map(client -> "== " + client.process.name() + "\n" + client.process.tail(20) + "\n")
                        .collect(Collectors.joining())
                + (watch == null ? "" : "masters " + watch.seen() + "\n")
                + (cluster == null ? "" : cluster.describe());
    }

    private void stopWatching() {
        if (watch != null) {
            watch.close();
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** Kills the clients. The history remains. */
    @Override
    public void close() {
        for (Running client : clients) {
            client.stopped = true;
            client.process.close();
        }
        stopWatching();
    }
}
