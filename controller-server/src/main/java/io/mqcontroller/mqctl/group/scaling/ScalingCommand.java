package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.AdminClient;
import io.mqcontroller.mqctl.admin.AdminOptions;
import io.mqcontroller.mqctl.admin.BrokerAdmin;
import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.admin.Topic;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.NameServers;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupPhase;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.Procedure;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Base class of the commands that change which broker groups take a topic's messages. */
abstract class ScalingCommand extends SessionCommand {
    static final String REPEAT = "repeat the command to continue";

    @Parameters(index = "0", paramLabel = "GROUP", description = Groups.PARAMETER)
    String name = "";

    @Option(
            names = "--ordered",
            paramLabel = "TOPIC",
            split = ",",
            description = "Include these ordered topics. Their keys move to other queues, so new messages can"
                    + " overtake unconsumed ones.")
    Set<String> ordered = new TreeSet<>();

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "How long clients need to refresh their routes and rebalance. Default: 60s.")
    Duration settle = Duration.ofSeconds(60);

    @Option(
            names = "--accept-settings",
            paramLabel = "KEY",
            split = ",",
            description = "Accept that clients get other values of these broker settings.")
    Set<String> acceptedSettings = new TreeSet<>();

    @Option(names = "--dry-run", description = "Print the report, and change nothing.")
    boolean dryRun;

    @Option(names = "--yes", description = "Confirm the change. Required unless --dry-run is given.")
    private boolean yes;

    @Mixin
    private AdminOptions options = new AdminOptions();

    private boolean warned;
    private List<Endpoint> nameServers = List.of();

    /** What the controllers last reported under this name. A dry run with {@code --namesrv} needs no controllers. */
    GroupsReply known = GroupsReply.getDefaultInstance();

    @Override
    public final Integer call() throws CallException {
        if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE, "this changes where producers send; add --yes to confirm, or --dry-run to preview");
        }
        try (AdminClient client = options.client(session())) {
            nameServers = NameServers.of(session(), options, client, name);
            if (!dryRun || options.nameServers().isEmpty()) {
                known = Groups.matching(session().controllers(), name);
            }
            Groups.requireOne(
                    name,
                    Stream.concat(
                                    known.getGroupsList().stream().map(GroupStatus::getGroup),
                                    routes(client).find(name).map(ScalingCommand::keyOf).stream())
                            .toList());
            return session()
                    .onInterrupt()
                    .during(() -> REPEAT, () -> run(client))
                    .number();
        }
    }

    abstract ExitCode run(AdminClient client) throws CallException;

    final Routes routes(AdminClient client) throws CallException {
        return Routes.read(client, nameServers);
    }

    final void announce(Routes.Group group, Procedure procedure, GroupPhase phase) throws CallException {
        if (!Groups.announce(session().controllers(), keyOf(group), procedure, phase) && !warned) {
            warned = true;
            session()
                    .err()
                    .println(
                            "warning: the group's phase is not recorded, so the replicas of a retired group could return;"
                                    + " a leader of 0.7.0 records it only when all controllers are connected");
        }
    }

    /** The settings that would change for the clients of one broker if another one served them. */
    final List<String> settingObstacles(Routes.Group from, BrokerAdmin source, Routes.Group to, BrokerAdmin target)
            throws CallException {
        return source.clientSettings().differencesTo(target.clientSettings()).stream()
                .filter(difference -> !acceptedSettings.contains(difference.key()))
                .map(difference -> difference.key() + " is \""
                        + Cell.text(difference.from()).shown() + "\" in " + from + ", and \""
                        + Cell.text(difference.to()).shown() + "\" in " + to + "; " + orAccept(difference.key()))
                .toList();
    }

    static String orAccept(String key) {
        return "set the same value, or add --accept-settings " + key;
    }

    static GroupName keyOf(Routes.Group group) {
        return GroupName.newBuilder()
                .setCluster(group.cluster())
                .setBrokerName(group.name())
                .build();
    }

    /** Of these topics, the ordered ones that the operator has not named. */
    final SortedSet<String> unconfirmedOrder(Collection<Topic> topics, BrokerAdmin broker, BrokerMetadata metadata)
            throws CallException {
        SortedSet<String> found = new TreeSet<>();
        Map<String, Set<String>> consumers = BrokerMetadata.consumersIn(List.of(metadata));
        Map<String, List<String>> topicsByGroup = new TreeMap<>();
        for (Topic topic : topics) {
            if (!topic.isForProducers() || ordered.contains(topic.name())) {
                continue;
            } else if (topic.isOrdered()) {
                found.add(topic.name());
            }
            consumers
                    .getOrDefault(topic.name(), Set.of())
                    .forEach(group -> topicsByGroup
                            .computeIfAbsent(group, key -> new ArrayList<>())
                            .add(topic.name()));
        }
        for (Map.Entry<String, List<String>> group : topicsByGroup.entrySet()) {
            JsonNode config = metadata.groups().getOrDefault(group.getKey(), MissingNode.getInstance());
            if (config.path("consumeMessageOrderly").asBoolean() || broker.mayConsumeOrderly(group.getKey())) {
                found.addAll(group.getValue());
            }
        }
        return found;
    }

    final void update(BrokerAdmin broker, List<Topic> topics) throws CallException {
        for (Topic topic : topics) {
            session().waiting().say((topic.isWritable() ? "opening " : "closing ") + topic.name() + " for writes");
            broker.updateTopic(topic);
        }
    }

    /** Servers drop idle connections, so none is kept meanwhile. */
    final void pause(AdminClient client, Duration time) throws CallException {
        client.close();
        if (!session().pause(time.toMillis())) {
            throw new CallException(ExitCode.FAILED, "interrupted; " + REPEAT);
        }
    }

    final ExitCode print(Report report, List<String> obstacles) {
        obstacles.forEach(obstacle -> report.line("rejected: " + obstacle, Cell.Tone.BAD));
        session().print(report.field("dryRun", dryRun).field("obstacles", obstacles));
        return obstacles.isEmpty() ? ExitCode.OK : ExitCode.PRECONDITION;
    }
}
