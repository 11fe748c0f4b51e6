package io.mqcontroller.it.recovery;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how a {@link Load} that never backs off recovers from events. It runs in a default JVM: a producer whose synchronous callers
 * send 1 KB messages at a fixed rate, and a push consumer with its own connections.
 */
public final class RecoveryMeter implements AutoCloseable {

    public static final int CALLERS = 200;

    private static final long TIMEOUT_S = 60;
    private static final String ROUTE = "ROUTE ";

    private static final int FIRST_RATE = 10;

    /**
     * Describes the application.
     *
     * @param release of RocketMQ's client
     * @param settings properties of the producer and the consumer; a name with a dot is a system property
     */
    public record Clients(String release, int rate, int callers, Map<String, String> settings) {}

    private final TestTopic topic;
    private final Clients clients;
    private final List<Send> ofEarlierProcesses = new ArrayList<>();
    private DisruptionTracker tracker = new DisruptionTracker(new History());
    private @Nullable Load load;
    private int starts;

    /** Creates the topic. Sending begins with {@link #ensureSteady}. */
    public RecoveryMeter(DriverLauncher driver, String topic, List<Broker> brokers, Clients clients) {
        this.topic = new TestTopic(driver, topic);
        this.clients = clients;
        driver.createTopic(topic, brokers);
    }

    /** Returns whether the application has an undisturbed second, now or within 15 s. */
    public boolean isSteady() {
        long nowMs = System.currentTimeMillis();
        return isRunning() && awaitSteady(nowMs - 1_000, 1, nowMs + 15_000);
    }

    public boolean isRunning() {
        return load != null && load.process().isRunning();
    }

    /** Lowers the rate to one send a second until {@link #ensureSteady}. The clients keep their connections and their compiled code. */
    public void rest() {
        if (isRunning()) {
            load().process().input("RATE 1");
        }
    }

    /** Starts a new application unless the present one is steady, so that an overload does not carry over to the next event. */
    public void ensureSteady() {
        if (isRunning()) {
            load().process().input("RATE " + clients.rate());
        }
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
        awaitDelivery(nowMs, System.currentTimeMillis() + Client.DEFAULT_ROUTE_REFRESH_MS);
    }

    /** Starts a new application whose second send already has the full rate, and returns that time. */
    public long startAtFullRate() {
        start();
        load().process().input("RATE " + clients.rate());
        return System.currentTimeMillis();
    }

    private void start() {
        close();
        ofEarlierProcesses.addAll(sends());
        Client client = Client.producer(1)
                .ofRelease(clients.release())
                .with("keys", "m" + ++starts)
                .with("callers", clients.callers())
                .with("bytes", 1_024)
                .with("watch", TestCluster.GROUP);
        List<String> jvmOptions = new ArrayList<>();
        for (Map.Entry<String, String> setting : clients.settings().entrySet()) {
            if (setting.getKey().contains(".")) {
                jvmOptions.add("-D" + setting.getKey() + "=" + setting.getValue());
            } else {
                client = client.with(setting.getKey(), setting.getValue());
            }
        }
        load = Load.start(topic, client.inJvm(jvmOptions));
        tracker = new DisruptionTracker(load.history());
        load.await("the first send ends", TIMEOUT_S, this::sends, sends -> !sends.isEmpty());
    }

    private void sendSteadilyAt(int rate) {
        load().process().input("RATE " + rate);
        long nowMs = System.currentTimeMillis();
        awaitSteady(nowMs, 2, nowMs + 15_000);
        if (sends().stream().noneMatch(Send::isAcknowledged)) {
            throw new IllegalStateException(
                    "no send is acknowledged:\n" + load().process().tail(10));
        }
    }

    /**
     * Refreshes the routes until they name this master, and sets the time until the next refresh. The clients use the name server on the
     * master's host if there is one, which is the worst case when that host is lost.
     */
    public void routeTo(Broker master, long nextRefreshMs) {
        load().process().input("PREFER " + master.host().address());
        load().await(
                        "the route names the master " + master.address(),
                        TIMEOUT_S,
                        () -> refresh(nextRefreshMs),
                        master.address()::equals);
    }

    private String refresh(long nextRefreshMs) {
        Predicate<String> isRoute = line -> line.startsWith(ROUTE);
        return load().instruct("REFRESH " + nextRefreshMs, isRoute).stream()
                .filter(isRoute)
                .findFirst()
                .orElseThrow()
                .substring(ROUTE.length());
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
        refresh(Client.DEFAULT_ROUTE_REFRESH_MS);
        boolean recovered = awaitSteady(System.currentTimeMillis(), 1, deadlineMs + 2_000);
        awaitDelivery(eventMs, deadlineMs);
        return recovered;
    }

    /** Waits, at most for the limit, until a send that began after this time is acknowledged. It only reads the clients' output. */
    public void awaitAcknowledgement(long sinceMs, Duration limit) {
        poll(sinceMs + limit.toMillis(), () -> tracker().isAcknowledgedSince(sinceMs));
    }

    /** Waits, at most for the limit, until the consumer has the messages of the last second. */
    public void awaitDelivery(Duration limit) {
        long nowMs = System.currentTimeMillis();
        awaitDelivery(nowMs - 1_000, nowMs + limit.toMillis());
    }

    /** The time of the last acknowledgement before the pause of this disruption. */
    public long pauseBeginMs(long eventMs, Disruption seen) {
        return tracker().beginOfGapMs(eventMs, seen.pauseMs());
    }

    /** @param others the sends of other clients, whose failures count too */
    public Disruption disruptionSince(long eventMs, boolean recovered, List<Send> others) {
        long nowMs = System.currentTimeMillis();
        return tracker().disruption(eventMs, nowMs, recovered, others);
    }

    public long deliveryPauseMsSince(long eventMs) {
        return tracker().deliveryPauseMs(eventMs, System.currentTimeMillis());
    }

    /** The completed sends of the current process, in the order of their completion. */
    public List<Send> sends() {
        return load == null ? List.of() : load.sends();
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
        return new Checker(new History().addSends(acknowledged()).setTopics(List.of(topic.readPatiently()))).lost();
    }

    private boolean awaitSteady(long sinceMs, int seconds, long deadlineMs) {
        return poll(deadlineMs, () -> tracker().steadyMs(sinceMs) >= seconds * 1_000L);
    }

    private void awaitDelivery(long sinceMs, long deadlineMs) {
        long nowMs = System.currentTimeMillis();
        poll(deadlineMs, () -> tracker().isDelivered(sinceMs, nowMs));
    }

    private boolean poll(long deadlineMs, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (System.currentTimeMillis() > deadlineMs) {
                return false;
            }
            LockSupport.parkNanos(Load.POLL_INTERVAL.toNanos());
        }
        return true;
    }

    private DisruptionTracker tracker() {
        if (load != null) {
            load.history();
        }
        return tracker.update();
    }

    private Load load() {
        return Objects.requireNonNull(load, "the load has not started");
    }

    /** Kills the application. {@link #ensureSteady} starts a new one. */
    @Override
    public void close() {
        if (load != null) {
            load.close();
        }
    }
}
