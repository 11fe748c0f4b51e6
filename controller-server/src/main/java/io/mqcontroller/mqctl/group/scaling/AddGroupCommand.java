package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.AdminClient;
import io.mqcontroller.mqctl.admin.BrokerAdmin;
import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.admin.Subscription;
import io.mqcontroller.mqctl.admin.Topic;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupCheck;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupPhase;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.Procedure;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** {@code mqctl group add}: gives a running group the topics of its cluster, and opens them once consumers cannot skip a message. */
@Command(
        name = "add",
        description = {
            "Copies topics, subscription groups and starting offsets to a new group, and opens it for writes.",
            "Start its brokers first. The command is safe to interrupt and to repeat."
        })
public final class AddGroupCommand extends ScalingCommand {
    @Option(
            names = "--from",
            paramLabel = "GROUP",
            split = ",",
            description = "Copy from these groups. Default: all others of its cluster.")
    private List<String> from = new ArrayList<>();

    @Option(
            names = "--without-users",
            paramLabel = "USER",
            split = ",",
            description = "Users that the new group does not need.")
    private Set<String> withoutUsers = new TreeSet<>();

    private record Survey(
            Routes.Group group,
            int masterEpoch,
            BrokerAdmin master,
            BrokerMetadata metadata,
            AdditionPlan plan,
            Set<String> missingUsers,
            List<String> obstacles) {}

    @Override
    ExitCode run(AdminClient client) throws CallException {
        Survey first = survey(client);
        if (!dryRun && first.obstacles.isEmpty()) {
            announce(first.group, Procedure.PROCEDURE_ADD_GROUP, GroupPhase.GROUP_PHASE_ADDING);
            prepare(first);
            if (!first.plan.opened().isEmpty()) {
                session()
                        .waiting()
                        .say("waiting " + Units.duration(settle.toMillis()) + " for consumers to find the new queues");
                pause(client, settle);
                open(client, first);
            }
            announce(first.group, Procedure.PROCEDURE_ADD_GROUP, GroupPhase.GROUP_PHASE_SERVING);
        }
        return print(report(first), first.obstacles);
    }

    private void open(AdminClient client, Survey first) throws CallException {
        // Consumer groups may have started meanwhile, and a failover can lose the newest offsets.
        Survey second = survey(client);
        if (!second.obstacles.isEmpty()) {
            throw new CallException(
                    ExitCode.FAILED,
                    "the new topics stay read-only: " + String.join("; ", second.obstacles) + "; " + REPEAT);
        }
        prepare(second);
        update(second.master, second.plan.opened());
        if (Groups.named(session().controllers(), name).getMasterEpoch() != second.masterEpoch) {
            throw new CallException(
                    ExitCode.FAILED, "the master has changed, so some topics may still be read-only; " + REPEAT);
        } else if (!first.plan
                .skipped()
                .keySet()
                .containsAll(second.plan.skipped().keySet())) {
            throw new CallException(
                    ExitCode.FAILED,
                    "further topics turned out to be ordered, and stay read-only; --dry-run lists them");
        }
    }

    private Survey survey(AdminClient client) throws CallException {
        GroupStatus details = Groups.named(session().controllers(), name);
        List<String> obstacles =
                new ArrayList<>(GroupCheck.DEFAULT.troublesOf(details, replica -> !replica.getLearner()));
        Routes routes = routes(client);
        Routes.Group group = routes.named(name);
        BrokerAdmin master = new BrokerAdmin(client, group.masterOrThrow());
        BrokerMetadata own = master.metadata();
        if (!master.isOpen()) {
            obstacles.add(
                    "its brokerPermission is " + master.setting("brokerPermission") + "; set it to 6 on each replica");
        }
        if (own.topics().values().stream().anyMatch(topic -> topic.isClosedFor(Topic.Closure.RETIRING))) {
            obstacles.add("the group is being retired; run \"mqctl group retire " + name + " --cancel --yes\" first");
        }

        for (Risk difference : Groups.differingSettings(details, session().err())) {
            String key = difference.getValuesOrDefault("key", "");
            if (!acceptedSettings.contains(key)) {
                obstacles.add(Cell.text(difference.getText()).shown() + "; " + orAccept(key));
            }
        }
        List<BrokerMetadata> sources = new ArrayList<>();
        Set<String> unconfirmed = new TreeSet<>(routes.pinnedQueues().keySet());
        unconfirmed.removeAll(ordered);
        MissingUsers users = new MissingUsers();
        for (Routes.Group source : sources(routes, group)) {
            session().waiting().say("reading " + source);
            BrokerAdmin broker = new BrokerAdmin(client, source.masterOrThrow());
            BrokerMetadata metadata = broker.metadata();
            sources.add(metadata);
            obstacles.addAll(settingObstacles(source, broker, group, master));
            unconfirmed.addAll(unconfirmedOrder(metadata.topics().values(), broker, metadata));
            String between = " -f " + source.masterOrThrow() + " -t " + group.masterOrThrow();
            users.compare(broker.users(), master.users(), withoutUsers, "mqadmin copyUser" + between + " -u", "");
            users.compare(
                    broker.authorizedUsers(),
                    master.authorizedUsers(),
                    withoutUsers,
                    "mqadmin copyAcl" + between + " -s",
                    "User:");
        }
        own.topics().values().stream().filter(Topic::isWritable).forEach(topic -> unconfirmed.remove(topic.name()));
        obstacles.addAll(users.obstacles());
        return new Survey(
                group,
                details.getMasterEpoch(),
                master,
                own,
                AdditionPlan.of(own, sources, unconfirmed),
                users.names(),
                obstacles);
    }

    private List<Routes.Group> sources(Routes routes, Routes.Group group) throws CallException {
        List<Routes.Group> peers = routes.peersOf(group);
        List<Routes.Group> sources = new ArrayList<>(from.isEmpty() ? peers : List.of());
        for (String source : from) {
            sources.add(routes.named(source));
        }
        if (sources.isEmpty() || !peers.containsAll(sources)) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    group + " can copy only from the other running groups of its cluster, which are " + peers
                            + "; check --from and brokerClusterName");
        }
        return sources;
    }

    /** A topic's consumption modes follow it immediately, because its consumers may ask any of its brokers whether to pop. */
    private void prepare(Survey survey) throws CallException {
        BrokerAdmin master = survey.master;
        for (Map.Entry<String, JsonNode> group : survey.plan.groups().entrySet()) {
            session().waiting().say("copying the subscription group " + group.getKey());
            master.putGroup(
                    survey.metadata.groups().getOrDefault(group.getKey(), MissingNode.getInstance()), group.getValue());
        }
        for (Subscription ban : survey.plan.readBans()) {
            master.banReads(ban);
        }
        for (AdditionPlan.Step step : survey.plan.steps()) {
            if (step.create()) {
                session().waiting().say("creating " + step.topic().name());
                master.createTopic(step.topic());
            }
            for (JsonNode mode : step.modes()) {
                master.putMode(mode);
            }
            for (Map.Entry<Subscription, List<Integer>> missing : step.offsets().entrySet()) {
                for (int queue : missing.getValue()) {
                    master.commitFirstOffset(missing.getKey(), queue);
                }
            }
        }
    }

    private Report report(Survey survey) {
        AdditionPlan plan = survey.plan;
        boolean added = !dryRun && survey.obstacles.isEmpty();
        Table topics = new Table("TOPIC", "ACTION");
        plan.created().forEach(topic -> topics.row(topic, "create"));
        plan.skipped().forEach((topic, reason) -> topics.row(topic, Cell.of("skip: " + reason, Cell.Tone.WARNING)));
        return new Report("GroupAddition")
                .field("group", survey.group.toString())
                .field("added", added)
                .field("createdTopics", plan.created())
                .field("openedTopics", plan.opened().stream().map(Topic::name).toList())
                .field("skippedTopics", plan.skipped())
                .field("subscriptionGroups", List.copyOf(plan.groups().keySet()))
                .field("offsets", plan.offsetCount())
                .field("missingUsers", List.copyOf(survey.missingUsers))
                .table(topics)
                .line((added ? "added to " : "would add to ") + survey.group + ": "
                        + Plural.count(plan.opened().size(), "writable topic") + ", "
                        + Plural.count(plan.groups().size(), "subscription group") + ", "
                        + Plural.count(plan.offsetCount(), "starting offset"));
    }
}
