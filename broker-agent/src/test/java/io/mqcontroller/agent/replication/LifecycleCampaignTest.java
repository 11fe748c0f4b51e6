package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.rocketmq.common.UtilAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs seeded {@linkplain LifecycleRun lifecycles} of a group of real stores. {@code -Dlifecycles=2000} runs so many seeds, and {@code
 * -Dseed=N} begins with that one, and {@code -DconcurrentRuns=8} keeps more cores busy. A seed fixes the steps, but not the timing of the stores' threads.
 */
@Tag("stores")
class LifecycleCampaignTest {
    private static final int CONCURRENT_RUNS = Integer.getInteger("concurrentRuns", 4);
    private static final int MAX_MUTANT_SEEDS = 20;

    @TempDir
    Path folder;

    @Test
    void consumersGetTheSameFromEveryFitReplica() throws Exception {
        long first = Long.getLong("seed", 1);
        ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT_RUNS);
        List<String> failures = new ArrayList<>();
        try {
            List<Future<Optional<Throwable>>> runs = new ArrayList<>();
            for (int i = 0; i < Integer.getInteger("lifecycles", 8); i++) {
                long seed = first + i;
                runs.add(threads.submit(() -> report(seed, run(seed, Set.of()))));
            }
            for (Future<Optional<Throwable>> run : runs) {
                run.get()
                        .ifPresent(failure -> failures.add(
                                failure.getMessage().lines().findFirst().orElseThrow()));
            }
        } finally {
            threads.shutdownNow();
        }
        assertEquals(0, failures.size(), () -> String.join("\n", failures));
    }

    @Test
    void aBatchQueueThatIsTornInTheFirstEntryOfItsLastFileIsRestored() {
        run(2_700_800_029L, Set.of()).ifPresent(failure -> fail(failure));
    }

    @Test
    void theCampaignFailsWhenQueuesAreNotReplicated() {
        for (long seed = 1; seed <= MAX_MUTANT_SEEDS; seed++) {
            Optional<Throwable> failure = run(seed, EnumSet.allOf(QueueMutant.class));
            if (failure.filter(found -> found.getCause() instanceof LifecycleModel.WrongDelivery)
                    .isPresent()) {
                return;
            }
        }
        fail("no consumer noticed in " + MAX_MUTANT_SEEDS + " seeds");
    }

    /** A long campaign shows its results while it runs. */
    private static Optional<Throwable> report(long seed, Optional<Throwable> failure) {
        failure.ifPresentOrElse(Throwable::printStackTrace, () -> System.out.println("seed " + seed + " passed"));
        return failure;
    }

    private Optional<Throwable> run(long seed, Set<QueueMutant> mutants) {
        Path own = folder.resolve(Long.toString(seed));
        try {
            LifecycleRun.run(seed, own, mutants);
            return Optional.empty();
        } catch (AssertionError failure) {
            return Optional.of(failure);
        } finally {
            UtilAll.deleteFile(own.toFile());
        }
    }
}
