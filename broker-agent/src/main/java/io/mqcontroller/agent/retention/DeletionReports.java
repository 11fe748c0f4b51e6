package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.retention.Subscriptions.Cursor;
import io.mqcontroller.agent.retention.UnconsumedMessages.Gap;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

/**
 * Reports deleted unconsumed messages once for a group of brokers. Each replica logs what it has deleted, but consumers lose only what
 * their master lacks. A slave therefore reports a deletion at its promotion, unless the messages were consumed before, or its master has
 * deleted them too. For one thread.
 */
final class DeletionReports {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final Retention.Replica replica;
    private final UnconsumedMessages unconsumed;

    /** One gap for each group and queue, by its cursor at offset 0. */
    private final Map<Cursor, Gap> unreported = new LinkedHashMap<>();

    private String lastCause = "";

    DeletionReports(Retention.Replica replica, UnconsumedMessages unconsumed) {
        this.replica = replica;
        this.unconsumed = unconsumed;
    }

    /** @param cause continues "were deleted" */
    void add(List<Gap> gaps, String cause) {
        for (Gap gap : gaps) {
            unreported.merge(gap.from().at(0), gap, (old, next) -> new Gap(old.from(), next.until(), next.logBegin()));
            lastCause = cause;
        }
        gaps.stream()
                .collect(Collectors.groupingBy(
                        gap -> "group=" + gap.from().group() + " topic="
                                + gap.from().topic(),
                        TreeMap::new,
                        Collectors.summingLong(Gap::count)))
                .forEach((reader, count) -> LOG.warn(
                        "agent: event=unconsumed_messages_deleted {} count={} role={}: they were deleted {}",
                        reader,
                        count,
                        replica.isMaster() ? "master" : "slave",
                        cause));
    }

    /** A slave that has deleted unconsumed messages asks its master, so this may block. */
    void report(Retention.Losses losses) throws InterruptedException {
        if (unreported.isEmpty()) {
            return;
        }
        if (replica.isMaster()) {
            losses.addUnconsumed(
                    unreported.values().stream()
                            .collect(Collectors.groupingBy(
                                    gap -> gap.from().group(), Collectors.summingLong(Gap::count))),
                    lastCause);
            unreported.clear();
            return;
        }
        List<Gap> before = List.copyOf(unreported.values());
        unreported.clear();
        before.stream()
                .flatMap(gap -> unconsumed.remainderOf(gap).stream())
                .forEach(gap -> unreported.put(gap.from().at(0), gap));
        try {
            replica.masterLogBegin().ifPresent(begin -> unreported.values().removeIf(gap -> gap.logBegin() <= begin));
        } catch (IOException e) {
            LOG.debug("agent: the master does not say where its commit log begins", e);
        }
    }
}
