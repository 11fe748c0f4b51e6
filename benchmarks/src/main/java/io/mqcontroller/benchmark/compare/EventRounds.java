package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.CableFault;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.MasterFault;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.recovery.CpuUsage;
import io.mqcontroller.it.recovery.Disruption;
import io.mqcontroller.it.recovery.RecoveryMeter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Causes the events on one group, round by round, and heals the group after each. */
final class EventRounds {
    /** As in the brokers' logs. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private final Column column;
    private final ReplicaGroup group;
    private final RecoveryMeter load;
    private final @Nullable Load crowd;
    private final @Nullable Network network;
    private final DisruptionTable table;
    private final RoundOptions options;

    /** The processes that have been master. */
    private final Set<ManagedProcess> promoted = new HashSet<>();

    private int slaveFaults;

    /** @param network needed only for a partition or a lost machine */
    EventRounds(
            Column column,
            ReplicaGroup group,
            RecoveryMeter load,
            @Nullable Load crowd,
            @Nullable Network network,
            RoundOptions options,
            DisruptionTable table) {
        this.column = column;
        this.crowd = crowd;
        this.group = group;
        this.load = load;
        this.options = options;
        this.network = network;
        this.table = table;
    }

    /**
     * Returns the time from a fault to the producer's next route refresh. The rounds cover the interval evenly, from its middle
     * outwards, so that a run that ends early is not biased either.
     */
    static long refreshDelayMs(int round, int rounds) {
        int slot = rounds / 2 + (round % 2 == 0 ? round / 2 : -(round + 1) / 2);
        return Client.DEFAULT_ROUTE_REFRESH_MS * (2L * slot + 1) / (2L * rounds);
    }

    /** @param endNanos no event begins later */
    void run(Set<ComparedEvent> events, long endNanos) throws IOException {
        int settleSeconds = options.warmUpSeconds;
        for (int round = 0; round < options.runs; round++) {
            for (ComparedEvent event : events) {
                if (System.nanoTime() - endNanos > 0) {
                    return;
                }
                if (event.needsControllers() && group.controllers().isEmpty()) {
                    continue;
                }
                if (event.losesMachine()) {
                    group.placeLeader(group.awaitHealthy(), event == ComparedEvent.MACHINE_LOST_WITH_LEADER);
                }
                String run = column + " " + event + " #" + (round + 1);
                if (event == ComparedEvent.PRODUCER_STARTS) {
                    measureStart(run);
                    continue;
                }
                measure(event, run, prepare(run, settleSeconds), refreshDelayMs(round, options.runs));
                settleSeconds = options.settleSeconds;
            }
        }
    }

    /** In the first round the master is cold too. */
    private void measureStart(String run) {
        load.close();
        group.awaitHealthy();
        CpuUsage before = CpuUsage.awaitSettledCompilers(Duration.ofSeconds(options.settleSeconds));
        long startedMs = load.startAtFullRate();
        boolean recovered = awaitRecovery(startedMs);
        DisruptionTable.Run result = new DisruptionTable.Run(
                column, ComparedEvent.PRODUCER_STARTS, before, disruptionSince(startedMs, recovered));
        table.add(result);
        print(
                System.currentTimeMillis(),
                run + ": " + result + "; failures " + result.disruption().failures());
        if (!recovered) {
            load.close();
        }
    }

    private CpuUsage prepare(String run, int settleSeconds) throws IOException {
        load.ensureSteady();
        if (options.secondPromotions) {
            promoteAll();
        }
        evict(group.brokers());
        CpuUsage before = CpuUsage.awaitSettledCompilers(Duration.ofSeconds(settleSeconds));
        if (!load.isSteady()) {
            print(System.currentTimeMillis(), "  sends are slow or fail before the event");
            table.remark(column, run + " had slow or failed sends before the event");
        }
        return before;
    }

    private void promoteAll() throws IOException {
        promoted.add(group.awaitHealthy().process());
        for (Broker broker : group.brokers()) {
            if (promoted.add(broker.process())) {
                group.switchOver(group.awaitHealthy(), broker);
                load.routeTo(group.awaitHealthy(), Client.DEFAULT_ROUTE_REFRESH_MS);
                load.ensureSteady();
            }
        }
    }

    private void measure(ComparedEvent event, String run, CpuUsage before, long refreshDelayMs) throws IOException {
        Broker master = group.awaitHealthy();
        Broker target = targetOf(event, master);
        load.routeTo(master, refreshDelayMs);
        try (PhaseWatch watch = new PhaseWatch(options.phases ? group::view : Optional::empty)) {
            long struckMs = System.currentTimeMillis();
            print(
                    struckMs,
                    "  " + event + " begins on " + target.process().name() + "; the route refresh follows in "
                            + refreshDelayMs + " ms");
            MasterFault fault = cause(event, target);
            boolean recovered = awaitRecovery(struckMs);
            DisruptionTable.Run result =
                    new DisruptionTable.Run(column, event, before, disruptionSince(struckMs, recovered));
            table.add(result);
            long deliveryPauseMs = load.deliveryPauseMsSince(struckMs);
            addSeconds(event.title + ": the consumer's pause", deliveryPauseMs);
            Map<String, Long> phases = watch.phases(load.sends());
            phases.forEach((phase, ms) -> addSeconds(event.title + ": " + phase, ms));
            long endedMs = System.currentTimeMillis();
            print(endedMs, run + ": " + result + "; the consumer's pause " + deliveryPauseMs + " ms");
            print(
                    endedMs,
                    "  phases " + phases + ", failures " + result.disruption().failures());
            if (!recovered) {
                load.close();
            }
            heal(event, target, fault);
            if (event.strikesMaster()) {
                group.reportedPauseMs().ifPresent(ms -> {
                    addSeconds(event.title + ": the pause in mqctl events", ms);
                    print(System.currentTimeMillis(), "  mqctl events reports a pause of " + ms + " ms");
                });
            }
            Map<String, Long> failures = disruptionSince(endedMs, true).failures();
            if (recovered && !failures.isEmpty()) {
                print(System.currentTimeMillis(), "  failures while the group healed " + failures);
                table.remark(column, "after " + run + ", sends failed while the group healed: " + failures);
            }
        }
    }

    private boolean awaitRecovery(long struckMs) {
        Duration limit = Duration.ofSeconds(options.recoveryLimitSeconds);
        boolean recovered = load.awaitRecovery(struckMs, limit);
        if (crowd == null) {
            return recovered;
        }
        crowd.instruct("refresh", "READY"::equals);
        return recovered && load.awaitRecovery(struckMs, limit);
    }

    private Disruption disruptionSince(long wallMs, boolean recovered) {
        return load.disruptionSince(wallMs, recovered, crowd == null ? List.of() : crowd.sends());
    }

    /** A former master restarts, so that each promotion is the first of its process, as most real ones are. */
    private void heal(ComparedEvent event, Broker target, MasterFault fault) throws IOException {
        ManagedProcess struck = target.process();
        if (fault instanceof FaultWithLeader || event != ComparedEvent.SWITCHOVER && struck.isRunning()) {
            fault.heal(target);
        }
        if (struck.isRunning() && event.strikesMaster() && !options.secondPromotions) {
            struck.terminate(120);
            restart(target, "after a graceful stop");
        } else if (!target.isRunning()) {
            restart(target, fault == Fault.ENDED ? "after a graceful stop" : "after a kill");
        }
        group.awaitHealthy();
    }

    private void restart(Broker broker, String cause) throws IOException {
        evict(List.of(broker));
        long earlierBoots = boots(broker);
        long beganMs = System.currentTimeMillis();
        broker.start();
        Polling.until("the broker has started", () -> boots(broker) > earlierBoots);
        long startedMs = System.currentTimeMillis();
        group.awaitHealthy();
        long joinedMs = System.currentTimeMillis();
        addSeconds("start " + cause, startedMs - beganMs);
        addSeconds("join " + cause, joinedMs - startedMs);
        print(
                joinedMs,
                "  started in " + (startedMs - beganMs) + " ms, joined after another " + (joinedMs - startedMs)
                        + " ms");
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

    /** The slaves take turns, because a master is slower to readmit a slave that it has evicted repeatedly. */
    private Broker targetOf(ComparedEvent event, Broker master) {
        return event.strikesMaster() ? master : group.allBut(master).get(slaveFaults++ % 2);
    }

    /** Waits until the group has reacted to the event, and returns the fault that is to be healed. */
    private MasterFault cause(ComparedEvent event, Broker target) throws IOException {
        return switch (event) {
            case PRODUCER_STARTS -> throw new IllegalArgumentException("a start is no fault");
            case SLAVE_HANGS, MASTER_HANGS -> strike(Fault.FROZEN, target);
            case SLAVE_PARTITIONED, MASTER_PARTITIONED ->
                strike(partitionFrom(Objects.requireNonNull(network).allBut(target.host())), target);
            case MASTER_WITHOUT_CONTROLLERS ->
                strike(
                        partitionFrom(group.controllers().orElseThrow().nodes().stream()
                                .map(ControllerNode::host)
                                .toList()),
                        target);
            case MASTER_WITHOUT_SLAVES -> {
                MasterFault fault = partitionFrom(
                        group.allBut(target).stream().map(Broker::host).toList());
                // The settings decide whether the master continues alone, is replaced, or rejects writes.
                fault.strike(target);
                yield fault;
            }
            case MASTER_AND_LEADER_KILLED ->
                strike(new FaultWithLeader(event.title, group.controllers().orElseThrow(), Fault.KILLED), target);
            case MASTER_KILLED_LEADER_HANGS ->
                strike(new FaultWithLeader(event.title, group.controllers().orElseThrow(), Fault.FROZEN), target);
            case MACHINE_LOST, MACHINE_LOST_WITH_LEADER ->
                strike(new LostMachine(Objects.requireNonNull(network)), target);
            case SLAVE_KILLED, MASTER_KILLED -> strike(Fault.KILLED, target);
            case SWITCHOVER -> {
                List<Broker> all = group.brokers();
                group.switchOver(target, all.get((all.indexOf(target) + 1) % all.size()));
                yield Fault.ENDED;
            }
            case MASTER_STOPPED -> {
                strike(Fault.ENDED, target);
                target.process().awaitExit(60);
                yield Fault.ENDED;
            }
        };
    }

    private MasterFault partitionFrom(Collection<Host> hosts) {
        return new CableFault("partitioned", Objects.requireNonNull(network), broker -> hosts);
    }

    private MasterFault strike(MasterFault fault, Broker target) {
        fault.strike(target);
        group.awaitContinuesWithout(target);
        return fault;
    }

    private static void print(long wallMs, String text) {
        System.out.println(TIME.format(Instant.ofEpochMilli(wallMs)) + " " + text);
    }
}
