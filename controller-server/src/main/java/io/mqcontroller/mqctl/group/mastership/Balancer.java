package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.mastership.MasterBalance.Broker;
import io.mqcontroller.mqctl.group.mastership.MasterBalance.Move;
import io.mqcontroller.mqctl.group.mastership.MasterBalance.Place;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SwitchOverRequest;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Carries out the switchovers that spread masters evenly, and reports them. */
public final class Balancer {
    /** For one switch-over, the pauses of {@link Waiting} included. */
    private static final Duration AT_MOST = Duration.ofSeconds(10);

    private final Session session;
    private final boolean dryRun;

    /** @param failure empty: it was made, or would be */
    private record Made(Move move, String failure) {}

    /** @param failures one line for each master that could not be moved */
    public record Result(Report report, int moved, List<String> failures) {}

    public Balancer(Session session, boolean dryRun) {
        this.session = session;
        this.dryRun = dryRun;
    }

    /** @param cluster a broker cluster; empty: all groups */
    public Result balance(String cluster) throws CallException {
        List<GroupStatus> groups = Groups.all(session.controllers(), cluster);
        MasterBalance balance = new MasterBalance(groups);
        SortedMap<Place, Integer> before = balance.masters();
        List<Move> plan = balance.plan();
        List<Made> made = new ArrayList<>();
        if (dryRun) {
            plan.forEach(move -> made.add(new Made(move, "")));
        } else {
            carryOut(plan, made);
        }
        made.stream().filter(one -> one.failure().isEmpty()).forEach(one -> balance.apply(one.move()));
        List<String> failures = made.stream()
                .filter(one -> !one.failure().isEmpty())
                .map(this::line)
                .toList();
        return new Result(report(before, balance.masters(), made, groups), made.size() - failures.size(), failures);
    }

    private void carryOut(List<Move> plan, List<Made> made) throws CallException {
        Controllers controllers = session.controllers(AT_MOST);
        Iterator<Move> moves = plan.iterator();
        session.waiting()
                .until(
                        () -> {
                            if (!moves.hasNext()) {
                                return Optional.empty();
                            }
                            Move move = moves.next();
                            made.add(new Made(move, switchOver(controllers, move)));
                            return Optional.of(made.size() + " of " + Plural.count(plan.size(), "switchover"));
                        },
                        AT_MOST.multipliedBy(plan.size() + 1),
                        "completed switchovers stay in effect; run \"mqctl balance\" again to continue");
    }

    /** Empty, or why it was not done; what is in the way of one group is not in the way of others. */
    private static String switchOver(Controllers controllers, Move move) throws CallException {
        try {
            controllers.askLeader(
                    true,
                    () -> ClientFrame.newBuilder()
                            .setSwitchOver(SwitchOverRequest.newBuilder()
                                    .setGroup(move.group())
                                    .setTo(move.to().id())));
            return "";
        } catch (CallException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                throw e;
            }
            return e.getMessage();
        }
    }

    private static long drained(List<GroupStatus> groups) {
        return groups.stream()
                .flatMap(group -> group.getReplicasList().stream())
                .filter(ReplicaStatus::getDrained)
                .count();
    }

    private Report report(
            SortedMap<Place, Integer> before,
            SortedMap<Place, Integer> after,
            List<Made> made,
            List<GroupStatus> groups) {
        Report report = new Report(dryRun ? "BalanceForeseen" : "Balance");
        Table table = new Table("ZONE", "MACHINE", "MASTERS", dryRun ? "WOULD BE" : "NOW");
        List<Object> machines = new ArrayList<>();
        after.forEach((place, count) -> {
            table.row(place.zone().isEmpty() ? "-" : place.zone(), place.machine(), before.get(place), count);
            machines.add(Report.object(
                    "zone",
                    place.zone().isEmpty() ? null : place.zone(),
                    "machine",
                    place.machine(),
                    "mastersBefore",
                    before.get(place),
                    "masters",
                    count));
        });
        report.field("machines", machines)
                .field("moves", made.stream().map(Balancer::fields).toList());
        made.forEach(one -> report.line(line(one)));
        if (made.isEmpty()) {
            report.line("nothing to move: no switchover would improve the balance");
        }
        long fixed = groups.stream()
                .filter(group -> GroupStates.masterOf(group)
                        .filter(master -> !master.getAgent())
                        .isPresent())
                .count();
        if (fixed > 0) {
            report.line(
                    "skipped: " + Plural.count(fixed, "master")
                            + " without the agent; \"mqctl group switchover --may-lose\" moves such a master, but may lose messages");
        }
        long drained = drained(groups);
        if (drained > 0) {
            report.line("skipped: " + Plural.count(drained, "drained replica") + "; \"mqctl undrain\" ends a drain");
        }
        return report.field("drainedReplicas", drained)
                .field("mastersWithoutAgent", fixed)
                .table(table);
    }

    private String line(Made one) {
        Broker from = one.move().from();
        Broker to = one.move().to();
        String what = Groups.name(one.move().group()) + ": broker " + from.id() + " on "
                + from.place().machine() + " -> broker " + to.id() + " on "
                + to.place().machine();
        return one.failure().isEmpty()
                ? (dryRun ? "would move " : "moved ") + what
                : "not moved " + what + ": " + one.failure();
    }

    private static Map<String, Object> fields(Made one) {
        return Report.object(
                "group",
                Groups.name(one.move().group()),
                "from",
                one.move().from().id(),
                "to",
                one.move().to().id(),
                "failure",
                one.failure().isEmpty() ? null : one.failure());
    }
}
