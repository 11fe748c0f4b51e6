package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Member;
import io.mqcontroller.proto.controller.NodeDrainRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code mqctl node drain} and {@code mqctl node undrain}. */
public final class NodeDrainCommand {
    private NodeDrainCommand() {}

    /** Asks the controller itself; whether it leads still. */
    public static boolean ask(Controllers controllers, String id, boolean drained) throws CallException {
        for (Member member : NodeCommand.Change.members(controllers).getMembersList()) {
            if (member.getNodeId().equals(id)) {
                Endpoint endpoint = Endpoint.parse(member.getAdvertisedAddress());
                Answer answer = controllers
                        .askEach(
                                List.of(endpoint),
                                () -> ClientFrame.newBuilder()
                                        .setOperator(OperatorRequest.newBuilder()
                                                .setNodeDrain(NodeDrainRequest.newBuilder()
                                                        .setDrained(drained))))
                        .get(0);
                if (!answer.isThere()) {
                    throw new CallException(ExitCode.UNAVAILABLE, id + " does not respond: " + answer.failure());
                }
                return Controllers.checked(answer.frame(), endpoint)
                        .getOperator()
                        .getNodeDrain()
                        .getLeads();
            }
        }
        throw new CallException(ExitCode.PRECONDITION, id + " is not a member; \"mqctl node list\" lists the members");
    }

    @Command(
            name = "drain",
            description = {
                "Prepares a controller for a stop: it transfers leadership, and /readyz reports it as not ready.",
                "The controller still votes. The drain ends with \"mqctl node undrain\" or when the process exits."
            })
    static final class Begin extends SessionCommand {

        @Parameters(paramLabel = "ID", description = "The id of the controller.")
        private String id;

        @Override
        public Integer call() throws CallException {
            boolean leads = ask(session().controllers(), id, true);
            session()
                    .print(new Report("NodeDrain")
                            .field("id", id)
                            .field("leads", leads)
                            .line(
                                    leads
                                            ? "drained: " + id
                                                    + " is still the leader, because no other controller took over; see \"mqctl status\""
                                            : "drained: " + id));
            return (leads ? ExitCode.FAILED : ExitCode.OK).number();
        }
    }

    @Command(name = "undrain", description = "Ends the drain of a controller.")
    static final class End extends SessionCommand {

        @Parameters(paramLabel = "ID", description = "The id of the controller.")
        private String id;

        @Override
        public Integer call() throws CallException {
            boolean leads = ask(session().controllers(), id, false);
            session()
                    .print(new Report("NodeUndrain")
                            .field("id", id)
                            .field("leads", leads)
                            .line("undrained: " + id));
            return ExitCode.OK.number();
        }
    }
}
