package io.mqcontroller.controller.state;

import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Describes an election whose winner has not been granted a lease yet, and has therefore accepted no write. The members of the
 * SyncStateSet from before that election still hold all that they held then.
 *
 * @param formerMembers of that set, without the members of the new one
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
