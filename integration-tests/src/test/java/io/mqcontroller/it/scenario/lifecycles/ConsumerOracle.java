package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.history.QueueReading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges a group by the consumer's view. The master delivers each acknowledged, unexpired message from the committed offset on. Each
 * electable slave would deliver the same messages under the same queue offsets, or else the group is not "ok". Pure.
 */
final class ConsumerOracle {
    /**
     * One queue as one replica has it.
     *
     * @param reading from the committed offset on
     */
    record Observation(long committed, QueueReading reading) {}

    private ConsumerOracle() {}

    /**
     * What is wrong with one queue; empty if nothing is.
     *
     * @param observed by the address of the replica; a replica that did not respond is left out
     */
    static List<String> violations(QueueHistory history, GroupStatus status, Map<String, Observation> observed) {
        Optional<Observation> atMaster = status.master().map(observed::get);
        if (atMaster.isEmpty()) {
            return List.of(history.topic() + ": no master delivers it");
        }
        List<String> found = new ArrayList<>(violationsAt("the master", history, atMaster.get()));
        for (String slave : status.ok() ? status.electableSlaves() : List.<String>of()) {
            String name = "the group is ok, but electable slave " + slave;
            Observation atSlave = observed.get(slave);
            if (atSlave == null) {
                found.add(name + " does not deliver " + history.topic());
                continue;
            }
            List<String> own = violationsAt(name, history, atSlave);
            found.addAll(own);
            if (own.isEmpty() && !agree(history, atMaster.get().reading(), atSlave.reading())) {
                found.add(name + ", " + history.topic() + ": " + atSlave.reading() + " instead of "
                        + atMaster.get().reading());
            }
        }
        return found;
    }

    private static List<String> violationsAt(String replica, QueueHistory history, Observation observation) {
        return history.violations(observation.committed(), observation.reading()).stream()
                .map(text -> replica + ", " + text)
                .toList();
    }

    /** Covers the offsets that the history does not know yet. Replicas may differ in the expired messages that they still have. */
    private static boolean agree(QueueHistory history, QueueReading master, QueueReading slave) {
        return master.end() == slave.end() && history.unexpired(master).equals(history.unexpired(slave));
    }
}
