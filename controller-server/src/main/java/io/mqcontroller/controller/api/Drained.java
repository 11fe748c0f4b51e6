package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import java.util.List;
import java.util.Objects;

/**
 * Result of a request to begin or end a drain: the replicas as they are now.
 *
 * @param changed false if all replicas were in this state before
 */
public record Drained(List<One> replicas, boolean changed) {
    public Drained {
        replicas = List.copyOf(replicas);
    }

    /**
     * @param master whether the replica is still master, or its successor does not accept writes yet
     * @param hindrance why no other replica can take over now; empty: no reason is known
     */
    public record One(GroupKey group, BrokerId id, String address, boolean drained, boolean master, String hindrance) {
        public One {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(address, "address");
            Objects.requireNonNull(hindrance, "hindrance");
        }
    }
}
