package io.mqcontroller.it.check;

import io.mqcontroller.it.history.QueueHistory;
import io.mqcontroller.it.history.QueueReading;
import io.mqcontroller.it.history.QueueView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Judges a group by the consumer's view of one queue. The master delivers each acknowledged, unexpired message from the committed offset
 * on. Each electable slave would deliver the same messages under the same queue offsets.
 */
final class QueueRules {
    private QueueRules() {}

    static List<Violation> violations(
            QueueHistory queue, Optional<String> master, List<String> slaves, Map<String, QueueView> views) {
        QueueView atMaster = master.map(views::get).orElse(null);
        if (atMaster == null) {
            return List.of(new Violation(Rule.LOST, queue + ": no master delivers it"));
        }
        List<Violation> found = new ArrayList<>(violations(queue, atMaster, "the master, "));
        for (String slave : slaves) {
            String name = "the group is ok, but electable slave " + slave;
            QueueView atSlave = views.get(slave);
            if (atSlave == null) {
                found.add(new Violation(Rule.DIVERGED, name + " does not deliver " + queue));
                continue;
            }
            List<Violation> own = violations(queue, atSlave, name + ", ");
            found.addAll(own);
            if (own.isEmpty() && !agree(queue, atMaster.reading(), atSlave.reading())) {
                found.add(new Violation(
                        Rule.DIVERGED,
                        name + ", " + queue + ": " + atSlave.reading() + " instead of " + atMaster.reading()));
            }
        }
        return found;
    }

    /** @param replica begins each detail */
    static List<Violation> violations(QueueHistory queue, QueueView view, String replica) {
        List<Violation> found = new ArrayList<>();
        BiConsumer<Rule, String> report = (rule, text) -> found.add(new Violation(rule, replica + queue + ": " + text));
        queue.reusedOffsets().forEach(text -> report.accept(Rule.WRONG_OFFSET, text));
        if (view.committed() != queue.committed()) {
            report.accept(
                    Rule.WRONG_OFFSET,
                    "the committed offset is " + view.committed() + " instead of " + queue.committed());
        }
        if (view.reading().end() < queue.end()) {
            report.accept(
                    Rule.WRONG_OFFSET, "the queue ends at " + view.reading().end() + " instead of " + queue.end());
        }
        Set<String> missing = new LinkedHashSet<>(queue.pending());
        SortedMap<Long, String> due = new TreeMap<>(queue.due());
        List<QueueReading.Delivery> unexpected = new ArrayList<>();
        for (QueueReading.Delivery delivery : view.reading().deliveries()) {
            if (queue.isPossible(delivery)) {
                missing.remove(delivery.key());
                due.remove(delivery.offset());
            } else {
                unexpected.add(delivery);
            }
        }
        missing.addAll(due.values());
        if (!missing.isEmpty()) {
            report.accept(Rule.LOST, "not delivered: " + missing);
        }
        if (!unexpected.isEmpty()) {
            report.accept(Rule.PHANTOM, "consumed before, deleted, or under another offset: " + unexpected);
        }
        return found;
    }

    /** Covers the offsets that the history does not know yet. Replicas may differ in the expired messages that they still have. */
    private static boolean agree(QueueHistory queue, QueueReading master, QueueReading slave) {
        return master.end() == slave.end() && queue.unexpired(master).equals(queue.unexpired(slave));
    }
}
