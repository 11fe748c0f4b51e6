package io.mqcontroller.agent.companion;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.ControllerCodec;
import io.mqcontroller.agent.runtime.ControllerConnection;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupReply;
import io.mqcontroller.proto.controller.GroupRequest;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.Redundancy;
import io.mqcontroller.proto.controller.ReplicaView;
import io.mqcontroller.proto.controller.ServerFrame;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Tells all controllers that the broker takes no writes any more, and learns from the leader who is master now. */
public final class EndReport implements AutoCloseable {
    private static final long REQUEST = 2;
    private static final long DIAL_AGAIN_MS = 200;

    private final LastWill will;
    private final ControllerAccess access;
    private final GroupName group;

    /** A broker that stops asks on several threads. */
    private final Map<String, Line> lines = new ConcurrentHashMap<>();

    private GroupView newest = GroupView.getDefaultInstance();

    /** Empty before the first response, and if the leader is too old to assess that. */
    private Optional<Boolean> dispensable = Optional.empty();

    private volatile ClientFrame request = ClientFrame.getDefaultInstance();

    public EndReport(LastWill will, ControllerAccess access) {
        this.will = will;
        this.access = access;
        group = GroupName.newBuilder()
                .setCluster(will.cluster())
                .setBrokerName(will.brokerName())
                .build();
    }

    /** Loads the classes that are needed in a hurry later. */
    public static void prepare() {
        LastWill nothing = new LastWill(
                "",
                "",
                0,
                0,
                List.of(),
                new LastWill.Login(false, Map.of(), Optional.empty()),
                new LastWill.Port("", 0, "", 0),
                List.of(),
                false,
                List.of());
        EndReport unsent = new EndReport(nothing, ControllerAccess.PLAIN);
        unsent.send();
        ServerFrame answer = ServerFrame.newBuilder()
                .setGroup(GroupReply.newBuilder()
                        .setGroup(GroupView.newBuilder().addReplicas(ReplicaView.getDefaultInstance()))
                        .setRedundancy(Redundancy.newBuilder().addDispensable(1)))
                .build();
        try {
            unsent.take(ServerFrame.parseFrom(answer.toByteArray()).getGroup());
        } catch (InvalidProtocolBufferException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Asks for the group as it is. To be called again and again, like {@link #send()}. */
    public void ask() {
        send(ClientFrame.newBuilder().setGroup(GroupRequest.newBuilder().setGroup(group)));
    }

    /** Tells it. To be called again and again: who leads may change, and only the leader answers. Doesn't wait. */
    public void send() {
        send(ClientFrame.newBuilder()
                .setBrokerEnded(BrokerEndedRequest.newBuilder()
                        .setGroup(group)
                        .setBrokerId(will.brokerId())
                        .setMasterEpoch(will.masterEpoch())));
    }

    private void send(ClientFrame.Builder content) {
        request = content.setRequestId(REQUEST).build();
        for (String controller : will.controllers()) {
            Line line = lines.get(controller);
            if (line == null || line.lost && Clock.msSince(line.sinceNanos) > DIAL_AGAIN_MS) {
                line = new Line(controller);
                lines.put(controller, line);
                line.connection.open();
            } else if (line.greeted) {
                line.connection.send(request);
            }
        }
    }

    public synchronized boolean isAnswered() {
        return newest.getMasterEpoch() > 0;
    }

    /** Whether the broker is master by record, and another replica that has all messages could take its place. */
    synchronized boolean isReplaceable() {
        return newest.getMaster() == will.brokerId()
                && newest.getMasterEpoch() == will.masterEpoch()
                && newest.getReplicasList().stream()
                        .anyMatch(replica -> replica.getBrokerId() != will.brokerId()
                                && replica.getAlive()
                                && newest.getSyncStateSetList().contains(replica.getBrokerId()));
    }

    /** The address of the master that was elected after the broker's end. */
    public synchronized Optional<String> successor() {
        return newest.getMasterEpoch() == will.masterEpoch()
                ? Optional.empty()
                : newest.getReplicasList().stream()
                        .filter(replica ->
                                replica.getBrokerId() == newest.getMaster() && replica.getBrokerId() != will.brokerId())
                        .map(ReplicaView::getAddress)
                        .findFirst();
    }

    /** Whether the leader has said that the group accepts writes without the broker; empty if it has not said. */
    public synchronized Optional<Boolean> isDispensable() {
        return dispensable;
    }

    private synchronized void take(GroupReply reply) {
        if (reply.getGroup().getMasterEpoch() >= newest.getMasterEpoch()) {
            newest = reply.getGroup();
            dispensable = reply.hasRedundancy()
                    ? Optional.of(reply.getRedundancy().getDispensableList().contains(will.brokerId()))
                    : Optional.empty();
        }
    }

    @Override
    public void close() {
        lines.values().forEach(line -> line.connection.close());
    }

    /** The connection to one controller. */
    private final class Line implements ControllerConnection.Listener {
        private final ControllerConnection connection;
        private final long sinceNanos = System.nanoTime();
        private volatile boolean greeted;
        private volatile boolean lost;

        Line(String controller) {
            connection = new ControllerConnection(controller, access, ControllerCodec.hello("companion"), this);
        }

        @Override
        public void greeted(ServerFrame hello) {
            connection.send(request);
            greeted = true;
        }

        @Override
        public void received(ServerFrame frame) {
            if (frame.hasGroup()) {
                take(frame.getGroup());
            }
        }

        @Override
        public void lost(String reason) {
            lost = true;
        }
    }
}
