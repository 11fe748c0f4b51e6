package io.mqcontroller.controller.api;

import java.util.List;

/**
 * All groups with a problem, the worst first.
 *
 * @param asOfMs when they were looked for, by the loop's clock
 * @param replicas problems of single replicas
 */
public record GroupProblems(long asOfMs, List<GroupProblem> list, List<ReplicaProblem> replicas) {
    public static final GroupProblems NONE = new GroupProblems(0, List.of(), List.of());

    public GroupProblems {
        list = List.copyOf(list);
        replicas = List.copyOf(replicas);
    }
}
