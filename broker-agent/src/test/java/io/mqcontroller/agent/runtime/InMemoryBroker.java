package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.replica.LogExtent;
import io.mqcontroller.agent.core.replica.LogPosition;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.core.replica.StoreCondition;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.LogOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Hosts the agent in tests, with a log in memory and no replication. */
final class InMemoryBroker implements BrokerReplica {
    /** The outcome of a write. */
    public enum Outcome {
        /** Promised. */
        ACKNOWLEDGED,
        /** Not stored. */
        REFUSED,
        /** Stored, and not promised. */
        UNKNOWN
    }

    private volatile Supplier<Optional<String>> probes = Optional::empty;
    private final WritePermit permit;
    private final List<String> log = new ArrayList<>();
    private final Map<String, Function<byte[], CompletionStage<byte[]>>> peers = new ConcurrentHashMap<>();
    private final Map<Long, SlaveProgress> slaves = new ConcurrentHashMap<>();
    private int lastEpoch = -1;
    private long epochStart;
    private volatile Object role;
    private volatile SortedSet<Long> members = new TreeSet<>();
    private volatile AckRule rule = AckRule.ALL_IN_SYNC;
    private volatile boolean failsToSwitch;
    private volatile String releaseWarning = "";

    InMemoryBroker(WritePermit permit) {
        this.permit = permit;
    }

    /** What a client's write goes through; {@code replicated} waits for the replicas, however the broker does that. */
    public Outcome write(String message, Runnable replicated) {
        long ticket;
        synchronized (this) {
            // The check and the append are one step: no write is appended when becomeSlave has returned.
            ticket = permit.enter();
            if (ticket == WritePermit.REFUSED) {
                return Outcome.REFUSED;
            }
            log.add(message);
        }
        replicated.run();
        return permit.holds(ticket) ? Outcome.ACKNOWLEDGED : Outcome.UNKNOWN;
    }

    @Override
    public synchronized LogPosition position() {
        return new LogPosition(lastEpoch, epochStart, log.size(), log.size());
    }

    @Override
    public ReplicaDescription describe() {
        return DescribedBroker.plain(
                releaseWarning,
                DurabilitySettings.newBuilder().setMinInSyncReplicas(1).build(),
                new LogExtent(0, 0, 0, true));
    }

    @Override
    public int minInSyncReplicas() {
        return 1;
    }

    @Override
    public StoreCondition storeCondition() {
        return StoreCondition.HEALTHY;
    }

    public void warnsOfItsRelease(String warning) {
        releaseWarning = warning;
    }

    @Override
    public List<SlaveProgress> slaves() {
        return role instanceof MasterRole ? List.copyOf(slaves.values()) : List.of();
    }

    @Override
    public synchronized void becomeMaster(MasterRole newRole) {
        if (failsToSwitch) {
            throw new InternalError("no page, as when a disk is full");
        }
        lastEpoch = newRole.epoch();
        epochStart = log.size();
        members = newRole.syncStateSet();
        role = newRole;
    }

    @Override
    public synchronized void becomeSlave(SlaveRole newRole) {
        if (failsToSwitch) {
            throw new InternalError("no page, as when a disk is full");
        }
        role = newRole;
    }

    @Override
    public void acknowledgeBy(SortedSet<Long> newMembers, int recorded, boolean withholds) {
        members = newMembers;
    }

    @Override
    public void leaveGroup() {
        role = null;
    }

    @Override
    public boolean mayWithhold() {
        return false;
    }

    @Override
    public long switchProgress() {
        return 0;
    }

    @Override
    public long syncedOffset() {
        return Long.MAX_VALUE;
    }

    @Override
    public CompletableFuture<Void> prepareHandOver(String successorAddress) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void flushBeforePause() {}

    @Override
    public void onMasterKnown(String address) {}

    @Override
    public void delayRoute(long ms) {}

    @Override
    public void answerLostCalls(List<LostCall> calls) {}

    @Override
    public void useGroupMinimum(int minimum) {}

    @Override
    public void findLastWriter(String ownAddress) {}

    @Override
    public void compareLog(LogOrder order) {}

    @Override
    public void keepSends() {
        // Its clients try again.
    }

    @Override
    public synchronized void awaitWritesEnd() {
        // Each write that passed the check is appended, and none is being checked now.
    }

    @Override
    public void followHaAddress(String masterHaAddress) {
        // It does not copy.
    }

    @Override
    public AckRule wantedAckRule() {
        return AckRule.WEAKER;
    }

    @Override
    public void useAckRule(AckRule newRule) {
        rule = newRule;
    }

    @Override
    public Optional<Unfitness> probeFitness() {
        return probes.get().flatMap(Unfitness.Code.OTHER::because);
    }

    public void probeBy(Supplier<Optional<String>> probe) {
        probes = probe;
    }

    @Override
    public CompletionStage<byte[]> askPeer(String address, byte[] question, long timeoutMs) {
        Function<byte[], CompletionStage<byte[]>> peer = peers.get(address);
        return peer == null
                ? CompletableFuture.failedFuture(new IllegalStateException("nobody at " + address))
                : peer.apply(question);
    }

    /** How the agent of another replica is reached. */
    public void knows(String address, Function<byte[], CompletionStage<byte[]>> agent) {
        peers.put(address, agent);
    }

    /** A slave has told how far it is. */
    public void reported(SlaveProgress slave) {
        slaves.put(slave.brokerId(), slave);
    }

    /** Makes the next switches fail, or not any more. */
    public void failToSwitch(boolean fail) {
        failsToSwitch = fail;
    }

    /** The present role; null: none. */
    public Object role() {
        return role;
    }

    /** By whom writes are acknowledged. */
    public SortedSet<Long> members() {
        return members;
    }

    /** The rule in force. */
    public AckRule rule() {
        return rule;
    }
}
