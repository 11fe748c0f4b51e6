package io.mqcontroller.agent.addresses;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Calls all name servers in parallel. Each gets its calls in order, and one that hangs delays no other. */
@NullMarked
final class NameServerCalls {
    /** How long a caller waits for the other name servers after the first result. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Older calls are dropped. The periodic registration repairs that. */
    private static final int MAX_QUEUED = 32;

    private final Object monitor;
    private final Map<String, TaskQueue> queues = new HashMap<>();

    /** @param monitor guards this object, and is released while a caller waits */
    NameServerCalls(Object monitor) {
        this.monitor = monitor;
    }

    /**
     * Returns the results that have arrived in time.
     *
     * @param call takes a name server's address; must not throw
     */
    <T> List<T> callAll(List<String> addresses, Function<String, Optional<T>> call, long timeoutMs)
            throws InterruptedException {
        List<Optional<T>> outcomes = new ArrayList<>();
        synchronized (monitor) {
            for (String address : addresses) {
                queues.computeIfAbsent(address, _ -> new TaskQueue(JobKind.CALL_NAME_SERVER, MAX_QUEUED))
                        .replaceOldestIfFull(() -> {
                            Optional<T> outcome = call.apply(address);
                            synchronized (monitor) {
                                outcomes.add(outcome);
                                monitor.notifyAll();
                            }
                        });
            }
            long leftNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            while (outcomes.size() < addresses.size() && leftNanos > 0) {
                long beganNanos = System.nanoTime();
                TimeUnit.NANOSECONDS.timedWait(monitor, leftNanos);
                leftNanos -= System.nanoTime() - beganNanos;
                if (outcomes.stream().anyMatch(Optional::isPresent)) {
                    leftNanos = Math.min(leftNanos, GRACE_NANOS);
                }
            }
            return outcomes.stream().flatMap(Optional::stream).toList();
        }
    }
}
