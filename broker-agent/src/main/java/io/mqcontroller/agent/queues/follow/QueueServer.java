package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.queues.QueueChanges;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueProtocol;
import io.mqcontroller.agent.queues.QueueScanner;
import io.mqcontroller.agent.queues.QueueStartDispatcher;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.StoreQueues;
import io.mqcontroller.agent.store.Deletions;
import java.io.IOException;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Responds to the requests of slaves for the states and entries of the master's queues. All requests must come in order, one at a time. */
final class QueueServer {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final int MAX_STATES = 10_000;
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_DELETED = 10_000;

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final SharedLedger slaves;
    private final QueueScanner scanner;
    private final QueueChanges changes =
            new QueueChanges(() -> ThreadLocalRandom.current().nextLong(), MAX_DELETED);
    /** Holds the rest of a scan whose reading has failed. */
    private Set<QueueId> unread = new HashSet<>();

    /** For each mark that a deletion waits for, the position up to which the log must be dispatched before states may carry it. */
    private final NavigableMap<Long, Long> marksAhead = new TreeMap<>();

    private long reachedMark;
    private long mark = SlaveLedger.NO_MARK;
    private long asOf;
    private long until;

    QueueServer(DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher, SharedLedger slaves) {
        this.store = store;
        this.queues = queues;
        this.dispatcher = dispatcher;
        this.slaves = slaves;
        reachedMark = slaves.ask(SlaveLedger::queueMark);
        scanner = new QueueScanner(store::getConsumeQueueTable);
    }

    /**
     * Returns a mark that only states carry which are read after this call, and cover the log up to this position. Earlier states would
     * make a slave take the last deleted messages for new ones. For any thread.
     */
    synchronized long markAfter(long position) {
        long next = slaves.ask(SlaveLedger::nextQueueMark);
        marksAhead.put(next, position);
        return next;
    }

    private synchronized long markAt(long dispatched) {
        while (!marksAhead.isEmpty() && marksAhead.firstEntry().getValue() <= dispatched) {
            reachedMark = marksAhead.pollFirstEntry().getKey();
        }
        return reachedMark;
    }

    QueueProtocol.Entries entries(QueueProtocol.EntriesRequest request) {
        return new QueueProtocol.Entries(queues.entries(request.queue(), request.from(), MAX_ENTRIES));
    }

    QueueProtocol.States states(QueueProtocol.StatesRequest request) throws IOException {
        if (request.fresh() || mark != markAt(store.getReputFromOffset()) || scanner.isDue() || !unread.isEmpty()) {
            readChanges();
        }
        // A slave must not follow queues that have missed entries.
        if (!queues.areWritable()) {
            throw new IOException("the master cannot write its queues");
        }
        QueueChanges.Page page = changes.since(request.known(), MAX_STATES);
        boolean sameHistory = page.cursor().history() == request.known().history();
        // After the states, so that a deleted queue comes with its record.
        Deletions.Page deletions =
                queues.deletions().since(sameHistory ? request.deletions().cursor() : 0, MAX_STATES);
        return new QueueProtocol.States(store.getMinPhyOffset(), asOf, until, mark, page, Optional.of(deletions));
    }

    private void readChanges() throws IOException {
        long dispatched = store.getReputFromOffset();
        long markBefore = markAt(dispatched);
        queues.awaitReadable(dispatcher.dispatchedEnd());
        scanner.scan(unread::add);
        for (QueueId id : unread) {
            QueueState state = queues.state(id);
            if (state.equals(QueueState.UNKNOWN)) {
                LOG.warn("agent: the last entry of {} cannot be read; slaves keep that queue as they have it", id);
            }
            changes.put(id, state);
        }
        unread = new HashSet<>();
        mark = markBefore;
        asOf = dispatched;
        until = Math.max(store.getReputFromOffset(), dispatcher.dispatchedEnd());
    }
}
