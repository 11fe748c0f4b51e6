package io.mqcontroller.benchmark;

import io.mqcontroller.it.application.EventRunner;
import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ReferenceEvent;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Measures what the reference application sees of each event. */
@NullMarked
record ApplicationFailovers(ReferenceCluster cluster, String title, FailoverTable table) {
    /** @param endNanos no run begins later */
    void measure(List<ReferenceEvent> events, int runs, long endNanos) {
        try (ReferenceApplication application = cluster.startApplication("shop", List.of())) {
            EventRunner runner = new EventRunner(cluster, application);
            try {
                for (ReferenceEvent event : EnumSet.copyOf(events)) {
                    for (int run = 0; run < runs && System.nanoTime() - endNanos < 0; run++) {
                        runner.run(event);
                    }
                }
            } catch (RuntimeException | AssertionError e) {
                // The cluster may be down, so nothing is awaited. A message that is still pending counts as lost.
                table.addApplication(
                        title + ", incomplete", application.checker().reports(runner.windows()));
                throw e;
            }
            table.addApplication(title, application.finish().reports(runner.windows()));
        }
    }
}
