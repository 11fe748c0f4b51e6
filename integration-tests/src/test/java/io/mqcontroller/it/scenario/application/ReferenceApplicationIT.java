package io.mqcontroller.it.scenario.application;

import io.mqcontroller.it.application.EventRunner;
import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.Judgement;
import io.mqcontroller.it.fixtures.Judgement.Trial;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the reference application on a secured cluster with the recommended settings, and fails on any violation that an event does not permit. */
@Tag("exclusive")
class ReferenceApplicationIT {
    @Test
    @Tag("extended")
    void theCommonFaults() {
        judge(
                "recommended settings",
                ReferenceCluster.recommended(),
                ReferenceApplication.HALF_RATE,
                List.of(
                        ReferenceEvent.MASTER_HANGS,
                        ReferenceEvent.MASTER_KILLED,
                        ReferenceEvent.MASTER_STOPPED,
                        ReferenceEvent.SWITCHOVER,
                        ReferenceEvent.SLAVE_HANGS,
                        ReferenceEvent.CONTROLLERS_DOWN,
                        ReferenceEvent.NO_FAULT));
    }

    @Test
    void everyEvent() {
        judge(
                "recommended settings",
                ReferenceCluster.recommended(),
                ReferenceApplication.HALF_RATE,
                List.of(ReferenceEvent.values()));
    }

    /** With the default interval, the 15 checks of a transaction take eight minutes. */
    @Test
    void anOutageThatOutlastsTheTransactionChecks() {
        judge(
                "transactions checked every second",
                ReferenceCluster.recommended().brokerKey("transactionCheckInterval", "1000"),
                ShortTimers.CLIENTS,
                List.of(ReferenceEvent.BOTH_SLAVES_DOWN));
    }

    /** No event strikes only some of the controllers, so one is enough, and leaves the cores to the brokers. */
    private static void judge(
            String title, TestCluster.Builder builder, List<String> clientOptions, List<ReferenceEvent> events) {
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(builder.controllers(1));
                ReferenceApplication application = cluster.startApplicationWithOwnTopicsOnly("shop", clientOptions)) {
            EventRunner runner = new EventRunner(cluster, application);
            List<Trial> trials =
                    events.stream().map(event -> Trial.run(runner, event)).toList();
            Checker checker = application.finish();

            Report.line("reference application, secured, " + title + ":\n"
                    + EventTable.of(checker.reports(runner.windows())) + trials);
            application.awaitEachKind();
            Judgement.conclude(
                    trials, checker.violations(Rule.DELIVERY), application.sends(), application.deliveries());
        }
    }
}
