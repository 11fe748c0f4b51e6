package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.ChartSample;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LostMessages;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RaftStatus.FollowerStatus;
import io.mqcontroller.wire.json.EventJson;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.GroupJson;
import io.mqcontroller.wire.json.JsonView;
import io.mqcontroller.wire.json.ProblemJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Selects and counts the fields of the console's overview. A row names its fields as {@link GroupJson} does, and omits the empty ones. */
@NullMarked
final class OverviewJson {
    private static final int NAMED_PROBLEMS = 3;

    private OverviewJson() {}

    static Map<String, @Nullable Object> name(GroupKey group) {
        return Fields.object("cluster", group.cluster(), "group", group.brokerName());
    }

    static Fields.Streamed row(GroupStatus group) {
        return json -> {
            boolean known = GroupJson.isLivenessKnown(group);
            json.writeStartObject();
            json.writeStringProperty("cluster", group.getGroup().getCluster());
            json.writeStringProperty("group", group.getGroup().getBrokerName());
            json.writeStringProperty("state", group.getState());
            json.writeStringProperty("condition", group.getCondition());
            write(json, "acceptsWrites", known ? group.getAssessment().getAcceptsWrites() : null);
            write(json, "master", group.getMaster() == 0 ? null : group.getMaster());
            json.writeNumberProperty("masterEpoch", group.getMasterEpoch());
            write(json, "syncStateSet", group.getSyncStateSetList());
            json.writeNumberProperty("syncStateSetEpoch", group.getSyncStateSetEpoch());
            json.writeArrayPropertyStart("replicas");
            for (ReplicaStatus replica : group.getReplicasList()) {
                writeReplica(json, replica, known, LagHistory.Lag.of(group, replica));
            }
            json.writeEndArray();
            writeFindings(json, group);
            json.writeEndObject();
        };
    }

    private static void writeReplica(JsonGenerator json, ReplicaStatus replica, boolean known, LagHistory.Lag lag) {
        json.writeStartObject();
        json.writeNumberProperty("id", replica.getBrokerId());
        json.writeStringProperty("address", replica.getAddress());
        write(json, "alive", known ? replica.getAlive() : null);
        writeIf(replica.getAgent(), json, "agent", true);
        writeIf(replica.getDrained(), json, "drained", true);
        writeIf(replica.getStarting(), json, "starting", true);
        writeIf(!replica.getZone().isEmpty(), json, "zone", replica.getZone());
        writeIf(lag.ms() > 0, json, "lagMs", lag.ms());
        writeIf(lag.bytes() > 0, json, "lagBytes", lag.bytes());
        writeIf(lag.bytes() < 0, json, "lagUnknown", true);
        json.writeEndObject();
    }

    private static void writeFindings(JsonGenerator json, GroupStatus group) {
        if (group.hasProblem()) {
            GroupProblem problem = group.getProblem();
            write(
                    json,
                    "problem",
                    Fields.object(
                            "code",
                            problem.getCode(),
                            "severity",
                            problem.getSeverity(),
                            "since",
                            JsonView.time(problem.getSinceWallMs())));
        }
        if (group.hasLost()) {
            write(json, "lost", GroupJson.LOST.fields(group.getLost()));
        }
        if (group.hasPause() && !group.getPause().getAllGroups()) {
            write(json, "pause", ProblemJson.PAUSE.fields(group.getPause()));
        }
        writeIf(group.hasLifecycle(), json, "phase", GroupJson.phaseOf(group.getLifecycle()));
        if (group.getRisksCount() > 0) {
            json.writeArrayPropertyStart("risks");
            for (Risk risk : group.getRisksList()) {
                json.writeStartObject();
                json.writeStringProperty("code", risk.getCode());
                json.writeStringProperty("severity", risk.getSeverity());
                json.writeEndObject();
            }
            json.writeEndArray();
        }
    }

    private static void write(JsonGenerator json, String name, @Nullable Object value) {
        json.writeName(name);
        Fields.write(json, value);
    }

    private static void writeIf(boolean present, JsonGenerator json, String name, Object value) {
        if (present) {
            write(json, name, value);
        }
    }

    static Map<String, @Nullable Object> event(Event event) {
        Map<String, @Nullable Object> fields = EventJson.fields(event);
        fields.put("id", event.getIndex() + "-" + event.getOrdinal() + "-" + event.getTerm());
        return fields;
    }

    static List<Number> sample(ChartSample sample) {
        return List.of(
                sample.getAtWallMs(),
                sample.getGroupsWithoutMaster(),
                sample.getReplicasDead(),
                sample.getLongestLagMs());
    }

    static Map<String, @Nullable Object> summary(ControllerView view) {
        GroupProblems problems = view.summary();
        GroupProblems brief = problems.toBuilder()
                .clearWorst()
                .addAllWorst(problems.getWorstList().subList(0, Math.min(NAMED_PROBLEMS, problems.getWorstCount())))
                .build();
        Map<String, Risk> risks = new TreeMap<>();
        Map<String, Integer> groupsByRisk = new HashMap<>();
        Set<String> codes = new HashSet<>();
        List<LostMessages> lost = new ArrayList<>();
        for (GroupStatus group : view.groups().values()) {
            codes.clear();
            for (Risk risk : group.getRisksList()) {
                if (codes.add(risk.getCode())) {
                    risks.putIfAbsent(risk.getCode(), risk);
                    groupsByRisk.merge(risk.getCode(), 1, Integer::sum);
                }
            }
            if (group.hasLost()) {
                lost.add(group.getLost());
            }
        }
        return Fields.object(
                "problems", ProblemJson.SUMMARY.fields(brief),
                "pause",
                        view.metadata()
                                .pause()
                                .map(StateMessages::of)
                                .map(ProblemJson.PAUSE::fields)
                                .orElse(null),
                "lost", lost.isEmpty() ? null : counted(GroupJson.LOST.fields(sumOf(lost)), lost.size()),
                "waiting",
                        view.waiting().stream()
                                .map(StateMessages::of)
                                .map(ProblemJson.WAITING::fields)
                                .toList(),
                "risks",
                        risks.values().stream()
                                .sorted(Comparator.comparing(
                                        risk -> !risk.getSeverity().equals("warning")))
                                .map(risk -> counted(
                                        GroupJson.RISK.fields(risk), groupsByRisk.getOrDefault(risk.getCode(), 0)))
                                .toList());
    }

    private static Map<String, @Nullable Object> counted(Map<String, @Nullable Object> fields, int groups) {
        fields.put("groups", groups);
        return fields;
    }

    /** Has a number of messages only if every group has one. */
    private static LostMessages sumOf(List<LostMessages> lost) {
        LostMessages.Builder sum = LostMessages.newBuilder()
                .setBytes(lost.stream().mapToLong(LostMessages::getBytes).sum())
                .setSinceWallMs(lost.stream()
                        .mapToLong(LostMessages::getSinceWallMs)
                        .min()
                        .orElseThrow());
        if (lost.stream().allMatch(LostMessages::hasMessages)) {
            sum.setMessages(lost.stream().mapToLong(LostMessages::getMessages).sum());
        }
        return sum.build();
    }

    /** Only the leader knows how far the other controllers lag. */
    static List<Map<String, @Nullable Object>> controllers(ConsoleSources sources) {
        RaftStatus raft = sources.members().status().get();
        Map<NodeId, String> addresses = sources.members().addresses();
        List<Map<String, @Nullable Object>> controllers = new ArrayList<>();
        for (NodeId id : raft.configuration().members().keySet()) {
            boolean self = id.equals(raft.self());
            Optional<FollowerStatus> follower = raft.followers().stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst();
            Optional<Long> reached = self ? Optional.of(raft.appliedIndex()) : follower.map(FollowerStatus::matchIndex);
            String role = raft.configuration().isVoter(id) ? "follower" : "learner";
            controllers.add(Fields.object(
                    "id", id.value(),
                    "address", addresses.getOrDefault(id, ""),
                    "role", raft.leader().equals(Optional.of(id)) ? "leader" : role,
                    "answers",
                            self ? Boolean.TRUE : sources.leader().responds(id).orElse(null),
                    "lag",
                            reached.filter(_ -> raft.leader().isPresent())
                                    .map(index -> Math.max(0, raft.commitIndex() - index))
                                    .orElse(null),
                    "receivingSnapshot",
                            follower.map(FollowerStatus::receivingSnapshot).orElse(false)));
        }
        return controllers;
    }
}
