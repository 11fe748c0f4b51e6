package io.mqcontroller.agent.core.ledger;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Names what must hold before a master confirms a change to its client.
 *
 * @param revisions for each changed table, the revision that the members must have stored
 * @param queueMark the mark up to which they must have compared their queues; {@link SlaveLedger#NO_MARK}: no queue was deleted
 * @param bindsFormerMembers whether no former member may stay electable, because its election would undo the change
 */
@NullMarked
public record Change(SortedMap<String, Long> revisions, long queueMark, boolean bindsFormerMembers) {
    /** A change of one table that a consumer has made. */
    public static Change of(String table, long revision) {
        SortedMap<String, Long> revisions = new TreeMap<>();
        revisions.put(table, revision);
        return new Change(revisions, SlaveLedger.NO_MARK, false);
    }
}
