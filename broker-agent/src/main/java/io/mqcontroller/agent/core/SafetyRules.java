package io.mqcontroller.agent.core;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** The rules that safety depends on, as pure functions. */
final class SafetyRules {
    /** More masters than a group has while a broker is away. The controllers go by the same number. */
    private static final int MAX_EPOCH_LEAP = 1_000_000;

    private SafetyRules() {}

    /**
     * When a span of time is over that a controller or a peer has granted. The granter's clock began after
     * {@code askedMs}, and may run faster: the margin is the agent's part of the allowance.
     */
    static long grantedUntilMs(long askedMs, long spanMs, long driftMs) {
        return askedMs + spanMs - driftMs;
    }

    /** Until when an agent that promises now takes no writes as master. The master's clock may run slower. */
    static long promisedUntilMs(long nowMs, long spanMs, long driftMs) {
        return nowMs + spanMs + driftMs;
    }

    /** Whether a promise to a master that acknowledges by this rule keeps a successor from taking writes. */
    static boolean binds(AckRule rule) {
        return rule != AckRule.ALL_IN_SYNC;
    }

    /** Whether the master that was promised under an epoch has given the promise up, by its own answer; silence confirms nothing. */
    static boolean ends(int promisedEpoch, boolean confirmed, int knownEpoch) {
        return confirmed && knownEpoch > promisedEpoch;
    }

    /**
     * Whether an epoch may have been assigned, by what is known here. Epochs are finite, and the controllers can't follow a
     * leap; an epoch that a peer names is only a claim.
     */
    static boolean isBelievable(int claimedEpoch, int knownMasterEpoch) {
        return claimedEpoch - (long) knownMasterEpoch <= MAX_EPOCH_LEAP;
    }

    /** Whether a view that was told is followed. */
    static boolean follows(GroupView told, GroupView known, int knownMasterEpoch) {
        // Only controllers whose store was rolled back give an epoch to a second master.
        boolean reusesEpoch = told.masterEpoch() == known.masterEpoch() && told.master() != known.master();
        return told.masterEpoch() >= knownMasterEpoch && !known.isNewerThan(told) && !reusesEpoch;
    }

    /** Whether a view gives this replica's id to a broker at another address. */
    static boolean isAboutAnother(GroupView told, long self, String address) {
        return told.replica(self)
                .filter(replica -> !replica.address().equals(address))
                .isPresent();
    }

    /**
     * The members whose confirmation counts while changes are under way: whichever set is in force, its members have
     * the write.
     */
    static SortedSet<Long> acking(SortedSet<Long> confirmed, Collection<SortedSet<Long>> mayBeInForce) {
        SortedSet<Long> union = new TreeSet<>(confirmed);
        mayBeInForce.forEach(union::addAll);
        return union;
    }

    /** Whether no other replica can be elected, whatever the controllers do. */
    static boolean isAlone(long self, SortedSet<Long> confirmed, boolean changing) {
        return !changing && confirmed.size() == 1 && confirmed.contains(self);
    }

    /**
     * Whether the weaker rule may be used: an answered heartbeat said so, sent after every one that said the stronger.
     */
    static boolean mayWeaken(boolean answered, long heartbeat, long lastStrongHeartbeat) {
        return answered && heartbeat > lastStrongHeartbeat;
    }
}
