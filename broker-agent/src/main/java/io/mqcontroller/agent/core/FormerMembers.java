package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.ControllerRequest.ElectableOffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Lets replicas outside the SyncStateSet stay electable while this master is below {@code minInSyncReplicas}. Whenever the controllers
 * may have recorded one, the broker <em>withholds</em>: it shows its clients nothing that this replica lacks. {@code WayBack.tla}
 * specifies the protocol.
 *
 * <p>Only an election, or a change of the set with an offer, adds former members. Withholding therefore ends with a change without an
 * offer, or with a lease that reports none while no change is in doubt.
 */
@NullMarked
final class FormerMembers {
    private static final long UNKNOWN = -1;

    private final SharedState shared;

    /** The log by the last report before the promotion. */
    private int inheritedEpoch;

    private long inheritedEnd;

    /** The master of {@link #inheritedEpoch}, if this process has followed it; else 0. */
    private long source;

    /** The end of the log that the promotion has opened to consumers. */
    private long openedEnd = UNKNOWN;

    /** Clients have seen nothing since the promotion but the log up to {@link #openedEnd}. */
    private boolean unchanged;

    /** The leader has compared the former members of the election with that log. */
    private boolean compared;

    /** A member may lack messages that a weaker rule has acknowledged. */
    private boolean weakened;

    /** The next recorded set may come with former members. */
    private boolean offered;

    private boolean withholds;

    FormerMembers(SharedState shared) {
        this.shared = shared;
    }

    boolean withholds() {
        return withholds;
    }

    /** Takes in a report in any role. */
    void observeLog() {
        int lastEpoch = shared.report.lastEpoch();
        GroupView view = shared.view;
        if (view.master() == shared.brokerId && (shared.isMaster() || lastEpoch >= view.masterEpoch())) {
            return;
        }
        if (lastEpoch == view.masterEpoch()) {
            source = view.master();
        } else if (lastEpoch != inheritedEpoch) {
            source = 0;
        }
        inheritedEpoch = lastEpoch;
        inheritedEnd = shared.report.maxOffset();
    }

    /** A master whose kept members reach the minimum offers nothing yet, so its first write waits for no further record. */
    void onPromotion(int members) {
        openedEnd = UNKNOWN;
        unchanged = true;
        compared = false;
        weakened = false;
        offered = false;
        withholds = isWilling() && isBelowMinimum(members);
    }

    /** Takes in a report that was made after the promotion. */
    void onReport() {
        if (openedEnd == UNKNOWN) {
            openedEnd = shared.report.maxOffset();
        }
        weakened |= shared.ruleInForce == AckRule.WEAKER;
    }

    /** No kept member fences the broker any more. */
    void onMembersPresent() {
        unchanged &= withholds;
    }

    /** @param evicted the members that leave, and that every write and change has waited for */
    Optional<ElectableOffer> offerWithSet(int members, List<Long> evicted) {
        if (!isWilling() || !isBelowMinimum(members)) {
            return Optional.empty();
        }
        offered = true;
        // Writes wait for an evicted member until the change is recorded, but not for the previous master.
        withholds |= unchanged;
        return Optional.of(offer(compared, evicted));
    }

    void onSetRecorded() {
        withholds = offered;
        offered = false;
    }

    Optional<ElectableOffer> offerWithLease(int members) {
        if (!isWilling() || !(offered || (withholds && isBelowMinimum(members)))) {
            return Optional.empty();
        }
        // The first heartbeat does not wait for a report. The next one has the logs compared.
        return Optional.of(offer(compared || openedEnd == UNKNOWN, List.of()));
    }

    /**
     * @param offer of the heartbeat that got the lease
     * @param settled the response names the confirmed set, and no change is in doubt
     */
    void onLease(Optional<ElectableOffer> offer, boolean hasFormerMembers, boolean settled) {
        compared |= offer.isEmpty() || !offer.get().recorded();
        if (settled) {
            offered = false;
            withholds &= hasFormerMembers;
        }
    }

    private ElectableOffer offer(boolean recorded, List<Long> evicted) {
        List<Long> vouched = new ArrayList<>(evicted);
        boolean followsDirectly = inheritedEpoch == shared.roleEpoch - 1;
        if (unchanged && followsDirectly && source != 0) {
            vouched.add(source);
        }
        // A log that has grown since the last report may have entered another epoch.
        boolean comparable = unchanged
                && openedEnd != UNKNOWN
                && inheritedEpoch > 0
                && (followsDirectly || openedEnd <= inheritedEnd);
        return comparable
                ? new ElectableOffer(recorded, vouched, inheritedEpoch, openedEnd)
                : new ElectableOffer(recorded, vouched, 0, 0);
    }

    private boolean isWilling() {
        return shared.report.mayWithhold() && shared.report.wantedAckRule() == AckRule.ALL_IN_SYNC && !weakened;
    }

    private boolean isBelowMinimum(int members) {
        return members < shared.report.minInSyncReplicas();
    }
}
