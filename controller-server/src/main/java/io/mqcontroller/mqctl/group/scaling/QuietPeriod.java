package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.wire.client.Endpoint;
import java.time.Duration;
import java.util.Optional;

/** Measures for how long a group has been empty, under one master and without a write. */
final class QuietPeriod {
    /** Holds what must not change between two empty scans. */
    record Mark(Endpoint master, long written) {}

    private Optional<Mark> last = Optional.empty();
    private long sinceNanos;

    /**
     * Takes the result of a scan, and returns the time between the end of the first equal scan and the start of this one.
     *
     * @param mark empty if something remains, or if the scan has failed
     */
    Duration after(Optional<Mark> mark, long beganNanos, long endedNanos) {
        if (mark.isPresent() && mark.equals(last)) {
            return Duration.ofNanos(beganNanos - sinceNanos);
        }
        last = mark;
        sinceNanos = endedNanos;
        return Duration.ZERO;
    }
}
