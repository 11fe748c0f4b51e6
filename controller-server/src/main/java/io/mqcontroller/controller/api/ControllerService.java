package io.mqcontroller.controller.api;

import io.mqcontroller.controller.decide.ChangeSettings;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.ElectableOffer;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.BrokerSettingsReply;
import io.mqcontroller.proto.controller.CentralSettingsReply;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.StartingBroker;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;

/**
 * The controller's operations, independent of any protocol. Any thread may call; nothing blocks; stages complete on the
 * controller loop, so what follows must be short and must not block. Answers are linearizable, and durable on a
 * majority when they go out.
 */
public interface ControllerService {
    /** The same service for the requests of this operator, whom the events that they cause will name. */
    ControllerService askedBy(String by);

    /** Adds an event of this controller to the history of all controllers, as soon as there is a leader. Every member takes it in. */
    void tell(Event event);

    /** Code 1012. The id that a new replica should apply for; reserves nothing. 1 for an unknown group. */
    CompletionStage<Reply<Long>> nextBrokerId(GroupKey group);

    /** Code 1013. Assigns the id to a replica, permanently; the same check code again is a retry and changes nothing. */
    CompletionStage<Reply<GroupKey>> applyBrokerId(ApplyBrokerId request);

    /** Code 1003. A broker tells its address after a start. */
    CompletionStage<Reply<RoleView>> register(Register request);

    /** Code 1002. Elects a master if the group needs one, or the replica that the request designates. */
    CompletionStage<Reply<Elected>> electMaster(ElectMaster request);

    /** Code 1001. A master changes its group's SyncStateSet. The reply carries the set in force. */
    CompletionStage<Reply<RoleView>> alterSyncStateSet(AlterSyncStateSet request);

    /** Code 1004. The group as it is now. */
    CompletionStage<Reply<RoleView>> replicaInfo(GroupRef group);

    /** The same for agents and their companions. */
    CompletionStage<Reply<AssessedView>> assessedGroup(GroupRef group);

    /** Code 1006. The groups of these names that are known, in the order of the names. */
    CompletionStage<Reply<List<RoleView>>> syncStateData(List<String> brokerNames, ConnectionId connection);

    /** Code 1011. Removes replicas or a whole group. */
    CompletionStage<Reply<GroupKey>> cleanBrokers(CleanBrokers request);

    /** Details of groups, for operators. */
    CompletionStage<Reply<GroupsReply>> groups(GroupQuery query);

    /**
     * A heartbeat of an agent; only the leader takes it in. An agent gets {@link Refusal#UNKNOWN_GROUP} or {@link
     * Refusal#UNKNOWN_REPLICA} if it must register first. A master that gets a lease of 0 ms although the view shows it
     * as master under its epoch is being replaced: it may resign to hasten that.
     */
    CompletionStage<Reply<LeaseAnswer>> agentHeartbeat(AgentHeartbeat heartbeat);

    /**
     * The process of a broker has ended, for certain: if it was master under that epoch, no lease is waited out. Answered with the
     * group as it is before the election.
     */
    CompletionStage<Reply<AssessedView>> brokerEnded(BrokerEnded ended);

    /** Notes how far a broker has come with its start, for operators only. Returns the same report. */
    CompletionStage<Reply<BrokerStarting>> brokerStarting(BrokerStarting starting);

    /**
     * A planned switch-over: writes are paused until the replica has everything, and go on with it as master. Answered when it is
     * elected, or will not be.
     */
    CompletionStage<Reply<Elected>> switchOver(SwitchOver request);

    /** Begins, forecasts or ends a drain. A drain that the rule rejects is {@link Reply.Done} too, and its reply says why. */
    CompletionStage<Reply<DrainReply>> drain(Drain request);

    /**
     * Returns the inputs of the list of machines. Like the view in them, they are not linearizable.
     *
     * @param fresh whether to wait for a view that was read after this request, which costs the loop a pass over all groups
     */
    CompletionStage<Reply<ClusterSurvey>> survey(boolean fresh);

    /**
     * Orders slaves with an agent to compare their logs with their master's now. Answered with the orders, not with
     * their results.
     */
    CompletionStage<Reply<List<LogOrder>>> compareLogs(CompareLogs request);

    /** Pauses or resumes automatic elections. */
    CompletionStage<Reply<Paused>> pauseElections(PauseElections request);

    /** Records a group's phase. Answered with true. */
    CompletionStage<Reply<Boolean>> enterPhase(EnterPhase request);

    /** Lets a host add a replica to a group, or take over one that is down. Answered with the wall time at which that expires. */
    CompletionStage<Reply<Long>> admitHost(AdmitHost request);

    /** The central settings for a broker that is starting, and that need not be registered. */
    CompletionStage<Reply<CentralSettingsReply>> centralSettings(HeldSettings request);

    /** Lists the central settings of a broker cluster or group. */
    CompletionStage<Reply<BrokerSettingsReply>> brokerSettings(SettingsScope scope);

    CompletionStage<Reply<BrokerSettingsChangeReply>> changeBrokerSettings(ChangeBrokerSettings request);

    /** Closes open losses without recovering them. Answered with those that were open. */
    CompletionStage<Reply<List<MessageLoss>>> dismissLosses(DismissLosses request);

    /** Finds the connection of a replica's agent, for a message that the leader only relays. */
    CompletionStage<Reply<ConnectionId>> locateAgent(ReplicaRef replica);

    /** Commits a decision that changes nothing, to find out how long it takes. */
    CompletionStage<Reply<Boolean>> commitNothing();

    /**
     * Code 904. A broker's heartbeat. Every member takes it in, and a follower relays it to the leader. Never answered,
     * never replicated.
     */
    void heartbeat(Heartbeat heartbeat);

    /** The connection was closed, for any reason. */
    void connectionClosed(ConnectionId connection);

    /** The other end closed the connection because an answer was late or was NOT_LEADER: that does not mean that it is dead. */
    void connectionGivenUp(ConnectionId connection);

    /** @param registerCheckCode {@code <address>;<epoch millis>} as the broker made it */
    record ApplyBrokerId(GroupKey group, BrokerId id, String registerCheckCode, ConnectionId connection) {}

    /**
     * A broker's registration after a start. From the recorded master it means a restart: the master is ranked anew,
     * and never goes on under its old masterEpoch. So an agent registers once after its start, not on each connection,
     * and again only when it is told that it is not known.
     *
     * @param address where it listens
     * @param haAddress from which slaves copy its log; empty if not known
     * @param agent whether an agent hosts it: only such a master gets leases
     * @param rejected the sender was rejected as a copy before, and only shows that it still runs
     */
    record Register(
            GroupKey group,
            BrokerId id,
            String address,
            String haAddress,
            boolean agent,
            boolean rejected,
            ConnectionId connection) {
        /** The registration of a broker that asks for its place in the group. */
        public Register(
                GroupKey group, BrokerId id, String address, String haAddress, boolean agent, ConnectionId connection) {
            this(group, id, address, haAddress, agent, false, connection);
        }
        /** The registration of a broker without an agent. */
        public Register(GroupKey group, BrokerId id, String address, ConnectionId connection) {
            this(group, id, address, "", false, connection);
        }
    }

    /**
     * @param group empty: all groups
     * @param durationMs 0: resume
     */
    record PauseElections(Optional<GroupKey> group, long durationMs, String by, String reason) {}

    /** @param group need not be registered */
    record EnterPhase(GroupKey group, Lifecycle.Phase phase, String by) {}

    /** @param pause empty after a resume */
    record Paused(Optional<ElectionPause> pause, boolean changed) {}

    /** @param replica and {@code id}: empty for any */
    record DismissLosses(GroupRef group, Optional<BrokerId> replica, String id) {}

    /** @param revision of the central settings in the broker's store */
    record HeldSettings(GroupKey group, long revision) {}

    /** @param mayBeNew whether the cluster or group may be unknown */
    record ChangeBrokerSettings(SettingsScope scope, boolean mayBeNew, ChangeSettings.Change change) {}

    /** @param host an IP address, spelled as in {@link Origin#host} */
    record AdmitHost(GroupRef group, String host) {}

    /**
     * A replica as a request names it.
     *
     * @param sender the replica that asks; empty for an operator
     */
    record ReplicaRef(GroupRef group, BrokerId id, Optional<BrokerId> sender) {
        public ReplicaRef(GroupRef group, BrokerId id) {
            this(group, id, Optional.empty());
        }
    }

    /** @param masterEpoch under which it was master; 0 if it was not */
    record BrokerEnded(
            GroupKey group, BrokerId id, int masterEpoch, OptionalLong downMs, Observed observed, Origin origin) {
        public BrokerEnded(GroupKey group, BrokerId id, int masterEpoch, OptionalLong downMs) {
            this(group, id, masterEpoch, downMs, Observed.EXITED, Origin.INTERNAL);
        }
    }

    /** Describes a broker that is loading its store. */
    record BrokerStarting(GroupKey group, StartingBroker report, Origin origin) {
        public BrokerStarting(GroupKey group, StartingBroker report) {
            this(group, report, Origin.INTERNAL);
        }
    }

    /**
     * An agent's heartbeat.
     *
     * @param lastEpoch the newest entry of the broker's epoch file, or -1
     * @param knownMasterEpoch the highest masterEpoch that the agent has been told of, in whatever role; 0: none
     * @param timeoutMs after which the replica counts as dead, from this heartbeat on
     * @param priority lower is preferred
     * @param roleEpoch under which masterEpoch it has its role; 0 when fenced without one
     * @param ackRule in force, or if weaker than that, wanted
     * @param learner whether the replica only copies data
     * @param resigns whether the master has stopped taking writes under {@code roleEpoch}, and does not want to be
     *     elected now
     * @param unfit why another replica should be master; empty: no reason
     * @param status with bounded texts and lists, and no negative number
     */
    record AgentHeartbeat(
            GroupKey group,
            BrokerId id,
            String address,
            String haAddress,
            int lastEpoch,
            int knownMasterEpoch,
            long maxOffset,
            long confirmOffset,
            long timeoutMs,
            int priority,
            AgentRole role,
            int roleEpoch,
            AckRule ackRule,
            boolean learner,
            boolean resigns,
            Optional<Unfitness> unfit,
            AgentStatus status,
            HandOverReport handOver,
            long registeredMs,
            boolean masterGone,
            boolean masterUnreachable,
            Candidacy candidacy,
            KnownState known,
            ConnectionId connection) {
        public AgentHeartbeat {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(address, "address");
            Objects.requireNonNull(haAddress, "haAddress");
            Objects.requireNonNull(role, "role");
            Objects.requireNonNull(ackRule, "ackRule");
            Objects.requireNonNull(unfit, "unfit");
            Objects.requireNonNull(status, "status");
            Objects.requireNonNull(candidacy, "candidacy");
            Objects.requireNonNull(known, "known");
            Objects.requireNonNull(handOver, "handOver");
            Objects.requireNonNull(connection, "connection");
        }
    }

    /**
     * @param requester empty when the caller names no replica
     * @param designate whether only {@code requester} may be elected
     * @param mayLose whether the designated replica may win although it lacks messages
     */
    record ElectMaster(GroupRef group, Optional<BrokerId> requester, boolean designate, boolean mayLose) {
        /** An election that allows no loss. */
        public ElectMaster(GroupRef group, Optional<BrokerId> requester, boolean designate) {
            this(group, requester, designate, false);
        }
    }

    /**
     * @param limitMs for which the master may pause writes; then it goes on, and nothing has changed
     * @param maxLagBytes that the replica may lack when it begins
     * @param mayLose elect it at once if the master can't hand over, and lose what it does not have; also allows a replica
     *     that lacks unconsumed messages
     */
    record SwitchOver(GroupRef group, BrokerId to, long limitMs, long maxLagBytes, boolean mayLose) {
        public static final long DEFAULT_LIMIT_MS = 3_000;
        public static final long DEFAULT_MAX_LAG_BYTES = GroupAssessment.Options.DEFAULT.maxLagBytes();

        /** A switch-over to this replica with the default limits, without a loss. */
        public static SwitchOver byDefault(GroupKey group, BrokerId to) {
            GroupRef ref = new GroupRef(Optional.of(group.cluster()), group.brokerName(), new ConnectionId(0));
            return new SwitchOver(ref, to, DEFAULT_LIMIT_MS, DEFAULT_MAX_LAG_BYTES, false);
        }
    }

    /**
     * @param id empty: all slaves
     * @param newestBytes from the end backwards; 0: the whole log
     */
    record CompareLogs(GroupRef group, Optional<BrokerId> id, long newestBytes) {}

    /** @param changed false: the outcome is the master that was there before, under its old epoch */
    record Elected(RoleView view, boolean changed) {}

    /** @param knownEpoch {@code syncStateSetEpoch} that the master computed the new set from */
    record AlterSyncStateSet(
            GroupRef group,
            BrokerId master,
            int masterEpoch,
            SortedSet<BrokerId> newSet,
            int knownEpoch,
            ElectableOffer electable) {
        public AlterSyncStateSet(
                GroupRef group, BrokerId master, int masterEpoch, SortedSet<BrokerId> newSet, int knownEpoch) {
            this(group, master, masterEpoch, newSet, knownEpoch, ElectableOffer.NONE);
        }
    }

    /**
     * @param ids empty: the whole group
     * @param dryRun whether only to check the request, and to change nothing
     */
    record CleanBrokers(GroupRef group, SortedSet<BrokerId> ids, boolean cleanLiving, boolean dryRun) {
        /** Not a dry run. */
        public CleanBrokers(GroupRef group, SortedSet<BrokerId> ids, boolean cleanLiving) {
            this(group, ids, cleanLiving, false);
        }
    }

    /**
     * @param cluster and {@code brokerName}: empty for any
     * @param after only groups behind this group, in order
     * @param limit of groups in the answer; 0: the highest possible
     * @param also groups to append to the page
     * @param options for which changes of the master are assessed
     * @param site the address of the HTTP port that has the runbooks; empty gives only their paths
     */
    record GroupQuery(
            String cluster,
            String brokerName,
            Optional<GroupKey> after,
            int limit,
            List<GroupKey> also,
            GroupAssessment.Options options,
            String site) {
        /** A query with the default options. */
        public GroupQuery(String cluster, String brokerName, Optional<GroupKey> after, int limit) {
            this(cluster, brokerName, after, limit, List.of(), GroupAssessment.Options.DEFAULT, "");
        }

        public GroupQuery {
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(brokerName, "brokerName");
            Objects.requireNonNull(after, "after");
        }
    }

    /**
     * A heartbeat of a broker without an agent.
     *
     * @param epoch the newest entry of the broker's epoch file, or -1
     * @param timeoutMs after which the broker counts as dead, from this heartbeat on
     * @param priority lower is preferred
     */
    record Heartbeat(
            GroupKey group,
            BrokerId id,
            String address,
            int epoch,
            long maxOffset,
            long confirmOffset,
            long timeoutMs,
            int priority,
            ConnectionId connection) {}
}
