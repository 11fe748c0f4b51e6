package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import org.jspecify.annotations.NullMarked;

/** Asks to begin, forecast or end a drain. See {@code DrainRequest}. */
@NullMarked
public record Drain(Target target, Action action) {
    /** Says what is to happen. */
    public enum Action {
        /** Begins the drain if the rule permits the stop. */
        BEGIN,
        BEGIN_ALLOWING_DOWNTIME,
        /** Responds like {@link #BEGIN}, but changes nothing. */
        FORECAST,
        END
    }

    /** Names what is drained. */
    public sealed interface Target {
        default String describe() {
            return switch (this) {
                case OneReplica(GroupKey group, BrokerId id) -> "replica " + id + " of " + group;
                case WholeMachine(String host) -> "machine " + host;
                case BrokersOn(String host) -> "the brokers on " + host;
                case OneController(String id) -> "controller " + id;
            };
        }
    }

    public record OneReplica(GroupKey group, BrokerId id) implements Target {}

    /** Names the replicas, the controllers and the name servers on a host. */
    public record WholeMachine(String host) implements Target {}

    public record BrokersOn(String host) implements Target {}

    public record OneController(String id) implements Target {}
}
