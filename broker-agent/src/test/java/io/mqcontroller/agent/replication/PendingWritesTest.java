package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.core.CommitRule;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.CommitLog.GroupCommitRequest;
import org.apache.rocketmq.store.PutMessageStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PendingWritesTest {
    private static final int ALL = MixAll.ALL_ACK_IN_SYNC_STATE_SET;
    private static final int WITHIN_S = 20;

    private final Map<Long, Long> confirmed = new ConcurrentHashMap<>();
    private volatile Set<Long> members = Set.of(1L, 2L, 3L);
    private volatile long timeoutMs = 3_600_000;
    private final PendingWrites writes =
            new PendingWrites(() -> new CommitRule(1, members, members.size(), 2), () -> confirmed, () -> timeoutMs);

    @AfterEach
    void stop() {
        writes.shutdown();
    }

    @Test
    void theLastMembersConfirmationCompletesExactlyWhatItCovers() {
        var first = write(100, ALL);
        var second = write(200, ALL);
        confirm(2, 200);
        confirm(4, 200);
        confirm(3, 99);
        assertFalse(first.isDone());
        confirm(3, 100);
        assertEquals(PutMessageStatus.PUT_OK, first.getNow(null));
        assertFalse(second.isDone());
    }

    @Test
    void aWriteThatIsConfirmedBeforeItWaitsCompletesAtOnce() {
        confirm(2, 100);
        confirm(3, 100);
        assertEquals(PutMessageStatus.PUT_OK, write(100, ALL).getNow(null));
    }

    @Test
    void aNumberOfReplicasCountsAnySlave() {
        var write = write(100, 3);
        confirm(2, 100);
        assertFalse(write.isDone());
        confirm(4, 100);
        assertEquals(PutMessageStatus.PUT_OK, write.getNow(null));
    }

    @Test
    void aWriteWaitsForAMemberThatJoinsUntilThatMemberLeaves() throws Exception {
        writes.start();
        members = Set.of(1L, 2L);
        var write = write(100, ALL);
        members = Set.of(1L, 2L, 3L);
        confirm(2, 100);
        assertFalse(write.isDone());
        members = Set.of(1L, 2L);
        writes.wakeup();
        assertEquals(PutMessageStatus.PUT_OK, write.get(WITHIN_S, TimeUnit.SECONDS));
    }

    @Test
    void aWriteThatWaitsWhenTheLastSlaveLeavesIsNotAcknowledgedWithOneCopy() {
        var write = write(100, ALL);
        members = Set.of(1L);
        writes.complete();
        assertFalse(write.isDone());

        members = Set.of(1L, 3L);
        confirm(3, 100);
        assertEquals(PutMessageStatus.PUT_OK, write.getNow(null));
    }

    @Test
    void aWriteTimesOutWhenNothingElseHappens() throws Exception {
        timeoutMs = 20;
        writes.start();
        assertEquals(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, write(100, ALL).get(WITHIN_S, TimeUnit.SECONDS));
    }

    @Test
    void aShutdownFailsWaitingAndLaterWrites() {
        writes.start();
        var write = write(100, ALL);
        writes.shutdown();
        assertEquals(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, write.getNow(null));
        assertEquals(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, write(200, ALL).getNow(null));
    }

    private CompletableFuture<PutMessageStatus> write(long end, int replicas) {
        GroupCommitRequest request = new GroupCommitRequest(end, timeoutMs, replicas);
        writes.putRequest(request);
        return request.future();
    }

    private void confirm(long slave, long end) {
        confirmed.put(slave, end);
        writes.complete();
    }
}
