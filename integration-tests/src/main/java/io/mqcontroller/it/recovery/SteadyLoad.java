package io.mqcontroller.it.recovery;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.NothingAcknowledgedIsLost;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application that never backs off, in a default JVM: a producer whose synchronous callers send 1 KB messages at a fixed rate,
 * and a push consumer with its own connections.
 */
public final class SteadyLoad implements AutoCloseable {
    /** RocketMQ's default for {@code pollNameServerInterval}. */
    public static final long REFRESH_INTERVAL_MS = 30_000;

    public static final int CALLERS = 200;

    /** No multiple of the time between two sends, so that events fall anywhere between them. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(73);

    private static final int FIRST_RATE = 10;

    /**
     * Describes the application.
     *
     * @param release of RocketMQ's client
     * @param settings properties of the producer and the consumer; a name with a dot is a system property
     */
    public record Clients(String release, int rate, int callers, Map<String, String> settings) {}

    private final DriverLauncher driver;
    private final String topic;
    private final Clients clients;
    private final List<Send> ofEarlierProcesses = new ArrayList<>();
    private LoadHistory history = new LoadHistory();
    private @Nullable ManagedProcess process;
    private int starts;
    private int parsedLines;

    /** Creates the topic. Sending begins with {@link #ensureSteady}. */
    public SteadyLoad(DriverLauncher driver, String topic, List<Broker> brokers, Clients clients) {
        this.driver = driver;
        this.topic = topic;
        this.clients = clients;
        driver.createTopic(topic, brokers);
    }

    /** Returns whether the application has an undisturbed second, now or within 15 s. */
    public boolean isSteady() {
        long nowMs = System.currentTimeMillis();
        return process != null && process.isRunning() && awaitSteady(nowMs - 1_000, 1, nowMs + 15_000);
    }

    /** Starts a new application unless the present one is steady, so that an overload does not carry over to the next event. */
    public void ensureSteady() {
        if (isSteady()) {
            return;
        }
        long nowMs = System.currentTimeMillis();
        start();
        // A cold client and a cold master would be overloaded before any event.
        for (int rate = FIRST_RATE; rate < clients.rate(); rate *= 2) {
            sendSteadilyAt(rate);
        }
        sendSteadilyAt(clients.rate());
        awaitDelivery(nowMs, System.currentTimeMillis() + REFRESH_INTERVAL_MS);
    }

    /** Starts a new application whose second send already has the full rate, and returns that time. */
    public long startAtFullRate() {
        start();
        process().input("RATE " + clients.rate());
        return System.currentTimeMillis();
    }

    private void start() {
        if (process != null) {
            process.kill();
            ofEarlierProcesses.addAll(sends());
        }
        history = new LoadHistory();
        parsedLines = 0;
        starts++;
        List<String> jvmOptions = new ArrayList<>();
        List<String> arguments = new ArrayList<>(List.of(
                "m" + starts, "rate=1", "callers=" + clients.callers(), "bytes=1024", "watch=" + TestCluster.GROUP));
        clients.settings().forEach((name, value) -> {
            if (name.contains(".")) {
                jvmOptions.add("-D" + name + "=" + value);
            } else {
                arguments.add(name + "=" + value);
            }
        });
        process = driver.start("send-" + topic + "-" + starts, clients.release(), jvmOptions, "send", topic, arguments);
        require("the first send ends", () -> !sends().isEmpty());
    }

    private void sendSteadilyAt(int rate) {
        process().input("RATE " + rate);
        long nowMs = System.currentTimeMillis();
        awaitSteady(nowMs, 2, nowMs + 15_000);
        if (sends().stream().noneMatch(Send::isAcknowledged)) {
            throw new IllegalStateException(
                    "no send is acknowledged:\n" + process().tail(10));
        }
    }

    /**
     * Refreshes the routes until they name this master, and sets the time until the next refresh. The clients use the name server on the
     * master's host if there is one, which is the worst case when that host is lost.
     */
    public void routeTo(Broker master, long nextRefreshMs) {
        process().input("PREFER " + master.host().address());
        require(
                "the route names the master " + master.address(),
                () -> refresh(nextRefreshMs).equals(master.address()));
    }

    private String refresh(long nextRefreshMs) {
        int before = history().routes().size();
        process().input("REFRESH " + nextRefreshMs);
        require("the clients refresh their routes", () -> history().routes().size() > before);
        return history.routes().get(before);
    }

    /**
     * Returns whether the sends recover within the limit, and also waits that long for the consumer. Call it when the group has reacted.
     * The old master or its companion may still forward then, so the clients' move to the new master belongs to the event.
     */
    public boolean awaitRecovery(long eventMs, Duration limit) {
        long nowMs = System.currentTimeMillis();
        // The steady seconds that prove a recovery come after it.
        long deadlineMs = Math.max(nowMs, eventMs + limit.toMillis()) + 5_000;
        if (!awaitSteady(nowMs, 3, deadlineMs)) {
            return false;
        }
        refresh(REFRESH_INTERVAL_MS);
        boolean recovered = awaitSteady(System.currentTimeMillis(), 1, deadlineMs + 2_000);
        awaitDelivery(eventMs, deadlineMs);
        return recovered;
    }

    /** @param others the sends of other clients, whose failures count too */
    public Disruption disruptionSince(long eventMs, boolean recovered, List<Send> others) {
        long nowMs = System.currentTimeMillis();
        return history().disruption(eventMs, nowMs, recovered, others);
    }

    public long deliveryPauseMsSince(long eventMs) {
        return history().deliveryPauseMs(eventMs, System.currentTimeMillis());
    }

    /** The completed sends of the current process, in the order of their completion. */
    public List<Send> sends() {
        return history().sends();
    }

    /** The acknowledged sends of all processes. */
    public List<Send> acknowledged() {
        return Stream.concat(ofEarlierProcesses.stream(), sends().stream())
                .filter(Send::isAcknowledged)
                .toList();
    }

    /** Stops sending, reads the whole topic, and returns the acknowledged sends that it lacks. */
    public List<Send> finishAndFindLost() {
        close();
        try (ManagedProcess reader =
                driver.start("read-" + topic, Checkout.NEWEST_RELEASE, List.of(), "read", topic, List.of("300000"))) {
            if (reader.awaitExit(310) != 0) {
                throw new IllegalStateException("cannot read the topic " + topic + ":\n" + reader.tail(20));
            }
            return NothingAcknowledgedIsLost.lost(acknowledged(), Stored.parse(reader.lines()));
        }
    }

    private boolean awaitSteady(long sinceMs, int seconds, long deadlineMs) {
        return poll(deadlineMs, () -> history().steadyMs(sinceMs) >= seconds * 1_000L);
    }

    private void awaitDelivery(long sinceMs, long deadlineMs) {
        long nowMs = System.currentTimeMillis();
        poll(deadlineMs, () -> history().isDelivered(sinceMs, nowMs));
    }

    private void require(String what, BooleanSupplier condition) {
        if (!poll(System.currentTimeMillis() + Patience.of(60).toMillis(), condition)) {
            throw new AssertionError("not in time: " + what + "\n" + process().tail(20));
        }
    }

    private boolean poll(long deadlineMs, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (!process().isRunning()) {
                throw new IllegalStateException(
                        "the sending client has exited:\n" + process().tail(20));
            }
            if (System.currentTimeMillis() > deadlineMs) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    private LoadHistory history() {
        List<String> lines = process == null ? List.of() : process.linesFrom(parsedLines);
        parsedLines += lines.size();
        history.add(lines);
        return history;
    }

    private ManagedProcess process() {
        return Objects.requireNonNull(process, "the load has not started");
    }

    /** Kills the application. {@link #ensureSteady} starts a new one. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
