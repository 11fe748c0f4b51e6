package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.group.OlderLeader;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectionPause;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.NodeStatusRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Status reports of all controllers, each about itself.
 *
 * @param nodes in the order of their endpoints
 * @param rejected whether a controller wants TLS or other credentials
 */
public record ClusterStatus(List<Node> nodes, boolean rejected) {
    private static final String CHECK_BROKERS =
            "check that the brokers run (journalctl -u mqbroker), and that their controllerAddr names these controllers";

    public ClusterStatus {
        nodes = List.copyOf(nodes);
    }

    public ClusterStatus(List<Node> nodes) {
        this(nodes, false);
    }

    /** The health of the cluster; exit codes of {@code mqctl health} follow its order. */
    enum Health {
        OK,
        DEGRADED,
        DOWN
    }

    /**
     * @param id by which the others know it; empty if they don't, or none answered
     * @param said empty if it did not answer
     * @param failure why not, or empty
     * @param through the controller that passed its answer on, for it does not answer this machine; mostly empty
     */
    public record Node(Endpoint endpoint, String id, Optional<NodeStatusReply> said, String failure, String through) {
        public Node(Endpoint endpoint, String id, Optional<NodeStatusReply> said, String failure) {
            this(endpoint, id, said, failure, "");
        }

        private Node withoutGroups() {
            return new Node(
                    endpoint,
                    id,
                    said.map(reply -> reply.toBuilder().clearProblems().build()),
                    failure,
                    through);
        }

        public boolean leads() {
            return said.map(s -> s.getRole() == NodeRole.LEADER && s.getReady()).orElse(false);
        }

        /** Whether it answers, but takes no part in the cluster any more. */
        public boolean wasRemoved() {
            return said.filter(s -> s.getOwnPart() == MemberPart.REMOVED).isPresent();
        }

        /** Whether it answers, and gets no log: it was removed, or is not added yet. */
        public boolean isOutside() {
            return wasRemoved()
                    || said.filter(s -> s.getOwnPart() == MemberPart.WAITING_TO_JOIN)
                            .isPresent();
        }

        public boolean isSound() {
            return wasRemoved()
                    || failure.isEmpty()
                            && said.map(s -> s.getFailedChecksCount() == 0).orElse(false);
        }

        public boolean votes() {
            return said.map(s -> s.getOwnPart() == MemberPart.VOTER || s.getOwnPart() == MemberPart.LEAVING_VOTER)
                    .orElse(false);
        }

        public String name() {
            return said.map(NodeStatusReply::getNodeId)
                    .orElse(id.isEmpty() ? endpoint.toString() : id + " at " + endpoint);
        }
    }

    public static ClusterStatus ask(Controllers controllers) throws CallException {
        List<Node> nodes = new ArrayList<>();
        Map<Endpoint, String> members = controllers.members();
        boolean rejected = false;
        for (Answer answer : controllers.askEachSoon(List.copyOf(members.keySet()), ClusterStatus::request)) {
            nodes.add(nodeOf(answer, members.get(answer.endpoint())));
            rejected |= answer.isRejected();
        }
        // Only a member knows that an address is none of theirs, such as that of a controller that was replaced.
        if (nodes.stream().anyMatch(Node::votes)) {
            nodes.removeIf(node -> node.said().isEmpty() && node.id().isEmpty());
        }
        return new ClusterStatus(withLeaderThroughOthers(withoutTwins(nodes), controllers), rejected);
    }

    /** This machine may reach followers only. Then one of them asks the leader, which is the one that knows how the groups are. */
    private static List<Node> withLeaderThroughOthers(List<Node> nodes, Controllers controllers) {
        if (nodes.stream().anyMatch(Node::leads)) {
            return nodes;
        }
        for (Node follower : nodes) {
            String leader = follower.said().map(NodeStatusReply::getLeader).orElse("");
            for (Node silent : nodes) {
                if (silent.said().isEmpty() && !leader.isEmpty() && silent.id().equals(leader)) {
                    Answer answer =
                            controllers.askLeaderThrough(follower.endpoint(), request(), controllers.timeoutMs());
                    Node found = Controllers.isOk(answer) ? nodeOf(answer, leader) : silent;
                    if (found.leads() && found.name().equals(leader)) {
                        Node reached =
                                new Node(silent.endpoint(), leader, found.said(), silent.failure(), follower.name());
                        return nodes.stream()
                                .map(node -> node == silent ? reached : node)
                                .toList();
                    }
                }
            }
        }
        return nodes;
    }

    /** One controller may be reached under several addresses. */
    private static List<Node> withoutTwins(List<Node> nodes) {
        List<Node> different = new ArrayList<>();
        for (Node node : nodes) {
            boolean seen = node.said().isPresent()
                    && different.stream()
                            .anyMatch(other ->
                                    other.said().isPresent() && other.name().equals(node.name()));
            if (!seen) {
                different.add(node);
            }
        }
        return different;
    }

    private static ClientFrame.Builder request() {
        return ClientFrame.newBuilder()
                .setOperator(OperatorRequest.newBuilder().setNodeStatus(NodeStatusRequest.getDefaultInstance()));
    }

    private static Node nodeOf(Answer answer, String id) {
        if (!answer.isThere()) {
            return new Node(answer.endpoint(), id, Optional.empty(), answer.failure());
        } else if (answer.frame().getStatus().getCode() != StatusCode.OK) {
            return new Node(
                    answer.endpoint(),
                    id,
                    Optional.empty(),
                    answer.frame().getStatus().getMessage());
        }
        return new Node(
                answer.endpoint(), id, Optional.of(answer.frame().getOperator().getNodeStatus()), "");
    }

    public boolean leads() {
        return leader().isPresent();
    }

    public Optional<NodeStatusReply> leader() {
        return nodes.stream().filter(Node::leads).findFirst().flatMap(Node::said);
    }

    /** Where the leader answers this machine. */
    public Optional<Endpoint> leaderEndpoint() {
        return nodes.stream()
                .filter(node -> node.leads() && node.through().isEmpty())
                .map(Node::endpoint)
                .findFirst();
    }

    /** Whether any controller answers. */
    public boolean isReached() {
        return nodes.stream().anyMatch(node -> node.said().isPresent());
    }

    /** What to tell the user when no controller has reported its status. */
    public String whyUnreached() {
        return rejected
                ? Controllers.REJECTED + " (" + failures() + ")"
                : "no controller responds; check the address, and that the controllers are running";
    }

    private String failures() {
        return nodes.stream().map(Node::failure).distinct().collect(Collectors.joining("; "));
    }

    /** What is wrong with groups; empty if there is no leader. */
    public Optional<GroupProblems> problems() {
        return leader().filter(NodeStatusReply::hasProblems).map(NodeStatusReply::getProblems);
    }

    /** The pause of all groups, if there is one. */
    Optional<ElectionPause> pause() {
        return leader().filter(NodeStatusReply::hasPause).map(NodeStatusReply::getPause);
    }

    /** Says why the leader's summary fails the health check, unless the cause is a critical problem of a group. */
    public Optional<String> whyNoGroupServes() {
        return problems().filter(OlderLeader::failsHealth).map(summary -> switch (summary.getCode()) {
            case "NO_GROUPS" ->
                "no broker has registered; "
                        + (summary.getStarting() == 0
                                ? CHECK_BROKERS
                                : Plural.count(summary.getStarting(), "broker is", "brokers are") + " still starting");
            case "NO_FIRST_MASTER" -> "no group has elected its first master; \"mqctl group list\" shows why";
            case "NO_LEADER", "UNKNOWN" -> "the new leader has not assessed the groups yet; repeat the command";
            default -> null;
        });
    }

    /** The same cluster without the leader's summary of the groups. */
    ClusterStatus withoutGroups() {
        return new ClusterStatus(nodes.stream().map(Node::withoutGroups).toList(), rejected);
    }

    /** The newest entry that is known to be committed. */
    long commitIndex() {
        return nodes.stream()
                .flatMap(node -> node.said().stream())
                .mapToLong(NodeStatusReply::getCommitIndex)
                .max()
                .orElse(0);
    }

    Health health() {
        if (leader().isEmpty()) {
            return Health.DOWN;
        }
        return nodes.stream().allMatch(Node::isSound)
                        && problems().filter(OlderLeader::failsHealth).isEmpty()
                ? Health.OK
                : Health.DEGRADED;
    }

    /** What is wrong; empty if nothing is. */
    List<String> reasons() {
        List<String> reasons = new ArrayList<>();
        if (!isReached()) {
            reasons.add(whyUnreached());
        } else if (leader().isEmpty()) {
            reasons.add("no reachable controller is the leader, so failover is unavailable; brokers keep their roles");
        }
        whyNoGroupServes()
                .or(() -> problems()
                        .filter(problems -> problems.getCritical() > 0)
                        .map(problems -> Problems.sentence(problems).shown()))
                .ifPresent(reasons::add);
        for (Node node : nodes) {
            if (node.said().isEmpty()) {
                reasons.add(node.name() + (rejected ? ": " : " does not respond: ") + node.failure());
            } else if (node.wasRemoved()) {
                reasons.add(node.name() + " was removed from the cluster; stop it, and connect to another controller");
            } else {
                if (!node.through().isEmpty()) {
                    reasons.add(node.name() + " is the leader and is reachable from " + node.through()
                            + ", but not from this machine: " + node.failure());
                }
                node.said()
                        .get()
                        .getFailedChecksList()
                        .forEach(
                                check -> reasons.add(node.name() + ": " + check.getName() + ": " + check.getMessage()));
            }
        }
        return reasons;
    }
}
