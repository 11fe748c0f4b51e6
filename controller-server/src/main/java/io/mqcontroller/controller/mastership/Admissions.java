package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.WaitingHost;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.HostRules;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.replication.StorageFormat;
import io.mqcontroller.controller.state.Admission;
import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the origin of each broker's request by the {@link HostRules}, and records the hosts of replicas and the admissions of groups.
 *
 * <p>Admissions begin with the first request in protected mode after all controllers can read their records. Before that nothing is
 * checked, because a rejection would have no remedy. From then on hosts are recorded in every mode, so that the mode can be changed back.
 */
@NullMarked
public final class Admissions implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);
    private static final int MAX_ADMITTED_HOSTS = 64;
    private static final int MAX_EARLY_GROUPS = 1_000;
    private static final long LOG_INTERVAL_MS = 1_000;
    private static final Pattern TIME_IN_CHECK_CODE = Pattern.compile(";(\\d{1,18})(?!\\d)");

    /** A record that fails takes the heartbeats of its batch with it, so a full disk is not tried with each of them. */
    private static final long DISK_FULL_PAUSE_MS = 60_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;

    /** The groups that were created before admissions began, for instance while a new cluster's last controller was starting. */
    private final SortedMap<GroupKey, Admission> earlyGroups = new TreeMap<>();

    private Map<String, List<String>> resolved = Map.of();

    /** Since when admissions could have begun; 0: not yet. A cluster without brokers writes no record. */
    private long readyWallMs;

    private long diskFullFailures;
    private long pausedUntilMs = Long.MIN_VALUE;
    private long logDueMs = Long.MIN_VALUE;

    public Admissions(LoopClock clock, DecisionLog log, ReplicaLiveness liveness) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
    }

    /** Takes the addresses of the names under which replicas are recorded. */
    public void onResolved(Map<String, List<String>> addresses) {
        resolved = addresses;
    }

    /** Why the sender may not speak for this replica, or add it if it is unknown; empty if it may. */
    public Optional<String> check(GroupKey key, BrokerId id, Origin origin) {
        return guarded(key, origin).flatMap(group -> rejection(group, id, origin));
    }

    /** The same for an application for an id. One for an id that is taken changes nothing, and its sender must learn of that. */
    public Optional<String> checkApplication(GroupKey key, BrokerId id, Origin origin) {
        return guarded(key, origin)
                .filter(group -> !group.has(id) && !rules().mayAdd(group, origin))
                .map(group -> reject(group, Optional.empty(), origin));
    }

    /** The same for a heartbeat that names this address. */
    public Optional<String> checkHeartbeat(GroupKey key, BrokerId id, String address, Origin origin) {
        return guarded(key, origin)
                .filter(group -> replicaOf(group, id)
                        .filter(replica -> rules().isFirstHeartbeat(group, replica, address))
                        .isEmpty())
                .flatMap(group -> rejection(group, id, origin));
    }

    /** Whether the sender may report the start of a broker at this address. It has not asked to join yet, so it does not wait. */
    public boolean mayReportStart(GroupKey key, String address, Origin origin) {
        return guarded(key, origin)
                .map(group -> group.replicas().values().stream()
                        .filter(replica -> replica.address().equals(address))
                        .map(replica -> rules().maySpeakFor(group, replica, isAlive(group, replica), origin))
                        .reduce(Boolean::logicalOr)
                        .orElseGet(() -> rules().mayAdd(group, origin)))
                .orElse(true);
    }

    /** Whether the sender may not act for the whole group, as by an election that names no replica. */
    public boolean isRestricted(GroupKey key, Origin origin) {
        return guarded(key, origin).isPresent();
    }

    /** Whether a role may be sent to the address of this unmodified broker. Otherwise it learns of it when it asks. */
    boolean mayNotify(GroupKey key, Replica replica) {
        return liveness.isVouchedFor(new ReplicaKey(key, replica.id()))
                || new NoticeTargets(resolved).mayNotify(log.speculative(), key, replica);
    }

    /** Records what is due, and returns the group if the rules apply to this sender. A new group is open to everyone. */
    private Optional<BrokerGroup> guarded(GroupKey key, Origin origin) {
        if (!origin.host().isEmpty() && mayRecord() && begin(origin)) {
            log.group(key).ifPresent(this::recordExpiry);
        }
        return origin.vouched() || !hasBegun() ? Optional.empty() : log.group(key);
    }

    private Optional<String> rejection(BrokerGroup group, BrokerId id, Origin origin) {
        Replica replica = group.replicas().get(id);
        boolean allowed = replica == null
                ? rules().mayAdd(group, origin)
                : rules().maySpeakFor(group, replica, isAlive(group, replica), origin);
        return allowed ? Optional.empty() : Optional.of(reject(group, Optional.of(id), origin));
    }

    private String reject(BrokerGroup group, Optional<BrokerId> id, Origin origin) {
        String host = origin.host();
        WaitingHost waiting = new WaitingHost(group.key(), host, id, clock.wallMs());
        if (log.isLeading() && liveness.waiting().add(waiting, clock.nowMs()) && clock.nowMs() >= logDueMs) {
            logDueMs = clock.nowMs() + LOG_INTERVAL_MS;
            LOG.atWarn()
                    .addKeyValue("group", group.key())
                    .addKeyValue("host", host)
                    .addKeyValue("remedy", quoted(waiting.command()))
                    .log("event=host_waits");
        }
        String remedy = "run \"" + waiting.command() + "\" on a controller's machine, or add " + host
                + " to the controllers' trustedHosts";
        if (id.filter(group::has).isEmpty()) {
            return "host " + host + " is not admitted to " + group.key() + ", whose first hour is over; " + remedy;
        }
        String owned = "replica " + id.get() + " of " + group.key() + " belongs to another host than " + host;
        return group.admission().admits(host, clock.wallMs())
                ? owned + ", and is still alive there; stop that broker, or add " + host
                        + " to the controllers' trustedHosts if it is the same machine"
                : owned + "; if it has moved there, " + remedy;
    }

    /**
     * Adds to an accepted application or registration the replica's binding, and the first hour of a group that it creates.
     *
     * @param address at which the replica listens
     */
    public <R> Decision<R> withBinding(Decision<R> decision, GroupKey key, BrokerId id, String address, Origin origin) {
        if (!(decision instanceof Decision.Accepted<R> accepted)
                || origin.host().isEmpty()) {
            return decision;
        }
        liveness.waiting().remove(key, origin.host());
        Optional<BrokerGroup> group = log.group(key);
        if (!hasBegun()) {
            if (group.isEmpty()) {
                noteEarlyGroup(key, clock.wallMs());
            }
            return decision;
        }
        List<MetadataRecord> records = new ArrayList<>(accepted.records());
        if (group.isEmpty()) {
            records.add(new MetadataRecord.AdmissionChanged(key, Admission.ofNewGroup(clock.wallMs())));
        }
        Optional<Replica> before = group.flatMap(found -> replicaOf(found, id));
        Binding binding = before.map(replica -> HostRules.afterRegistration(replica, address, origin))
                .orElseGet(() -> new Binding(List.of(origin.host()), origin.secretHash()));
        if (!binding.equals(before.map(Replica::binding).orElse(Binding.NONE)) && (!records.isEmpty() || mayRecord())) {
            records.add(new MetadataRecord.ReplicaBound(key, id, binding));
        }
        return Decision.of(records, accepted.result());
    }

    /**
     * Notes a group that another leader has just created with this replica, in case this controller leads when admissions begin. The time
     * in the check code keeps an old entry that arrives late from opening its group.
     */
    public void onGroupCreated(MetadataRecord.ReplicaAdded first) {
        Matcher time = TIME_IN_CHECK_CODE.matcher(first.registerCheckCode());
        if (!hasBegun() && time.find()) {
            noteEarlyGroup(first.group(), Math.min(Long.parseLong(time.group(1)), clock.wallMs()));
        }
    }

    private void noteEarlyGroup(GroupKey key, long createdWallMs) {
        if (earlyGroups.size() < MAX_EARLY_GROUPS) {
            earlyGroups.put(key, Admission.ofNewGroup(createdWallMs));
        }
    }

    /** Records the host and the secret of a heartbeat that has been taken in, if they are new. */
    public void heard(BrokerGroup group, HeartbeatReport report) {
        Replica replica = group.replicas().get(report.id());
        Origin origin = report.origin();
        if (replica == null || origin.host().isEmpty() || !replica.address().equals(report.address()) || !hasBegun()) {
            return;
        }
        Binding binding = rules().afterHeartbeat(replica, origin);
        if (!binding.equals(replica.binding()) && mayRecord()) {
            liveness.waiting().remove(group.key(), origin.host());
            log.append(List.of(new MetadataRecord.ReplicaBound(group.key(), replica.id(), binding)));
        }
    }

    /** Decides an operator's admission of a host. The result is the wall time at which it expires. */
    public Decision<Long> admit(BrokerGroup group, String host, Origin operator) {
        if (!begin(operator)) {
            return Decision.refused(
                    Refusal.PRECONDITION_FAILED,
                    "no host needs admission: the controllers check hosts only while authenticationEnabled is unset, and"
                            + " once all of them are up and run this release; see \"mqctl features\"");
        }
        Admission after = log.group(group.key())
                .orElseThrow()
                .admission()
                .withoutExpired(clock.wallMs())
                .with(host, clock.wallMs());
        if (after.hosts().size() > MAX_ADMITTED_HOSTS) {
            return Decision.refused(
                    Refusal.PRECONDITION_FAILED,
                    MAX_ADMITTED_HOSTS + " hosts were admitted to " + group.key()
                            + " within a day; add their range to trustedHosts instead");
        }
        liveness.waiting().remove(group.key(), host);
        return Decision.of(
                List.of(new MetadataRecord.AdmissionChanged(group.key(), after)),
                clock.wallMs() + Admission.ADMITTED_MS);
    }

    private void recordExpiry(BrokerGroup group) {
        Admission left = group.admission().withoutExpired(clock.wallMs());
        if (!left.equals(group.admission())) {
            log.append(List.of(new MetadataRecord.AdmissionChanged(group.key(), left)));
        }
    }

    /** Returns whether admissions have begun, now or earlier. A cluster in another mode keeps the format that 0.7.0 can read. */
    private boolean begin(Origin origin) {
        if (hasBegun() || !origin.beginsAdmissions()) {
            return hasBegun();
        }
        advance();
        if (readyWallMs != 0) {
            List<MetadataRecord> records = new ArrayList<>();
            records.add(new MetadataRecord.AdmissionsBegan(readyWallMs));
            earlyGroups.forEach((key, admission) -> {
                if (log.group(key).isPresent()) {
                    records.add(new MetadataRecord.AdmissionChanged(key, admission));
                }
            });
            earlyGroups.clear();
            log.append(records);
        }
        return hasBegun();
    }

    private boolean hasBegun() {
        return log.speculative().admissionsSinceWallMs() != 0;
    }

    private boolean mayRecord() {
        if (log.diskFullFailures() != diskFullFailures) {
            diskFullFailures = log.diskFullFailures();
            pausedUntilMs = clock.nowMs() + DISK_FULL_PAUSE_MS;
        }
        return log.isLeading() && !log.isBroken() && clock.nowMs() >= pausedUntilMs;
    }

    private HostRules rules() {
        return new HostRules(log.speculative().admissionsSinceWallMs(), clock.wallMs(), resolved);
    }

    private static Optional<Replica> replicaOf(BrokerGroup group, BrokerId id) {
        return Optional.ofNullable(group.replicas().get(id));
    }

    private boolean isAlive(BrokerGroup group, Replica replica) {
        return liveness.isAlive(group.key(), replica.id());
    }

    @Override
    public void advance() {
        if (hasBegun() || !mayRecord() || !log.mayWrite(StorageFormat.MINIMUMS_AND_ADMISSIONS)) {
            readyWallMs = 0;
        } else if (readyWallMs == 0) {
            readyWallMs = clock.wallMs();
        }
    }

    @Override
    public void onFollowing() {
        readyWallMs = 0;
        liveness.waiting().clear();
    }
}
