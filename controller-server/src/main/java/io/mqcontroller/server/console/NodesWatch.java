package io.mqcontroller.server.console;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RaftStatus.FollowerStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.server.http.HealthCheck;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JsonGenerator;

/** Watches the other controllers and writes their state as JSON for the console. Owned by the console's thread. */
final class NodesWatch {
    /** Longer than any pause between the answers of a follower that is well. */
    private static final long SILENT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final ConsoleSources sources;
    private final Map<NodeId, Heard> heard = new HashMap<>();
    private Map<String, String> failedChecks = Map.of();
    private boolean brokersKnown;

    NodesWatch(ConsoleSources sources) {
        this.sources = sources;
    }

    /** @param lastHeardMs by Raft's clock, which starts somewhere: it only tells that something came since the last look */
    private record Heard(long lastHeardMs, long sinceNanos) {}

    /** Notes which followers have answered since the last call; about once a second. */
    void look(long nowNanos) {
        RaftStatus status = sources.raft().get();
        heard.keySet()
                .retainAll(status.followers().stream().map(FollowerStatus::id).toList());
        for (FollowerStatus follower : status.followers()) {
            Heard before = heard.get(follower.id());
            if (before == null || before.lastHeardMs() != follower.lastHeardMs()) {
                heard.put(follower.id(), new Heard(follower.lastHeardMs(), nowNanos));
            }
        }
    }

    /** Runs the checks of this controller, which may take a second. */
    void check() {
        Map<String, String> failed = new LinkedHashMap<>();
        for (HealthCheck check : sources.checks()) {
            check.run().ifPresent(message -> failed.put(check.name(), message));
        }
        failedChecks = failed;
    }

    /**
     * The state of all controllers as JSON.
     *
     * @param knowsBrokers whether the page can say which replicas are alive
     */
    String text(long nowNanos, boolean knowsBrokers) {
        brokersKnown = knowsBrokers;
        return ConsoleJson.text(json -> write(json, nowNanos));
    }

    private void write(JsonGenerator json, long nowNanos) {
        RaftStatus status = sources.raft().get();
        json.writeStartObject();
        json.writeStringProperty("cluster", sources.cluster());
        json.writeStringProperty("version", sources.version());
        json.writeStringProperty("self", status.self().value());
        json.writeBooleanProperty("leading", status.role() == RoleName.LEADER && status.ready());
        json.writeBooleanProperty("knowsBrokers", brokersKnown);
        json.writeStringProperty("leader", status.leader().map(NodeId::value).orElse(""));
        json.writeStringProperty("leaderUrl", sources.others().leaderUrl());
        json.writeNumberProperty("term", status.term());
        json.writeNumberProperty("appliedIndex", status.appliedIndex());
        json.writeNumberProperty("snapshotIndex", status.snapshot().index());
        json.writeArrayPropertyStart("failedChecks");
        for (Map.Entry<String, String> failed : failedChecks.entrySet()) {
            json.writeStartObject();
            json.writeStringProperty("name", failed.getKey());
            json.writeStringProperty("message", failed.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayPropertyStart("nodes");
        SortedMap<NodeId, String> addresses = sources.addresses().get();
        Map<NodeId, Boolean> answering =
                status.role() == RoleName.LEADER ? Map.of() : sources.others().answering();
        for (NodeId id : status.configuration().members().keySet()) {
            write(json, status, id, addresses.getOrDefault(id, ""), answering, nowNanos);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void write(
            JsonGenerator json,
            RaftStatus status,
            NodeId id,
            String address,
            Map<NodeId, Boolean> answering,
            long nowNanos) {
        json.writeStartObject();
        json.writeStringProperty("id", id.value());
        json.writeStringProperty("address", address);
        json.writeBooleanProperty("voter", status.configuration().isVoter(id));
        boolean leads = status.leader().filter(id::equals).isPresent();
        json.writeStringProperty("role", leads ? "leader" : "follower");
        if (id.equals(status.self())) {
            json.writeNumberProperty("lag", status.commitIndex() - status.appliedIndex());
            json.writeBooleanProperty("answers", true);
        } else if (answering.containsKey(id)) {
            json.writeBooleanProperty("answers", answering.get(id));
        } else {
            for (FollowerStatus follower : status.followers()) {
                if (follower.id().equals(id)) {
                    json.writeNumberProperty("lag", Math.max(0, status.commitIndex() - follower.matchIndex()));
                    json.writeBooleanProperty("answers", answers(follower, nowNanos));
                    json.writeBooleanProperty("receivingSnapshot", follower.receivingSnapshot());
                }
            }
        }
        json.writeEndObject();
    }

    private boolean answers(FollowerStatus follower, long nowNanos) {
        Heard last = heard.get(follower.id());
        return follower.lastHeardMs() != Long.MIN_VALUE
                && (last == null || nowNanos - last.sinceNanos() < SILENT_AFTER_NANOS);
    }
}
