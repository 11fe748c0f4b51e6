package io.mqcontroller.it.scenario.migrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.GroupOperator;
import io.mqcontroller.it.manual.ManualPage;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.process.Ports;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Moves the reference application, with default timers, from three DLedger brokers to a secured group. It follows
 * "From DLedger mode" of docs/migration.md, with the commands of docs/operations.md.
 */
@NullMarked
@Tag("exclusive")
class DledgerMigrationIT {
    private static final String ADD = "add-a-group";
    private static final String RETIRE = "retire-a-group";
    private static final String ORDERED = "--ordered=shop-ordered";

    @Test
    void nothingIsLost() throws IOException {
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(ReferenceCluster.recommended()
                        .longTimeouts()
                        .controllers(1)
                        .group("new"));
                TestCluster old = startDledger(cluster);
                ReferenceApplication application = cluster.startApplication(old, "shop", List.of());
                AdminSession admin = cluster.mqadmin()) {
            application.awaitEachKind();
            long beginMs = System.currentTimeMillis();

            String preview = cluster.mqctl(4, step(ADD, 0, "new")).output();
            assertTrue(preview.matches("(?s).*shop-ordered +skip: ordered.*would reject shop.*"), preview);
            GroupOperator.followAdvice(preview, admin);
            cluster.mqctl(step(ADD, 1, "new", ORDERED));

            cluster.mqctl(4, step(RETIRE, 0, "old"));
            String remains = cluster.mqctl(step(RETIRE, 1, "old", ORDERED));
            System.out.println(remains);
            assertTrue(Stream.of("backlog", "delayed", "timed", "half").allMatch(remains::contains), remains);
            cluster.mqctl(step(RETIRE, 2, "old", GroupOperator.stopCommand(old)));
            old.brokers().forEach(broker -> broker.process().awaitExit(120));

            application.awaitFlow();
            EventWindow window =
                    new EventWindow("migration from DLedger mode", beginMs, beginMs, System.currentTimeMillis());
            application.awaitAllDelivered();
            Checker checker = application.checker();
            Report.line(EventTable.of(checker.reports(List.of(window))));
            assertEquals(List.of(), checker.violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM));
        }
    }

    /** The arguments of a command on the page, without its example of a stop command. */
    private static String[] step(String procedure, int index, String group, String... more) {
        String command = ManualPage.read("operations.md").commands(procedure).stream()
                .filter(text -> text.startsWith("mqctl "))
                .toList()
                .get(index);
        return Stream.concat(
                        Stream.of(command.replace("GROUP", group)
                                        .replaceFirst(" '.*", "")
                                        .split(" "))
                                .skip(1),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    private static TestCluster startDledger(ReferenceCluster cluster) {
        String peers = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> "n" + node + "-127.0.0.1:" + Ports.free())
                .collect(Collectors.joining(";"));
        TestCluster.Builder builder = TestCluster.of("dledger")
                .group("old")
                .brokers(3)
                .brokerKey("timerWheelEnable", "true")
                // An unmodified broker compares its whole wheel at each flush. Three of them would saturate two cores.
                .brokerKey("timerFlushIntervalMs", "15000")
                .brokerKey("enableDLegerCommitLog", "true")
                .brokerKey("dLegerGroup", "old")
                .brokerKey("dLegerPeers", peers);
        IntStream.rangeClosed(1, 3).forEach(node -> builder.brokerKey(node, "dLegerSelfId", "n" + node));
        TestCluster group = cluster.prepareUnmanagedGroup(builder);
        group.brokers().forEach(Broker::start);
        return group;
    }
}
