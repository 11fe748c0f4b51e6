package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.client.OnInterrupt;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.node.NodeCommand;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends the requests for the drain of one machine, replica or controller. Each is safe to repeat.
 *
 * @param selection only selects; the methods set what is to be done
 */
public record DrainClient(Controllers controllers, DrainRequest selection) {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Asks whether the selection may stop, and changes nothing. */
    public DrainReply forecast() throws CallException {
        DrainRequest request = beginning(false);
        try {
            return controllers
                    .askLeader(
                            false,
                            () -> ClientFrame.newBuilder()
                                    .setOperator(OperatorRequest.newBuilder().setDrainForecast(request)))
                    .getOperator()
                    .getDrainForecast();
        } catch (CallException e) {
            if (e.hasStatus(StatusCode.UNSUPPORTED)) {
                return OlderLeaderForecast.of(controllers, selection);
            }
            throw e;
        }
    }

    /** Begins the drain unless the leader rejects it. A repetition applies the leader's rule again. */
    public DrainReply begin(boolean allowDowntime) throws CallException {
        return send(beginning(allowDowntime));
    }

    public DrainReply end() throws CallException {
        return send(selection.toBuilder().clearBrokersOnly().build());
    }

    /**
     * Repeats the request while the leader cannot tell, as for a moment after a change of the leader or of a master. The timeout of a
     * request limits that.
     */
    public DrainReply decided(OnInterrupt.Work<DrainReply> request) throws CallException {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(controllers.timeoutMs());
        DrainReply reply = request.run();
        while (reply.getRejected()
                && reply.getStop().getVerdict().equals("UNKNOWN")
                && System.nanoTime() < deadlineNanos) {
            LockSupport.parkNanos(RETRY_NANOS);
            reply = request.run();
        }
        return reply;
    }

    private DrainRequest beginning(boolean allowDowntime) {
        return selection.toBuilder()
                .setDrained(true)
                .setAllowDowntime(allowDowntime)
                .build();
    }

    private DrainReply send(DrainRequest request) throws CallException {
        try {
            return controllers
                    .askLeader(false, () -> ClientFrame.newBuilder().setDrain(request))
                    .getDrain();
        } catch (CallException e) {
            // A controller of 0.7.0 takes the selection of a controller for an empty one.
            if (!request.getController().isEmpty() && e.hasStatus(StatusCode.BAD_REQUEST)) {
                return DrainReply.getDefaultInstance();
            }
            throw e;
        }
    }

    /**
     * Returns which masters, or which leader, the reply still shows.
     *
     * @param allowDowntime whether to leave out the roles that have nowhere to go
     */
    public Optional<String> rolesLeft(DrainReply reply, boolean allowDowntime) throws CallException {
        List<DrainedReplica> masters = StopText.masters(reply);
        List<GroupName> stuck = allowDowntime && !masters.isEmpty() ? groupsThatKeepTheirMaster(reply) : List.of();
        List<String> left = new ArrayList<>();
        masters.stream()
                .filter(master -> !stuck.contains(master.getGroup()))
                .forEach(master -> left.add(StopText.stillMaster(master)));
        for (DrainedController controller : reply.getControllersList()) {
            if (controller.getLeads() && !(allowDowntime && mustKeepLeading(controller))) {
                left.add(StopText.stillLeader(controller));
            }
        }
        return left.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", left));
    }

    /** A leader of 0.7.0 reports no hindrance. */
    private boolean mustKeepLeading(DrainedController leader) throws CallException {
        return !leader.getHindrance().isEmpty() || NodeCommand.Change.voters(controllers) < 2;
    }

    /** Replicas that are drained or down are awaited unless the leader has objected, and was overridden. */
    private List<GroupName> groupsThatKeepTheirMaster(DrainReply reply) throws CallException {
        Replicas selected = Replicas.of(reply);
        boolean overridden = reply.getStop().getVerdict().equals("NO");
        return Groups.all(controllers, "").stream()
                .filter(overridden ? selected::leaveNoSuccessor : selected::mustKeepMaster)
                .map(GroupStatus::getGroup)
                .toList();
    }
}
