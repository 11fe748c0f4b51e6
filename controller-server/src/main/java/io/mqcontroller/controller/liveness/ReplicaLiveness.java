package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.broker.PeerProfile;
import io.mqcontroller.shared.config.SettingValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Table of the replicas' liveness. Every member has one, from the heartbeats that it receives; only the leader's
 * counts, which gets the relayed heartbeats of the other members as well. A replica dies when its deadline comes: its
 * own timeout after its newest heartbeat through any controller, or soon after the last of its connections has closed.
 * A master also dies when it misses a heartbeat while its slaves cannot reach its machine. Not thread safe.
 */
public final class ReplicaLiveness {

    /** Registered or not, so that unknown brokers cannot fill the memory. */
    private static final int MAX_REPLICAS = 200_000;

    private static final long DEFAULT_TIMEOUT_MS = 10_000;
    private static final long MIN_TIMEOUT_MS = 1_000;
    private static final long MAX_TIMEOUT_MS = 300_000;

    /**
     * A replica that has registered or asked for an election counts as alive this long before its first heartbeat. A master that
     * restarts has this long to come back, and one with an agent to find a new leader.
     */
    private static final long INTRODUCTION_GRACE_MS = 3_000;

    /** Time in which the other members learn of a new leader, and relay their heartbeats to it. */
    private static final long RELAY_GRACE_MS = 1_000;
    /** For how long at most a new leader waits for brokers that stand at its port. */
    private static final long LONGEST_WAIT_MS = 60_000;

    private static final long LOOK_AGAIN_MS = 1_000;

    private final NodeId self;
    private final SettingValues settings;
    private final int maxReplicas;
    private final Map<GroupKey, SortedMap<BrokerId, ReplicaLife>> groups = new HashMap<>();
    /** The group that was looked at last, or null: a request asks for the same one several times. */
    private GroupKey lastGroup;

    private SortedMap<BrokerId, ReplicaLife> livesOfLast;
    private final DeadlineQueue deadlines = new DeadlineQueue();
    private final ConnectionIndex connections = new ConnectionIndex();
    private final WaitingHosts waiting = new WaitingHosts();
    private int size;
    private boolean brokersWait;

    public ReplicaLiveness(NodeId self, SettingValues settings) {
        this(self, settings, MAX_REPLICAS);
    }

    ReplicaLiveness(NodeId self, SettingValues settings, int maxReplicas) {
        this.self = Objects.requireNonNull(self, "self");
        this.settings = Objects.requireNonNull(settings, "settings");
        this.maxReplicas = maxReplicas;
    }

    /** Takes in a heartbeat that {@code node} heard. */
    public HeartbeatResult hear(HeartbeatReport report, NodeId node, long nowMs) {
        ReplicaLife life = find(report.group(), report.id());
        if (life == null) {
            if (size >= maxReplicas) {
                return HeartbeatResult.TABLE_FULL;
            }
            life = create(report.group(), report.id());
        }
        if (isTaken(life, report.address(), node, report.connection(), nowMs)) {
            return HeartbeatResult.ID_TAKEN;
        }
        if (life.isRestarting() && report.heardAtMs() < life.restartedAtMs) {
            return HeartbeatResult.AS_BEFORE; // sent by the process that is gone
        }
        Fitness fitness = life.fitness;
        boolean news = !life.alive || !life.reported;
        boolean newest = !life.reported || report.heardAtMs() >= life.heardAtMs;
        takeIn(life, report, newest);
        travel(life, node, report.connection(), report.heardAtMs());
        long deadlineMs = report.heardAtMs() + life.timeoutMs;
        if (report.heardAtMs() < life.presumedMs) {
            // The heartbeat is older than this leadership, and another member may be about to relay a newer one.
            long graceEndMs = Math.min(life.deadlineMs, life.presumedMs + INTRODUCTION_GRACE_MS);
            deadlineMs = Math.max(deadlineMs, graceEndMs);
        }
        live(life, newest ? deadlineMs : Math.max(deadlineMs, life.deadlineMs));
        return news || fitness != life.fitness ? HeartbeatResult.NEWS : HeartbeatResult.AS_BEFORE;
    }

    /**
     * Counts a replica that sent a request as alive for a short time, in which its heartbeats begin.
     *
     * @param address at which it listens
     * @param afresh whether it has (re)started, so that its earlier reports don't count
     */
    public void introduce(ReplicaKey key, String address, long connection, boolean afresh, long nowMs) {
        ReplicaLife life = findOrCreate(key);
        if (afresh) {
            life.forgetOffsets();
        }
        life.address = address;
        travel(life, self, connection, nowMs);
        live(life, Math.max(life.alive ? life.deadlineMs : Long.MIN_VALUE, nowMs + INTRODUCTION_GRACE_MS));
    }

    /**
     * Notes the restart of a master: it is not alive, and its old offsets don't count, until its next heartbeat. If
     * none comes within a grace period, {@link #expire} returns the master.
     */
    public void restart(ReplicaKey key, String address, long connection, long nowMs) {
        ReplicaLife life = findOrCreate(key);
        life.forgetOffsets();
        life.address = address;
        travel(life, self, connection, nowMs);
        life.alive = false;
        life.restartedAtMs = nowMs;
        life.suspectedDueMs = Long.MAX_VALUE;
        life.deadlineMs = nowMs + INTRODUCTION_GRACE_MS;
        deadlines.ensureQueued(life);
    }

    /** Whether the replica is restarting, within its grace period. */
    public boolean isRestarting(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life != null && life.isRestarting();
    }

    /** Whether a heartbeat came since the replica last introduced itself: its offsets are known. */
    public boolean hasReported(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life != null && life.reported;
    }

    /**
     * Whether another broker is alive under this id (a copied disk): one that is connected, listens elsewhere, and sent
     * its heartbeats itself. The connected broker keeps the id.
     */
    public boolean isTaken(ReplicaKey key, String address, long connection, long nowMs) {
        ReplicaLife life = find(key.group(), key.id());
        return life != null && isTaken(life, address, self, connection, nowMs);
    }

    public void setAgentConnection(ReplicaKey key, long connection) {
        findOrCreate(key).agentConnection = connection;
    }

    /**
     * Whether the agent at this address sends its heartbeats over a newer connection. After a partition, TCP still delivers the last
     * requests of the old one, and then its close, which would count as the broker's death.
     */
    public boolean hasReconnected(ReplicaKey key, String address, long connection) {
        ReplicaLife life = find(key.group(), key.id());
        return life != null
                && life.agentConnection > connection
                && life.isOn(self, life.agentConnection)
                && life.address.equals(address);
    }

    /** The address from which slaves copy this replica's log, or "" if not known. */
    public String haAddressOf(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null ? "" : life.haAddress;
    }

    /** Sets the address from which slaves copy the replica's log, known from its registration before its first heartbeat. */
    public void listensForCopies(ReplicaKey key, String haAddress) {
        findOrCreate(key).haAddress = haAddress;
    }

    /** The zone that the replica's agent reported last, also if it has died since; or "". */
    public String zoneOf(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null ? "" : life.zone;
    }

    public void setZone(ReplicaKey key, String zone) {
        ReplicaLife life = findOrCreate(key);
        life.zone = life.zone.equals(zone) ? life.zone : zone;
    }

    /** What the replica's agent reported last, also if it has died since. */
    public PeerProfile profileOf(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null ? PeerProfile.UNKNOWN : life.profile;
    }

    public void setProfile(ReplicaKey key, PeerProfile profile) {
        ReplicaLife life = findOrCreate(key);
        life.profile = life.profile.equals(profile) ? life.profile : profile;
    }

    public void setUnready(ReplicaKey key, boolean unready) {
        findOrCreate(key).unready = unready;
    }

    /** The zones of the group's replicas, where known. */
    public SortedMap<BrokerId, String> zonesOf(BrokerGroup group) {
        SortedMap<BrokerId, String> zones = new TreeMap<>();
        for (BrokerId id : group.replicas().keySet()) {
            ReplicaLife life = find(group.key(), id);
            if (life != null && !life.zone.isEmpty()) {
                zones.put(id, life.zone);
            }
        }
        return zones;
    }

    /** The replica's newest connection to this member, if it is open. */
    public OptionalLong connectionOf(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        ReplicaLife.Path path = life == null ? null : life.pathThrough(self);
        return path == null ? OptionalLong.empty() : OptionalLong.of(path.connection);
    }

    /** The IP address from which the newest heartbeat of a living replica came, or "". */
    public String sourceOf(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null || !life.alive || !life.reported ? "" : life.origin.host();
    }

    /** Whether the sender of a replica's newest heartbeat may speak for any replica. */
    public boolean isVouchedFor(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life != null && life.reported && life.origin.vouched();
    }

    /** The address that a replica last said it listens at, or "". */
    public String addressOf(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null ? "" : life.address;
    }

    /**
     * Notes that a connection to {@code node} closed. It counts for replicas whose newest connection to that controller
     * it was; without a connection to another controller their deadline is near. A connection to a controller that may
     * be dead itself counts only until its next heartbeat is overdue.
     */
    public void closed(NodeId node, long connection, long nowMs) {
        for (ReplicaLife life : connections.removeAll(node, connection)) {
            life.paths.removeIf(path -> path.node.equals(node) && path.connection == connection);
            life.closed = life.paths.isEmpty();
            if (life.alive || life.isRestarting()) {
                long connectedUntilMs = Math.max(nowMs, life.connectedUntilMs());
                life.deadlineMs = Math.min(life.deadlineMs, connectedUntilMs + settings.get(Settings.LOSS_GRACE));
                deadlines.ensureQueued(life);
            }
        }
    }

    /** Notes that the replica's process has ended; not if the next one has already introduced itself. */
    public void ended(ReplicaKey key, long nowMs) {
        ReplicaLife life = find(key.group(), key.id());
        if (life != null && life.alive) {
            life.presumed = false;
            life.deadlineMs = Math.min(life.deadlineMs, nowMs);
            deadlines.ensureQueued(life);
        }
    }

    /**
     * Notes that replicas closed a connection to {@code node} because an answer was late or was NOT_LEADER. They may be
     * healthy, and reconnect for their next heartbeat; if not, their timeout tells.
     */
    public void givenUp(NodeId node, long connection) {
        for (ReplicaLife life : connections.removeAll(node, connection)) {
            life.paths.removeIf(path -> path.node.equals(node) && path.connection == connection);
        }
    }

    /**
     * Returns the replicas that died since the last call, or did not come back from a restart in time, in the order of
     * their deadlines.
     */
    public List<ReplicaKey> expire(long nowMs) {
        List<ReplicaKey> expired = new ArrayList<>();
        deadlines.fire(nowMs, life -> {
            boolean mayBeWaiting = life.presumed && brokersWait && life.suspectedDueMs > nowMs;
            if (life.alive && mayBeWaiting && nowMs - life.presumedMs < LONGEST_WAIT_MS) {
                life.deadlineMs = nowMs + LOOK_AGAIN_MS;
                deadlines.ensureQueued(life);
            } else if (life.alive || life.isRestarting()) {
                life.expiredBy = life.silence(nowMs);
                life.expiredAtMs = nowMs;
                life.alive = false;
                life.restartedAtMs = ReplicaLife.NEVER;
                expired.add(life.key);
            }
        });
        return expired;
    }

    /**
     * Notes what an agent or a companion reports about the end of a process. That changes no deadline. The first report of a failure
     * counts, and only if the failure came before the replica's death: a broker that fell silent may be killed much later.
     *
     * @return whether this is new evidence about a replica that is already dead
     */
    public boolean reportEnd(ReplicaKey key, Observed end, long agoMs, long nowMs) {
        ReplicaLife life = find(key.group(), key.id());
        if (life == null
                || life.reportedEnd().filter(known -> known != Observed.STOPPED).isPresent()
                || (!life.alive && nowMs - agoMs > life.expiredAtMs + ReplicaLife.IN_FLIGHT_MS)) {
            return false;
        }
        life.end = end;
        life.endAtMs = nowMs;
        return !life.alive;
    }

    /** What has been reported about the end of the replica's present process, whether it counts as alive or not. */
    public Optional<Observed> reportedEnd(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null ? Optional.empty() : life.reportedEnd();
    }

    /** Why the replica is not alive; empty if it is. The result changes only with new evidence, not with time. */
    public Optional<Absence> whyDown(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        if (life == null) {
            return Optional.of(new Absence(Observed.NEVER_HEARD, -1));
        } else if (life.alive) {
            return Optional.empty();
        } else if (life.isRestarting()) {
            return Optional.of(new Absence(Observed.RESTARTED, -1));
        }
        return Optional.of(new Absence(life.reportedEnd().orElse(life.expiredBy), life.silentMs(life.expiredAtMs)));
    }

    /** The same, and also for a replica that is about to count as dead. */
    public Optional<Absence> whySuspected(ReplicaKey key, long nowMs) {
        ReplicaLife life = find(key.group(), key.id());
        if (life == null || !life.alive) {
            return whyDown(key);
        }
        boolean silent = !life.presumed && life.reported && (life.closed || life.isOverdue(nowMs));
        return life.reportedEnd()
                .or(() -> silent ? Optional.of(life.silence(nowMs)) : Optional.empty())
                .map(cause -> new Absence(cause, life.silentMs(nowMs)));
    }

    /** When {@link #expire} is due next; {@code Long.MAX_VALUE} for never. */
    public long nextDueMs() {
        return deadlines.nextDueMs();
    }

    /** Details for operators; unknown ones are empty. */
    public LivenessDetails lifeOf(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null
                ? new LivenessDetails("", -1, DEFAULT_TIMEOUT_MS, List.of())
                : new LivenessDetails(
                        life.haAddress,
                        life.confirmOffset,
                        life.timeoutMs,
                        life.paths.stream().map(path -> path.node).sorted().toList());
    }

    /** The liveness of the group's replicas now. */
    public LivenessView view(GroupKey group, long nowMs) {
        SortedMap<BrokerId, ReplicaLife> lives = livesOf(group);
        if (lives == null) {
            return LivenessView.EMPTY;
        }
        SortedMap<BrokerId, ReplicaReport> reports = new TreeMap<>();
        List<BrokerId> unready = new ArrayList<>();
        for (ReplicaLife life : lives.values()) {
            reports.put(life.key.id(), life.report(nowMs));
            if (life.unready) {
                unready.add(life.key.id());
            }
        }
        return new LivenessView(reports, unready);
    }

    /** End of the replica's log by its newest heartbeat, or -1. */
    public long maxOffsetOf(GroupKey group, BrokerId id) {
        ReplicaLife life = find(group, id);
        return life == null ? -1 : life.maxOffset;
    }

    /** Newest epoch in the replica's log by its newest heartbeat, or -1. */
    public int epochOf(GroupKey group, BrokerId id) {
        ReplicaLife life = find(group, id);
        return life == null ? -1 : life.epoch;
    }

    /** How the replica's log compares with the master's by what both reported last. */
    public LogDifference compareLogs(GroupKey group, BrokerId replica, BrokerId master) {
        ReplicaLife its = find(group, replica);
        ReplicaLife masters = find(group, master);
        return its == null || masters == null || its == masters
                ? LogDifference.NONE
                : LogDifference.between(its, masters);
    }

    /** The replica's fitness as master, as it reports it. */
    public Fitness fitnessOf(GroupKey group, BrokerId id) {
        ReplicaLife life = find(group, id);
        return life == null ? Fitness.FIT : life.fitness;
    }

    /** Time since the newest heartbeat that any controller heard, or -1 without one. */
    public long silentMsOf(GroupKey group, BrokerId id, long nowMs) {
        ReplicaLife life = find(group, id);
        return life == null ? -1 : life.silentMs(nowMs);
    }

    public boolean isAlive(GroupKey group, BrokerId id) {
        ReplicaLife life = find(group, id);
        return life != null && life.alive;
    }

    /**
     * The deadline that a replica has missed, if silence is the only sign of its death: its connection is open, or a new leader
     * has not heard of it yet.
     */
    public OptionalLong lateSinceMs(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        boolean late = life != null && !life.alive && (life.presumed || life.pathThrough(self) != null);
        return late ? OptionalLong.of(life.dueMs()) : OptionalLong.empty();
    }

    /** Whether the replica has a connection to any controller that was not seen to close, alive or not. */
    public boolean hasConnection(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life != null && !life.paths.isEmpty();
    }

    /**
     * Presumes that the replicas of a group with a master are alive, when this member begins to lead: it may not know
     * the heartbeats that others heard. This lasts for one full timeout. It is shorter for a replica that has just lost
     * its connection to this member, since the other members relay their heartbeats to a new leader at once, and for a
     * replica with an agent, since agents look for the new leader at once. A group without a master waits for real
     * heartbeats.
     */
    public void presumeAlive(BrokerGroup group, long nowMs) {
        if (group.master().isEmpty()) {
            return;
        }
        for (BrokerId id : group.replicas().keySet()) {
            ReplicaLife life = findOrCreate(new ReplicaKey(group.key(), id));
            long graceMs = unheardGraceMs(life, group.replicas().get(id).agent(), nowMs);
            live(life, Math.max(life.alive ? life.deadlineMs : Long.MIN_VALUE, nowMs + graceMs));
            life.presumed = true;
            life.presumedMs = nowMs;
        }
    }

    /**
     * Forgets the connections of the group's agents, when this member stops leading. A healthy agent closes its connection to go
     * to the next leader. That must not count as its death, neither there by a relay, nor here in a later term.
     */
    public void forgetAgentConnections(BrokerGroup group) {
        group.replicas().forEach((id, replica) -> {
            ReplicaLife life = find(group.key(), id);
            if (life != null && replica.agent()) {
                forgetConnections(life);
            }
        });
    }

    /**
     * Notes whether brokers wait at this member's port for a handshake: those that a new leader has not heard yet may be among
     * them. Ten thousand handshakes take longer than a broker may be silent.
     */
    public void brokersWait(boolean now) {
        brokersWait = now;
    }

    /**
     * Notes that another replica can't reach this one. That ends the time for which a new leader presumes that it is
     * alive; it has no effect after a heartbeat.
     */
    public void missed(ReplicaKey key, long nowMs) {
        ReplicaLife life = find(key.group(), key.id());
        if (life != null && life.presumed && life.paths.isEmpty()) {
            life.presumed = false;
            if (life.alive) {
                life.deadlineMs = Math.min(life.deadlineMs, nowMs + settings.get(Settings.LOSS_GRACE));
                deadlines.ensureQueued(life);
            }
        }
    }

    /**
     * Notes whether a slave reports its master's machine as unreachable. While the slaves agree on that, the master dies as soon as its
     * next heartbeat is late. That applies only with all-ack, because another election would wait for the lease anyway.
     */
    public void setMasterUnreachable(BrokerGroup group, BrokerId slave, boolean unreachable, long nowMs) {
        ReplicaLife witness = find(group.key(), slave);
        if (witness == null || (!unreachable && witness.unreachableEpoch < 0)) {
            return;
        }
        witness.unreachableEpoch = unreachable ? group.masterEpoch() : -1;
        ReplicaLife master = group.masterReplica()
                .filter(Replica::agent)
                .map(replica -> find(group.key(), replica.id()))
                .orElse(null);
        if (master == null || !master.alive) {
            return;
        }
        master.suspectedDueMs = Long.MAX_VALUE;
        if (group.weakestAckRule() == AckRule.ALL_IN_SYNC && agreeOnUnreachableMaster(group, nowMs)) {
            // Three heartbeats fit into a timeout.
            long lateMs = master.heardAtMs + master.timeoutMs / 3 + settings.get(Settings.LOSS_GRACE);
            master.suspectedDueMs = Math.max(nowMs, lateMs);
            deadlines.ensureQueued(master);
        }
    }

    /** Every slave that an election would consider must agree. One that was lost with the master could otherwise win it. */
    private boolean agreeOnUnreachableMaster(BrokerGroup group, long nowMs) {
        List<ReplicaLife> slaves = group.syncStateSet().members().stream()
                .filter(id -> !group.isMaster(id))
                .map(id -> find(group.key(), id))
                .filter(life -> life != null && life.alive && (life.presumed || !life.isOverdue(nowMs)))
                .toList();
        return !slaves.isEmpty()
                && slaves.stream().allMatch(life -> !life.presumed && life.unreachableEpoch == group.masterEpoch());
    }

    private long unheardGraceMs(ReplicaLife life, boolean agent, long nowMs) {
        if (agent) {
            return INTRODUCTION_GRACE_MS;
        }
        return isLostHere(life, nowMs) ? RELAY_GRACE_MS : life.timeoutMs;
    }

    /**
     * Brokers connect to every controller: a broker that has just closed its connection to this member is most likely
     * dead.
     */
    private boolean isLostHere(ReplicaLife life, long nowMs) {
        return life.reported && life.pathThrough(self) == null && nowMs - life.heardAtMs <= life.timeoutMs;
    }

    /** Forgets a replica that was removed, or died without ever having registered. */
    public void forget(ReplicaKey key) {
        SortedMap<BrokerId, ReplicaLife> lives = groups.get(key.group());
        ReplicaLife life = lives == null ? null : lives.remove(key.id());
        if (life == null) {
            return;
        }
        size--;
        forgetConnections(life);
        life.alive = false;
        if (lives.isEmpty()) {
            groups.remove(key.group());
            lastGroup = null;
        }
    }

    /**
     * The replicas of the group that may send requests over this connection, registered or not: those whose newest
     * connection to this member it is, else those on its host. RocketMQ's client has a connection for each spelling of
     * an address, so a broker's requests and its heartbeats may come over two.
     */
    public List<BrokerId> replicasAt(GroupKey group, long connection, String host) {
        List<BrokerId> speaking = replicasOn(group, connection);
        return speaking.isEmpty() && !host.isEmpty() ? replicasWhere(group, life -> life.host.equals(host)) : speaking;
    }

    /** The replicas of the group whose newest connection to this member this is, registered or not. */
    public List<BrokerId> replicasOn(GroupKey group, long connection) {
        // Searched by group, which has few replicas; a connection may carry thousands.
        return replicasWhere(group, life -> life.isOn(self, connection));
    }

    private List<BrokerId> replicasWhere(GroupKey group, Predicate<ReplicaLife> wanted) {
        SortedMap<BrokerId, ReplicaLife> lives = livesOf(group);
        if (lives == null) {
            return List.of();
        }
        List<BrokerId> ids = new ArrayList<>(lives.size());
        for (ReplicaLife life : lives.values()) {
            if (wanted.test(life)) {
                ids.add(life.key.id());
            }
        }
        return ids;
    }

    /** The hosts whose brokers are kept out of this table until an operator admits them. */
    public WaitingHosts waiting() {
        return waiting;
    }

    /** Number of replicas in this table, registered or not. */
    public int size() {
        return size;
    }

    ReplicaLife find(GroupKey group, BrokerId id) {
        SortedMap<BrokerId, ReplicaLife> lives = livesOf(group);
        return lives == null ? null : lives.get(id);
    }

    /** The replicas of the group, or null. */
    private SortedMap<BrokerId, ReplicaLife> livesOf(GroupKey group) {
        if (!group.equals(lastGroup)) {
            SortedMap<BrokerId, ReplicaLife> lives = groups.get(group);
            if (lives == null) {
                return null;
            }
            lastGroup = group;
            livesOfLast = lives;
        }
        return livesOfLast;
    }

    Iterable<ReplicaLife> all() {
        List<ReplicaLife> all = new ArrayList<>(size);
        groups.values().forEach(lives -> all.addAll(lives.values()));
        return all;
    }

    private ReplicaLife findOrCreate(ReplicaKey key) {
        ReplicaLife life = find(key.group(), key.id());
        return life == null ? create(key.group(), key.id()) : life;
    }

    private ReplicaLife create(GroupKey group, BrokerId id) {
        ReplicaLife life = new ReplicaLife(new ReplicaKey(group, id), DEFAULT_TIMEOUT_MS);
        groups.computeIfAbsent(group, g -> new TreeMap<>()).put(id, life);
        size++;
        return life;
    }

    private static boolean isTaken(ReplicaLife life, String address, NodeId node, long connection, long nowMs) {
        if (!life.alive || !life.reported || life.address.equals(address) || !life.isConnected(nowMs)) {
            return false;
        }
        return !life.isOn(node, connection);
    }

    /** The newest report counts, even if its offset is lower: a log can lose its end. */
    private void takeIn(ReplicaLife life, HeartbeatReport report, boolean newest) {
        life.highestEpoch = Math.max(life.highestEpoch, Math.max(report.epoch(), report.knownMasterEpoch()));
        if (!newest) {
            return; // overtaken on the way through another controller
        }
        life.maxOffsetBefore = life.maxOffset;
        life.heardBeforeMs = life.heardAtMs;
        life.heardAtMs = report.heardAtMs();
        // A text that says the same is not exchanged: old objects that point to new ones cost the collector time.
        life.address = life.address.equals(report.address()) ? life.address : report.address();
        life.epoch = report.epoch();
        life.maxOffset = report.maxOffset();
        life.confirmOffset = report.confirmOffset();
        life.priority = report.priority();
        life.timeoutMs = Math.max(MIN_TIMEOUT_MS, Math.min(MAX_TIMEOUT_MS, report.timeoutMs()));
        life.fitness = report.fitness();
        life.haAddress = life.haAddress.equals(report.haAddress()) ? life.haAddress : report.haAddress();
        life.host = report.host().isEmpty() || report.host().equals(life.host) ? life.host : report.host();
        life.origin = life.origin.equals(report.origin()) ? life.origin : report.origin();
        life.candidacy = life.candidacy.equals(report.candidacy()) ? life.candidacy : report.candidacy();
        if (!life.reported) {
            life.waitUntilMs = report.heardAtMs() + settings.get(Settings.RESTART_ELECTION_WAIT_MS);
        }
        life.reported = true;
    }

    private void travel(ReplicaLife life, NodeId node, long connection, long heardAtMs) {
        life.closed = false;
        ReplicaLife.Path path = life.pathThrough(node);
        if (path == null) {
            life.paths.add(new ReplicaLife.Path(node, connection, heardAtMs));
            connections.add(node, connection, life);
            return;
        }
        if (path.connection != connection) {
            connections.remove(node, path.connection, life);
            connections.add(node, connection, life);
            path.connection = connection;
        }
        path.heardAtMs = Math.max(path.heardAtMs, heardAtMs);
    }

    private void forgetConnections(ReplicaLife life) {
        for (ReplicaLife.Path path : life.paths) {
            connections.remove(path.node, path.connection, life);
        }
        life.paths.clear();
    }

    private void live(ReplicaLife life, long deadlineMs) {
        life.alive = true;
        life.presumed = false;
        life.restartedAtMs = ReplicaLife.NEVER;
        life.deadlineMs = deadlineMs;
        life.suspectedDueMs = Long.MAX_VALUE;
        deadlines.ensureQueued(life);
    }
}
