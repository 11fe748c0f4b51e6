package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.ParsedOutput;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.Receptions;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.process.ManagedProcess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the client driver's paced producer on a topic of its own, and reads that topic back. */
final class PacedProducer implements AutoCloseable {
    static final String TOPIC = "failover";

    /** RocketMQ's default for {@code pollNameServerInterval}. */
    static final long REFRESH_INTERVAL_MS = 30_000;

    /** Two route refreshes. Sends that still fail then have overloaded the client, which may never recover at the same rate. */
    private static final long OVERLOAD_MS = 2 * REFRESH_INTERVAL_MS;

    private static final int BACK_OFF_S = 15;

    private final int ratePerS;

    private final ReplicaGroup group;
    private final ManagedProcess process;
    private final ParsedOutput<Send> sends;
    private final ParsedOutput<String> routes;
    private final Map<String, Long> firstReceivedMs = new LinkedHashMap<>();
    private int parsedLines;
    private long backedOffAtMs;

    PacedProducer(ReplicaGroup group, int ratePerS) {
        this.group = group;
        this.ratePerS = ratePerS;
        group.driver().createTopic(TOPIC, group.brokers());
        process = group.driver().start("paced", TOPIC, List.of("m", Integer.toString(ratePerS), TestCluster.GROUP));
        sends = new ParsedOutput<>(process::lines, Send::parse);
        routes = new ParsedOutput<>(process::lines, lines -> lines.stream()
                .filter(line -> line.startsWith("ROUTE "))
                .toList());
    }

    /** The completed sends, in the order of their completion. */
    List<Send> sends() {
        return sends.get();
    }

    /** Refreshes the route until it names this master, and sets the time until the next refresh. */
    void routeTo(Broker master, long nextRefreshMs) {
        Polling.until(
                "the route names the master " + master.address(),
                () -> refresh(nextRefreshMs),
                ("ROUTE " + master.address())::equals);
    }

    /** Refreshes the route once, and sets the time until the next refresh. */
    String refresh(long nextRefreshMs) {
        int before = routes.get().size();
        process.input(Long.toString(nextRefreshMs));
        return Polling.until("the producer refreshes its route", routes::get, all -> all.size() > before)
                .get(before);
    }

    /** Waits until so many seconds' worth of new sends have been acknowledged without a failure between them. */
    void awaitSteady(int seconds) {
        int earlier = sends().size();
        long sinceMs = System.currentTimeMillis();
        Polling.until("sends succeed for " + seconds + " s", () -> {
            backOffIfOverloaded(sinceMs);
            List<Send> all = sends();
            int streak = 0;
            for (Send send : all.subList(earlier, all.size())) {
                if (!send.isAcknowledged()) {
                    streak = 0;
                } else if (send.startMs() >= sinceMs) {
                    streak++;
                }
            }
            return streak >= seconds * ratePerS;
        });
    }

    private void backOffIfOverloaded(long failingSinceMs) {
        long nowMs = System.currentTimeMillis();
        if (nowMs - Math.max(failingSinceMs, backedOffAtMs) >= OVERLOAD_MS) {
            backedOffAtMs = nowMs;
            process.input("SKIP " + BACK_OFF_S * ratePerS);
        }
    }

    boolean hasBackedOffSince(long wallMs) {
        return backedOffAtMs >= wallMs;
    }

    /** Waits until the consumer has the last second's messages, which cover all queues. */
    Receptions awaitReceptions() {
        List<Send> all = sends();
        List<Send> last = List.copyOf(all.subList(Math.max(0, all.size() - ratePerS), all.size()));
        return Polling.until("the consumer has caught up", this::receptions, received -> received.hasAll(last));
    }

    /** Parses only the new lines, because each poll takes CPU time from the brokers. */
    private Receptions receptions() {
        List<String> lines = process.lines();
        Receptions.parse(lines.subList(parsedLines, lines.size()))
                .firstAtMs()
                .forEach((key, atMs) -> firstReceivedMs.merge(key, atMs, Math::min));
        parsedLines = lines.size();
        return new Receptions(firstReceivedMs);
    }

    /** Stops sending, and returns all messages of the topic. */
    List<Stored> finishAndRead() {
        process.endInput(30);
        try (ManagedProcess reader = group.driver().start("read", TOPIC, List.of("60000"))) {
            reader.awaitExit(60);
            return Stored.parse(reader.lines());
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
