package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.node.ClusterStatus.Node;
import io.mqcontroller.mqctl.node.NodeCommand;
import io.mqcontroller.mqctl.node.NodeDrainCommand;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One controller as a step of a roll. */
final class ControllerTarget implements RollTarget {
    private final Controllers controllers;
    private final Node planned;
    private final long voters;

    private ControllerTarget(Controllers controllers, Node planned, long voters) {
        this.controllers = controllers;
        this.planned = planned;
        this.voters = voters;
    }

    /** Lists the members on the selected hosts. The leader comes last, so that leadership moves only once. */
    static List<RollTarget> plan(Controllers controllers, ClusterStatus status, Predicate<String> hosts)
            throws CallException {
        long voters = NodeCommand.Change.members(controllers).getMembersList().stream()
                .filter(member -> member.getPart() == MemberPart.VOTER)
                .count();
        return members(status)
                .filter(node -> hosts.test(node.endpoint().host()))
                .sorted(Comparator.comparing(Node::leads).thenComparing(Node::id))
                .<RollTarget>map(node -> new ControllerTarget(controllers, node, voters))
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
    public List<String> downtime() {
        return planned.votes() && voters < 3 ? List.of("the controllers would lose their majority") : List.of();
    }

    @Override
    public Optional<String> checkOthers() throws CallException {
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

    @Override
    public Optional<String> drain() throws CallException {
        // A failed command may have left the controller stopped, and a resumed roll must get past that.
        boolean leads = status().isPresent() && NodeDrainCommand.ask(controllers, name(), true);
        return leads && voters > 1 ? Optional.of(name() + " is still the leader") : Optional.empty();
    }

    @Override
    public boolean mayBeInRoutes(Duration refresh) {
        return false;
    }

    @Override
    public Optional<String> checkRestarted(long withinMs) throws CallException {
        Optional<NodeStatusReply> status = status();
        return status.isEmpty()
                ? Optional.of(name() + " is down")
                : status.filter(said -> said.getUptimeMs() > withinMs).map(said -> name() + " has not restarted");
    }

    @Override
    public void undrain() {
        // The drain of a controller ends with its process.
    }
}
