package io.mqcontroller.agent.kubernetes;

import io.mqcontroller.agent.kubernetes.KubernetesApi.Resource;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Prints the zone of a node. The supported releases of Kubernetes do not all pass a node's labels to its Pods. */
@NullMarked
public final class NodeZone {
    private static final String LABEL = "topology.kubernetes.io/zone";

    private NodeZone() {}

    /** @param args the node's name */
    public static void main(String[] args) {
        try {
            System.out.println(KubernetesApi.ofThisPod()
                    .get(Resource.NODE, args[0])
                    .map(node -> node.getJSONObject("metadata")
                            .getJSONObject("labels")
                            .getString(LABEL))
                    .orElseThrow(() -> new IOException(
                            "the node " + args[0] + " has no label " + LABEL + "; add it, or turn zoneFromNode off")));
        } catch (IOException e) {
            System.err.println("node-zone: " + e.getMessage());
            System.exit(1);
        }
    }
}
