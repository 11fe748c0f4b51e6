package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.machine.DrainClient;
import io.mqcontroller.mqctl.machine.Replicas;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.node.ClusterStatus.Node;
import io.mqcontroller.mqctl.node.NodeDrainCommand;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One controller as a target of a roll. */
final class ControllerTarget implements RollTarget {
    private final Controllers controllers;
    private final Node planned;

    private ControllerTarget(Controllers controllers, Node planned) {
        this.controllers = controllers;
        this.planned = planned;
    }

    /** Lists the members on the selected hosts. The leader comes last, so that leadership moves only once. */
    static List<RollTarget> plan(Controllers controllers, ClusterStatus status, Predicate<String> hosts) {
        return members(status)
                .filter(node -> hosts.test(node.endpoint().host()))
                .sorted(Comparator.comparing(Node::leads).thenComparing(Node::id))
                .<RollTarget>map(node -> new ControllerTarget(controllers, node))
                .toList();
    }

    private static Stream<Node> members(ClusterStatus status) {
        return status.nodes().stream().filter(node -> !node.id().isEmpty() && !node.isOutside());
    }

    @Override
    public String name() {
        return planned.id();
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of(
                "host",
                planned.endpoint().host(),
                "port",
                Integer.toString(planned.endpoint().port()),
                "id",
                name());
    }

    @Override
    public List<String> obstacles() {
        return planned.said().isEmpty() ? List.of(troubleOf(planned)) : List.of();
    }

    @Override
    public DrainClient client() {
        return new DrainClient(
                controllers, DrainRequest.newBuilder().setController(name()).build());
    }

    @Override
    public Replicas replicas() {
        return Replicas.NONE;
    }

    @Override
    public boolean overrides(DrainReply rejection) {
        return false;
    }

    @Override
    public Optional<String> checkOthers(Replicas stopping) throws CallException {
        return check(node -> !isThis(node));
    }

    @Override
    public Optional<String> checkRecovered() throws CallException {
        return check(node -> true);
    }

    private Optional<String> check(Predicate<Node> selected) throws CallException {
        ClusterStatus status = ClusterStatus.ask(controllers);
        return status.leads()
                ? members(status)
                        .filter(selected)
                        .filter(node -> !node.isSound())
                        .map(ControllerTarget::troubleOf)
                        .findFirst()
                : Optional.of("the controllers have no leader");
    }

    private static String troubleOf(Node node) {
        return node.failure().isEmpty()
                ? node.id() + ": "
                        + node.said().orElseThrow().getFailedChecks(0).getMessage()
                : node.id() + " does not respond: " + node.failure();
    }

    private boolean isThis(Node node) {
        return node.id().equals(name());
    }

    private Optional<NodeStatusReply> status() throws CallException {
        return members(ClusterStatus.ask(controllers))
                .filter(this::isThis)
                .findFirst()
                .flatMap(Node::said);
    }

    /** The controller's own drain also fails its {@code /readyz}, and is the only one that a 0.7.0 leader knows. */
    @Override
    public DrainReply drain(boolean allowDowntime) throws CallException {
        DrainReply reply = client().begin(allowDowntime);
        if (reply.getRejected()) {
            return reply;
        }
        // A failed command may have left the controller stopped, and a resumed roll must get past that.
        boolean leads = status().isPresent() && NodeDrainCommand.ask(controllers, name(), true);
        return reply.toBuilder()
                .clearControllers()
                .addControllers(DrainedController.newBuilder().setId(name()).setLeads(leads))
                .build();
    }

    @Override
    public Optional<String> checkRestarted(long withinMs) throws CallException {
        Optional<NodeStatusReply> status = status();
        return status.isEmpty()
                ? Optional.of(name() + " is down")
                : status.filter(said -> said.getUptimeMs() > withinMs).map(said -> name() + " has not restarted");
    }
}
