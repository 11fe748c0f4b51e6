package io.mqcontroller.controller.state;

import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Names the replicas outside the SyncStateSet that have missed nothing: the master has not been granted a lease since its election, or
 * is bound by an {@link ElectableOffer}.
 *
 * @param formerMembers of earlier sets, without the members of the current one
 * @param switchedFrom the previous master, if the winner was chosen by an operator or a switchover. In a group without a
 *     master: the master that restarted during a pause of elections, and may return
 * @param groupIsEmpty the group's first master had an empty log, so every empty log is as good
 */
public record Promotion(SortedSet<BrokerId> formerMembers, Optional<BrokerId> switchedFrom, boolean groupIsEmpty) {
    public Promotion {
        formerMembers = Collections.unmodifiableSortedSet(new TreeSet<>(formerMembers));
        Objects.requireNonNull(switchedFrom, "switchedFrom");
    }

    Promotion without(Collection<BrokerId> removed) {
        SortedSet<BrokerId> remaining = new TreeSet<>(formerMembers);
        remaining.removeAll(removed);
        return new Promotion(remaining, switchedFrom.filter(id -> !removed.contains(id)), groupIsEmpty);
    }
}
