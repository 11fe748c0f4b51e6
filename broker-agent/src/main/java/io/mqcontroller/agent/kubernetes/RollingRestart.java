package io.mqcontroller.agent.kubernetes;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.mqcontroller.agent.kubernetes.KubernetesApi.Resource;
import io.mqcontroller.agent.kubernetes.RestartPlan.Pod;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Restarts the outdated Pods of StatefulSets by eviction, and exits when all Pods are current and ready. The chart runs it as a hook,
 * because the rolling update of a parallel StatefulSet ignores both disruption budgets and Pods that are already down.
 */
public final class RollingRestart {
    private static final long POLL_MS = 1_000;

    private final KubernetesApi api = KubernetesApi.ofThisPod();
    private final List<String> statefulSets;
    private String reported = "";

    private RollingRestart(List<String> statefulSets) {
        this.statefulSets = statefulSets;
    }

    /** @param args the StatefulSets, in order. The EndpointSlice with the name of a StatefulSet, if any, names its master. */
    public static void main(String[] args) throws InterruptedException {
        RollingRestart restart = new RollingRestart(List.of(args));
        // The Job's deadline bounds this loop.
        while (!restart.step()) {
            Thread.sleep(POLL_MS);
        }
        restart.report("all Pods are up to date and ready");
    }

    private boolean step() {
        try {
            List<Pod> pods = new ArrayList<>();
            for (String name : statefulSets) {
                pods.addAll(podsOf(name));
            }
            RestartPlan plan = RestartPlan.of(pods);
            List<String> steps = new ArrayList<>();
            for (Pod pod : plan.evict()) {
                steps.add((api.evict(pod.name(), pod.uid()) ? "restarting " : "the disruption budget protects ")
                        + pod.name());
            }
            plan.await().forEach(pod -> steps.add("waiting for " + pod.name()));
            report(String.join("; ", steps));
            return plan.isDone();
        } catch (IOException e) {
            report(e.getMessage() + "; retrying");
            return false;
        }
    }

    private List<Pod> podsOf(String name) throws IOException {
        JSONObject set = api.get(Resource.STATEFUL_SET, name)
                .orElseThrow(() -> new IOException("the StatefulSet " + name + " does not exist"));
        JSONObject status = set.getJSONObject("status");
        int replicas = set.getJSONObject("spec").getIntValue("replicas");
        if (status.getLongValue("observedGeneration")
                        < set.getJSONObject("metadata").getLongValue("generation")
                || status.getIntValue("replicas") > replicas) {
            return List.of(Pod.unsettled(name));
        }
        String masterIp = api.get(Resource.ENDPOINT_SLICE, name)
                .map(slice -> MasterEndpoint.of(slice).ip())
                .orElse("");
        List<Pod> pods = new ArrayList<>();
        for (int i = 0; i < replicas; i++) {
            pods.add(api.get(Resource.POD, name + "-" + i)
                    .filter(pod -> !pod.getJSONObject("metadata").containsKey("deletionTimestamp"))
                    .map(pod -> podOf(pod, status.getString("updateRevision"), masterIp))
                    .orElse(Pod.unsettled(name + "-" + i)));
        }
        return pods;
    }

    private static Pod podOf(JSONObject pod, String revision, String masterIp) {
        JSONObject metadata = pod.getJSONObject("metadata");
        JSONObject status = pod.getJSONObject("status");
        JSONArray conditions = Objects.requireNonNullElseGet(status.getJSONArray("conditions"), JSONArray::new);
        boolean ready = IntStream.range(0, conditions.size())
                .mapToObj(conditions::getJSONObject)
                .anyMatch(condition -> condition.getString("type").equals("Ready")
                        && condition.getString("status").equals("True"));
        return new Pod(
                metadata.getString("name"),
                metadata.getString("uid"),
                ready,
                !revision.equals(metadata.getJSONObject("labels").getString("controller-revision-hash")),
                masterIp.equals(status.getString("podIP")));
    }

    private void report(String line) {
        if (!line.isEmpty() && !line.equals(reported)) {
            System.out.println(Instant.now() + " " + line);
        }
        reported = line;
    }
}
