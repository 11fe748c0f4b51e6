package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.server.agents.AgentObserver;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Metrics of the protocol of agents and tools: connections, requests and pushes. */
public final class AgentMetrics extends ConnectionMetrics implements AgentObserver {
    private final Map<ClientFrame.KindCase, RequestResults> kinds = new EnumMap<>(ClientFrame.KindCase.class);
    private final Counter pushed;
    private final Counter notPushed;

    public AgentMetrics(Metrics metrics) {
        super(metrics, "agent");
        for (ClientFrame.KindCase kind : ClientFrame.KindCase.values()) {
            kinds.put(kind, of(kind, metrics));
        }
        pushed = pushes("sent", metrics);
        notPushed = pushes("failed", metrics);
    }

    private static RequestResults of(ClientFrame.KindCase kind, Metrics metrics) {
        String label = kind == ClientFrame.KindCase.KIND_NOT_SET
                ? "unknown"
                : kind.name().toLowerCase(Locale.ROOT);
        return new RequestResults(result -> metrics.counter(
                "agent.requests",
                "Requests from agents and tools, by kind and result.",
                "kind",
                label,
                "result",
                result));
    }

    private static Counter pushes(String result, Metrics metrics) {
        return metrics.counter("agent.pushes", "Group updates pushed to agents, by result.", "result", result);
    }

    @Override
    public void onRequest(ClientFrame.KindCase kind, StatusCode code) {
        kinds.get(kind).count(RequestResults.Result.of(code));
    }

    @Override
    public void onPush(boolean sent) {
        (sent ? pushed : notPushed).increment();
    }
}
