package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.GroupSends;
import io.mqcontroller.controller.state.GroupKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Remembers the newest samples of the groups' sends, for their charts. Owned by the console's thread. */
@NullMarked
final class SendHistory {
    private final int capacity;
    private final Deque<Moment> moments = new ArrayDeque<>();

    private record Moment(long atWallMs, List<GroupSends> groups) {}

    /** Holds a group's sends per second. */
    record Rates(long atWallMs, double acknowledged, double failed) {}

    SendHistory(int capacity) {
        this.capacity = capacity;
    }

    void add(List<GroupSends> groups, long atWallMs) {
        if (moments.size() == capacity) {
            moments.removeFirst();
        }
        moments.addLast(new Moment(atWallMs, groups));
    }

    /** The oldest first, and without the moments at which the group reported no sends. */
    List<Rates> of(GroupKey group) {
        return moments.stream()
                .flatMap(moment -> moment.groups().stream()
                        .filter(sends -> sends.group().equals(group))
                        .map(sends -> new Rates(
                                moment.atWallMs(),
                                sends.counts().getAcknowledged() / GroupSends.SECONDS,
                                GroupSends.failed(sends.counts()) / GroupSends.SECONDS)))
                .toList();
    }
}
