package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.decide.Survivors;
import io.mqcontroller.controller.state.GroupProblem.Check;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.State;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.group.Phases;
import io.mqcontroller.mqctl.group.WorkReports;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Pauses;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.Flapping;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.GroupJson;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Renders broker groups as tables, lines and fields. */
public final class GroupReports {
    private GroupReports() {}

    /** The state of a group in one word. A problem that only a newer leader knows degrades it. */
    public static State stateOf(GroupStatus group) {
        if (!group.getAssessment().getAcceptsWrites()) {
            return group.getEverElected() ? State.NO_MASTER : State.NEW;
        }
        boolean ok = group.getAssessment().getProblemsList().stream()
                .allMatch(code -> Reason.of(code).map(Reason::state).orElse(State.DEGRADED) == State.OK);
        return ok ? State.OK : State.DEGRADED;
    }

    private static Map<String, Object> fields(GroupStatus group) {
        Map<String, Object> fields = GroupJson.fields(group);
        fields.put("state", stateOf(group).name().toLowerCase(Locale.ROOT));
        fields.put("differingSettings", SettingDifferences.in(group).keySet());
        return fields;
    }

    private static String text(State state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static Tone tone(State state) {
        return switch (state) {
            case OK -> Tone.GOOD;
            case DEGRADED, NEW, UNKNOWN -> Tone.WARNING;
            case NO_MASTER -> Tone.BAD;
        };
    }

    /** Whether the leader has found this problem, even if it is not the worst. */
    public static boolean has(GroupStatus group, Reason reason) {
        return group.getAssessment().getProblemsList().contains(reason.name());
    }

    /** What the worst problem of the replicas means for a check. */
    static Check checkOf(GroupStatus group) {
        return Reason.of(group.getReplicaProblem().getCode()).map(Reason::check).orElse(Check.BY_REPLICAS);
    }

    public static boolean hasLiveMaster(GroupStatus group) {
        return masterOf(group).filter(ReplicaStatus::getAlive).isPresent();
    }

    /** Whether the leader finds no slave that is alive, in sync and fit. */
    static boolean lacksSuccessor(GroupStatus group) {
        return has(group, Reason.NO_OTHER_IN_SYNC);
    }

    public static Optional<ReplicaStatus> masterOf(GroupStatus group) {
        return Groups.findReplica(group, group.getMaster());
    }

    /** The group with only these replicas, any of which may be its master by then. */
    public static Survivors withOnly(GroupStatus group, Predicate<ReplicaStatus> remaining) {
        return new Survivors(group.getReplicasList().stream()
                .filter(remaining)
                .map(replica -> new Survivors.Member(
                        false, true, replica.getDurability().getMinInSyncReplicas()))
                .toList());
    }

    /** Said instead of a list of none. */
    public static String allOk(int groups) {
        return groups == 1 ? "The only group is ok." : "All " + groups + " groups are ok.";
    }

    /** The host of its address. */
    public static String machineOf(ReplicaStatus replica) {
        return Addresses.machine(replica.getAddress());
    }

    public static String missingBeginning(ReplicaStatus replica) {
        return "the commit log of replica " + replica.getBrokerId() + " begins at " + replica.getMinOffset()
                + ", after unconsumed messages that consumers would skip";
    }

    public static Report list(List<GroupStatus> groups) {
        Table table = new Table(
                        "CLUSTER",
                        "GROUP",
                        "MASTER",
                        "MASTER ADDRESS",
                        "EPOCH",
                        "SYNC STATE SET",
                        "SET EPOCH",
                        "ALIVE",
                        "STATE",
                        "PHASE",
                        "DRAINED",
                        "SINCE",
                        "PROBLEM")
                .showToPeopleIfUsed("MASTER ADDRESS")
                .showToPeopleIfUsed("PHASE")
                .showIfUsed("DRAINED")
                .showToPeopleIfUsed("SINCE")
                .showToPeopleIfUsed("PROBLEM");
        for (GroupStatus group : groups) {
            table.row(
                    group.getGroup().getCluster(),
                    group.getGroup().getBrokerName(),
                    group.getMaster() == 0 ? "-" : group.getMaster(),
                    Cell.text(masterOf(group).map(ReplicaStatus::getAddress).orElse("")),
                    group.getMasterEpoch(),
                    setOf(group),
                    group.getSyncStateSetEpoch(),
                    alive(group) + "/" + group.getReplicasCount(),
                    stateCell(group),
                    group.hasLifecycle()
                            ? Cell.of(GroupJson.phaseOf(group.getLifecycle()), Tone.WARNING)
                            : Table.NOTHING,
                    drained(group),
                    group.hasProblem() ? Problems.since(group.getProblem().getSinceWallMs()) : Table.NOTHING,
                    problem(group));
        }
        return new Report("Groups")
                .field("groups", Fields.lazily(groups, GroupReports::fields))
                .table(table);
    }

    /** The state describes the replicas, but people must not read "ok" beside an open loss. */
    static Cell stateCell(GroupStatus group) {
        State state = stateOf(group);
        if (state == State.NO_MASTER && hasLiveMaster(group)) {
            return new Cell("no writes", text(state), Tone.BAD);
        }
        boolean lost = Loss.recordedIn(group).stream().anyMatch(Loss::isOpen)
                || has(group, Reason.MESSAGES_DELETED)
                || has(group, Reason.MESSAGES_DROPPED);
        return state == State.OK && lost
                ? new Cell("lost messages", text(state), Tone.BAD)
                : Cell.of(text(state), tone(state));
    }

    /** Without its name, which stands in the same row. */
    private static Cell problem(GroupStatus group) {
        if (!group.hasProblem()) {
            return Cell.of(Table.NOTHING);
        }
        return Cell.of(
                withoutName(group, group.getProblem()),
                Problems.toneOf(group.getProblem().getSeverity()));
    }

    static String withoutName(GroupStatus group, GroupProblem problem) {
        String text = problem.getText();
        String name = Groups.name(group.getGroup()) + " ";
        return text.startsWith(name) ? text.substring(name.length()) : text;
    }

    /** Whether an operator should look at it. */
    public static boolean isTroubled(GroupStatus group) {
        return group.hasProblem() || stateOf(group) != State.OK;
    }

    private static String drained(GroupStatus group) {
        String ids = group.getReplicasList().stream()
                .filter(ReplicaStatus::getDrained)
                .map(replica -> Long.toString(replica.getBrokerId()))
                .collect(Collectors.joining(","));
        return ids.isEmpty() ? Table.NOTHING : ids;
    }

    private static long alive(GroupStatus group) {
        return group.getReplicasList().stream().filter(ReplicaStatus::getAlive).count();
    }

    private static String setOf(GroupStatus group) {
        return group.getSyncStateSetList().stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]"));
    }

    public static Report describe(GroupStatus group) {
        State state = stateOf(group);
        Report report = new Report("Group").field("group", fields(group));
        report.line(headline(group, state));
        report.line("master " + (group.getMaster() == 0 ? "none" : group.getMaster()) + " under masterEpoch "
                + group.getMasterEpoch() + "; SyncStateSet " + setOf(group) + " under syncStateSetEpoch "
                + group.getSyncStateSetEpoch());
        if (group.getLeaseGivenBack()) {
            report.line("the master has released its lease and accepts no more writes in this epoch");
        } else if (group.getLeaseLeftMs() > 0) {
            report.line("the master holds a lease, valid for another " + group.getLeaseLeftMs()
                    + " ms and renewed by each heartbeat");
        }
        if (!group.getTrouble().isEmpty()) {
            report.line(group.getTrouble(), Tone.BAD);
        }
        group.getReplicasList().stream()
                .filter(replica -> !replica.getNotInSync().isEmpty())
                .forEach(replica -> report.line(
                        "replica " + replica.getBrokerId() + " is not in sync: " + replica.getNotInSync(),
                        Tone.WARNING));
        group.getReplicasList().forEach(replica -> describeFitness(report, replica));
        WorkReports.addTo(report, group);
        group.getReplicasList().stream()
                .filter(LogCheck::isDamaged)
                .forEach(replica -> report.line(
                        "the commit log of replica " + replica.getBrokerId() + " is corrupt: "
                                + replica.getLogComparison().getDamage(),
                        Tone.BAD));
        group.getReplicasList().forEach(replica -> LogCheck.coverage(replica).ifPresent(report::line));
        group.getReplicasList().stream()
                .filter(replica -> !replica.getCutOff().isEmpty())
                .forEach(replica -> report.line("replica " + replica.getBrokerId() + ": " + replica.getCutOff()));
        group.getReplicasList().stream()
                .filter(ReplicaStatus::getLacksBacklog)
                .forEach(replica -> report.line(missingBeginning(replica) + " while it is master", Tone.WARNING));
        HealthReports.addTo(report, group);
        new ReplicationLinks(group).addTo(report);
        describeIncidents(report, group);
        report.table(replicas(group));
        masterOf(group).ifPresent(master -> explainOlderEpochs(report, group, master));
        DurabilityReports.addTo(report, group);
        if (group.hasProblem()) {
            Problems.addSteps(report, group.getProblem());
        }
        return report;
    }

    private static void explainOlderEpochs(Report report, GroupStatus group, ReplicaStatus master) {
        group.getReplicasList().stream()
                .filter(slave -> slave.getAlive()
                        && group.getSyncStateSetList().contains(slave.getBrokerId())
                        && slave.getMaxOffset() == master.getMaxOffset()
                        && slave.getLastEpoch() >= 0
                        && slave.getLastEpoch() < master.getLastEpoch())
                .forEach(slave -> report.line("replica " + slave.getBrokerId()
                        + " is at the master's offset; an older LOG EPOCH is normal while no messages arrive"));
    }

    private static void describeIncidents(Report report, GroupStatus group) {
        if (group.hasReplicaProblem()
                && !group.getReplicaProblem()
                        .getCode()
                        .equals(group.getProblem().getCode())) {
            report.line(
                    group.getReplicaProblem().getText(),
                    Problems.toneOf(group.getReplicaProblem().getSeverity()));
        }
        Loss.recordedIn(group).forEach(loss -> report.line(loss.line()));
        if (group.hasLifecycle()) {
            report.line(Phases.line(group.getLifecycle()), Tone.WARNING);
        }
        SettingDifferences.in(group).values().forEach(difference -> report.line(difference, Tone.WARNING));
        if (group.hasPause()) {
            report.line(Pauses.line(group.getPause()));
        }
        if (group.getFlapping().getFlapping()) {
            report.line(flapping(group.getFlapping()), Tone.WARNING);
        }
    }

    /** Says how often the master was lost, and what the leader does about it. */
    public static String flapping(Flapping flapping) {
        return "the master was lost " + Plural.count(flapping.getElections(), "time") + " within "
                + Units.duration(flapping.getWindowMs())
                + (flapping.getBackoffMs() == 0
                        ? ""
                        : "; a late master now gets " + Units.duration(flapping.getBackoffMs()) + " more");
    }

    private static void describeFitness(Report report, ReplicaStatus replica) {
        // Of a replica outside the set, the line on why it is not in sync has the same cause.
        if (replica.getAlive()
                && !replica.getUnfit().isEmpty()
                && replica.getNotInSync().isEmpty()) {
            report.line(
                    "replica " + replica.getBrokerId() + " is unfit to be master: " + replica.getUnfit(), Tone.WARNING);
        }
        replica.getRejectedCopiesList()
                .forEach(address -> report.line(
                        "the broker at " + address + " is rejected: it has the identity of replica "
                                + replica.getBrokerId() + ", so one store is a copy of the other",
                        Tone.WARNING));
    }

    private static Cell headline(GroupStatus group, State state) {
        if (group.hasProblem()) {
            return Cell.of(
                    "Since " + Problems.since(group.getProblem().getSinceWallMs()) + ": "
                            + group.getProblem().getText(),
                    Problems.toneOf(group.getProblem().getSeverity()));
        }
        String name = Groups.name(group.getGroup());
        return Cell.of(state == State.NO_MASTER ? name + " has no master" : name + " is " + text(state), tone(state));
    }

    private static Table replicas(GroupStatus group) {
        Table table = new Table(
                        "ID",
                        "ADDRESS",
                        "ZONE",
                        "PRIORITY",
                        "ROLE",
                        "IN SYNC",
                        "ALIVE",
                        "HEARTBEAT",
                        "THROUGH",
                        "EPOCH",
                        "BEGINS",
                        "OFFSET",
                        "LAG",
                        "ELECTABLE")
                .label("EPOCH", "LOG EPOCH")
                .showIfUsed("ZONE")
                .showIfUsed("PRIORITY")
                .showToPeopleIfUsed("BEGINS");
        boolean partial = group.getReplicasList().stream().anyMatch(replica -> replica.getMinOffset() > 0);
        boolean preferring = priorities(group) > 1;
        for (ReplicaStatus replica : group.getReplicasList()) {
            table.row(
                    replica.getBrokerId(),
                    replica.getAddress(),
                    replica.getZone().isEmpty() ? Table.NOTHING : replica.getZone(),
                    priority(replica, preferring),
                    roleCell(group, replica),
                    yesOrNo(group.getSyncStateSetList().contains(replica.getBrokerId())),
                    replica.getAlive() ? Cell.of("yes", Tone.GOOD) : Cell.of("no", Tone.BAD),
                    heartbeat(replica),
                    replica.getHeardThroughCount() == 0 ? "-" : String.join(",", replica.getHeardThroughList()),
                    replica.getLastEpoch() < 0 ? "-" : replica.getLastEpoch(),
                    partial && replica.hasMinOffset() ? replica.getMinOffset() : Table.NOTHING,
                    replica.getMaxOffset() < 0 ? "-" : replica.getMaxOffset(),
                    SlaveLagText.cell(group, replica),
                    replica.getNotElectable().isEmpty() ? electable(replica) : replica.getNotElectable());
        }
        return table;
    }

    private static Cell electable(ReplicaStatus replica) {
        return new Cell(replica.getUnfit().isEmpty() ? "yes" : "as a last resort", "yes", Tone.NONE);
    }

    /** How many different ones there are. */
    private static long priorities(GroupStatus group) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getSilentMs() >= 0)
                .map(ReplicaStatus::getPriority)
                .distinct()
                .count();
    }

    private static Cell priority(ReplicaStatus replica, boolean preferring) {
        if (replica.getSilentMs() < 0) {
            return Cell.of(Table.NOTHING);
        }
        String plain = Integer.toString(replica.getPriority());
        String shown = replica.getPriority() == Integer.MAX_VALUE ? "none" : plain;
        return new Cell(preferring ? shown : Table.NOTHING, plain, Tone.NONE);
    }

    private static Cell heartbeat(ReplicaStatus replica) {
        return replica.getSilentMs() < 0
                ? Cell.of("none yet")
                : new Cell(
                        Cell.duration(replica.getSilentMs()).shown() + " ago",
                        Long.toString(replica.getSilentMs()),
                        Tone.NONE);
    }

    /** A replica that is down has no role, unless it is still recorded as master. Scripts get one of the usual values. */
    private static Cell roleCell(GroupStatus group, ReplicaStatus replica) {
        String role = GroupJson.roleOf(group, replica);
        String traits = (replica.getAgent() ? ", agent" : "") + (replica.getDrained() ? ", drained" : "");
        boolean down = !replica.getAlive() && replica.getBrokerId() != group.getMaster();
        return new Cell((down ? "down" : role) + traits, role + traits, Tone.NONE);
    }

    private static String yesOrNo(boolean truth) {
        return truth ? "yes" : "no";
    }
}
