package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.security.SecurityAddGroupCommand;
import io.mqcontroller.mqctl.security.SecurityInitCommand;
import io.mqcontroller.mqctl.security.SecurityUpdateCommand;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.LackingRight;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.SecurityReply;
import io.mqcontroller.proto.controller.SecurityRequest;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code mqctl security}: who asks without a right to it, and whether that is refused. */
@Command(
        name = "security",
        subcommands = {SecurityInitCommand.class, SecurityUpdateCommand.class, SecurityAddGroupCommand.class},
        description = {
            "Secures a cluster with certificates and users, and shows unauthorized clients.",
            "Without a command, shows the clients that sent unauthorized requests in the last ten minutes, and whether such"
                    + " requests are rejected.",
            "\"check\" exits with 1 if there was such a client: authenticationEnabled=true would reject it.",
            "\"check-tls\" exits with 1 if a broker or controller is connected without TLS:"
                    + " tls.server.mode=enforcing would reject it."
        })
public final class SecurityCommand extends SessionCommand {
    /** What this command asks for. Every other client that asks for the members goes on to a request that is listed. */
    private static final Set<String> OWN_REQUESTS = Set.of("cluster", "security");

    @Parameters(
            arity = "0..1",
            paramLabel = "check|check-tls",
            description = "Report through the exit code whether enforcement is safe.")
    private String check = "";

    @Override
    public Integer call() throws CallException {
        if (!List.of("", "check", "check-tls").contains(check)) {
            throw new CallException(
                    ExitCode.USAGE, "unknown action \"" + check + "\"; expected check, check-tls or init");
        }
        Controllers controllers = session().controllers();
        Table nodes = new Table("CONTROLLER", "TLS", "AUTHENTICATION", "IN FORCE");
        Table lacking = new Table("WHO", "ASKED FOR", "LACKS", "LAST");
        List<Object> all = new ArrayList<>();
        List<Object> everybody = new ArrayList<>();
        SortedSet<String> withoutTls = new TreeSet<>();
        boolean unanswered = false;
        boolean rejected = false;
        boolean unchecked = false;
        for (Answer answer : controllers.askEach(
                controllers.discover(),
                () -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder().setSecurity(SecurityRequest.getDefaultInstance())))) {
            if (!answer.isThere() || answer.frame().getStatus().getCode() != StatusCode.OK) {
                String why = answer.isThere() ? answer.frame().getStatus().getMessage() : answer.failure();
                rejected |= answer.isRejected();
                nodes.row(answer.endpoint().toString(), Cell.of(why, Tone.BAD), "-", "-");
                unanswered = true;
                continue;
            }
            SecurityReply reply = answer.frame().getOperator().getSecurity();
            String tls = reply.getTlsDemanded() ? "demanded" : reply.getTlsOffered() ? "offered" : "off";
            nodes.row(answer.endpoint().toString(), tls, reply.getDemand(), reply.getInForce() ? "yes" : "no");
            all.add(Report.object(
                    "controller",
                    answer.endpoint().toString(),
                    "tls",
                    tls,
                    "authentication",
                    reply.getDemand(),
                    "inForce",
                    reply.getInForce()));
            unchecked |= reply.getUnchecked();
            withoutTls.addAll(reply.getWithoutTlsList());
            for (LackingRight one : reply.getLackingList()) {
                if (OWN_REQUESTS.contains(one.getRequest())) {
                    continue;
                }
                lacking.row(one.getWho(), one.getRequest(), one.getWhy(), Cell.duration(one.getAgoMs()));
                everybody.add(Report.object(
                        "who",
                        one.getWho(),
                        "request",
                        one.getRequest(),
                        "lacks",
                        one.getWhy(),
                        "agoMs",
                        one.getAgoMs()));
            }
        }
        Report report = new Report("Security")
                .field("controllers", all)
                .field("lacking", everybody)
                .field("withoutTls", List.copyOf(withoutTls))
                .table(nodes);
        if (rejected) {
            report.line(Controllers.REJECTED, Tone.BAD);
        }
        if (all.isEmpty()) {
            // Without a response, an empty list is no good news.
            session().print(report);
            return exitCode(check.isEmpty());
        }
        if (check.equals("check-tls")) {
            session().print(tellWithoutTls(report, withoutTls));
            return exitCode(withoutTls.isEmpty() && !unanswered);
        }
        if (unchecked) {
            report.line(
                    "a controller without users checks no requests; set initAuthenticationUser first", Tone.WARNING);
        }
        if (!everybody.isEmpty()) {
            report.table(lacking);
        } else if (!unchecked) {
            report.line("no client sent an unauthorized request", Tone.GOOD);
        }
        session().print(report);
        return exitCode(check.isEmpty() || everybody.isEmpty() && !unanswered);
    }

    private static Report tellWithoutTls(Report report, SortedSet<String> withoutTls) {
        if (withoutTls.isEmpty()) {
            return report.line("all brokers and controllers are connected with TLS", Tone.GOOD);
        }
        Table table = new Table("WITHOUT TLS");
        withoutTls.forEach(table::row);
        return report.table(table);
    }

    private static int exitCode(boolean safe) {
        return (safe ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
