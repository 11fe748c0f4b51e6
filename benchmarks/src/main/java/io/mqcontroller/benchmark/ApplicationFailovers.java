package io.mqcontroller.benchmark;

import io.mqcontroller.it.application.EventRunner;
import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.cluster.TestCluster;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what the reference application sees of each event. */
@NullMarked
@Command(
        name = "benchmarks/failover --application",
        description = "Measures the reference application on three replicas with conf/broker-safe.conf.")
public final class ApplicationFailovers extends FailoverCommand {
    @Option(
            names = "--events",
            split = ",",
            paramLabel = "EVENT",
            description = "Of ${COMPLETION-CANDIDATES}; all by default.")
    private List<ReferenceEvent> events = List.of(ReferenceEvent.values());

    @Option(names = "--secured", description = "Secures the cluster with mqctl security init.")
    private boolean secured;

    @Option(names = "--agents", arity = "1", description = "With false, the brokers are unmodified.")
    private boolean agents = true;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ApplicationFailovers()).execute(args));
    }

    @Override
    void measure(StringBuilder table) {
        TestCluster.Builder builder = configured(ReferenceCluster.recommended()
                .explicitDurability(2)
                .emptyStores()
                .agents(agents ? 3 : 0));
        try (ReferenceCluster cluster =
                        secured ? ReferenceCluster.startSecured(builder) : ReferenceCluster.startUnsecured(builder);
                ReferenceApplication application = cluster.startApplication("shop", List.of())) {
            EventRunner runner = new EventRunner(cluster, application);
            try {
                for (ReferenceEvent event : EnumSet.copyOf(events)) {
                    for (int run = 0; continuesWith(run); run++) {
                        runner.run(event);
                    }
                }
            } catch (RuntimeException | AssertionError e) {
                // The cluster may be down, so nothing is awaited. A message that is still pending counts as lost.
                table.append(EventTable.of(application.checker().reports(runner.windows())));
                throw e;
            }
            table.append(EventTable.of(application.finish().reports(runner.windows())));
        }
    }
}
