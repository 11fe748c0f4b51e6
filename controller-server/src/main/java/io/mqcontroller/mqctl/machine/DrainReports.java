package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedNameServer;
import io.mqcontroller.proto.controller.DrainedReplica;
import java.util.List;

/** Builds the output of {@code drain} and {@code undrain} from the leader's reply. */
final class DrainReports {
    private DrainReports() {}

    /** @param awaited whether the command has waited for the roles and the clients to move */
    static Report drained(String name, DrainReply reply, boolean awaited) {
        Report report = changed(new Report("Drain"), "drained", reply);
        StopText.masters(reply).forEach(master -> report.line(StopText.stillMaster(master)));
        leaders(reply).forEach(leader -> report.line(StopText.stillLeader(leader)));
        addFindings(report, reply, true);
        boolean mayStop = awaited && StopText.isYes(reply.getStop());
        report.field("mayStop", reply.hasStop() ? mayStop : null);
        if (mayStop) {
            report.line(name + " may stop now", Tone.GOOD);
        } else if (!awaited) {
            report.line("do not stop " + name + " yet; the same command with --wait says when its clients have moved");
        }
        return report;
    }

    static Report undrained(DrainReply reply) {
        return changed(new Report("Undrain"), "undrained", reply);
    }

    private static Report changed(Report report, String verb, DrainReply reply) {
        report.field(
                        "replicas",
                        reply.getReplicasList().stream().map(StopText::name).toList())
                .field(
                        "masters",
                        StopText.masters(reply).stream().map(StopText::name).toList());
        reply.getReplicasList().forEach(replica -> report.line(verb + ": " + StopText.name(replica)));
        reply.getControllersList().forEach(controller -> report.line(verb + ": controller " + controller.getId()));
        return addOthers(report, verb, reply);
    }

    /** Whether the leader would accept the drain, and could move every role now. */
    static boolean isPossible(DrainReply forecast, boolean allowDowntime) {
        return (allowDowntime || !forecast.getRejected())
                && StopText.masters(forecast).stream().allMatch(master -> master.getSuccessorsCount() > 0)
                && leaders(forecast).stream()
                        .allMatch(leader -> leader.getHindrance().isEmpty());
    }

    static Report forecast(DrainReply forecast, boolean allowDowntime) {
        String verb = "would be drained";
        Report report = new Report("DrainForeseen")
                .field("possible", isPossible(forecast, allowDowntime))
                .field(
                        "replicas",
                        forecast.getReplicasList().stream()
                                .map(replica -> Report.object(
                                        "replica",
                                        StopText.name(replica),
                                        "master",
                                        replica.getMaster(),
                                        "couldTakeOver",
                                        replica.getSuccessorsList()))
                                .toList());
        forecast.getReplicasList()
                .forEach(replica -> report.line(verb + ": " + StopText.name(replica) + effect(replica)));
        forecast.getControllersList()
                .forEach(controller -> report.line(verb + ": controller " + controller.getId() + effect(controller)));
        addOthers(report, verb, forecast);
        addFindings(report, forecast, allowDowntime);
        return report;
    }

    private static String effect(DrainedReplica replica) {
        if (!replica.getMaster()) {
            return "";
        }
        return replica.getSuccessorsCount() == 0
                ? "; it is master, and no other replica can take over now" + StopText.because(replica.getHindrance())
                : "; it is master, and could switch over to " + replica.getSuccessorsList();
    }

    private static String effect(DrainedController controller) {
        if (!controller.getLeads()) {
            return "";
        }
        return controller.getHindrance().isEmpty()
                ? "; it is the leader, and would transfer leadership"
                : "; it is the leader, and no other controller can take over now"
                        + StopText.because(controller.getHindrance());
    }

    private static Report addOthers(Report report, String verb, DrainReply reply) {
        reply.getNameServersList().forEach(server -> report.line(verb + ": name server " + server.getAddress()));
        return report.field(
                        "controllers",
                        reply.getControllersList().stream()
                                .map(DrainedController::getId)
                                .toList())
                .field(
                        "nameServers",
                        reply.getNameServersList().stream()
                                .map(DrainedNameServer::getAddress)
                                .toList());
    }

    private static void addFindings(Report report, DrainReply reply, boolean overridden) {
        report.field("obstacles", StopText.fields(reply.getStop().getObstaclesList()))
                .field("warnings", StopText.fields(reply.getStop().getWarningsList()));
        for (String obstacle : StopText.obstacles(reply.getStop())) {
            report.line((overridden ? "warning: " : "blocked: ") + obstacle, overridden ? Tone.WARNING : Tone.BAD);
        }
        StopText.warnings(reply.getStop()).forEach(warning -> report.line("warning: " + warning, Tone.WARNING));
        if (!reply.hasStop()) {
            report.line(
                    "warning: a controller runs 0.7.0, which does not check whether the groups and the quorum survive the stop,"
                            + " and does not move leadership; check \"mqctl status\" yourself",
                    Tone.WARNING);
        }
    }

    private static List<DrainedController> leaders(DrainReply reply) {
        return reply.getControllersList().stream()
                .filter(DrainedController::getLeads)
                .toList();
    }
}
