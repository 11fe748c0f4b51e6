package io.mqcontroller.agent.kubernetes;

import java.util.Comparator;
import java.util.List;

/**
 * Decides the next step of a rolling restart. A ready Pod is restarted only while all Pods are ready, and masters come last, so each
 * group has one switchover.
 *
 * @param evict the Pods to restart now
 * @param await the Pods that are not ready
 */
record RestartPlan(List<Pod> evict, List<Pod> await) {
    /** @param outdated whether it runs from an older template, and is not terminating yet */
    record Pod(String name, String uid, boolean ready, boolean outdated, boolean master) {
        /** A Pod that is missing or terminating, or whose StatefulSet has a change that Kubernetes has not processed. */
        static Pod unsettled(String name) {
            return new Pod(name, "", false, false, false);
        }
    }

    /** @param pods in the order in which to restart them */
    static RestartPlan of(List<Pod> pods) {
        List<Pod> unready = pods.stream().filter(pod -> !pod.ready()).toList();
        if (!unready.isEmpty()) {
            // The new template may be what repairs them.
            return new RestartPlan(unready.stream().filter(Pod::outdated).toList(), unready);
        }
        return new RestartPlan(
                pods.stream()
                        .filter(Pod::outdated)
                        .sorted(Comparator.comparing(Pod::master))
                        .limit(1)
                        .toList(),
                List.of());
    }

    boolean isDone() {
        return evict.isEmpty() && await.isEmpty();
    }
}
