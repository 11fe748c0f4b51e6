package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.AdminClient;
import io.mqcontroller.mqctl.admin.BrokerAdmin;
import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.admin.Topic;
import io.mqcontroller.mqctl.client.CommandTemplate;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupLifecycle;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupPhase;
import io.mqcontroller.proto.controller.Procedure;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl group retire}: closes a group for writes, reports what it has yet to deliver, and removes it when nothing remains. */
@Command(
        name = "retire",
        description = {
            "Closes a group for writes, shows which messages remain, and removes it when none does.",
            "Also works for unmodified brokers and DLedger mode. The command is safe to interrupt and to repeat."
        })
public final class RetireGroupCommand extends ScalingCommand {
    private static final int SCANS_PER_SETTLE = 4;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "96h",
            converter = Session.TimeConverter.class,
            description = "Wait up to TIME until nothing has remained for the time of --settle. Default TIME: 96h.")
    private Duration atMost = Duration.ZERO;

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            description = "After --wait, stop each broker with this command, and remove the group. Placeholders:"
                    + " {host}, {port}, {group}.")
    private Optional<String> exec = Optional.empty();

    @Option(
            names = "--abandon",
            paramLabel = "NAME",
            split = ",",
            description = "Give up this group's messages for these topics or consumer groups.")
    private Set<String> abandoned = new TreeSet<>();

    @Option(names = "--cancel", description = "Reopen the topics that this command has closed.")
    private boolean cancel;

    private long deadlineWallMs;
    private boolean surveyed;

    /** @param open the topics that are not closed yet */
    private record Survey(
            Routes.Group group, BrokerAdmin master, List<Topic> open, RemainderScan scan, List<String> obstacles) {}

    @Override
    ExitCode run(AdminClient client) throws CallException {
        if (atMost.isZero() ? exec.isPresent() : cancel) {
            throw new CallException(ExitCode.USAGE, "--exec needs --wait, and --cancel takes neither");
        } else if (cancel) {
            return reopen(client);
        }
        deadlineWallMs = atMost.isZero() ? Long.MAX_VALUE : System.currentTimeMillis() + atMost.toMillis();
        Optional<Routes.Group> listed = routes(client).find(name);
        Optional<GroupName> retired = retired(listed);
        if (retired.isPresent() && listed.flatMap(Routes.Group::master).isEmpty()) {
            return finishRemoval(retired.get(), listed);
        }
        Survey survey = survey(client);
        // An invalid command must fail before anything changes, and not days later.
        removal(survey.group);
        if (dryRun || !survey.obstacles.isEmpty()) {
            return print(survey, survey.open.isEmpty() ? "closed" : "open");
        }
        if (retired.isEmpty() || !pending(survey).isEmpty()) {
            announce(survey.group, Procedure.PROCEDURE_RETIRE_GROUP, GroupPhase.GROUP_PHASE_RETIRING);
        }
        close(survey);
        if (atMost.isZero()) {
            return print(survey, "closed");
        }
        Survey last = awaitDrained(client);
        announce(last.group, Procedure.PROCEDURE_RETIRE_GROUP, GroupPhase.GROUP_PHASE_RETIRED);
        // Replicas go down and return during a wait of days.
        known = Groups.matching(session().controllers(), last.group.toString());
        Optional<GroupRemoval> removal = removal(last.group);
        if (removal.isPresent()) {
            removal.get().run();
        }
        return print(last, removal.isPresent() ? "removed" : "drained");
    }

    /** The group, if an earlier run has found it drained. */
    private Optional<GroupName> retired(Optional<Routes.Group> listed) throws CallException {
        List<GroupName> retired = (known.getGroupsCount() > 0
                        ? Stream.of(known.getGroups(0).getLifecycle())
                        : known.getUnregisteredList().stream())
                .filter(lifecycle -> lifecycle.getPhase() == GroupPhase.GROUP_PHASE_RETIRED)
                .map(GroupLifecycle::getGroup)
                .filter(group -> listed.isEmpty() || keyOf(listed.get()).equals(group))
                .toList();
        Groups.requireOne(name, retired);
        return retired.stream().findFirst();
    }

    /** Continues a removal that has stopped the master already. */
    private ExitCode finishRemoval(GroupName key, Optional<Routes.Group> listed) throws CallException {
        Routes.Group group =
                listed.orElse(new Routes.Group(key.getCluster(), key.getBrokerName(), Optional.empty(), List.of()));
        boolean removed = listed.isEmpty() && known.getGroupsCount() == 0;
        if (exec.isPresent() && !dryRun) {
            removal(group).orElseThrow().run();
            removed = true;
        }
        return print(
                new RetirementReport(group, List.of(), abandoned, List.of())
                        .of(removed ? "removed" : "drained", deadlineWallMs),
                List.of());
    }

    private Optional<GroupRemoval> removal(Routes.Group group) throws CallException {
        return exec.isEmpty()
                ? Optional.empty()
                : Optional.of(GroupRemoval.plan(session(), group, new CommandTemplate(exec.get())));
    }

    private ExitCode reopen(AdminClient client) throws CallException {
        Routes.Group group = routes(client).named(name);
        BrokerAdmin master = new BrokerAdmin(client, group.masterOrThrow());
        List<Topic> topics = master.metadata().topics().values().stream()
                .filter(topic -> topic.isClosedFor(Topic.Closure.RETIRING))
                .map(Topic::reopened)
                .toList();
        if (!dryRun) {
            announce(group, Procedure.PROCEDURE_CANCEL_RETIREMENT, GroupPhase.GROUP_PHASE_SERVING);
            update(master, topics);
        }
        return print(
                new Report("RetirementCancellation")
                        .field("group", group.toString())
                        .field("openedTopics", topics.stream().map(Topic::name).toList())
                        .line((dryRun ? "would reopen " : "reopened ") + Plural.count(topics.size(), "topic") + " of "
                                + group),
                List.of());
    }

    private Survey survey(AdminClient client) throws CallException {
        Routes routes = routes(client);
        Routes.Group group = routes.named(name);
        BrokerAdmin master = new BrokerAdmin(client, group.masterOrThrow());
        BrokerMetadata own = master.metadata();
        List<BrokerMetadata> all = new ArrayList<>(List.of(own));
        List<BrokerMetadata> successors = new ArrayList<>();
        List<String> obstacles = new ArrayList<>();
        // Once the topics are closed, the operator has decided.
        boolean begun = own.topics().values().stream().anyMatch(topic -> topic.isClosedFor(Topic.Closure.RETIRING));
        for (Routes.Group peer : routes.peersOf(group)) {
            BrokerAdmin broker = new BrokerAdmin(client, peer.masterOrThrow());
            BrokerMetadata metadata = broker.metadata();
            all.add(metadata);
            if (broker.isOpen()) {
                successors.add(metadata);
                if (!begun && RetirementRules.takesOver(metadata, own)) {
                    obstacles.addAll(settingObstacles(group, master, peer, broker));
                }
            }
        }
        List<Topic> needed = own.topics().values().stream()
                .filter(topic -> !abandoned.contains(topic.name()))
                .toList();
        obstacles.addAll(RetirementRules.obstacles(
                needed,
                successors,
                topic -> routes.pinnedQueues().getOrDefault(topic, Set.of()).contains(group.name()),
                master::setting));
        Set<String> unconfirmed =
                unconfirmedOrder(needed.stream().filter(Topic::isWritable).toList(), master, own);
        if (!unconfirmed.isEmpty()) {
            obstacles.add(String.join(", ", unconfirmed)
                    + ": ordered, and new messages could overtake unconsumed ones; add --ordered to accept that");
        }
        List<Topic> open = own.topics().values().stream()
                .filter(topic -> topic.isForProducers() && topic.isWritable())
                .toList();
        RemainderScan scan =
                new RemainderScan(master, own, BrokerMetadata.consumersIn(all), System.currentTimeMillis());
        if (!surveyed) {
            // Only at the start, because a topic may be deleted during the wait.
            RetirementRules.unknownNames(abandoned, all, scan.found()).ifPresent(obstacles::add);
        }
        surveyed = true;
        return new Survey(group, master, open, scan, obstacles);
    }

    private void close(Survey survey) throws CallException {
        update(
                survey.master,
                survey.open.stream()
                        .map(topic -> topic.closedFor(Topic.Closure.RETIRING))
                        .toList());
    }

    private Survey awaitDrained(AdminClient client) throws CallException {
        long startNanos = System.nanoTime();
        QuietPeriod quiet = new QuietPeriod();
        Waiting progress = session().waiting();
        while (true) {
            long beganNanos = System.nanoTime();
            String status;
            try {
                Survey survey = survey(client);
                if (survey.obstacles.isEmpty()) {
                    // Topics may be new, and a failover of unmodified brokers can undo a change.
                    close(survey);
                }
                List<String> pending = pending(survey);
                Optional<QuietPeriod.Mark> mark = survey.group
                        .master()
                        .filter(master -> pending.isEmpty())
                        .map(master -> new QuietPeriod.Mark(master, survey.scan.written()));
                if (quiet.after(mark, beganNanos, System.nanoTime()).compareTo(settle) >= 0) {
                    return survey;
                }
                status = pending.isEmpty()
                        ? "nothing remains; checking that nothing more arrives"
                        : String.join(
                                "; ",
                                Stream.concat(
                                                pending.stream(),
                                                report(survey).forecast().lines(deadlineWallMs).stream())
                                        .toList());
            } catch (CallException e) {
                // A wait of days must outlast failovers.
                quiet = new QuietPeriod();
                status = String.valueOf(e.getMessage());
            }
            progress.say(status);
            if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(atMost) >= 0) {
                throw new CallException(
                        ExitCode.FAILED,
                        "timed out after " + Units.duration(atMost.toMillis()) + ": " + status
                                + "; the group stays closed; " + REPEAT);
            }
            pause(client, settle.dividedBy(SCANS_PER_SETTLE));
        }
    }

    private List<String> pending(Survey survey) {
        List<String> pending = new ArrayList<>(survey.obstacles);
        if (!survey.open.isEmpty()) {
            pending.add(Plural.count(survey.open.size(), "open topic"));
        }
        survey.scan.found().stream()
                .filter(remainder -> !remainder.isAmong(abandoned))
                .collect(Collectors.groupingBy(
                        Remainder::kind, TreeMap::new, Collectors.summingLong(Remainder::messages)))
                .forEach((kind, messages) -> pending.add(kind.code() + " " + messages));
        return pending;
    }

    private RetirementReport report(Survey survey) {
        List<ReplicaStatus> down = known.getGroupsList().stream()
                .flatMap(group -> group.getReplicasList().stream())
                .filter(replica -> !replica.getAlive())
                .toList();
        return new RetirementReport(survey.group, survey.scan.found(), abandoned, down);
    }

    private ExitCode print(Survey survey, String state) {
        return print(report(survey).of(state, deadlineWallMs), survey.obstacles);
    }
}
