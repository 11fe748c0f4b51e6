package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.Identity;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.WriteAdmission;
import io.mqcontroller.agent.simulation.invariant.Broker;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.Chance;
import io.mqcontroller.shared.config.SettingValues;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;

/** A simulated broker, on the level of messages: its store, its role, and how that changes. */
final class SimBroker extends SimProcess implements Broker {
    private static final long FLUSH_EVERY_US = 2_000_000;

    private final GroupKey group;
    private final AgentSettings settings;
    private final BrokerLog log;
    private final SimTable table = new SimTable();
    private final SimOffsets offsets = new SimOffsets(this);
    private final Retention retention;
    private final SimMasterAddress.Neighbours neighbours;
    private final SimCompanion companion;
    private final SimMasterAddress masterAddress;
    private Optional<Identity> identityFile = Optional.empty();
    private AckRule wantedRule;
    private boolean withAgent;
    private String unfit = "";
    private boolean epochsMistaken;
    private boolean promotionsFail;
    private boolean tailKept;
    private int minimum;
    private Consumer<GroupView> atRegistration = view -> {};

    // The fields from here on belong to one life of the process.
    private BrokerControl control;
    private Replication replication;
    private Writes writes;
    private HeldSends heldSends;
    private SimMetadata metadata;
    private String followed = "";
    private Role role = Role.NONE;
    private boolean leading;
    private int roleEpoch;
    private int epochStart;

    private enum Role {
        NONE,
        SWITCHING,
        MASTER,
        SLAVE
    }

    /**
     * @param retention of the group
     * @param neighbours of the group's clients
     */
    SimBroker(
            Simulation simulation,
            GroupKey group,
            int number,
            boolean learner,
            AckRule rule,
            Retention retention,
            SimMasterAddress.Neighbours neighbours,
            Chance chance) {
        super(simulation, simulation.addressOf(group, number), chance);
        this.group = group;
        this.wantedRule = rule;
        minimum = simulation.plan().minInSyncReplicas();
        this.retention = retention;
        this.neighbours = neighbours;
        log = new BrokerLog(simulation.quietTopic());
        masterAddress = new SimMasterAddress(this, neighbours);
        companion = new SimCompanion(this, simulation, chance.split());
        Mixture mixture = simulation.plan().mixture();
        withAgent = learner || mixture.isNone() || !chance.permille(mixture.permille());
        Plan plan = simulation.plan();
        SettingValues values = SettingValues.DEFAULTS
                .with(AgentKeys.PRIORITY, number)
                .with(AgentKeys.LEARNER, learner)
                .with(AgentKeys.LEASE_MODE, plan.mode())
                .with(AgentKeys.HEARTBEAT_INTERVAL_MS, plan.heartbeatIntervalMs())
                .with(AgentKeys.HEARTBEAT_TIMEOUT_MS, plan.heartbeatTimeoutMs())
                .with(
                        AgentKeys.MAX_CATCH_UP_MS,
                        simulation.mutant().slaveNotCatchupMs(plan.haMaxTimeSlaveNotCatchupMs()))
                .with(
                        AgentKeys.STRAGGLER_MS,
                        simulation.mutant().stragglerMs(SettingValues.DEFAULTS.get(AgentKeys.STRAGGLER_MS)));
        settings = new AgentSettings(group.cluster(), group.brokerName(), name, name, values);
    }

    /** A broker at another address, with a copy of this one's store and identity. */
    SimBroker copy(int number, Chance ofCopy) {
        SimBroker copy =
                new SimBroker(simulation, group, number, isLearner(), wantedRule, retention, neighbours, ofCopy);
        copy.identityFile = identityFile;
        copy.log.copyFrom(log);
        return copy;
    }

    // ---- life

    @Override
    void begin() {
        replication = new Replication(this, log);
        writes = new Writes(this, log, replication);
        heldSends = new HeldSends(this);
        metadata = new SimMetadata(this, simulation.chanceOfMetadata());
        if (simulation.plan().minimumFollowsTheGroup()) {
            minimum = 1;
        }
        role = Role.NONE;
        leading = false;
        roleEpoch = 0;
        epochStart = 0;
        if (withAgent) {
            log.goBy(simulation.mutant().epochRule());
            control = new AgentControl(this, settings);
            masterAddress.begin();
        } else {
            log.goBy(BrokerLog.EpochRule.ROCKETMQ);
            control = new RocketMqControl(this, settings);
            simulation.invariants().onStartWithoutAgent(this);
        }
        control.begin();
        flushLater();
    }

    /** Runs the action once, before the agent receives the response. */
    void atNextRegistration(Consumer<GroupView> action) {
        atRegistration = action;
    }

    void onRegistered(GroupView view) {
        atRegistration.accept(view);
        atRegistration = later -> {};
    }

    private void flushLater() {
        after(FLUSH_EVERY_US, () -> {
            log.flush();
            metadata.flush();
            flushLater();
        });
    }

    @Override
    void end() {
        control = null;
        if (withAgent && isMaster()) {
            companion.brokerEnded(roleEpoch);
        }
        writes.abandon();
        simulation.count(Counter.CRASHES);
        // Every other broker knows when it has lost nothing, as after a graceful stop or with SYNC_FLUSH.
        tailKept = settings.get(AgentKeys.PRIORITY) % 2 == 0;
        if (chance.permille(simulation.plan().lossyPermille()) && !simulation.isHealed()) {
            int size = log.size();
            int kept = (int) chance.between(Math.max(Math.max(log.begin(), log.flushed()), size - 20), size);
            simulation.count(Counter.LOSSY_CRASHES);
            simulation.note(name, "loses its log from " + kept + " on, of " + size);
            loseTail(kept);
            simulation.invariants().onLogLost(this, size);
        }
    }

    /** The broker knows that its crash has lost nothing, as with {@code SYNC_FLUSH}. */
    void keepTail() {
        tailKept = true;
    }

    /** The machine has lost what was not flushed, from this offset on. */
    void loseTail(int kept) {
        tailKept = false;
        log.truncateTo(kept);
    }

    @Override
    void onPaused() {
        companion.brokerPaused();
    }

    /** The process is asked to end. */
    void stop() {
        if (control != null) {
            control.stop();
        }
    }

    /** It has put its affairs in order. */
    void endSoon() {
        after(1_000, () -> {
            crash();
            masterAddress.close();
            move();
            if (simulation.isHealed()) {
                start();
            }
        });
    }

    /** An operator may start the broker with an agent when it had none, or without its agent. */
    private void move() {
        Mixture mixture = simulation.plan().mixture();
        if (!isLearner() && !mixture.isNone() && chance.permille(mixture.movePermille())) {
            withAgent = !withAgent;
            simulation.note(name, withAgent ? "gets an agent" : "loses its agent");
        }
    }

    /** Files that end before this offset are old enough to be removed. */
    void expire(int until) {
        log.expire(until);
        retention.expire(log.begin());
    }

    int minimum() {
        return minimum;
    }

    void setMinimum(int newMinimum) {
        minimum = newMinimum;
    }

    @Override
    public boolean withholds() {
        return writes.commitRule().withholds();
    }

    @Override
    public int readableEnd() {
        return Math.max(epochStart, confirmOffset());
    }

    void wantRule(AckRule other) {
        wantedRule = other;
    }

    /** From now on the store or the tables have this trouble; empty: none. */
    void suffers(String trouble) {
        unfit = trouble;
    }

    /** While this is set, each switch to master with an agent fails, also after a restart. */
    void failPromotions(boolean fail) {
        promotionsFail = fail;
    }

    void keep(Identity identity) {
        identityFile = Optional.of(identity);
    }

    /** Forgets the id that was applied for: it is another broker's. */
    void forgetIdentity() {
        identityFile = Optional.empty();
    }

    // ---- clients and slaves

    /** A client's message has come in. */
    void write(long number) {
        heldSends.submit(number);
    }

    /** A slave's connection is there, or gone, or the slave has more than before. */
    void onSlaves() {
        if (control != null) {
            control.look();
        }
    }

    /**
     * With a minimum, only a slave that could join wakes the agent, as in RocketMQ, so stragglers must be found by the agent's own
     * timer. In other runs each confirmation wakes it, which the SPI allows.
     */
    void onSlaveProgress(long slave, int confirmed) {
        writes.acknowledge();
        if (simulation.plan().minInSyncReplicas() == 1 || !writes.waitsFor(slave) && confirmed >= confirmOffset()) {
            onSlaves();
        }
    }

    // ---- its role

    /** @param switched told whether it is master now */
    void becomeMaster(int epoch, SortedSet<Long> syncStateSet, Consumer<Boolean> switched) {
        boolean wasLeading = leading;
        if (!wasLeading) {
            metadata.leaveRole();
        } else {
            metadata.ledger().onReelection();
        }
        beginSwitch(wasLeading && keepsSlaves());
        boolean doomed = withAgent && promotionsFail;
        if (doomed && chance.permille(500)) {
            // A real switch may fail after it has written the epoch file.
            beginEpoch(epoch);
        }
        switchLater(doomed, switched, () -> {
            role = Role.MASTER;
            leading = true;
            roleEpoch = epoch;
            if (wasLeading && withAgent) {
                log.continueUnder(epoch);
            } else {
                beginEpoch(epoch);
            }
            epochStart = log.size();
            writes.begin(AckRule.ALL_IN_SYNC, syncStateSet);
            if (!wasLeading) {
                metadata.lead(syncStateSet);
            }
            replication.sendNew();
            if (withAgent) {
                masterAddress.becomeMaster();
            }
            simulation.count(Counter.MASTERS);
            simulation.invariants().onMaster(this);
        });
    }

    private void beginEpoch(int epoch) {
        if (withAgent && simulation.mutant().coversBeginning()) {
            log.coverBeginning();
        }
        log.beginEpoch(epoch);
        checkEpochs(epoch);
    }

    /** When it stays master under another epoch. An agent lets slaves come again that would not hear of that. */
    private boolean keepsSlaves() {
        return !withAgent
                || !simulation.plan().upgrade().oldRelease()
                || simulation.mutant().keepsSlavesOfOldReleases();
    }

    /** @param switched told whether it is a slave now */
    void becomeSlave(int epoch, String haAddress, Consumer<Boolean> switched) {
        if (role != Role.SLAVE || !haAddress.equals(followed)) {
            metadata.leaveRole();
        }
        followed = haAddress;
        beginSwitch(false);
        switchLater(false, switched, () -> {
            role = Role.SLAVE;
            roleEpoch = epoch;
            if (withAgent) {
                log.forgetEpochsBehindTheEnd();
                masterAddress.endMaster();
            }
            replication.follow(haAddress);
        });
    }

    /** Ends its role, after a switch that may be under way. */
    void leaveGroup() {
        after(simulation.plan().switchMaxMs() * 1_000 + 1, () -> {
            metadata.leaveRole();
            beginSwitch(false);
            role = Role.NONE;
            masterAddress.endMaster();
        });
    }

    /** Without an agent the epoch file may be wrong, and then this log may differ from the group's permanently. */
    void checkEpochs(int epoch) {
        if (!withAgent && log.isMistakenAbout(epoch)) {
            epochsMistaken = true;
            simulation.count(Counter.EPOCHS_MISTAKEN);
            simulation.invariants().onEpochMistaken(this);
        }
    }

    /** Whether it ever went by an epoch file that says what is not so. */
    boolean wereEpochsMistaken() {
        return epochsMistaken;
    }

    private void beginSwitch(boolean keepsSlaves) {
        role = Role.SWITCHING;
        leading = false;
        writes.abandon();
        if (!keepsSlaves) {
            replication.dropSlaves();
        }
        replication.stopFollowing();
    }

    private void switchLater(boolean doomed, Consumer<Boolean> switched, Runnable change) {
        long tookUs = chance.between(500, simulation.plan().switchMaxMs() * 1_000);
        boolean fails = doomed
                || withAgent
                        && !simulation.isHealed()
                        && chance.permille(simulation.plan().switchFailPermille());
        after(tookUs, () -> {
            if (fails) {
                role = Role.NONE;
                replication.dropSlaves();
                simulation.count(Counter.SWITCHES_FAILED);
            } else {
                change.run();
            }
            switched.accept(!fails);
        });
    }

    // ---- what others may see

    /** As its agent is told. */
    BrokerReport report() {
        return new BrokerReport(
                log.lastEpoch(),
                log.size(),
                confirmOffset(),
                epochStart,
                wantedRule,
                simulation.mutant().reportedMinimum(minimum),
                Unfitness.Code.OTHER.because(unfit),
                isMaster() ? replication.progress() : List.of(),
                0,
                metadata.ledger().mayWithhold(),
                Long.MAX_VALUE);
    }

    /** As its agent tells the leader. No client consumes anything, so all that has not expired is backlog. */
    Candidacy candidacy() {
        return new Candidacy(
                log.begin(), log.flushed(), Math.max(log.begin(), retention.expiredUntil()), tailKept, true);
    }

    AckRule wantedRule() {
        return wantedRule;
    }

    int confirmOffset() {
        return writes.confirmOffset();
    }

    @Override
    public boolean isMaster() {
        return role == Role.MASTER;
    }

    @Override
    public boolean isSlave() {
        return role == Role.SLAVE;
    }

    @Override
    public boolean isLearner() {
        return settings.get(AgentKeys.LEARNER);
    }

    @Override
    public boolean hasAgent() {
        return withAgent;
    }

    @Override
    public int roleEpoch() {
        return roleEpoch;
    }

    @Override
    public long brokerId() {
        return identityFile.filter(Identity::isFinal).map(Identity::brokerId).orElse(0L);
    }

    @Override
    public GroupKey group() {
        return group;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int logBegin() {
        return log.begin();
    }

    @Override
    public int logSize() {
        return log.size();
    }

    @Override
    public boolean holds(int offset, long message) {
        return log.holds(offset, message) || hasExpired(offset);
    }

    @Override
    public boolean hasExpired(int offset) {
        return retention.hasExpired(offset);
    }

    @Override
    public boolean hasSaved(long message) {
        return log.saved().contains(message);
    }

    @Override
    public SortedMap<Integer, Integer> queue() {
        return log.queue().positions();
    }

    @Override
    public long messageAt(int offset) {
        return log.get(offset);
    }

    @Override
    public int epochAt(int offset) {
        EpochHistory.Start start = log.epochOf(offset);
        return start == null ? EpochHistory.BEFORE_CONTROLLERS : start.epoch();
    }

    @Override
    public boolean hasEntry(String key) {
        return table.entries().containsKey(key);
    }

    @Override
    public long consumerOffset() {
        return offsets.committed();
    }

    SimTable table() {
        return table;
    }

    SimOffsets offsets() {
        return offsets;
    }

    SimMetadata metadata() {
        return metadata;
    }

    Optional<Identity> identity() {
        return identityFile;
    }

    BrokerLog log() {
        return log;
    }

    Replication replication() {
        return replication;
    }

    WriteAdmission admission() {
        return heldSends.admission();
    }

    Writes writes() {
        return writes;
    }

    SimCompanion companion() {
        return companion;
    }

    SimMasterAddress masterAddress() {
        return masterAddress;
    }

    /** Null while the process does not run. */
    BrokerControl control() {
        return control;
    }

    Optional<AgentStatus> status() {
        return control instanceof AgentControl agent ? Optional.of(agent.status()) : Optional.empty();
    }

    SimBroker at(String address) {
        return simulation.broker(address);
    }
}
