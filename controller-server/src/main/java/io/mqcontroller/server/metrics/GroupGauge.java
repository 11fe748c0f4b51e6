package io.mqcontroller.server.metrics;

import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Describes a gauge that has series for single groups, and selects them from a group's status.
 *
 * @param name as in a query
 * @param nameLabel the label that has the group's name
 */
@NullMarked
record GroupGauge(String name, Scope scope, String help, String nameLabel, BiConsumer<GroupStatus, Series> select) {
    GroupGauge(String name, Scope scope, String help, BiConsumer<GroupStatus, Series> select) {
        this(name, scope, help, "broker_name", select);
    }

    /** Says which groups may have series, and on which controllers. */
    enum Scope {
        /** Healthy groups have series too, so the leader exports them only for the groups that {@link GroupMetrics} chooses. */
        CHOSEN,
        /** Only affected groups have series. The leader exports them up to the bound, which applies to each reason separately. */
        AFFECTED,
        /** Like {@link #AFFECTED}, but from the replicated state, so that an alert also fires while there is no leader. */
        AFFECTED_ON_ALL_CONTROLLERS,
        /** The leader exports all groups, because an operator has asked for that. */
        ALL
    }

    /** Receives the series of one group. They have its cluster and name as labels; further labels are names and values in turns. */
    interface Series {
        /** The label by which alerts select. It must be the first one. */
        String REASON = "reason";

        void add(double value, String... labels);

        default void add(ReplicaStatus replica, double value, String... labels) {
            String[] all = Arrays.copyOf(labels, labels.length + 2);
            all[labels.length] = "broker_id";
            all[labels.length + 1] = Long.toString(replica.getBrokerId());
            add(value, all);
        }

        default void addIfPositive(double value) {
            if (value > 0) {
                add(value);
            }
        }
    }
}
