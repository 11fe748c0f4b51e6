package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem;
import java.util.List;

/**
 * All groups with a problem, the worst first.
 *
 * @param asOfMs when they were looked for, by the loop's clock
 * @param replicas problems of single replicas
 * @param flapping groups that have lost their master repeatedly
 */
public record GroupProblems(
        long asOfMs, List<GroupProblem> list, List<ReplicaProblem> replicas, List<GroupKey> flapping) {
    public static final GroupProblems NONE = new GroupProblems(0, List.of(), List.of());

    public GroupProblems {
        list = List.copyOf(list);
        replicas = List.copyOf(replicas);
        flapping = List.copyOf(flapping);
    }

    /** Problems while no group flaps. */
    public GroupProblems(long asOfMs, List<GroupProblem> list, List<ReplicaProblem> replicas) {
        this(asOfMs, list, replicas, List.of());
    }
}
