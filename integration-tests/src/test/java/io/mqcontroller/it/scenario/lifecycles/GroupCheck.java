package io.mqcontroller.it.scenario.lifecycles;

import static io.mqcontroller.it.scenario.lifecycles.OperatedGroup.WITHIN_SECONDS;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Waits until the group passes the checker's rules for queues. Delayed messages, a slave's queues and its broker metadata follow the log
 * with a delay, so a violation counts only if it lasts.
 */
final class GroupCheck {
    /** Readings are cheap, and a run of {@code mqctl} is not. */
    private static final int READINGS_PER_STATUS = 3;

    private static final long CORRECT_WITHIN_SECONDS = 15;

    private final OperatedGroup group;
    private final TestCluster cluster;
    private final Applications applications;

    GroupCheck(OperatedGroup group, Applications applications) {
        this.group = group;
        this.cluster = group.cluster();
        this.applications = applications;
    }

    void awaitOk() {
        group.awaitAllInSync();
        awaitCorrect(
                status -> status.ok()
                        && status.electableSlaves().size() == group.replicas().size() - 1,
                "ok, with all slaves electable");
    }

    void awaitCorrect() {
        awaitCorrect(status -> true, "in any state");
    }

    /**
     * Waits for the outcome of a broker's start after a mistake, and returns whether the group has accepted the broker.
     *
     * @param cause as {@code mqctl} names it, or the broker when it exits
     */
    boolean awaitOkOrCause(Broker broker, Pattern cause) throws IOException {
        cluster.await(
                "the broker is alive or has exited",
                WITHIN_SECONDS,
                () -> !broker.isRunning()
                        || cluster.group()
                                .filter(view -> OperatedGroup.isAlive(broker, view))
                                .isPresent());
        Predicate<DescribedGroup> named = status -> cause.matcher(
                        broker.isRunning() ? status.text() : broker.process().tail(10))
                .find();
        awaitCorrect(status -> status.ok() || named.test(status), "ok, or names \"" + cause + "\"");
        return !named.test(group.status());
    }

    private void awaitCorrect(Predicate<DescribedGroup> expected, String expectation) {
        cluster.await(
                "consumers get all messages, and the group is " + expectation,
                CORRECT_WITHIN_SECONDS,
                () -> violations(expected),
                List::isEmpty);
    }

    private List<String> violations(Predicate<DescribedGroup> expected) throws IOException {
        DescribedGroup status = group.status();
        List<String> found = new ArrayList<>(List.of("the group is not in the expected state"));
        for (int i = 0; i < READINGS_PER_STATUS && expected.test(status); i++) {
            found = new ArrayList<>(applications.violations(status));
            if (found.isEmpty()) {
                return found;
            }
        }
        found.add(status.text());
        return found;
    }
}
