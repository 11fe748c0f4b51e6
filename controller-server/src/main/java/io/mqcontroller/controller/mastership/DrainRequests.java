package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.DrainMessages;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.GroupStopRule;
import io.mqcontroller.controller.decide.Machine;
import io.mqcontroller.controller.decide.NameServers;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.decide.Servers;
import io.mqcontroller.controller.decide.Servers.Selection;
import io.mqcontroller.controller.decide.StopRule;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.replication.StorageFormat;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the requests that begin, forecast or end a drain. It applies the {@link StopRule} to the speculative state, so the second of two
 * conflicting drains is rejected even before the first is committed. {@link Drains} then carries a drain out.
 */
@NullMarked
public final class DrainRequests {
    private static final Logger LOG = LoggerFactory.getLogger(DrainRequests.class);
    private static final long CENSUS_REUSE_MS = 5_000;

    private final LoopClock clock;
    private final Consensus consensus;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final GroupAssessor assessor;
    private final Drains drains;
    private final Supplier<Quorum> quorum;
    private final ControllerObserver observer;
    private NameServers nameServers = new NameServers(List.of(), List.of(), true);
    private long countedAtMs;

    public DrainRequests(
            LoopClock clock,
            Consensus consensus,
            DecisionLog log,
            ReplicaLiveness liveness,
            AgentStatuses agents,
            GroupAssessor assessor,
            Drains drains,
            Supplier<Quorum> quorum,
            ControllerObserver observer) {
        this.clock = clock;
        this.consensus = consensus;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
        this.assessor = assessor;
        this.drains = drains;
        this.quorum = quorum;
        this.observer = observer;
    }

    /** Holds what a request names. The predicate picks the replicas within these groups. */
    private record Selected(List<BrokerGroup> groups, Predicate<Replica> replicas, Selection servers) {}

    /**
     * The controllers now, and the name servers.
     *
     * @param fresh false permits a census of the name servers that is some seconds old, because it visits every agent's status
     */
    public Servers servers(boolean fresh) {
        if (fresh || nameServers.awaited() || clock.nowMs() >= countedAtMs + CENSUS_REUSE_MS) {
            nameServers = agents.nameServers(this::hasLiveAgent);
            countedAtMs = clock.nowMs();
        }
        Quorum voters = quorum.get();
        List<Quorum.Voter> members = Stream.concat(voters.voters().stream(), consensus.learners().stream())
                .toList();
        return new Servers(
                consensus.self().value(),
                new Quorum(members, voters.zones()),
                nameServers,
                log.speculative().drainedServers(),
                log.mayWrite(StorageFormat.SERVER_DRAINS));
    }

    private boolean hasLiveAgent() {
        return log.speculative().groups().values().stream()
                .anyMatch(group -> group.replicas().values().stream()
                        .anyMatch(replica -> replica.agent() && liveness.isAlive(group.key(), replica.id())));
    }

    public void request(Drain request, Consumer<Reply<DrainReply>> answer) {
        // Only the drain of a whole machine selects name servers.
        Servers servers = servers(request.target() instanceof Drain.WholeMachine);
        Selected selected = select(request.target(), servers);
        if (selected.groups().isEmpty() && selected.servers().certainly().isEmpty()) {
            observer.onRefused("drain", Refusal.UNKNOWN_REPLICA);
            log.confirm(answer, new Reply.Refused<>(Refusal.UNKNOWN_REPLICA, whyEmpty(request.target())));
            return;
        }
        DrainReply.Builder reply = describe(selected, servers);
        if (request.action() != Drain.Action.END) {
            StopRule rule = check(selected, servers);
            reply.setStop(rule.answer());
            reply.setRejected(!rule.permits() && request.action() != Drain.Action.BEGIN_ALLOWING_DOWNTIME);
        }
        List<MetadataRecord> records = reply.getRejected() || request.action() == Drain.Action.FORECAST
                ? List.of()
                : change(request, selected, servers, reply);
        Reply<DrainReply> done =
                new Reply.Done<>(reply.setChanged(!records.isEmpty()).build());
        if (records.isEmpty()) {
            log.confirm(answer, done);
        } else {
            LOG.atInfo()
                    .addKeyValue("drained", request.action() != Drain.Action.END)
                    .addKeyValue("replicas", quoted(request.target().describe()))
                    .addKeyValue("may_stop", reply.hasStop() ? reply.getStop().getVerdict() : "none")
                    .log("event=drain_asked");
            log.append(records, answer, done);
        }
    }

    private static String whyEmpty(Drain.Target target) {
        return switch (target) {
            case Drain.OneReplica _ -> target.describe() + " is not registered";
            case Drain.OneController _ -> target.describe() + " is not a member";
            case Drain.BrokersOn(String host) -> "no replica is registered on the machine " + host;
            case Drain.WholeMachine(String host) ->
                "no replica, controller or name server is known to run on the machine " + host;
        };
    }

    private Selected select(Drain.Target target, Servers servers) {
        return switch (target) {
            case Drain.OneReplica(GroupKey group, BrokerId id) ->
                new Selected(
                        log.group(group).filter(found -> found.has(id)).stream().toList(),
                        replica -> replica.id().equals(id),
                        Selection.NONE);
            case Drain.OneController(String id) ->
                new Selected(List.of(), _ -> false, Selection.of(servers.those(Server.controller(id)::equals)));
            case Drain.BrokersOn(String host) -> replicas(isOn(host), Selection.NONE);
            case Drain.WholeMachine(String host) -> machine(host, servers);
        };
    }

    private Selected machine(String host, Servers servers) {
        List<BrokerGroup> named = replicas(isOn(host), Selection.NONE).groups();
        // The address from which a broker connects tells where a name is.
        String source = named.stream()
                .flatMap(group -> group.replicas().values().stream()
                        .filter(isOn(host))
                        .map(replica -> liveness.sourceOf(new ReplicaKey(group.key(), replica.id()))))
                .filter(known -> !known.isEmpty())
                .findFirst()
                .orElse("");
        Selection there = servers.on(host, Machine.ofBroker(host, source), !named.isEmpty());
        // The operator may use the name of the machine's controller, while its brokers have its IP address.
        boolean hasAliases =
                !Machine.of(List.of(host)).hosts().containsAll(there.machine().hosts());
        return hasAliases ? replicas(isOn(host).or(there::hosts), there) : new Selected(named, isOn(host), there);
    }

    private static Predicate<Replica> isOn(String host) {
        return replica -> Addresses.isOn(replica.address(), host);
    }

    private Selected replicas(Predicate<Replica> wanted, Selection servers) {
        List<BrokerGroup> groups = new ArrayList<>();
        log.speculative().groups().forEach((_, group) -> {
            for (Replica replica : group.replicas().values()) {
                if (wanted.test(replica)) {
                    groups.add(group);
                    break;
                }
            }
        });
        return new Selected(groups, wanted, servers);
    }

    private StopRule check(Selected selected, Servers servers) {
        StopRule rule = new StopRule(servers, selected.servers());
        for (BrokerGroup group : selected.groups()) {
            GroupAssessment assessment = assessor.assess(group);
            Predicate<Replica> other = selected.replicas().negate();
            rule.add(
                    nameOf(group.key()),
                    new GroupStopRule(assessment).without(selected.replicas()),
                    () -> new StopRule.Absent(
                            addresses(group, other.and(Replica::drained)),
                            addresses(
                                    group,
                                    other.and(replica -> !replica.drained()
                                            && !assessment.live().isAlive(replica.id())))));
        }
        return rule;
    }

    private static GroupName nameOf(GroupKey group) {
        return GroupName.newBuilder()
                .setCluster(group.cluster())
                .setBrokerName(group.brokerName())
                .build();
    }

    private static List<String> addresses(BrokerGroup group, Predicate<Replica> wanted) {
        return group.replicas().values().stream()
                .filter(wanted)
                .map(Replica::address)
                .toList();
    }

    /** Describes the selection as it is before the request. */
    private DrainReply.Builder describe(Selected selected, Servers servers) {
        DrainReply.Builder reply = DrainReply.newBuilder();
        for (BrokerGroup group : selected.groups()) {
            group.replicas().values().stream()
                    .filter(selected.replicas())
                    .forEach(replica -> reply.addReplicas(describe(group, replica, selected.replicas())));
        }
        List<Server> stopping = selected.servers().certainly();
        for (Server server : stopping) {
            if (!server.isController()) {
                reply.addNameServers(DrainMessages.nameServer(servers, server));
                continue;
            }
            DrainedController.Builder controller = DrainMessages.controller(servers, server);
            if (controller.getLeads() && drains.leader().successors(stopping).isEmpty()) {
                controller.setHindrance("NO_OTHER: no other voting controller is available and undrained");
            }
            reply.addControllers(controller);
        }
        return reply;
    }

    private DrainedReplica.Builder describe(BrokerGroup group, Replica replica, Predicate<Replica> stopping) {
        DrainedReplica.Builder message = DrainedReplica.newBuilder()
                .setGroup(nameOf(group.key()))
                .setBrokerId(replica.id().value())
                .setAddress(replica.address())
                .setDrained(replica.drained())
                .setMaster(drains.isMaster(group, replica.id()));
        if (group.isMaster(replica.id())) {
            GroupAssessment assessment = assessor.assess(group);
            Predicate<BrokerId> stays =
                    id -> !stopping.test(Objects.requireNonNull(group.replicas().get(id)));
            assessment.successors(GroupAssessment.Options.DEFAULT).stream()
                    .filter(stays)
                    .forEach(id -> message.addSuccessors(id.value()));
            String failure = drains.lastFailure(group.key());
            boolean moves =
                    message.getSuccessorsCount() > 0 || assessment.switchingTo().isPresent();
            message.setHindrance(moves || !failure.isEmpty() ? failure : Drains.whyNoSuccessor(assessment, stays));
        }
        return message;
    }

    /** Returns the records that the request needs, and updates the reply to the state after them. */
    private List<MetadataRecord> change(Drain request, Selected selected, Servers servers, DrainReply.Builder reply) {
        boolean drained = request.action() != Drain.Action.END;
        long atWallMs = drained ? clock.wallMs() : 0;
        List<MetadataRecord> records = new ArrayList<>();
        for (BrokerGroup group : selected.groups()) {
            group.replicas().values().stream()
                    .filter(selected.replicas().and(replica -> replica.drained() != drained))
                    .forEach(replica -> records.add(
                            new MetadataRecord.ReplicaDrained(group.key(), replica.id(), drained, atWallMs)));
        }
        reply.getReplicasBuilderList().forEach(replica -> replica.setDrained(drained));
        String machine = drained && request.target() instanceof Drain.WholeMachine(String host) ? host : "";
        for (Server server : selected.servers().certainly()) {
            drains.leader().setUnrecorded(server, drained && !servers.recordsDrains());
            if (servers.recordsDrains() && servers.isDrained(server) != drained) {
                records.add(new MetadataRecord.ServerDrained(server, drained, machine));
            }
        }
        reply.getControllersBuilderList().forEach(server -> server.setDrained(drained && servers.recordsDrains()));
        reply.getNameServersBuilderList().forEach(server -> server.setDrained(drained && servers.recordsDrains()));
        return records;
    }
}
