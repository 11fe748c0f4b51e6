package io.mqcontroller.agent.simulation;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.Chance;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Simulates a consumer of each group, and administrators. Like the producers, they address each broker, whatever it is. */
@NullMarked
final class MetadataClients {
    private static final long COMMIT_EVERY_US = 300_000;
    private static final int KEYS = 30;

    private final Simulation simulation;
    private final Chance chance;
    private final SortedMap<String, Long> changes = new TreeMap<>();

    MetadataClients(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.chance = chance;
    }

    void consume() {
        every(COMMIT_EVERY_US, SimMetadata::consume);
    }

    void administer(long everyMs) {
        every(everyMs * 1_000, this::change);
    }

    void change(SimMetadata metadata) {
        metadata.change("k" + chance.below(KEYS));
    }

    private void every(long meanUs, Consumer<SimMetadata> request) {
        simulation.time().after(chance.exponential(meanUs), () -> {
            if (simulation.isProducing()) {
                for (SimBroker broker : simulation.brokers()) {
                    broker.deliver(broker.life(), () -> request.accept(broker.metadata()));
                }
                every(meanUs, request);
            }
        });
    }

    /** Returns the number of this change of the entry. */
    long onChange(GroupKey group, String key) {
        return changes.merge(group + key, 1L, Long::sum);
    }

    boolean isLastChange(GroupKey group, String key, long number) {
        return changes.getOrDefault(group + key, 0L) == number;
    }
}
