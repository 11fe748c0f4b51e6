package io.mqcontroller.it.scenario.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventReport;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fault.SmallDisk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the reference application against a pair with the agent and an unmodified pair, side by side, through each {@link Trouble}.
 * {@code -Dtroubles=NAME,...} selects some.
 */
@Tag("network")
@Tag("exclusive")
@NullMarked
class NeverWorseIT {
    /** Covers a renewal of queue locks, and the agents' periodic checks. */
    private static final int TROUBLE_S = 25;

    /** The noise between two groups on one machine. A consumer that misses a lock or a poll waits 15 s or more. */
    private static final long TOLERANCE_MS = 5_000;

    private static final int LOG_DISK_MB = 64;
    private static final List<String> RATE = List.of("-Dit.slowdown=4");

    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    @Test
    void theAgentFailsNoMoreSendsAndDelaysNoConsumerLonger() throws Exception {
        try {
            compare();
        } finally {
            closeAll(running);
        }
    }

    private void compare() throws Exception {
        TestCluster with = keep(pair("agent").agents(2).prepare());
        TestCluster without =
                keep(pair("unmodified").agents(0).explicitDurability(1).beside(with));
        List<SmallDisk> logDisks = Stream.of(with, without)
                .flatMap(group -> group.brokers().stream())
                .map(broker -> {
                    SmallDisk disk = keep(SmallDisk.mountAt(broker.home().resolve("logs"), LOG_DISK_MB));
                    keep(broker);
                    return disk;
                })
                .toList();
        Trouble.Site site = new Trouble.Site(List.of(with, without), logDisks);
        site.groups().forEach(TestCluster::heal);
        List<ReferenceApplication> applications = site.groups().stream()
                .map(group -> keep(ReferenceApplication.start(group, group.groupName() + "-orders", RATE)))
                .toList();
        applications.forEach(ReferenceApplication::awaitBalanced);
        long masterEpoch = with.awaitAllInSync().masterEpoch();

        List<EventWindow> windows = new ArrayList<>();
        for (Trouble trouble : troubles()) {
            long beginMs = System.currentTimeMillis();
            endure(trouble, site);
            assertEquals(masterEpoch, with.awaitAllInSync().masterEpoch(), () -> trouble + "\n" + with.describe());
            applications.get(0).awaitFlow();
            windows.add(new EventWindow(trouble.name(), beginMs, beginMs, System.currentTimeMillis()));
        }

        Checker ours = applications.get(0).finish();
        applications.get(1).stopSending();
        List<EventReport> agent = ours.reports(windows);
        List<EventReport> unmodified = applications.get(1).checker().reports(windows);
        Report.line("with the agent\n" + EventTable.of(agent) + "unmodified\n" + EventTable.of(unmodified));
        assertEquals(List.of(), ours.violations(Rule.LOST, Rule.PHANTOM, Rule.HELD_CONCURRENTLY));
        List<String> worse = new ArrayList<>();
        for (int i = 0; i < windows.size(); i++) {
            worse.addAll(whereWorse(agent.get(i), unmodified.get(i)));
        }
        assertEquals(List.of(), worse);
    }

    private static TestCluster.Builder pair(String group) {
        return ShortTimers.brokers(TestCluster.of("troubles").recommended())
                .group(group)
                .controllers(1)
                .brokers(2)
                // An unmodified broker compares its whole wheel at each flush, which would saturate two cores.
                .brokerKey("timerFlushIntervalMs", "15000");
    }

    private static List<Trouble> troubles() {
        String named = System.getProperty("troubles", "");
        return named.isEmpty()
                ? List.of(Trouble.values())
                : Stream.of(named.split(",")).map(Trouble::valueOf).toList();
    }

    private static void endure(Trouble trouble, Trouble.Site site) throws Exception {
        Deque<AutoCloseable> repairs = new ArrayDeque<>();
        try {
            trouble.strike(site, repairs);
            TimeUnit.SECONDS.sleep(TROUBLE_S);
        } finally {
            closeAll(repairs);
        }
    }

    private static List<String> whereWorse(EventReport agent, EventReport unmodified) {
        String trouble = agent.event().name();
        List<String> worse = new ArrayList<>();
        if (agent.count(Rule.FAILED_SEND) > unmodified.count(Rule.FAILED_SEND)) {
            worse.add(trouble + ": more sends fail");
        }
        agent.delaysMs().forEach((delay, ms) -> {
            // Absent: the unmodified group has delivered nothing of that kind.
            if (ms - TOLERANCE_MS > unmodified.delaysMs().getOrDefault(delay, Long.MAX_VALUE)) {
                worse.add(trouble + ": the " + delay + " delay is longer");
            }
        });
        return worse;
    }

    private <T extends AutoCloseable> T keep(T part) {
        running.push(part);
        return part;
    }

    private static void closeAll(Deque<AutoCloseable> parts) throws Exception {
        while (!parts.isEmpty()) {
            parts.pop().close();
        }
    }
}
