package io.mqcontroller.agent.companion;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether to kill a hung master that has been replaced. A kill frees its clients, but costs a crash recovery. That is worthwhile
 * only if the clients can then write, and if the process can exit.
 */
@NullMarked
final class KillDecision {
    /** After its disk has responded, a process needs a moment to show that it runs. */
    static final long RESUME_MS = 1_500;

    /** Reading the state of several hundred threads takes long on a busy machine, so it overlaps with the election. */
    private static final long DISK_CHECK_PERIOD_MS = 750;

    private boolean foreseen;
    private long diskCheckDueMs = Long.MIN_VALUE;
    private long notBeforeMs = Long.MIN_VALUE;

    enum Verdict {
        KILL("killing the broker, because killFrozenBroker is true"),
        NO_SUCCESSOR(""),
        NEEDED("the broker is not killed, because the group would not accept writes without it"),
        DISK_STALL("the broker is not killed, because it is waiting for its disk");

        final String text;

        Verdict(String text) {
            this.text = text;
        }
    }

    /** Notes the assessment from before the election. A new master is below its minimum until a slave joins, which clients need not await. */
    void foresee(boolean dispensable) {
        foreseen = dispensable;
    }

    /** @param dispensable see {@link EndReport#isDispensable} */
    Verdict decide(long nowMs, boolean replaced, boolean dispensable, BooleanSupplier waitsForDisk) {
        if (nowMs >= diskCheckDueMs) {
            diskCheckDueMs = nowMs + DISK_CHECK_PERIOD_MS;
            if (waitsForDisk.getAsBoolean()) {
                notBeforeMs = diskCheckDueMs + RESUME_MS;
            }
        }
        if (!replaced) {
            foresee(dispensable);
            return Verdict.NO_SUCCESSOR;
        }
        if (nowMs < notBeforeMs) {
            foreseen = false;
            return Verdict.DISK_STALL;
        }
        return foreseen || dispensable ? Verdict.KILL : Verdict.NEEDED;
    }
}
