package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.Follower;
import io.mqcontroller.agent.metadata.RoleTerm;
import io.mqcontroller.agent.metadata.offsets.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Makes a slave's requests for one table of one master, and applies the responses. For one thread. */
@NullMarked
public final class TableCursor {
    private final TableReplica replica;
    private final RoleTerm term;
    private final Set<String> offered = new HashSet<>();
    private final Set<String> missed = ConcurrentHashMap.newKeySet();
    private final List<TableEntry> newer = new ArrayList<>();
    private Revision known = Revision.NONE;

    public TableCursor(TableReplica replica, RoleTerm term) {
        this.replica = replica;
        this.term = term;
    }

    /** Whether the next request would give entries back to the master. */
    public boolean hasNewer() {
        return !newer.isEmpty();
    }

    /** Whether this slave had missed a change of the entry when it compared its table with a restarted master's. For any thread. */
    public boolean hasMissed(String key) {
        return missed.contains(key);
    }

    public EntryProtocol.Request request(long slaveId, List<String> followed, boolean mayWait) {
        boolean compares = known.equals(Revision.NONE);
        return new EntryProtocol.Request(
                replica.table().name(),
                slaveId,
                followed,
                known,
                compares ? replica.digests() : List.of(),
                List.copyOf(newer),
                mayWait && !compares);
    }

    /** Returns whether the table now equals the master's. */
    public boolean take(EntryProtocol.Page page) throws IOException {
        Collection<TableEntry> changes = replica.changesOf(page);
        newer.clear();
        if (page.wantsNewer()) {
            collectNewer(changes);
            if (hasNewer()) {
                return false;
            }
            changes.forEach(entry -> missed.add(entry.key()));
        }
        replica.take(changes, term);
        if (page.complete() && known.equals(Revision.NONE)) {
            replica.revertLocalChanges(term);
            replica.markVerified();
            offered.clear();
        }
        known = page.revision();
        return page.complete();
    }

    /** Each entry is offered once. If the master does not take it, the master's version counts. */
    private void collectNewer(Collection<TableEntry> changes) {
        int bytes = 0;
        for (TableEntry theirs : changes) {
            TableEntry own = replica.entry(theirs.key());
            if (bytes < Follower.PAGE_BYTES && own.stamp() > theirs.stamp() && offered.add(own.key())) {
                newer.add(own);
                bytes += own.size();
            }
        }
    }
}
