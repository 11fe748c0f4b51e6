package io.mqcontroller.it.reference;

import io.mqcontroller.agent.core.WriteAdmission;
import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.Violation;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.Patience;
import java.util.List;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a pause of sends that outlasted a master's hold because the machine had no processor time left. The sends that fail then measure
 * only the machine. A broker that waits for the wrong thing leaves the processors idle, so its pause is no overload.
 */
@NullMarked
record Overload(long fromMs, long toMs, double busyShare) {
    private static final double SATURATED = 0.85;
    private static final long SEND_TIMEOUT_MS = 3_000;

    /** A longer overload sustains itself, which is a fault on any machine. */
    private static final long MAX_MS = Patience.of(SEND_TIMEOUT_MS / 1_000).toMillis();

    /** @param busyShare see {@link CpuHistory#busyShare} */
    static List<Overload> among(List<Send> sends, ToDoubleBiFunction<Long, Long> busyShare) {
        long[] acks = sends.stream()
                .filter(Send::isAcknowledged)
                .mapToLong(Send::endMs)
                .sorted()
                .toArray();
        return IntStream.range(1, acks.length)
                .filter(i -> acks[i] - acks[i - 1] >= WriteAdmission.HOLD_MS && acks[i] - acks[i - 1] <= MAX_MS)
                .mapToObj(i -> new Overload(acks[i - 1], acks[i], busyShare.applyAsDouble(acks[i - 1], acks[i])))
                .filter(pause -> pause.busyShare >= SATURATED)
                .toList();
    }

    /** Whether a send that began at this time can have waited in the overload, or lost its connection to the timeout of one that did. */
    boolean affects(long startMs) {
        return fromMs - SEND_TIMEOUT_MS < startMs && startMs < toMs + SEND_TIMEOUT_MS;
    }

    /** A send that timed out may have been stored, so its retry repeats the message. Nothing explains a loss. */
    boolean explains(Violation violation) {
        return (violation.check() == Check.FAILED_SEND || violation.check() == Check.REPEATED)
                && affects(violation.atMs());
    }

    @Override
    public String toString() {
        return "a pause of %d ms at %d, with the processors %.0f%% busy"
                .formatted(toMs - fromMs, fromMs, 100 * busyShare);
    }
}
