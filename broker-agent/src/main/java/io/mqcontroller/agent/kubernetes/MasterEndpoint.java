package io.mqcontroller.agent.kubernetes;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Represents the master that an EndpointSlice names.
 *
 * @param epoch 0 if no master has written the slice
 * @param ip empty unless the slice has exactly one endpoint
 */
record MasterEndpoint(long epoch, String ip) {
    static final String EPOCH_ANNOTATION = "mqcontroller/master-epoch";

    static MasterEndpoint of(JSONObject slice) {
        JSONObject annotations = slice.getJSONObject("metadata").getJSONObject("annotations");
        String epoch = annotations == null ? null : annotations.getString(EPOCH_ANNOTATION);
        JSONArray endpoints = slice.getJSONArray("endpoints");
        return new MasterEndpoint(
                epoch != null && epoch.matches("\\d{1,18}") ? Long.parseLong(epoch) : 0,
                endpoints == null || endpoints.size() != 1
                        ? ""
                        : endpoints.getJSONObject(0).getJSONArray("addresses").getString(0));
    }

    /**
     * Keeps everything else, including the {@code resourceVersion} that makes the update conditional.
     *
     * @param environment may name the Pod and its node, without which some load balancers skip the endpoint
     */
    JSONObject writtenInto(JSONObject slice, Map<String, String> environment) {
        JSONObject metadata = slice.getJSONObject("metadata");
        metadata.putIfAbsent("annotations", new JSONObject());
        metadata.getJSONObject("annotations").put(EPOCH_ANNOTATION, Long.toString(epoch));
        JSONObject endpoint = JSONObject.of("addresses", List.of(ip), "conditions", JSONObject.of("ready", true));
        Optional.ofNullable(environment.get("NODE_NAME")).ifPresent(node -> endpoint.put("nodeName", node));
        Optional.ofNullable(environment.get("POD_NAME"))
                .map(pod -> JSONObject.of("kind", "Pod", "namespace", metadata.getString("namespace"), "name", pod))
                .ifPresent(reference -> endpoint.put("targetRef", reference));
        return slice.fluentPut("endpoints", JSONArray.of(endpoint));
    }
}
