package io.mqcontroller.benchmark.compare;

import io.mqcontroller.benchmark.compare.EventRounds.Turn;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.MasterFault;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.recovery.CpuUsage;
import io.mqcontroller.it.recovery.Disruption;
import io.mqcontroller.it.recovery.RecoveryMeter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one cluster's clients, measures its runs, and heals the group after each. Between its turns, the clients rest. */
final class Contender implements AutoCloseable {
    /** As in the brokers' logs. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private static final Duration AGE_OF_NEW_SUCCESSOR = Duration.ofSeconds(30);

    private final Column column;
    private final ReplicaGroup group;
    private final RecoveryMeter.Clients clients;
    private final EventCauses causes;
    private final PauseLog pauseLog;
    private final RoundOptions options;
    private final DisruptionTable table;

    /** The processes that have been master under load. */
    private final Set<ManagedProcess> warm = new HashSet<>();

    private @Nullable RecoveryMeter load;
    private @Nullable Load crowd;
    private @Nullable Broker large;
    private long restingSinceMs;

    Contender(
            Column column,
            ReplicaGroup group,
            RecoveryMeter.Clients clients,
            EventCauses causes,
            PauseLog pauseLog,
            RoundOptions options,
            DisruptionTable table) {
        this.column = column;
        this.group = group;
        this.clients = clients;
        this.causes = causes;
        this.pauseLog = pauseLog;
        this.options = options;
        this.table = table;
    }

    Column column() {
        return column;
    }

    ReplicaGroup group() {
        return group;
    }

    Duration cpuTime() {
        return group.cpuTime();
    }

    /** Creates the topic, and starts the crowd if it has clients. */
    void open(int crowdSize) throws IOException {
        restoreFor(ComparedEvent.PRODUCER_STARTS);
        group.onLoad(column.toString());
        load = new RecoveryMeter(group.driver(), column.toString(), group.brokers(), clients);
        crowd = crowdSize <= 0 ? null : Load.startCrowd(group.driver(), group.brokers(), crowdSize);
    }

    /** Makes each replica master under load, and then measures what the load costs. */
    void warmUpOnce() throws IOException, InterruptedException {
        if (warm.isEmpty()) {
            print("warming up " + column);
            int seconds = options.warmUpSeconds / group.brokers().size();
            serve(group.awaitHealthy(), seconds);
            for (Broker broker : coldReplicas()) {
                serve(broker, seconds);
            }
            ReplicaUsage.measure(group, "under load", (row, value) -> table.addFigure(column, row, value));
            rest();
        }
    }

    /** Starts the replicas that an earlier event has left stopped. */
    void restoreFor(ComparedEvent next) throws IOException {
        if (next == ComparedEvent.NEW_SUCCESSOR) {
            return;
        }
        if (next == ComparedEvent.LARGE_MASTER_KILLED) {
            large = group.allBut(group.awaitMaster()).stream()
                    .min(Comparator.comparing(Broker::isRunning))
                    .orElseThrow();
            large.process().kill();
        }
        long beganMs = System.currentTimeMillis();
        Map<Broker, Long> earlierBoots = new HashMap<>();
        for (Broker broker : group.brokers()) {
            if (!broker.isRunning()) {
                evict(List.of(broker));
                earlierBoots.put(broker, boots(broker));
                beganMs = System.currentTimeMillis();
                if (next == ComparedEvent.LARGE_MASTER_KILLED && broker.equals(large)) {
                    LargeMaster.start(broker);
                } else {
                    broker.start();
                }
            }
        }
        earlierBoots.forEach((broker, boots) -> Polling.until("the broker has started", () -> boots(broker) > boots));
        long startedMs = System.currentTimeMillis();
        group.awaitHealthy();
        if (earlierBoots.size() == 1 && next != ComparedEvent.LARGE_MASTER_KILLED) {
            long joinMs = System.currentTimeMillis() - startedMs;
            addSeconds("start of a replica", startedMs - beganMs);
            addSeconds("its join", joinMs);
            print("  " + column + " started a replica in " + (startedMs - beganMs) + " ms, which joined after another "
                    + joinMs + " ms");
        }
    }

    /** @param restingCpuTime of the other clusters so far */
    void take(Turn turn, Supplier<Duration> restingCpuTime) throws IOException, InterruptedException {
        if (turn.event().needsControllers() && group.controllers().isEmpty()) {
            return;
        }
        String run = column + " " + turn.event() + " #" + (turn.round() + 1);
        if (turn.event() == ComparedEvent.PRODUCER_STARTS) {
            measureStart(turn, run);
        } else {
            reportFailuresAtRest(run);
            Broker master = chooseMaster(turn.event());
            long beganNanos = System.nanoTime();
            Duration restedBefore = restingCpuTime.get();
            CpuUsage before = turn.event() == ComparedEvent.NEW_SUCCESSOR
                    ? serveUntilSlavesAreOfAge(master)
                    : serve(master, options.settleSeconds);
            long restingNanos =
                    Math.max(0, restingCpuTime.get().minus(restedBefore).toNanos());
            table.addFigure(
                    column,
                    "the resting clusters before an event, % of a core",
                    100.0 * (double) restingNanos / (double) (System.nanoTime() - beganNanos));
            measure(turn, run, before);
        }
        rest();
    }

    /** Stops the clients, and returns the acknowledged sends that the topic lacks. */
    List<Send> finishAndFindLost() {
        close();
        return load().finishAndFindLost();
    }

    int acknowledged() {
        return load().acknowledged().size();
    }

    /** In the first round the master is cold too. */
    private void measureStart(Turn turn, String run) {
        load().close();
        CpuUsage before = CpuUsage.awaitSettledCompilers(Duration.ofSeconds(options.settleSeconds));
        long startedMs = load().startAtFullRate();
        record(turn, run, before, startedMs, awaitRecovery(startedMs));
    }

    /**
     * Returns the master for an event, and leaves the slaves as the event needs them. A restarted replica becomes master, so that
     * it is the next victim and the successors stay warm.
     */
    private Broker chooseMaster(ComparedEvent event) throws IOException {
        if (event == ComparedEvent.NEW_SUCCESSOR) {
            // The controllers choose the successor, so both slaves must be new.
            List<Broker> slaves = group.allBut(group.awaitMaster());
            slaves.forEach(slave -> slave.process().kill());
            restoreFor(ComparedEvent.MASTER_KILLED);
        }
        Broker current = group.awaitHealthy();
        if (event == ComparedEvent.NEW_SUCCESSOR || !event.strikesMaster()) {
            return current;
        }
        List<Broker> cold = coldReplicas();
        Broker chosen = event == ComparedEvent.LARGE_MASTER_KILLED
                ? Objects.requireNonNull(large)
                : cold.isEmpty() ? current : cold.getLast();
        if (event.losesMachine()) {
            chosen = onRequiredHost(event, chosen);
        }
        for (Broker broker : cold) {
            if (!broker.equals(chosen)) {
                serve(broker, options.settleSeconds);
            }
        }
        if (event == ComparedEvent.LARGE_MASTER_KILLED && group instanceof ControllerModeGroup controlled) {
            makeMaster(chosen);
            LargeMaster.serveLog(controlled.cluster(), chosen);
        }
        return chosen;
    }

    /** Apache's controllers have no command that transfers their leadership, so the master moves. */
    private Broker onRequiredHost(ComparedEvent event, Broker preferred) {
        ControllerNode leader = group.controllers().orElseThrow().awaitLeader();
        List<Broker> suitable = group.brokers().stream()
                .filter(broker ->
                        broker.host().equals(leader.host()) == (event == ComparedEvent.MACHINE_LOST_WITH_LEADER))
                .toList();
        return suitable.contains(preferred) ? preferred : suitable.getFirst();
    }

    private List<Broker> coldReplicas() {
        return group.brokers().stream()
                .filter(broker -> !warm.contains(broker.process()))
                .toList();
    }

    /** Makes this replica master, and gives it the load until the compilers have settled or the time has passed. */
    private CpuUsage serve(Broker master, int limitSeconds) throws IOException {
        makeMaster(master);
        if (load().isRunning()) {
            load().routeTo(master, Client.DEFAULT_ROUTE_REFRESH_MS);
        }
        load().ensureSteady();
        warm.add(master.process());
        evict(group.brokers());
        return CpuUsage.awaitSettledCompilers(Duration.ofSeconds(limitSeconds));
    }

    /** A replica that has just joined may not be electable yet, so a rejected switchover is repeated. */
    private void makeMaster(Broker wanted) {
        Polling.until(wanted.process().name() + " is master", () -> {
            Broker current = group.awaitHealthy();
            if (!current.equals(wanted)) {
                group.switchOver(current, wanted);
            }
            return current.equals(wanted);
        });
    }

    private CpuUsage serveUntilSlavesAreOfAge(Broker master) throws IOException, InterruptedException {
        CpuUsage usage = serve(master, 0);
        Thread.sleep(AGE_OF_NEW_SUCCESSOR.minus(age(group.allBut(master).getFirst())));
        return usage;
    }

    private void measure(Turn turn, String run, CpuUsage before) throws IOException {
        ComparedEvent event = turn.event();
        Duration limit = Duration.ofSeconds(options.recoveryLimitSeconds);
        // A consumer of unmodified brokers can still be stalled from the switchover that prepared this event.
        load().awaitDelivery(limit);
        if (!load().isSteady()) {
            print("  sends are slow or fail before the event");
            table.remark(column, run + " had slow or failed sends before the event");
        }
        Broker master = group.awaitHealthy();
        Broker target = causes.targetOf(event, master);
        if (event == ComparedEvent.MASTER_KILLED || event == ComparedEvent.LARGE_MASTER_KILLED) {
            ReplicaUsage.memoryOfVictim(master, event.title, (row, value) -> table.addFigure(column, row, value));
        }
        long refreshDelayMs =
                EventRounds.refreshDelayMs(turn.round(), options.runs, ClientOptions.routeRefreshMs(clients));
        MasterFault fault = causes.faultOf(event, target);
        load().routeTo(master, refreshDelayMs);
        long struckMs = System.currentTimeMillis();
        fault.strike(target);
        // Polling the controllers now would lengthen the pause.
        load().awaitAcknowledgement(System.currentTimeMillis(), limit);
        causes.awaitReaction(event, target);
        Disruption seen = record(turn, run, before, struckMs, awaitRecovery(struckMs));
        print("  it began at " + TIME.format(Instant.ofEpochMilli(struckMs)) + " on "
                + target.process().name() + ", " + refreshDelayMs + " ms before a route refresh");
        addSeconds(event.title + ": the consumer's pause", load().deliveryPauseMsSince(struckMs));
        causes.heal(event, target, fault);
        if (group.brokers().stream().allMatch(Broker::isRunning)) {
            group.awaitHealthy();
        }
        if (event.strikesMaster()) {
            explain(turn, target, struckMs, seen);
        }
    }

    private Disruption record(Turn turn, String run, CpuUsage before, long eventMs, boolean recovered) {
        Disruption seen = disruptionSince(eventMs, recovered);
        DisruptionTable.Run result = new DisruptionTable.Run(column, turn.event(), turn.round(), before, seen);
        table.add(result);
        print(run + ": " + result + (seen.failures().isEmpty() ? "" : "; failures " + seen.failures()));
        if (!recovered) {
            load().close();
        }
        return seen;
    }

    private void explain(Turn turn, Broker former, long struckMs, Disruption seen) throws IOException {
        Broker successor = group.awaitMaster();
        if (successor.equals(former)) {
            return;
        }
        long beginMs = load().pauseBeginMs(struckMs, seen);
        List<PauseLog.Line> lines = pauseLog.read(turn, former, struckMs, beginMs + seen.pauseMs());
        Map<PauseStep, Long> steps =
                PauseStep.split(lines, successor.process().name(), beginMs, beginMs + seen.pauseMs());
        steps.forEach((step, ms) -> table.addStep(column, turn.event(), step, ms));
        long ageMs = age(successor).toMillis() - (System.currentTimeMillis() - struckMs);
        addSeconds(turn.event().title + ": the successor's age", ageMs);
        print("  steps in ms " + steps + "; " + successor.process().name() + " took over, " + ageMs / 1_000
                + " s after its start" + (warm.add(successor.process()) ? ", for the first time" : ""));
        group.reportedPauseMs().ifPresent(ms -> addSeconds(turn.event().title + ": the pause in mqctl events", ms));
    }

    private boolean awaitRecovery(long struckMs) {
        Duration limit = Duration.ofSeconds(options.recoveryLimitSeconds);
        boolean recovered = load().awaitRecovery(struckMs, limit);
        if (crowd == null) {
            return recovered;
        }
        crowd.instruct("refresh", "READY"::equals);
        return recovered && load().awaitRecovery(struckMs, limit);
    }

    private Disruption disruptionSince(long wallMs, boolean recovered) {
        return load().disruptionSince(wallMs, recovered, crowd == null ? List.of() : crowd.sends());
    }

    private void rest() {
        load().rest();
        restingSinceMs = System.currentTimeMillis();
    }

    private void reportFailuresAtRest(String run) {
        Map<String, Long> failures = disruptionSince(restingSinceMs, true).failures();
        if (!failures.isEmpty()) {
            print("  failures while the group healed or rested " + failures);
            table.remark(column, "before " + run + ", sends failed while the group healed or rested: " + failures);
        }
    }

    private static Duration age(Broker broker) {
        return Duration.between(broker.process().handle().info().startInstant().orElseThrow(), Instant.now());
    }

    private static long boots(Broker broker) {
        return broker.process().lines().stream()
                .filter(line -> line.contains("boot success"))
                .count();
    }

    private void addSeconds(String row, long ms) {
        table.addFigure(column, row + ", s", (double) ms / 1_000);
    }

    private void evict(List<Broker> brokers) throws IOException {
        if (column.size() != ComparedSize.NEW) {
            for (Broker broker : brokers) {
                PageCache.evict(broker);
            }
        }
    }

    private RecoveryMeter load() {
        return Objects.requireNonNull(load, "the topic has not been created");
    }

    static void print(String text) {
        System.out.println(TIME.format(Instant.now()) + " " + text);
    }

    /** Kills the clients. The cluster continues. */
    @Override
    public void close() {
        if (load != null) {
            load.close();
        }
        if (crowd != null) {
            crowd.close();
        }
    }
}
