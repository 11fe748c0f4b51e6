package io.mqcontroller.controller.api;

/**
 * Lag of a slave behind its master. An unknown value is -1, never 0.
 *
 * @param bytes that the slave lacks
 * @param ms time since the slave had everything
 * @param messages that the slave lacks
 * @param aheadBytes by which its log is longer than its master's, so that it holds other data; 0: it is not
 * @param source from which the lag is known
 */
public record SlaveLag(long bytes, long ms, long messages, long aheadBytes, Source source) {
    /** Source of a measured lag. */
    public enum Source {
        /** The master's agent, which sees the slave connected. */
        CONNECTED,
        /** The master's agent, which does not see the slave connected. */
        NOT_CONNECTED,
        /** The heartbeats of both, which come about once a second: what lies between two of them can't be told. */
        HEARTBEATS
    }

    /** Shorter lags are normal for replication. */
    private static final long LEAST_MS = 1_000;

    /** A shorter lag may be the time between two heartbeats. */
    private static final long LEAST_BY_HEARTBEATS_MS = 3_000;

    /** Smaller lags are normal between two heartbeats. */
    private static final long LEAST_BYTES = 1 << 20;

    private static final SlaveLag NONE_CONNECTED = new SlaveLag(0, 0, -1, 0, Source.CONNECTED);

    /** The lag's order of magnitude, which changes only when it means something else. A normal lag is 0. */
    public SlaveLag rounded() {
        boolean tellable = source != Source.HEARTBEATS || ms >= LEAST_BY_HEARTBEATS_MS;
        SlaveLag rough = new SlaveLag(
                rounded(bytes, LEAST_BYTES), tellable ? rounded(ms, LEAST_MS) : Math.min(ms, 0), -1, 0, source);
        // Nearly every replica has one of these, and the view keeps the result.
        return rough.equals(NONE_CONNECTED) ? NONE_CONNECTED : rough.equals(UNKNOWN) ? UNKNOWN : rough;
    }

    /** Rounds down to {@code least} times a power of two, and smaller values to 0. An unknown value stays -1. */
    private static long rounded(long value, long least) {
        return value < least ? Math.min(value, 0) : least * Long.highestOneBit(value / least);
    }

    /** This lag with another source. */
    public SlaveLag from(Source other) {
        return new SlaveLag(bytes, ms, messages, aheadBytes, other);
    }

    /** No value is known. */
    public static final SlaveLag UNKNOWN = new SlaveLag(-1, -1, -1, 0, Source.HEARTBEATS);
}
