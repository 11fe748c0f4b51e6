package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.decide.Servers.Selection;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.controller.state.Survival.Verdict;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.proto.controller.StopFinding;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether some replicas and servers may stop, if all that is drained or down stops too. It checks the controllers' majority and
 * the name servers, and collects the answers of the {@link GroupStopRule}. See {@code docs/design/drains.md}.
 */
@NullMarked
public final class StopRule {
    private static final int MAX_FINDINGS = 20;

    private final Servers servers;
    private final Selection stopping;
    private final StopAnswer.Builder answer = StopAnswer.newBuilder();
    private Verdict verdict = Verdict.YES;

    /** Lists the addresses of a group's other replicas that count as stopped. A replica that is both is listed as drained. */
    public record Absent(List<String> drained, List<String> down) {}

    public StopRule(Servers servers, Selection stopping) {
        this.servers = servers;
        this.stopping = stopping;
        checkControllers();
        checkNameServers();
        if (!servers.recordsDrains() && !stopping.certainly().isEmpty()) {
            warn(StopReason.NOT_RECORDED, stopping.certainly());
        }
    }

    /** Also a stop of only brokers needs the majority, which elects the next master and shrinks the SyncStateSet. */
    private void checkControllers() {
        List<String> gone = servers.those(server -> server.isController() && isGone(server)).stream()
                .map(Server::name)
                .toList();
        if (!servers.controllers().without(new Quorum.Hit(gone, List.of())).isYes()) {
            object(Verdict.NO, ofServers(StopReason.QUORUM_LOST, servers.those(servers::votes)));
        }
        List<Server> unplaced =
                stopping.possibly().stream().filter(servers::votes).toList();
        if (!unplaced.isEmpty()) {
            warn(StopReason.CONTROLLER_PLACE_UNKNOWN, unplaced);
        }
    }

    private void checkNameServers() {
        if (servers.nameServers().awaited() && !stopping.machine().hosts().isEmpty()) {
            objectToUnknownLiveness();
        }
        for (List<String> addresses : servers.nameServers().lists()) {
            List<Server> used = addresses.stream().map(Server::nameServer).toList();
            List<Server> left = used.stream()
                    .filter(server -> servers.isAvailable(server) && !isGone(server))
                    .toList();
            if (left.isEmpty() && used.stream().anyMatch(stopping.certainly()::contains)) {
                object(Verdict.NO, ofServers(StopReason.NO_NAME_SERVER, used));
            } else if (!left.isEmpty() && stopping.possibly().containsAll(left)) {
                warn(StopReason.NAME_SERVER_PLACE_UNKNOWN, left);
            }
        }
    }

    private boolean isGone(Server server) {
        return stopping.certainly().contains(server) || servers.isDrained(server);
    }

    private StopFinding.Builder ofServers(StopReason reason, List<Server> among) {
        Predicate<Server> other = server -> !stopping.certainly().contains(server);
        return reason.finding(Map.of(
                "servers", names(among, _ -> true),
                "drained", names(among, other.and(servers::isDrained)),
                "down", names(among, other.and(server -> !servers.isDrained(server) && !servers.isAvailable(server)))));
    }

    private static String names(List<Server> among, Predicate<Server> wanted) {
        return among.stream().filter(wanted).map(Server::name).collect(Collectors.joining(", "));
    }

    /**
     * Adds a group that has a replica among those that stop. No other group can prevent the stop.
     *
     * @param part of the {@link GroupStopRule}
     */
    public void add(GroupName group, StopAnswer part, Supplier<Absent> absent) {
        if (part.equals(GroupStopRule.UNKNOWN)) {
            objectToUnknownLiveness();
            return;
        }
        for (StopFinding obstacle : part.getObstaclesList()) {
            object(Verdict.valueOf(part.getVerdict()), ofGroup(group, obstacle, absent.get()));
        }
        part.getWarningsList().forEach(warning -> warn(ofGroup(group, warning, new Absent(List.of(), List.of()))));
    }

    private static StopFinding.Builder ofGroup(GroupName group, StopFinding part, Absent absent) {
        return StopReason.valueOf(part.getCode())
                .finding(Map.of(
                        "group", group.getCluster() + "/" + group.getBrokerName(),
                        "causes", part.getText(),
                        "drained", String.join(", ", absent.drained()),
                        "down", String.join(", ", absent.down())))
                .setGroup(group)
                .addAllCauses(part.getCausesList());
    }

    /** One sentence stands for all groups, because it is about the leader. */
    private void objectToUnknownLiveness() {
        StopFinding.Builder finding = StopReason.LIVENESS_UNKNOWN.finding(Map.of());
        if (!answer.getObstaclesList().contains(finding.build())) {
            object(Verdict.UNKNOWN, finding);
        }
    }

    private void object(Verdict found, StopFinding.Builder obstacle) {
        verdict = found.compareTo(verdict) > 0 ? found : verdict;
        if (answer.getObstaclesCount() < MAX_FINDINGS) {
            answer.addObstacles(obstacle);
        } else {
            answer.setMoreObstacles(answer.getMoreObstacles() + 1);
        }
    }

    private void warn(StopReason reason, List<Server> about) {
        warn(reason.finding(Map.of("servers", names(about, _ -> true))));
    }

    private void warn(StopFinding.Builder warning) {
        if (answer.getWarningsCount() < MAX_FINDINGS) {
            answer.addWarnings(warning);
        } else {
            answer.setMoreWarnings(answer.getMoreWarnings() + 1);
        }
    }

    public boolean permits() {
        return verdict == Verdict.YES;
    }

    public StopAnswer answer() {
        return answer.setVerdict(verdict.name()).build();
    }
}
