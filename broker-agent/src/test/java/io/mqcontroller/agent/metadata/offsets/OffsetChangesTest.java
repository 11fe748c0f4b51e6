package io.mqcontroller.agent.metadata.offsets;

import static org.junit.jupiter.api.Assertions.*;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests that a slave that gets only the changes has the same offsets as its master. */
class OffsetChangesTest {
    private final Map<String, Map<Integer, Long>> master = new ConcurrentHashMap<>();
    private final AtomicLong histories = new AtomicLong();
    private final OffsetChanges changes = new OffsetChanges(() -> master, histories::incrementAndGet, 1 << 20, 10_000);

    private void commit(String pair, int queue, long offset) {
        master.computeIfAbsent(pair, key -> new ConcurrentHashMap<>()).put(queue, offset);
    }

    @Test
    void whoAsksFirstIsToldEverything() {
        commit("t@g", 0, 5);
        commit("t@h", 1, 6);
        OffsetChanges.Page all = changes.since(Revision.NONE);
        assertEquals(Map.of("t@g", Map.of(0, 5L), "t@h", Map.of(1, 6L)), all.changed());
        assertTrue(all.complete());
    }

    @Test
    void afterwardsOnlyWhatIsNewIsTold() {
        commit("t@g", 0, 5);
        commit("t@h", 1, 6);
        Revision known = changes.since(Revision.NONE).revision();
        assertEquals(Map.of(), changes.since(known).changed());
        commit("t@h", 1, 7);
        assertEquals(Map.of("t@h", Map.of(1, 7L)), changes.since(known).changed());
        assertEquals(Map.of("t@h", Map.of(1, 7L)), changes.since(known).changed(), "another slave asks the same");
    }

    @Test
    void anOffsetThatGoesBackIsAChangeLikeAnyOther() {
        commit("t@g", 0, 500);
        Revision known = changes.since(Revision.NONE).revision();
        commit("t@g", 0, 0);
        assertEquals(Map.of("t@g", Map.of(0, 0L)), changes.since(known).changed());
    }

    @Test
    void aPairThatIsGoneIsToldWithoutQueues() {
        commit("t@g", 0, 5);
        Revision known = changes.since(Revision.NONE).revision();
        master.remove("t@g");
        assertEquals(Map.of("t@g", Map.of()), changes.since(known).changed());
    }

    @Test
    void whoKnowsAnotherMastersHistoryIsToldEverything() {
        commit("t@g", 0, 5);
        Revision ours = changes.since(Revision.NONE).revision();
        OffsetChanges.Page all = changes.since(new Revision(ours.history() + 1, ours.number()));
        assertEquals(Map.of("t@g", Map.of(0, 5L)), all.changed());
        assertEquals(ours, all.revision());
    }

    @Test
    void aSlaveMirrorsItsMasterWhateverHappens() {
        for (long seed = 1; seed <= 200; seed++) {
            mirror(new Random(seed), "seed " + seed);
        }
    }

    private void mirror(Random random, String seed) {
        master.clear();
        OffsetChanges small = new OffsetChanges(() -> master, histories::incrementAndGet, 40, 5);
        Map<String, Map<Integer, Long>> slave = new HashMap<>(Map.of("old@old", Map.of(0, 1L)));
        Revision known = Revision.NONE;
        Set<String> pairs = null;
        for (int step = 0; step < 300; step++) {
            String pair = "t" + random.nextInt(12) + "@g";
            if (random.nextInt(5) == 0) {
                master.remove(pair);
            } else {
                commit(pair, random.nextInt(4), random.nextInt(100));
            }
            if (random.nextInt(3) > 0 && step < 299) {
                continue;
            }
            boolean complete;
            do {
                OffsetChanges.Page page = ChangesReply.parse(new ChangesReply(small.since(known), 7).toBytes())
                        .offsets();
                if (page.revision().history() != known.history()) {
                    pairs = new HashSet<>();
                }
                page.changed().forEach((key, queues) -> {
                    slave.remove(key);
                    if (!queues.isEmpty()) {
                        slave.put(key, queues);
                    }
                });
                known = page.revision();
                complete = page.complete();
                if (pairs != null) {
                    pairs.addAll(page.changed().keySet());
                    if (complete) {
                        slave.keySet().retainAll(pairs);
                        pairs = null;
                    }
                }
            } while (!complete);
            assertEquals(master, slave, seed + ", step " + step);
        }
    }

    @Test
    void questionsAndAnswersComeThrough() {
        ChangesRequest question = new ChangesRequest("c", "b", 3, new Revision(-5, 6), -7, 500);
        assertEquals(question, ChangesRequest.parse(question.toBytes()));
        ChangesReply answer = new ChangesReply(
                new OffsetChanges.Page(new Revision(-5, 7), Map.of("t@g", Map.of(0, 1L, 3, 1L << 40)), false), -7);
        assertEquals(answer, ChangesReply.parse(answer.toBytes()));
        assertThrows(IllegalArgumentException.class, () -> ChangesReply.parse(new byte[] {1, 2, 3}));
        assertThrows(IllegalArgumentException.class, () -> ChangesRequest.parse(new byte[] {1, 2, 3}));
    }
}
