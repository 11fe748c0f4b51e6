package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.mqctl.InProcessMqctl;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.wire.client.FakeController;
import org.jspecify.annotations.NullMarked;

/** Runs the real {@code mqctl} against a {@link CoreHarness}, whose clock does not advance meanwhile. */
@NullMarked
final class CoreMqctl implements AutoCloseable {
    private final CoreHarness h;
    private final FakeController controller = new FakeController(this::answer);

    CoreMqctl(CoreHarness h) {
        this.h = h;
    }

    /** Runs a command whose arguments contain no spaces. */
    InProcessMqctl.Result run(String command) {
        return InProcessMqctl.run((command + " --endpoints " + controller.endpoint()).split(" "));
    }

    void expect(int exitCode, String command, String... parts) {
        InProcessMqctl.Result result = run(command);
        assertEquals(exitCode, result.exitCode(), result.text());
        for (String part : parts) {
            assertTrue(result.text().contains(part), part + " is not in:\n" + result.text());
        }
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        try {
            return answer(request, new AgentRequests(new ConnectionId(1), true, "", 1));
        } catch (BadRequestException e) {
            throw new AssertionError(e);
        }
    }

    private synchronized ServerFrame.Builder answer(ClientFrame request, AgentRequests requests)
            throws BadRequestException {
        ServerFrame.Builder reply = FakeController.status(StatusCode.OK, "");
        OperatorRequest operator = request.getOperator();
        if (operator.hasGroups()) {
            reply.getOperatorBuilder()
                    .setGroups(h.groups(
                            "", requests.groupQuery(operator.getGroups(), "").options()));
        } else if (request.hasDrain()) {
            reply.setDrain(h.ask(RequestHandler::drain, requests.drain(request.getDrain()))
                    .value());
        } else if (operator.hasDrainForecast()) {
            Drain forecast = new Drain(requests.drainTarget(operator.getDrainForecast()), Drain.Action.FORECAST);
            reply.getOperatorBuilder()
                    .setDrainForecast(h.ask(RequestHandler::drain, forecast).value());
        } else if (operator.hasMachines()) {
            reply.getOperatorBuilder()
                    .setMachines(Site.list(h).page(operator.getMachines().getAfter()));
        } else if (operator.hasNodeStatus()) {
            reply.getOperatorBuilder()
                    .getNodeStatusBuilder()
                    .setNodeId("n0")
                    .setOwnPart(MemberPart.VOTER)
                    .setRole(NodeRole.LEADER)
                    .setReady(true)
                    .setProblems(h.problems());
        }
        return reply;
    }

    @Override
    public void close() {
        controller.close();
    }
}
