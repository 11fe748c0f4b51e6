package io.mqcontroller.agent.metadata.offsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.metadata.SharedLedger;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a slave can tell from the offsets whether their sender has been master throughout. */
@NullMarked
class OffsetFeedTest {
    private static final int WAIT_MS = 500;

    private long nowMs;
    private long histories;
    private final SharedLedger slaves =
            new SharedLedger(1, () -> new CommitRule(1, Set.of(1L), 1, 1), () -> nowMs, cause -> {});
    private final OffsetFeed feed =
            new OffsetFeed(() -> Map.of("t@g", Map.of(0, 1L)), () -> ++histories, slaves, () -> {});

    @BeforeEach
    void becomeMaster() {
        slaves.lead();
    }

    @Test
    void aRequestThatWaitsThroughADemotionFails() {
        CompletableFuture<Long> response = request(OffsetFeedTest::historyOf);
        slaves.resign();
        endWait();
        assertTrue(response.isCompletedExceptionally());
    }

    @Test
    void soDoesOneWhoseResponseIsBeingRead() {
        CompletableFuture<Long> response = request(changes -> {
            slaves.resign();
            return historyOf(changes);
        });
        endWait();
        assertTrue(response.isCompletedExceptionally());
    }

    @Test
    void eachTermHasItsOwnHistory() {
        long first = servedHistory();
        assertEquals(first, servedHistory());
        slaves.resign();
        slaves.lead();
        assertNotEquals(first, servedHistory());
    }

    private long servedHistory() {
        CompletableFuture<Long> response = request(OffsetFeedTest::historyOf);
        endWait();
        assertTrue(response.isDone());
        return response.join();
    }

    private CompletableFuture<Long> request(Function<OffsetFeed.Changes, Long> reply) {
        CompletableFuture<Long> response =
                feed.serve(new ChangesRequest("C", "g", 2, Revision.NONE, 0, WAIT_MS), reply);
        feed.step();
        return response;
    }

    private void endWait() {
        nowMs += WAIT_MS;
        feed.step();
    }

    private static long historyOf(OffsetFeed.Changes changes) {
        return changes.page().revision().history();
    }
}
