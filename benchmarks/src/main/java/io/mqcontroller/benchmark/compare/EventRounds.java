package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.ClientCrowd;
import io.mqcontroller.it.fault.CableFault;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.MasterFault;
import io.mqcontroller.it.fault.Network;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Causes the events on one group, round by round, and heals the group after each. */
final class EventRounds {
    /** As in the brokers' logs. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private final Column column;
    private final ReplicaGroup group;
    private final PacedProducer producer;
    private final @Nullable ClientCrowd crowd;
    private final @Nullable Network network;
    private final DisruptionTable table;
    private int slaveFaults;

    /** @param network needed for a partition only */
    EventRounds(
            Column column,
            ReplicaGroup group,
            PacedProducer producer,
            @Nullable ClientCrowd crowd,
            @Nullable Network network,
            DisruptionTable table) {
        this.column = column;
        this.crowd = crowd;
        this.group = group;
        this.producer = producer;
        this.network = network;
        this.table = table;
    }

    /**
     * Returns the time from a fault to the producer's next route refresh. The rounds cover the interval evenly, from its middle
     * outwards, so that a run that ends early is not biased either.
     */
    static long refreshDelayMs(int round, int rounds) {
        int slot = rounds / 2 + (round % 2 == 0 ? round / 2 : -(round + 1) / 2);
        return PacedProducer.REFRESH_INTERVAL_MS * (2L * slot + 1) / (2L * rounds);
    }

    /** @param endNanos no event begins later */
    void run(Set<ComparedEvent> events, int rounds, long endNanos) throws IOException {
        awaitSteady();
        producer.awaitReceptions();
        for (int round = 0; round < rounds; round++) {
            for (ComparedEvent event : events) {
                if (System.nanoTime() - endNanos > 0) {
                    return;
                }
                measure(event, column + " " + event + " #" + (round + 1), refreshDelayMs(round, rounds));
            }
        }
    }

    private void measure(ComparedEvent event, String run, long refreshDelayMs) throws IOException {
        evict(group.brokers());
        // The eviction itself stalls the brokers.
        producer.awaitSteady(3);
        Broker master = group.awaitHealthy();
        Broker target = targetOf(event, master);
        producer.routeTo(master, refreshDelayMs);
        long struckMs = System.currentTimeMillis();
        print(
                struckMs,
                run + ": begins on " + target.process().name() + "; the master is "
                        + master.process().name() + ", the route refresh follows in " + refreshDelayMs + " ms");
        try (PhaseWatch watch = new PhaseWatch(group::view)) {
            MasterFault fault = cause(event, target);
            // As long as the send timeout, so that every send that the event caught has ended.
            producer.awaitSteady(3);
            // The old master or its companion may still forward the sends. The move to the new master belongs to the
            // event.
            producer.refresh(PacedProducer.REFRESH_INTERVAL_MS);
            if (crowd != null) {
                crowd.refreshRoutes();
            }
            producer.awaitSteady(1);
            Disruption disruption = disruptionSince(struckMs);
            table.add(column, event, disruption);
            Map<String, Long> phases = watch.phases(producer.sends());
            phases.forEach((phase, ms) -> addSeconds(event.title + ": " + phase, ms));
            long healedMs = System.currentTimeMillis();
            print(healedMs, run + ": " + disruption + " " + phases);
            heal(event, target, fault);
            print(System.currentTimeMillis(), "  healed; meanwhile " + disruptionSince(healedMs));
        }
        if (producer.hasBackedOffSince(struckMs)) {
            table.remark(column, run + " did not recover before the producer backed off; its figures are lower bounds");
        }
    }

    private Disruption disruptionSince(long wallMs) {
        return Disruption.since(
                wallMs, producer.sends(), producer.awaitReceptions(), crowd == null ? List.of() : crowd.sends());
    }

    /** A former master restarts, so that each promotion is the first of its process, as most real ones are. */
    private void heal(ComparedEvent event, Broker target, MasterFault fault) throws IOException {
        if (event == ComparedEvent.SWITCHOVER) {
            fault.strike(target);
            target.process().awaitExit(120);
        }
        if (target.isRunning()) {
            fault.heal(target);
        } else {
            restart(target, fault == Fault.ENDED ? "after a graceful stop" : "after a kill");
        }
        awaitSteady();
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

    private void awaitSteady() {
        producer.routeTo(group.awaitHealthy(), PacedProducer.REFRESH_INTERVAL_MS);
        producer.awaitSteady(1);
    }

    /** The slaves take turns, because a master is slower to readmit a slave that it has evicted repeatedly. */
    private Broker targetOf(ComparedEvent event, Broker master) {
        return switch (event) {
            case SLAVE_HANGS, SLAVE_PARTITIONED, SLAVE_KILLED ->
                group.allBut(master).get(slaveFaults++ % 2);
            case SWITCHOVER, MASTER_STOPPED, MASTER_KILLED, MASTER_HANGS -> master;
        };
    }

    /** Waits until the group has reacted to the event, and returns the fault that is to be healed. */
    private MasterFault cause(ComparedEvent event, Broker target) throws IOException {
        return switch (event) {
            case SLAVE_HANGS, MASTER_HANGS -> strike(Fault.FROZEN, target);
            case SLAVE_PARTITIONED -> {
                Network hosts = Objects.requireNonNull(network);
                yield strike(new CableFault(event.toString(), hosts, slave -> hosts.allBut(slave.host())), target);
            }
            case SLAVE_KILLED, MASTER_KILLED -> strike(Fault.KILLED, target);
            case SWITCHOVER -> {
                group.switchOver(target);
                yield Fault.ENDED;
            }
            case MASTER_STOPPED -> {
                strike(Fault.ENDED, target);
                target.process().awaitExit(60);
                yield Fault.ENDED;
            }
        };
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
