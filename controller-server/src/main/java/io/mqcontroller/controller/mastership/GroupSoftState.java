package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Soft state of a group on the leader, which is not replicated and ends with the leadership. Times in ms of the loop's
 * clock.
 */
public final class GroupSoftState {
    static final long NEVER = Long.MIN_VALUE / 2;

    /** Since when the first election waits for replicas with newer data, or {@link #NEVER}. */
    long firstElectionSinceMs = NEVER;

    /** Since when more than one replica with data has been there meanwhile, or {@link #NEVER}. */
    long severalHoldDataSinceMs = NEVER;

    /** When a host that waits for admission first held that election up, or {@link #NEVER}. */
    long hostAwaitedSinceMs = NEVER;

    /** When a master was elected last. */
    long electedAtMs = NEVER;
    /** The latest time at which a master is known to have accepted writes. */
    long writableAtMs = NEVER;
    /** The masterEpoch of that report. */
    int writableEpoch;

    /** When a refused expansion was last answered with a new epoch. */
    long settledAtMs = NEVER;

    /** The SyncStateSet for which it was reported that no replica is eligible, so that it is reported once. */
    String failedSet = "";

    /** Requests for an election that can't be answered yet. */
    final List<WaitingRequest> waiting = new ArrayList<>(0);

    final StrandedMembers stranded = new StrandedMembers();

    /** The masterEpoch of a master that is to be replaced as soon as its lease has run out; -1: none. */
    private int replacedEpoch = -1;

    /** When its lease has run out. */
    private long replacementDueMs = NEVER;

    /** The record is in doubt until its masterEpoch is above this one. */
    private int disputedEpoch = -1;

    private BrokerId heir;
    private int heirEpoch = -1;
    private Optional<BrokerId> successor = Optional.empty();
    private int successorEpoch = -1;
    private BrokerId restarted;
    private int restartEpoch;

    /**
     * A request for an election that can't be answered yet.
     *
     * @param attempt tries to answer the request when the group is looked at again; it may wait once more
     * @param giveUp answers the request when this member stops leading
     */
    record WaitingRequest(Runnable attempt, Runnable giveUp) {}

    /** Notes that the master restarted; it must not go on under this masterEpoch. */
    void restarted(BrokerGroup group, BrokerId id) {
        restarted = id;
        restartEpoch = group.masterEpoch();
    }

    /** Whether the recorded master restarted since it was elected, and has not been ranked anew. */
    public boolean awaitsRanking(BrokerGroup group) {
        return restarted != null && group.isMaster(restarted) && group.masterEpoch() == restartEpoch;
    }

    /** Notes that the master has stopped under this masterEpoch, and {@code to} has its whole log. */
    public void handsOver(BrokerGroup group, BrokerId to) {
        heir = to;
        heirEpoch = group.masterEpoch();
    }

    /** The replica to which the recorded master has handed over. */
    Optional<BrokerId> heirOf(BrokerGroup group) {
        boolean current = group.master().isPresent() && group.masterEpoch() == heirEpoch;
        return current ? Optional.of(heir) : Optional.empty();
    }

    /** The group's master stops, and has prepared this replica to succeed it. */
    void stopsFor(BrokerGroup group, BrokerId prepared) {
        successor = Optional.of(prepared);
        successorEpoch = group.masterEpoch();
    }

    Optional<BrokerId> successorOf(BrokerGroup group) {
        return successor.filter(id -> group.masterEpoch() == successorEpoch);
    }

    /** Notes that the restarted master did not come back. */
    void giveUpRestart() {
        restarted = null;
    }

    /** Notes that another replica is elected when the master's lease has run out. Returns whether that time is new. */
    boolean isToBeReplaced(BrokerGroup group, long dueMs) {
        boolean news = replacementDueMs != dueMs;
        replacedEpoch = group.masterEpoch();
        replacementDueMs = dueMs;
        return news;
    }

    /** Forgets that the master is to be replaced; {@link #isToBeReplaced} may note it anew. */
    void mayStay() {
        replacedEpoch = -1;
    }

    /** Notes that agents contradict the record, and report epochs up to this one. */
    void isDisputedUpTo(int masterEpoch) {
        disputedEpoch = masterEpoch;
    }

    /** Whether the record waits for {@link RecordCorrections}: its SyncStateSet may be outdated. */
    boolean isDisputed(BrokerGroup group) {
        return group.everElected() && group.masterEpoch() <= disputedEpoch;
    }

    /** Whether the master must get no further lease. */
    public boolean isBeingReplaced(BrokerGroup group) {
        return replacedEpoch == group.masterEpoch();
    }

    void elected(long nowMs) {
        electedAtMs = nowMs;
        restarted = null;
        replacedEpoch = -1;
        firstElectionSinceMs = NEVER;
        severalHoldDataSinceMs = NEVER;
        hostAwaitedSinceMs = NEVER;
        failedSet = "";
    }
}
