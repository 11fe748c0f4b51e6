package io.mqcontroller.agent.metadata.offsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.FollowedLog;
import io.mqcontroller.agent.metadata.Follower;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests when a slave takes its master's offsets. An update's progress is the position at which the master's log ended. */
@NullMarked
class OffsetFollowerTest
        implements OffsetFollower.Master<Long>, OffsetFollower.Store<Long>, OffsetFollower.OtherTables, FollowedLog {
    private final List<Long> taken = new ArrayList<>();
    private final Map<String, Map<Integer, Long>> offsets = new HashMap<>();
    private final Set<String> offered = new HashSet<>();
    private long nowMs;
    private long copiedEnd;
    private long history = 1;
    private int promotedEpoch = 1;
    private int knownEpoch = 1;
    private long mastersHandOver;
    private long reportedHandOver;
    private boolean compared = true;
    private boolean requested;
    private boolean hasAgent = true;
    private boolean replicating = true;
    private CompletableFuture<OffsetFollower.Reading<Map<String, Map<Integer, Long>>, Long>> allOffsets =
            new CompletableFuture<>();
    private CompletableFuture<Optional<OffsetFollower.Reading<ChangesReply, Long>>> response =
            new CompletableFuture<>();
    private final OffsetFollower<Long> follower = new OffsetFollower<>(this, this, this, this, () -> nowMs, ms -> {});

    @Test
    void anUpdateWaitsForWhatWasWrittenBeforeIt() throws IOException {
        respond(100, 99);
        assertEquals(List.of(), taken);
        assertFalse(follower.complete());
        respond(100, 100);
        assertEquals(List.of(100L), taken);
        assertTrue(follower.complete());
    }

    @Test
    void aSlaveThatAlwaysLagsMakesProgress() throws IOException {
        for (long end = 100; end <= 400; end += 100) {
            respond(end, end - 50);
        }
        assertEquals(List.of(100L, 300L), taken);
    }

    @Test
    void whatTheMasterHasLostIsNotWaitedFor() throws IOException {
        respond(100, 50);
        respond(60, 60);
        assertEquals(List.of(60L), taken);
    }

    @Test
    void anUpdateFromBeforeTheMastersRestartIsDroppedAlsoIfTheLogHasGrownAgain() throws IOException {
        respond(100, 50);
        history++;
        respond(120, 120);
        assertEquals(List.of(120L), taken);
    }

    @Test
    void aConnectionFromBeforeTheMastersPromotionDoesNotCount() throws IOException {
        respond(100, 100);
        history++;
        promotedEpoch = 3;
        respond(80, 100);
        assertEquals(List.of(100L), taken);
        knownEpoch = 3;
        respond(80, 80);
        assertEquals(List.of(100L, 80L), taken.stream().distinct().toList());
    }

    @Test
    void aMasterWithoutAnAgentIsFollowedOnlyWhileItsLogArrives() throws IOException {
        hasAgent = false;
        fetch(100, 100);
        replicating = false;
        // It may have truncated its log, and replicated another master's since.
        fetch(80, 100);
        assertEquals(List.of(100L), taken);
        replicating = true;
        fetch(80, 80);
        assertEquals(List.of(100L, 80L), taken);
    }

    @Test
    void anUpdateFromAnEarlierEpochOfAMasterWithoutAnAgentIsDropped() throws IOException {
        hasAgent = false;
        fetch(100, 50);
        knownEpoch = 3;
        fetch(120, 120);
        assertEquals(List.of(120L), taken);
    }

    @Test
    void anUpdateFromAMasterWithoutAnAgentIsNotHeldWhileNoLogArrives() throws IOException {
        hasAgent = false;
        replicating = false;
        fetch(100, 100);
        fetch(120, 100);
        replicating = true;
        fetch(120, 120);
        assertFalse(taken.contains(100L), taken::toString);
    }

    @Test
    void aHandOverIsReportedOnlyWithTheLogAndTheOtherTables() throws IOException {
        mastersHandOver = 7;
        respond(100, 99);
        compared = false;
        respond(100, 100);
        assertEquals(0, reportedHandOver);
        compared = true;
        respond(100, 100);
        assertEquals(7, reportedHandOver);
    }

    @Test
    void offsetsThatTheMasterLacksAreOfferedAndDroppedUnlessItTakesThem() throws IOException {
        offsets.put("lost@g", Map.of(0, 1L));
        offsets.put("deleted@g", Map.of(0, 1L));
        offsets.put("rejected@g", Map.of(0, 1L));
        respond(0, 0);
        assertEquals(Set.of("lost@g", "rejected@g"), offered);
        assertEquals(Set.of("lost@g", "t@g"), offsets.keySet());
    }

    @Test
    void aFailedRequestIsRepeated() throws IOException {
        respond(10, 10);
        response.completeExceptionally(new IOException("reset"));
        assertThrows(IOException.class, follower::step);
        assertFalse(follower.answered());
        requested = false;
        respond(20, 20);
        assertTrue(follower.answered());
    }

    /** Responds to one request, and steps the follower up to its next one. */
    private void respond(long mastersEnd, long copied) throws IOException {
        copiedEnd = copied;
        nowMs += 1_000;
        if (!requested) {
            follower.step();
        }
        requested = false;
        OffsetChanges.Page page =
                new OffsetChanges.Page(new Revision(history, mastersEnd), Map.of("t@g", Map.of(0, mastersEnd)), true);
        response.complete(Optional.of(new OffsetFollower.Reading<>(
                new ChangesReply(page, mastersHandOver), mastersEnd, mastersEnd, promotedEpoch)));
        stepUntilRequested();
    }

    /** The same for a master without an agent. */
    private void fetch(long mastersEnd, long copied) throws IOException {
        copiedEnd = copied;
        stepUntilRequested();
        requested = false;
        allOffsets.complete(
                new OffsetFollower.Reading<>(Map.of("t@g", Map.of(0, mastersEnd)), mastersEnd, mastersEnd, 0));
        stepUntilRequested();
    }

    private void stepUntilRequested() throws IOException {
        while (!requested) {
            if (follower.step() instanceof Follower.Pause pause) {
                nowMs += pause.ms();
            }
        }
    }

    @Override
    public CompletableFuture<Optional<OffsetFollower.Reading<ChangesReply, Long>>> changes(
            Revision known, long handOver, int waitMs) {
        if (!hasAgent) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        requested = true;
        reportedHandOver = handOver;
        response = new CompletableFuture<>();
        return response;
    }

    @Override
    public CompletableFuture<OffsetFollower.Reading<Map<String, Map<Integer, Long>>, Long>> allOffsets() {
        assertFalse(hasAgent);
        requested = true;
        allOffsets = new CompletableFuture<>();
        return allOffsets;
    }

    @Override
    public CompletableFuture<Set<String>> restore(Map<String, Map<Integer, Long>> missing) {
        offered.addAll(missing.keySet());
        return CompletableFuture.completedFuture(Set.of("lost@g"));
    }

    @Override
    public Map<String, Map<Integer, Long>> offsets() {
        return offsets;
    }

    @Override
    public boolean isAheadOf(Map<String, Map<Integer, Long>> theirs) {
        return false;
    }

    @Override
    public void apply(Map<String, Map<Integer, Long>> changed) {
        offsets.putAll(changed);
    }

    @Override
    public void retain(Set<String> pairs) {
        offsets.keySet().retainAll(pairs);
    }

    @Override
    public void dropPendingResets() {}

    @Override
    public void persist() {}

    @Override
    public void takeProgress(Long theirs) {
        taken.add(theirs);
    }

    @Override
    public void lookAhead(Optional<Long> ahead) {}

    @Override
    public BooleanSupplier compareNow() {
        return () -> compared;
    }

    @Override
    public void onNewHistory() {}

    @Override
    public Optional<Predicate<String>> survivingPairs() {
        return Optional.of(pair -> !pair.startsWith("deleted"));
    }

    @Override
    public boolean isReplicating() {
        return replicating;
    }

    @Override
    public int newestKnownEpoch() {
        return knownEpoch;
    }

    @Override
    public long end() {
        return copiedEnd;
    }
}
