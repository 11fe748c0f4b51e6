package io.mqcontroller.it.check;

import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.QueueHistory;
import io.mqcontroller.it.history.QueueView;
import io.mqcontroller.it.history.Receipt;
import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges a {@link History} by named {@link Rule}s. It sees the history as it was at the checker's creation. A rule whose evidence the
 * history lacks throws {@link IllegalStateException}, because it could never fail.
 */
public final class Checker {
    private final MessageRules messages;
    private final MasterRules masters;
    private final TimeRules times;

    public Checker(History history) {
        messages = new MessageRules(history);
        masters = new MasterRules(history);
        times = new TimeRules(history, messages);
    }

    public List<Violation> violations(Rule... rules) {
        return violations(List.of(rules));
    }

    /** Returns the violations of these rules in the whole history, rule by rule. */
    public List<Violation> violations(List<Rule> rules) {
        require(!rules.isEmpty(), "a rule");
        return rules.stream().flatMap(rule -> of(rule).stream()).toList();
    }

    private List<Violation> of(Rule rule) {
        return switch (rule) {
            case FAILED_SEND -> messages.failedSends();
            case LOST -> messages.losses();
            case REPEATED -> messages.repeated();
            case REORDERED -> messages.reordered();
            case HELD_CONCURRENTLY -> messages.heldConcurrently();
            case PHANTOM -> messages.phantoms();
            case REJECTED_AND_STORED -> messages.rejectedAndStored();
            case WRONG_OFFSET -> messages.wrongOffsets();
            case EARLY -> times.early();
            case OVERDUE -> times.overdue();
            case TWO_MASTERS -> masters.twoMasters();
            case STALE_MASTER -> masters.staleMasters();
            case EPOCH_CONFLICT -> masters.epochConflicts();
            case DIVERGED -> throw lacking("the readings of a queue at each replica; see ofQueue");
        };
    }

    /** Returns the sends that break {@link Rule#LOST}, for a test whose settings permit some losses. */
    public List<Send> lost() {
        return messages.lost();
    }

    /** Returns the deliveries that the brokers still owe. */
    public List<Receipt> outstanding() {
        return messages.outstanding();
    }

    /** Applies {@link Rule#STALE_MASTER} to the brokers at these two addresses, of which each was master once. */
    public List<Violation> ofHandover(String oldMaster, String newMaster) {
        return masters.staleMasters(oldMaster, newMaster);
    }

    /** Says what the reference application saw of each event. */
    public List<EventReport> reports(List<EventWindow> events) {
        List<Violation> violations = violations(Rule.DELIVERY);
        return events.stream()
                .map(event -> EventReport.of(event, messages, violations))
                .toList();
    }

    /** Judges what one broker would deliver from a queue, for a test that knows each offset of that queue. */
    public static List<Violation> ofQueue(QueueHistory queue, QueueView view) {
        return QueueRules.violations(queue, view, "");
    }

    /**
     * Judges what a master delivers from a queue, and what these slaves would deliver after their election.
     *
     * @param views by the address of the replica; a replica that did not respond is left out
     */
    public static List<Violation> ofQueue(
            QueueHistory queue, Optional<String> master, List<String> slaves, Map<String, QueueView> views) {
        return QueueRules.violations(queue, master, slaves, views);
    }

    static void require(boolean isThere, String evidence) {
        if (!isThere) {
            throw lacking(evidence);
        }
    }

    private static IllegalStateException lacking(String evidence) {
        return new IllegalStateException("no verdict is possible without " + evidence);
    }
}
