package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.runtime.AgentRequest;
import java.io.DataInput;
import java.io.IOException;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Responds to the requests of slaves for the states and entries of the master's queues. All requests must come on one thread. */
final class QueueServer {
    private static final int MAX_STATES = 10_000;
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_DELETED = 10_000;

    /** After this time without a request, a broker that does not compare queues may have taken the slave's place. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final QueueScanner scanner;
    private final QueueChanges changes =
            new QueueChanges(() -> ThreadLocalRandom.current().nextLong(), MAX_DELETED);
    private final Set<QueueId> unread = new HashSet<>();
    /** The time of the last request of each slave that is in its first comparison. */
    private final Map<Long, Long> comparingNanos = new ConcurrentHashMap<>();

    private long asOf = QueueState.NO_POSITION;
    private long until;

    QueueServer(DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher) {
        this.store = store;
        this.queues = queues;
        this.dispatcher = dispatcher;
        scanner = new QueueScanner(store);
    }

    /** Whether a slave has begun its first comparison, and has not finished it. For any thread. */
    boolean isComparing(long brokerId) {
        Long lastNanos = comparingNanos.get(brokerId);
        return lastNanos != null && System.nanoTime() - lastNanos < SILENCE_NANOS;
    }

    byte[] respond(int code, byte[] body) throws IOException {
        DataInput in = QueueProtocol.decode(body);
        if (code == AgentRequest.QUEUE_ENTRIES.code()) {
            QueueProtocol.EntriesRequest request = QueueProtocol.EntriesRequest.read(in);
            return QueueProtocol.encode(
                    new QueueProtocol.Entries(queues.entries(request.queue(), request.from(), MAX_ENTRIES))::write);
        }
        QueueProtocol.StatesRequest request = QueueProtocol.StatesRequest.read(in);
        if (request.fresh() || scanner.isDue() || !unread.isEmpty() || asOf == QueueState.NO_POSITION) {
            readChanges();
        }
        // A slave must not follow queues that have missed entries.
        if (!queues.areWritable()) {
            throw new IOException("the master cannot write its queues");
        }
        if (request.ready()) {
            comparingNanos.remove(request.brokerId());
        } else {
            comparingNanos.put(request.brokerId(), System.nanoTime());
        }
        return QueueProtocol.encode(new QueueProtocol.States(
                store.getMinPhyOffset(), asOf, until, changes.since(request.known(), MAX_STATES))::write);
    }

    private void readChanges() throws IOException {
        long dispatched = store.getReputFromOffset();
        queues.awaitReadable(dispatcher.dispatchedEnd());
        scanner.scan(unread);
        for (Iterator<QueueId> ids = unread.iterator(); ids.hasNext(); ids.remove()) {
            QueueId id = ids.next();
            changes.put(id, queues.state(id));
        }
        asOf = dispatched;
        until = Math.max(store.getReputFromOffset(), dispatcher.dispatchedEnd());
    }
}
