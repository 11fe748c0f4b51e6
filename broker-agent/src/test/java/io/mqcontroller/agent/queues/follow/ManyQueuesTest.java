package io.mqcontroller.agent.queues.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.queues.QueueChanges;
import io.mqcontroller.agent.queues.QueueComparison;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueScanner;
import io.mqcontroller.agent.queues.QueueState;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.junit.jupiter.api.Test;

/** Counts the work of a comparison: the queues whose entries each side reads, and the states that are sent. */
class ManyQueuesTest {
    private static final int QUEUES = 100_000;
    private static final int PAGE = 10_000;
    private static final int MAX_DELETED = 5;
    private static final QueueId SOME = new QueueId("t7", 0);
    private static final QueueId OTHER = new QueueId("t8", 0);

    private final Table master = new Table();
    private final Table slave = new Table();
    private final QueueChanges changes = new QueueChanges(new AtomicLong()::incrementAndGet, MAX_DELETED);
    private final KnownStates known =
            new KnownStates(id -> new QueueComparison.Own(false, slave.read(id), offset -> QueueState.NO_POSITION));

    private record Round(int masterReads, int sent, int slaveReads, Set<QueueId> different) {}

    @Test
    void theWorkFollowsWhatHasChanged() {
        createOnBoth(QUEUES);
        assertEquals(new Round(QUEUES, QUEUES, QUEUES, Set.of()), round());
        assertEquals(new Round(0, 0, 0, Set.of()), round());

        master.ends.put(SOME, 2L);
        slave.ends.put(SOME, 2L);
        assertEquals(new Round(1, 1, 1, Set.of()), round());

        master.delete(SOME);
        assertEquals(new Round(1, 1, 1, Set.of(SOME)), round());

        slave.delete(SOME);
        slave.ends.put(OTHER, 9L);
        assertEquals(new Round(0, 0, 2, Set.of(OTHER)), round());
    }

    @Test
    void aSlaveFindsTheDeletionsThatTheMasterHasForgotten() {
        createOnBoth(10);
        round();
        for (int i = 0; i <= MAX_DELETED; i++) {
            master.delete(new QueueId("t" + i, 0));
        }

        Round round = round();

        assertEquals(4, round.sent(), "only the remaining queues");
        assertEquals(MAX_DELETED + 1, round.different().size());
    }

    private void createOnBoth(int queues) {
        for (int i = 0; i < queues; i++) {
            master.create(new QueueId("t" + i, 0));
            slave.create(new QueueId("t" + i, 0));
        }
    }

    private Round round() {
        master.reads = 0;
        slave.reads = 0;
        master.scanner.scan(id -> changes.put(id, QueueState.expired(false, master.read(id))));
        int sent = 0;
        QueueChanges.Page page;
        do {
            page = changes.since(known.cursor(), PAGE);
            known.onMasterChanges(page);
            sent += page.states().size();
        } while (!page.complete());
        slave.scanner.scan(known::onOwnChange);
        Set<QueueId> different = known.different(new QueueComparison(1, 1)).keySet();
        return new Round(master.reads, sent, slave.reads, different);
    }

    /** A store's table of queues, all of whose messages have expired. Its queues fail every call that could touch a file. */
    private static final class Table {
        final Map<QueueId, Long> ends = new HashMap<>();
        final Map<String, Map<Integer, ConsumeQueueInterface>> queues = new HashMap<>();
        final QueueScanner scanner = new QueueScanner(() -> queues);
        int reads;

        void create(QueueId id) {
            ends.put(id, 1L);
            Object queue = Proxy.newProxyInstance(
                    ConsumeQueueInterface.class.getClassLoader(),
                    new Class<?>[] {ConsumeQueueInterface.class},
                    (self, method, arguments) -> switch (method.getName()) {
                        case "getTopic" -> id.topic();
                        case "getQueueId" -> id.number();
                        case "getMaxOffsetInQueue" -> ends.get(id);
                        default -> throw new AssertionError(method);
                    });
            queues.put(id.topic(), Map.of(id.number(), (ConsumeQueueInterface) queue));
        }

        void delete(QueueId id) {
            ends.remove(id);
            queues.remove(id.topic());
        }

        long read(QueueId id) {
            reads++;
            return ends.getOrDefault(id, 0L);
        }
    }
}
