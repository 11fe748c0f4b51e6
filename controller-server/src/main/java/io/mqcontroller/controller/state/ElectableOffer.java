package io.mqcontroller.controller.state;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Names the replicas outside the SyncStateSet that a master lets stay electable. While any does, that master shows its clients nothing
 * new.
 *
 * @param recorded whether it includes the recorded former members
 * @param vouched replicas that have everything that clients have seen
 * @param logEpoch so has a candidate whose commit log reaches {@code logEnd} under this epoch; 0 names none
 */
@NullMarked
public record ElectableOffer(boolean recorded, List<BrokerId> vouched, int logEpoch, long logEnd) {
    public static final ElectableOffer NONE = new ElectableOffer(false, List.of(), 0, 0);

    public ElectableOffer {
        vouched = List.copyOf(vouched);
    }

    public boolean isEmpty() {
        return !recorded && vouched.isEmpty() && logEpoch == 0;
    }

    /** If there was a master in between, the replica may have truncated to its log since a report that predates this master. */
    public boolean isReachedBy(ReplicaReport log, int masterEpoch) {
        boolean stillHolds = logEpoch >= masterEpoch - 1 || log.highestEpoch() >= masterEpoch;
        return logEpoch > 0 && log.epoch() == logEpoch && log.maxOffset() >= logEnd && stillHolds;
    }
}
