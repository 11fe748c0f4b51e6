package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.GroupsOverview;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Gathers a {@link GroupsOverview} in parts: between two parts the loop processes other events, so that no heartbeat is
 * held up. Begins on any thread, and continues on the loop's.
 */
final class OverviewInParts {
    static final int GROUPS_AT_ONCE = 200;

    private final Predicate<ControllerEvent> loop;
    private final CompletableFuture<GroupsOverview> done = new CompletableFuture<>();
    private final Map<GroupKey, SortedMap<BrokerId, GroupsOverview.Life>> lives = new HashMap<>();
    private final List<BrokerGroup> groups = new ArrayList<>();
    private GroupsOverview overview;

    private OverviewInParts(Predicate<ControllerEvent> loop) {
        this.loop = loop;
    }

    /** @param loop accepts an event, or returns false if its mailbox is full; then the overview fails */
    static CompletionStage<GroupsOverview> begin(Predicate<ControllerEvent> loop) {
        OverviewInParts parts = new OverviewInParts(loop);
        parts.ask(new ControllerEvent.OverviewWanted(parts::onOverview));
        return parts.done;
    }

    private void onOverview(GroupsOverview withoutLives) {
        overview = withoutLives;
        if (overview.leading()) {
            overview.metadata().groups().forEach((key, group) -> groups.add(group));
            askFrom(0);
        } else {
            done.complete(overview);
        }
    }

    private void askFrom(int first) {
        if (first >= groups.size()) {
            done.complete(overview.withLives(lives));
            return;
        }
        int end = Math.min(first + GROUPS_AT_ONCE, groups.size());
        ask(new ControllerEvent.LivesWanted(groups.subList(first, end), known -> {
            lives.putAll(known);
            askFrom(end);
        }));
    }

    private void ask(ControllerEvent event) {
        if (!loop.test(event)) {
            done.completeExceptionally(new IllegalStateException("too many tasks are waiting for the controller loop"));
        }
    }
}
