package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.AdminClient;
import io.mqcontroller.mqctl.admin.AdminOptions;
import io.mqcontroller.mqctl.admin.BrokerAdmin;
import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.JsonObject;
import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.admin.Topic;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.GroupCommand;
import io.mqcontroller.mqctl.group.GroupReports;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.Procedure;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class of the commands that change which broker groups take a topic's messages. */
abstract class ScalingCommand extends SessionCommand {
    static final String REPEAT = "repeat the command to continue";

    @Parameters(index = "0", paramLabel = "GROUP", description = GroupCommand.GROUP)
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

    @Option(names = "--dry-run", description = "Print the report, and change nothing.")
    boolean dryRun;

    @Option(names = "--yes", description = "Confirm the change. Required unless --dry-run is given.")
    private boolean yes;

    @Mixin
    private AdminOptions options = new AdminOptions();

    private List<Endpoint> nameServers = List.of();

    @Override
    public final Integer call() throws CallException {
        if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE, "this changes where producers send; add --yes to confirm, or --dry-run to preview");
        }
        try (AdminClient client = options.client(session())) {
            nameServers = options.nameServers().isEmpty() ? discoverNameServers(client) : options.nameServers();
            return session()
                    .onInterrupt()
                    .during(() -> REPEAT, () -> run(client))
                    .number();
        }
    }

    abstract ExitCode run(AdminClient client) throws CallException;

    /** Prefers the group's own master, because clusters with different name servers can share the controllers. */
    private List<Endpoint> discoverNameServers(AdminClient client) throws CallException {
        Optional<ReplicaDetails> master = Groups.all(session().controllers(), "").stream()
                .sorted(Comparator.comparing(group -> !("/" + Groups.name(group.getGroup())).endsWith("/" + name)))
                .flatMap(group -> GroupReports.masterOf(group).stream())
                .filter(ReplicaDetails::getAlive)
                .findFirst();
        return master.isEmpty()
                ? List.of()
                : Endpoint.parseAll(
                        new BrokerAdmin(client, Endpoint.parse(master.get().getAddress())).setting("namesrvAddr"));
    }

    final Routes routes(AdminClient client) throws CallException {
        return Routes.read(client, nameServers);
    }

    final void announce(Routes.Group group, Procedure procedure) throws CallException {
        Groups.announce(session().controllers(), keyOf(group), procedure);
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
            consumers.getOrDefault(topic.name(), Set.of()).forEach(group -> topicsByGroup
                    .computeIfAbsent(group, key -> new ArrayList<>())
                    .add(topic.name()));
        }
        for (Map.Entry<String, List<String>> group : topicsByGroup.entrySet()) {
            JsonObject config = metadata.groups().getOrDefault(group.getKey(), JsonObject.EMPTY);
            if (Boolean.parseBoolean(config.text("consumeMessageOrderly"))
                    || broker.mayConsumeOrderly(group.getKey())) {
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
