package io.mqcontroller.server.metrics;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.reports.StateMessages;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Counts the living replicas of each group for a metric. Each call returns what the call before has requested, so that none
 * waits for the controller loop. Empty without a leader.
 */
public final class ActiveBrokers implements Supplier<SortedMap<GroupKey, Integer>> {
    private static final int PAGE = 500;

    private final ControllerService service;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile SortedMap<GroupKey, Integer> newest = Collections.emptySortedMap();

    public ActiveBrokers(ControllerService service) {
        this.service = service;
    }

    @Override
    public SortedMap<GroupKey, Integer> get() {
        if (asking.compareAndSet(false, true)) {
            ask(Optional.empty(), new TreeMap<>());
        }
        return newest;
    }

    private void ask(Optional<GroupKey> after, SortedMap<GroupKey, Integer> found) {
        service.groups(new GroupQuery("", "", after, PAGE)).whenComplete((reply, failure) -> {
            if (failure == null && reply instanceof Reply.Done<GroupsReply> page) {
                take(page.value(), found);
            } else {
                done(Collections.emptySortedMap());
            }
        });
    }

    private void take(GroupsReply page, SortedMap<GroupKey, Integer> found) {
        page.getGroupsList()
                .forEach(details ->
                        found.put(StateMessages.keyOf(details.getGroup()), (int) details.getReplicasList().stream()
                                .filter(ReplicaStatus::getAlive)
                                .count()));
        if (page.getMore()) {
            ask(Optional.of(found.lastKey()), found);
        } else {
            done(found);
        }
    }

    private void done(SortedMap<GroupKey, Integer> found) {
        newest = found;
        asking.set(false);
    }
}
