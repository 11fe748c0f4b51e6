package io.mqcontroller.benchmark.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/**
 * Takes the clusters of one load through the events. They take turns for each event, so that a change in the machine's speed
 * affects all alike. Only the cluster whose turn it is has its load, and no broker starts during another cluster's turn.
 */
final class EventRounds {

    /** Names one run of an event, which each cluster makes in turn. The first round is 0. */
    record Turn(ComparedEvent event, int round) {
        /** The order reverses from each round to the next. */
        <T> List<T> order(List<T> contenders) {
            return round % 2 == 0 ? contenders : contenders.reversed();
        }
    }

    /** Does some work on one cluster. */
    interface Work {
        void run(Contender contender) throws IOException, InterruptedException;
    }

    private final List<Contender> contenders;
    private final RoundOptions options;
    private final BiConsumer<Contender, Throwable> onFailure;

    /** @param onFailure learns of a cluster that takes no further part, possibly on another thread */
    EventRounds(Collection<Contender> contenders, RoundOptions options, BiConsumer<Contender, Throwable> onFailure) {
        this.contenders = new CopyOnWriteArrayList<>(contenders);
        this.options = options;
        this.onFailure = onFailure;
    }

    /** Each round has all events. The runs with new slaves follow at the end, because they leave no warm process. */
    static List<Turn> schedule(Set<ComparedEvent> events, int rounds) {
        List<Turn> turns = new ArrayList<>();
        List<Turn> last = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            for (ComparedEvent event : events) {
                (event == ComparedEvent.NEW_SUCCESSOR ? last : turns).add(new Turn(event, round));
            }
        }
        turns.addAll(last);
        return turns;
    }

    /**
     * Returns the time from a fault to the producer's next route refresh. The rounds cover the interval evenly, from its middle
     * outwards, so that a run that ends early is not biased either.
     */
    static long refreshDelayMs(int round, int rounds, long intervalMs) {
        int slot = rounds / 2 + (round % 2 == 0 ? round / 2 : -(round + 1) / 2);
        return intervalMs * (2L * slot + 1) / (2L * rounds);
    }

    void run(Set<ComparedEvent> events) throws InterruptedException {
        long endNanos = System.nanoTime() + (long) (options.minutes * 60e9);
        for (Turn turn : schedule(events, options.runs)) {
            if (System.nanoTime() - endNanos > 0) {
                return;
            }
            if (turn.event != ComparedEvent.PRODUCER_STARTS) {
                inTurn(Contender::warmUpOnce);
            }
            concurrently(contender -> contender.restoreFor(turn.event));
            for (Contender contender : turn.order(List.copyOf(contenders))) {
                attempt(contender, own -> own.take(turn, () -> cpuTimeOfAllBut(own)));
            }
        }
    }

    void inTurn(Work work) {
        contenders.forEach(contender -> attempt(contender, work));
    }

    /** For work between the measurements. */
    void concurrently(Work work) throws InterruptedException {
        List<Thread> threads = contenders.stream()
                .map(contender -> Thread.ofPlatform().start(() -> attempt(contender, work)))
                .toList();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void attempt(Contender contender, Work work) {
        try {
            work.run(contender);
        } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
            contenders.remove(contender);
            onFailure.accept(contender, e);
        }
    }

    private Duration cpuTimeOfAllBut(Contender active) {
        return contenders.stream()
                .filter(other -> !other.equals(active))
                .map(Contender::cpuTime)
                .reduce(Duration.ZERO, Duration::plus);
    }
}
