package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedNameServer;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.proto.controller.StopFinding;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Formats the leader's answers about a stop. */
public final class StopText {
    private StopText() {}

    public static boolean isYes(StopAnswer answer) {
        return answer.getVerdict().equals("YES");
    }

    /** Whether all that the request selects is drained. */
    static boolean isDrained(DrainReply reply) {
        return reply.getReplicasList().stream().allMatch(DrainedReplica::getDrained)
                && reply.getControllersList().stream().allMatch(DrainedController::getDrained)
                && reply.getNameServersList().stream().allMatch(DrainedNameServer::getDrained);
    }

    public static List<String> obstacles(StopAnswer answer) {
        return texts(answer.getObstaclesList(), answer.getMoreObstacles());
    }

    public static List<String> warnings(StopAnswer answer) {
        return texts(answer.getWarningsList(), answer.getMoreWarnings());
    }

    private static List<String> texts(List<StopFinding> findings, int more) {
        return Stream.concat(
                        findings.stream()
                                .map(finding -> Cell.text(finding.getText()).shown()),
                        more == 0 ? Stream.empty() : Stream.of("and " + more + " more"))
                .toList();
    }

    public static String mayNotStop(String name, StopAnswer answer) {
        return name + " may not stop: " + String.join("; ", obstacles(answer));
    }

    static List<Map<String, Object>> fields(List<StopFinding> findings) {
        return findings.stream()
                .map(finding -> Report.object(
                        "code",
                        finding.getCode(),
                        "group",
                        finding.hasGroup() ? Groups.name(finding.getGroup()) : null,
                        "text",
                        finding.getText()))
                .toList();
    }

    static List<DrainedReplica> masters(DrainReply reply) {
        return reply.getReplicasList().stream()
                .filter(DrainedReplica::getMaster)
                .toList();
    }

    static String name(DrainedReplica replica) {
        return new Replicas.Id(replica.getGroup(), replica.getBrokerId()).toString();
    }

    static String stillMaster(DrainedReplica master) {
        return name(master) + " is still master" + because(master.getHindrance());
    }

    static String stillLeader(DrainedController leader) {
        return leader.getId() + " is still the leader" + because(leader.getHindrance());
    }

    static String because(String hindrance) {
        return hindrance.isEmpty() ? "" : " (" + hindrance + ")";
    }
}
