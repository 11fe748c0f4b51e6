package io.mqcontroller.agent.core.reports;

import org.jspecify.annotations.NullMarked;

/** Lists the steps of a broker that can take long. Their names are codes that users rely on. */
@NullMarked
public enum Work {
    START("starting", "", 1, true),
    LOAD_QUEUES("loading its queues", "queues", 1, true),
    CHECK_TIMER("checking its timer log", Work.BYTES, 1, true),
    RESTORE_QUEUES("reading its commit log to restore queues", Work.BYTES, Work.NOTABLE_BYTES, true),
    DISPATCH("building its queues from its commit log", Work.BYTES, Work.NOTABLE_BYTES, true),
    COPY_LOG("copying its master's commit log", Work.BYTES, 1 << 20, true),
    REBUILD_QUEUES("rebuilding its queues from its master's", "queues", 1, true),
    SCHEDULE_TIMERS("scheduling timed messages", "messages", 10_000, true),
    INDEX_KEYS("indexing message keys, so queries by key miss recent messages", Work.BYTES, Work.NOTABLE_BYTES, false),
    COMPARE_QUEUES("comparing its queue entries with its master's", "entries", 1_000_000, false);

    /** A busy broker is always a little behind. */
    public static final long NOTABLE_BYTES = 16 << 20;

    private static final String BYTES = "bytes";

    private final String activity;
    private final String unit;
    private final long notable;
    private final boolean catchesUp;

    Work(String activity, String unit, long notable, boolean catchesUp) {
        this.activity = activity;
        this.unit = unit;
        this.notable = notable;
        this.catchesUp = catchesUp;
    }

    /** Follows "the broker is". */
    public String activity() {
        return activity;
    }

    /** Empty if the step has no measure. */
    public String unit() {
        return unit;
    }

    /** Less remaining work is not reported. */
    public long notable() {
        return notable;
    }

    /** Whether the broker cannot serve as master before the step has ended. */
    public boolean catchesUp() {
        return catchesUp;
    }
}
