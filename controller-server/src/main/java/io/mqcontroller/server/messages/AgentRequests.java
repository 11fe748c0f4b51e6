package io.mqcontroller.server.messages;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService.AdmitHost;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.AlterSyncStateSet;
import io.mqcontroller.controller.api.ControllerService.ApplyBrokerId;
import io.mqcontroller.controller.api.ControllerService.BrokerEnded;
import io.mqcontroller.controller.api.ControllerService.BrokerStarting;
import io.mqcontroller.controller.api.ControllerService.CleanBrokers;
import io.mqcontroller.controller.api.ControllerService.CompareLogs;
import io.mqcontroller.controller.api.ControllerService.DismissLosses;
import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.ControllerService.PauseElections;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.ControllerService.ReplicaRef;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.ElectableOffer;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.proto.controller.AdmitHostRequest;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.AlterSyncStateSetRequest;
import io.mqcontroller.proto.controller.ApplyBrokerIdRequest;
import io.mqcontroller.proto.controller.AssessmentOptions;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.CleanGroupRequest;
import io.mqcontroller.proto.controller.CompareLogsRequest;
import io.mqcontroller.proto.controller.DismissLossRequest;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import io.mqcontroller.proto.controller.LostCallsRequest;
import io.mqcontroller.proto.controller.PauseElectionsRequest;
import io.mqcontroller.proto.controller.RegisterRequest;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicaTruncationRequest;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.proto.controller.SlaveStatus;
import io.mqcontroller.proto.controller.StartingBroker;
import io.mqcontroller.proto.controller.SwitchOverRequest;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.shared.broker.MessageBounds;
import io.mqcontroller.shared.net.AddressRanges;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.wire.UnfitnessReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Translates protobuf requests of one connection into those of the controller. Refuses invalid fields before the controller
 * sees them.
 */
public final class AgentRequests {
    private static final long MAX_SWITCH_OVER_LIMIT_MS = 60_000;

    private final boolean tool;
    private final String remote;
    private final int maxSlaves;

    private final StatusBounds statuses = new StatusBounds();
    private ConnectionId connection;

    /**
     * @param tool whether an operator speaks, and not an agent
     * @param remote address of the other side
     */
    public AgentRequests(ConnectionId connection, boolean tool, String remote, int maxSlaves) {
        this.connection = connection;
        this.tool = tool;
        this.remote = remote;
        this.maxSlaves = maxSlaves;
    }

    /** Loads protobuf's reflection, which would otherwise block an event loop at a new leader's first heartbeat. */
    public static void prepare() {
        new StatusBounds()
                .bound(AgentStatus.newBuilder()
                        .setZone("any")
                        .setHealth(ReplicaHealth.newBuilder().setSends(SendCounts.getDefaultInstance()))
                        .addSlaves(SlaveStatus.getDefaultInstance())
                        .build());
    }

    /** Sets the origin of the requests that are translated from now on. */
    public void setOrigin(Origin origin) {
        connection = connection.from(origin);
    }

    public boolean isTool() {
        return tool;
    }

    public String remote() {
        return remote;
    }

    public GroupKey group(GroupName name) throws BadRequestException {
        text("group.cluster", name.getCluster());
        text("group.broker_name", name.getBrokerName());
        return new GroupKey(name.getCluster(), name.getBrokerName());
    }

    public GroupRef groupRef(GroupName name) throws BadRequestException {
        GroupKey key = group(name);
        return new GroupRef(Optional.of(key.cluster()), key.brokerName(), connection);
    }

    public ApplyBrokerId applyBrokerId(ApplyBrokerIdRequest request) throws BadRequestException {
        String checkCode = text("register_check_code", request.getRegisterCheckCode());
        int separator = checkCode.indexOf(';');
        address("register_check_code", separator < 0 ? "" : checkCode.substring(0, separator));
        return new ApplyBrokerId(
                group(request.getGroup()), id("broker_id", request.getBrokerId()), checkCode, connection);
    }

    public Register register(RegisterRequest request) throws BadRequestException {
        boolean rejected = !request.getRejectedAddress().isEmpty();
        return new Register(
                group(request.getGroup()),
                id("broker_id", request.getBrokerId()),
                rejected
                        ? address("rejected_address", request.getRejectedAddress())
                        : address("address", request.getAddress()),
                addressOrNone("ha_address", request.getHaAddress()),
                true,
                rejected,
                connection);
    }

    public AgentHeartbeat heartbeat(HeartbeatRequest request) throws BadRequestException {
        if (request.getStatus().getSlavesCount() > maxSlaves) {
            throw new BadRequestException(
                    "status.slaves has " + request.getStatus().getSlavesCount() + " entries; at most " + maxSlaves
                            + ", the latest ones first");
        }
        return new AgentHeartbeat(
                group(request.getGroup()),
                id("broker_id", request.getBrokerId()),
                address("address", request.getAddress()),
                addressOrNone("ha_address", request.getHaAddress()),
                atLeast(-1, "last_epoch", request.getLastEpoch()),
                atLeast(0, "known_master_epoch", request.getKnownMasterEpoch()),
                request.getMaxOffset(),
                request.getConfirmOffset(),
                request.getTimeoutMs() < 0 ? Long.MAX_VALUE : request.getTimeoutMs(),
                request.getPriority(),
                role(request.getRole()),
                atLeast(0, "role_epoch", request.getRoleEpoch()),
                request.getAckRule() == io.mqcontroller.proto.controller.AckRule.ALL_IN_SYNC
                        ? AckRule.ALL_IN_SYNC
                        : AckRule.WEAKER,
                request.getLearner(),
                request.getResigns(),
                UnfitnessReader.read(request.getUnfitCode(), cut(request.getUnfit())),
                statuses.bound(request.getStatus()),
                handOver(request),
                Math.max(0, request.getRegisteredMs()),
                request.getMasterGone(),
                request.getMasterUnreachable(),
                candidacy(request.getCandidacy()),
                known(request.getKnown()),
                connection);
    }

    private KnownState known(io.mqcontroller.proto.controller.KnownState said) throws BadRequestException {
        if (said.getMasterEpoch() == 0) {
            return KnownState.UNKNOWN;
        }
        if (said.getSyncStateSetCount() > Limits.MAX_IDS) {
            throw new BadRequestException(
                    "known.sync_state_set has " + said.getSyncStateSetCount() + " entries; at most " + Limits.MAX_IDS);
        }
        SortedSet<BrokerId> members = new TreeSet<>();
        for (long member : said.getSyncStateSetList()) {
            members.add(id("known.sync_state_set", member));
        }
        return new KnownState(
                said.getMaster() == 0 ? Optional.empty() : Optional.of(id("known.master", said.getMaster())),
                atLeast(0, "known.master_epoch", said.getMasterEpoch()),
                new SyncStateSet(members, atLeast(0, "known.sync_state_set_epoch", said.getSyncStateSetEpoch())),
                said.getWritesBlocked(),
                electable(said.getElectable()));
    }

    private static ElectableOffer electable(io.mqcontroller.proto.controller.ElectableOffer said)
            throws BadRequestException {
        if (said.getVouchedCount() > Limits.MAX_IDS) {
            throw new BadRequestException(
                    "electable.vouched has " + said.getVouchedCount() + " entries; at most " + Limits.MAX_IDS);
        }
        List<BrokerId> vouched = new ArrayList<>();
        for (long replica : said.getVouchedList()) {
            vouched.add(id("electable.vouched", replica));
        }
        return new ElectableOffer(
                said.getRecorded(),
                vouched,
                atLeast(0, "electable.log_epoch", said.getLogEpoch()),
                said.getLogEnd() < 0 ? Long.MAX_VALUE : said.getLogEnd());
    }

    private static Candidacy candidacy(io.mqcontroller.proto.controller.Candidacy said) {
        return new Candidacy(
                said.hasMinOffset() ? Math.max(-1, said.getMinOffset()) : -1,
                said.hasDurableOffset() ? Math.max(-1, said.getDurableOffset()) : -1,
                said.hasBacklogOffset() ? Math.max(-1, said.getBacklogOffset()) : -1,
                said.getTailKept(),
                said.getAwaitsLease(),
                said.getKeepsMembers(),
                said.getStaysElectable(),
                Addresses.isValid(said.getLastWriter()) ? said.getLastWriter() : "");
    }

    public BrokerEnded brokerEnded(BrokerEndedRequest request) throws BadRequestException {
        return new BrokerEnded(
                group(request.getGroup()),
                id("broker_id", request.getBrokerId()),
                atLeast(0, "master_epoch", request.getMasterEpoch()),
                request.hasDownMs() && request.getDownMs() >= 0
                        ? OptionalLong.of(request.getDownMs())
                        : OptionalLong.empty(),
                switch (request.getObserved()) {
                    case BROKER_EXITED -> Observed.EXITED;
                    case BROKER_HUNG, BROKER_HUNG_AND_KILLED -> Observed.HUNG;
                    case BROKER_STOPS -> Observed.STOPPED;
                    case BROKER_END_UNSPECIFIED, UNRECOGNIZED -> Observed.EXITED_OR_HUNG;
                },
                connection.origin());
    }

    public BrokerStarting brokerStarting(StartingBroker report) throws BadRequestException {
        GroupKey group = group(report.getGroup());
        address("address", report.getAddress());
        return new BrokerStarting(group, MessageBounds.bound(report), connection.origin());
    }

    public AlterSyncStateSet alterSyncStateSet(AlterSyncStateSetRequest request) throws BadRequestException {
        SortedSet<BrokerId> members = new TreeSet<>();
        for (long member : request.getNewSetList()) {
            members.add(id("new_set", member));
        }
        return new AlterSyncStateSet(
                groupRef(request.getGroup()),
                id("broker_id", request.getBrokerId()),
                atLeast(0, "master_epoch", request.getMasterEpoch()),
                members,
                atLeast(0, "known_set_epoch", request.getKnownSetEpoch()),
                electable(request.getElectable()));
    }

    public CleanBrokers cleanBrokers(CleanGroupRequest request) throws BadRequestException {
        if (request.getBrokerIdsCount() > Limits.MAX_IDS) {
            throw new BadRequestException(
                    "broker_ids has " + request.getBrokerIdsCount() + " entries; at most " + Limits.MAX_IDS);
        }
        SortedSet<BrokerId> ids = new TreeSet<>();
        for (long id : request.getBrokerIdsList()) {
            ids.add(id("broker_ids", id));
        }
        return new CleanBrokers(groupRef(request.getGroup()), ids, request.getIncludeLiving(), request.getDryRun());
    }

    public ElectMaster electMaster(ElectMasterRequest request) throws BadRequestException {
        if (request.getBrokerId() == 0 && request.getDesignate()) {
            throw new BadRequestException("broker_id must be given with designate");
        }
        return new ElectMaster(
                groupRef(request.getGroup()),
                request.getBrokerId() == 0 ? Optional.empty() : Optional.of(id("broker_id", request.getBrokerId())),
                request.getDesignate(),
                request.getMayLose());
    }

    public CompareLogs compareLogs(CompareLogsRequest request) throws BadRequestException {
        return new CompareLogs(
                groupRef(request.getGroup()),
                request.getBrokerId() == 0 ? Optional.empty() : Optional.of(id("broker_id", request.getBrokerId())),
                Math.max(0, request.getNewestBytes()));
    }

    public SwitchOver switchOver(SwitchOverRequest request) throws BadRequestException {
        long limitMs = request.getLimitMs() == 0 ? SwitchOver.DEFAULT_LIMIT_MS : request.getLimitMs();
        if (limitMs < 0 || limitMs > MAX_SWITCH_OVER_LIMIT_MS) {
            throw new BadRequestException(
                    "limit_ms must be 1 to " + MAX_SWITCH_OVER_LIMIT_MS + ", or 0 for " + SwitchOver.DEFAULT_LIMIT_MS);
        }
        return new SwitchOver(
                groupRef(request.getGroup()),
                id("to", request.getTo()),
                limitMs,
                maxLagBytes(request.getMaxLagBytes()),
                request.getMayLose());
    }

    /** The value is unsigned, and 0 stands for the default. */
    private static long maxLagBytes(long sent) {
        if (sent == 0) {
            return GroupAssessment.Options.DEFAULT.maxLagBytes();
        }
        return sent < 0 ? Long.MAX_VALUE : sent;
    }

    public GroupQuery groupQuery(GroupsRequest request, String site) throws BadRequestException {
        AssessmentOptions options = request.getOptions();
        List<GroupKey> also = new ArrayList<>();
        for (GroupName name : request.getAlsoList()) {
            also.add(group(name));
        }
        return new GroupQuery(
                request.getCluster(),
                request.getBrokerName(),
                request.hasAfter() ? Optional.of(group(request.getAfter())) : Optional.empty(),
                request.getLimit(),
                also,
                new GroupAssessment.Options(maxLagBytes(options.getMaxLagBytes()), options.getMayLose()),
                site);
    }

    public Drain drain(DrainRequest request) throws BadRequestException {
        boolean checked = request.hasAllowDowntime() && !request.getAllowDowntime();
        Drain.Action begin = checked ? Drain.Action.BEGIN : Drain.Action.BEGIN_ALLOWING_DOWNTIME;
        return new Drain(drainTarget(request), request.getDrained() ? begin : Drain.Action.END);
    }

    public Drain.Target drainTarget(DrainRequest request) throws BadRequestException {
        boolean replica = request.hasGroup() || request.getBrokerId() != 0;
        boolean machine = !request.getMachine().isEmpty();
        if (!request.getController().isEmpty() && !replica && !machine) {
            return new Drain.OneController(text("controller", request.getController()));
        } else if (!request.getController().isEmpty() || (replica && machine)) {
            throw new BadRequestException("specify either machine, or controller, or group and broker_id");
        } else if (machine) {
            String host = text("machine", request.getMachine());
            return request.getBrokersOnly() ? new Drain.BrokersOn(host) : new Drain.WholeMachine(host);
        }
        return new Drain.OneReplica(group(request.getGroup()), id("broker_id", request.getBrokerId()));
    }

    public PauseElections pauseElections(PauseElectionsRequest request) throws BadRequestException {
        if (request.getDurationMs() < 0 || request.getDurationMs() > ElectionPause.MAX_DURATION_MS) {
            throw new BadRequestException("a pause can last at most 7 days");
        }
        return new PauseElections(
                request.hasGroup() ? Optional.of(group(request.getGroup())) : Optional.empty(),
                request.getDurationMs(),
                cut(remote),
                MessageBounds.printable(request.getReason()));
    }

    public AdmitHost admitHost(AdmitHostRequest request) throws BadRequestException {
        String host = AddressRanges.literal(request.getHost())
                .map(AddressRanges::spell)
                .orElseThrow(() -> new BadRequestException("host must be an IP address"));
        return new AdmitHost(groupRef(request.getGroup()), host);
    }

    public DismissLosses dismissLosses(DismissLossRequest request) throws BadRequestException {
        return new DismissLosses(
                groupRef(request.getGroup()),
                request.getBrokerId() == 0 ? Optional.empty() : Optional.of(id("broker_id", request.getBrokerId())),
                request.getId());
    }

    public ReplicaRef replica(GroupName group, long brokerId) throws BadRequestException {
        return new ReplicaRef(groupRef(group), id("broker_id", brokerId));
    }

    public ReplicaRef successor(LostCallsRequest request) throws BadRequestException {
        return new ReplicaRef(
                groupRef(request.getGroup()),
                id("successor", request.getSuccessor()),
                Optional.of(id("broker_id", request.getBrokerId())));
    }

    /** Whether the request leaves the truncated messages as they are. Only a resend and a rebuild have a dry run. */
    public static boolean onlyReads(TruncationRequest request) {
        return switch (request.getAction()) {
            case TRUNCATION_ACTION_LIST, TRUNCATION_ACTION_SHOW, TRUNCATION_ACTION_EXPORT -> true;
            case TRUNCATION_ACTION_RESEND, TRUNCATION_ACTION_REBUILD -> request.getDryRun();
            case TRUNCATION_ACTION_DISMISS, TRUNCATION_ACTION_UNSPECIFIED, UNRECOGNIZED -> false;
        };
    }

    /** Describes a request for truncated messages for the audit log. */
    public static String describe(ReplicaTruncationRequest relayed) throws BadRequestException {
        TruncationRequest request = relayed.getRequest();
        String action = switch (request.getAction()) {
            case TRUNCATION_ACTION_LIST -> "list";
            case TRUNCATION_ACTION_SHOW -> "show";
            case TRUNCATION_ACTION_EXPORT -> "export";
            case TRUNCATION_ACTION_RESEND -> "resend";
            case TRUNCATION_ACTION_DISMISS -> "dismiss";
            case TRUNCATION_ACTION_REBUILD -> "rebuild";
            case TRUNCATION_ACTION_UNSPECIFIED, UNRECOGNIZED ->
                throw new BadRequestException("action must be LIST, SHOW, EXPORT, RESEND, DISMISS or REBUILD");
        };
        action += request.getDryRun() ? " (dry run)" : "";
        if (request.getAction() == TruncationAction.TRUNCATION_ACTION_REBUILD) {
            return action + " replica " + relayed.getBrokerId();
        }
        return cut(action + " truncated messages of replica "
                + relayed.getBrokerId() + ": " + request.getId()
                + (request.getTopicsCount() == 0 ? "" : ", topics " + request.getTopicsList()));
    }

    private static HandOverReport handOver(HeartbeatRequest request) {
        io.mqcontroller.proto.controller.HandOverReport report = request.getHandOver();
        return request.hasHandOver()
                ? new HandOverReport(
                        true,
                        report.getOrder(),
                        report.getTo() > 0 ? Optional.of(new BrokerId(report.getTo())) : Optional.empty(),
                        cut(report.getFailed()),
                        report.getSeeksSuccessor(),
                        report.getSuccessor() > 0 ? Optional.of(new BrokerId(report.getSuccessor())) : Optional.empty(),
                        Math.max(0, report.getPausedMs()))
                : HandOverReport.NONE;
    }

    private static AgentRole role(io.mqcontroller.proto.controller.AgentRole role) throws BadRequestException {
        return switch (role) {
            case FENCED -> AgentRole.FENCED;
            case MASTER -> AgentRole.MASTER;
            case SLAVE -> AgentRole.SLAVE;
            case AGENT_ROLE_UNSPECIFIED, UNRECOGNIZED ->
                throw new BadRequestException("role must be FENCED, MASTER or SLAVE");
        };
    }

    private static BrokerId id(String field, long id) throws BadRequestException {
        if (id < 1) {
            throw new BadRequestException(field + " must be an id of 1 or higher");
        }
        return new BrokerId(id);
    }

    private static int atLeast(int least, String field, int value) throws BadRequestException {
        if (value < least) {
            throw new BadRequestException(field + " must be " + least + " to " + Integer.MAX_VALUE);
        }
        return value;
    }

    static String text(String field, String text) throws BadRequestException {
        if (text.isBlank()
                || text.length() > Limits.MAX_TEXT_LENGTH
                || text.chars().anyMatch(Character::isISOControl)) {
            throw new BadRequestException(field + " must have 1 to " + Limits.MAX_TEXT_LENGTH
                    + " characters, no control characters, and not only whitespace");
        }
        return text;
    }

    private static String address(String field, String text) throws BadRequestException {
        if (!HostPort.isHostPort(text)) {
            throw new BadRequestException(field + " must be " + HostPort.FORM);
        }
        return text;
    }

    private static String addressOrNone(String field, String text) throws BadRequestException {
        return text.isEmpty() ? text : address(field, text);
    }

    /** Shortens a text for the log and for people, and removes control characters. */
    static String cut(String reason) {
        return MessageBounds.printable(reason).replace('"', ' ');
    }
}
