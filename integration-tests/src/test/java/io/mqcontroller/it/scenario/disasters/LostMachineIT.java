package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.NetworkScenario;
import io.mqcontroller.it.history.MessageKind;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unplugs the master's machine under the reference application, with the recommended settings and a virtual IP. */
@NullMarked
@Tag("exclusive")
class LostMachineIT extends NetworkScenario {
    LostMachineIT() {
        super(TestCluster.of("lost-machine")
                .recommended()
                .controllers(1)
                .brokerKey("transactionCheckInterval", "5000")
                .brokerKey("listenPort", "10911")
                .brokerKey("masterAddress", "192.0.2.200"));
    }

    /** Only a write tells a client that its connection is dead, so the interval of its heartbeats matters. */
    @ParameterizedTest
    @ValueSource(ints = {30_000, 2_000})
    void theApplicationContinuesWithoutARouteRefresh(int heartbeatMs) {
        List<String> options = List.of("-Dit.routeRefreshMs=" + Integer.MAX_VALUE, "-Dit.heartbeatMs=" + heartbeatMs);
        try (ReferenceApplication application = ReferenceApplication.start(cluster, "shop" + heartbeatMs, options)) {
            application.awaitBalanced();
            application.startRequests();
            application.awaitAcknowledged(MessageKind.SYNC, 100);
            long beginMs = System.currentTimeMillis();
            application.awaitFlow();
            network.unplug(cluster.master().host());
            long struckMs = System.currentTimeMillis();
            application.awaitFlow();
            application.awaitAcknowledged(MessageKind.REQUEST, 2);
            EventWindow window = new EventWindow("machine-lost", beginMs, struckMs, System.currentTimeMillis());

            Checker checker = application.finish();
            Report.line("virtual IP, a heartbeat every " + heartbeatMs + " ms:\n"
                    + EventTable.of(checker.reports(List.of(window))));
            assertEquals(
                    List.of(), checker.violations(Rule.LOST, Rule.REORDERED, Rule.HELD_CONCURRENTLY, Rule.PHANTOM));
        }
    }
}
