package io.mqcontroller.agent.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The periodic check is an hour away in most of these tests, so a lost wake-up fails them. */
@NullMarked
class ActivityTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long PATIENCE_MS = 60_000;

    private final Activity activity = new Activity(HOUR_MS);

    @Test
    void aNoteEndsTheRestOfEachThread() throws Exception {
        assertEndsRests(Activity::note);
    }

    @Test
    void theEndLasts() throws Exception {
        assertEndsRests(Activity::end);

        assertFalse(activity.rest(() -> false));
    }

    private void assertEndsRests(Consumer<Activity> signal) throws Exception {
        CompletableFuture<Boolean> first = restUntil(activity, () -> false);
        CompletableFuture<Boolean> second = restUntil(activity, () -> false);

        signal.accept(activity);

        assertTrue(first.get(PATIENCE_MS, TimeUnit.MILLISECONDS));
        assertTrue(second.get(PATIENCE_MS, TimeUnit.MILLISECONDS));
    }

    @Test
    void workThatArrivesJustAfterTheCheckIsNotMissed() {
        AtomicInteger checks = new AtomicInteger();

        assertTrue(activity.rest(() -> {
            activity.wake();
            return checks.incrementAndGet() > 1;
        }));

        assertEquals(2, checks.get());
    }

    @Test
    void workThatNothingAnnouncesIsFound() {
        AtomicInteger checks = new AtomicInteger();

        assertTrue(new Activity(1).rest(() -> checks.incrementAndGet() > 3));
    }

    @Test
    void aServiceWithWorkOrAFailureDoesNotRest() {
        assertFalse(activity.rest(() -> true));
        assertFalse(activity.rest(() -> {
            throw new IllegalStateException("the queue cannot be read");
        }));
    }

    @Test
    void aRestEndsAtItsLimit() {
        assertTrue(activity.rest(() -> false, 1));
    }

    private static CompletableFuture<Boolean> restUntil(Activity activity, BooleanSupplier hasWork) {
        CompletableFuture<Boolean> rested = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> rested.complete(activity.rest(hasWork)));
        assertTrue(Wait.until(() -> activity.equals(LockSupport.getBlocker(thread)), PATIENCE_MS));
        return rested;
    }
}
