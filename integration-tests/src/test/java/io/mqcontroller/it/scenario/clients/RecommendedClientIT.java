package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.application.EventRunner;
import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.Judgement;
import io.mqcontroller.it.fixtures.Judgement.Trial;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the reference application with the recommended client settings, on a secured cluster with the recommended broker settings. */
@NullMarked
@Tag("exclusive")
class RecommendedClientIT {
    /** Beyond a default client's timeout, and within the recommended one. */
    private static final long STALL_MS = 11_000;

    @Test
    void everyKindOfSendSurvivesAStallAndTheTimeAfterAKill() {
        List<String> options = new ArrayList<>(ReferenceApplication.HALF_RATE);
        options.addAll(ReferenceApplication.RECOMMENDED_SETTINGS);
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(
                        ReferenceCluster.recommended().controllers(1));
                ReferenceApplication application = cluster.startApplicationWithOwnTopicsOnly("shop", options)) {
            EventRunner runner = new EventRunner(cluster, application);
            List<Trial> trials = new ArrayList<>(Stream.of(ReferenceEvent.MASTER_KILLED, ReferenceEvent.SWITCHOVER)
                    .map(event -> Trial.run(runner, event))
                    .toList());
            EventWindow stall = runner.run("both slaves hang", () -> stall(cluster.slaves()));
            Checker checker = application.finish();

            Report.line("reference application, secured, recommended clients:\n"
                    + EventTable.of(checker.reports(runner.windows())) + trials);
            application.awaitEachKind();
            // A request also waits for its reply, and an ordered send is not retried after a kill. The
            // judgement covers the sends in flight at the kill, which the master may not have read.
            assertEquals(
                    List.of(),
                    application.sends().stream()
                            .filter(send -> !send.isAcknowledged() && MessageKind.of(send.key()) != MessageKind.REQUEST)
                            .filter(send -> send.startMs() >= stall.beginMs()
                                    || MessageKind.of(send.key()) != MessageKind.ORDERED)
                            .filter(send ->
                                    send.startMs() > trials.getFirst().window().struckMs())
                            .map(Send::toString)
                            .toList());
            Judgement.conclude(
                    trials, checker.violations(Rule.DELIVERY), application.sends(), application.deliveries());
        }
    }

    private static void stall(List<Broker> slaves) {
        slaves.forEach(slave -> slave.process().freeze());
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(STALL_MS));
        slaves.forEach(slave -> slave.process().thaw());
    }
}
