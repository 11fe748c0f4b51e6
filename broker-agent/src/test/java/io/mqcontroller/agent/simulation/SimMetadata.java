package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.core.ledger.Standing;
import io.mqcontroller.agent.metadata.Follower;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.offsets.ChangesReply;
import io.mqcontroller.agent.metadata.offsets.ChangesRequest;
import io.mqcontroller.agent.metadata.offsets.OffsetFeed;
import io.mqcontroller.agent.metadata.offsets.OffsetFollower;
import io.mqcontroller.agent.metadata.tables.EntryProtocol;
import io.mqcontroller.agent.metadata.tables.PendingChange;
import io.mqcontroller.agent.metadata.tables.TableFeed;
import io.mqcontroller.agent.metadata.tables.TableFollower;
import io.mqcontroller.agent.metadata.tables.TableReplica;
import io.mqcontroller.raft.simulation.Chance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production ledger, feeds and followers in one life of a simulated broker, and takes them through its roles. A broker without an
 * agent only serves its whole table and all offsets.
 */
@NullMarked
final class SimMetadata {
    private final SimBroker broker;
    private final Simulation simulation;
    private final Chance chance;
    private final SharedLedger ledger;
    private final Optional<TableReplica> replica;
    private final SimJob offsetJob;
    private final OffsetFeed offsetFeed;
    private final SortedSet<String> changing = new TreeSet<>();
    private final SortedSet<Long> heard = new TreeSet<>();
    private final SortedSet<String> dropped = new TreeSet<>();
    private final SortedMap<Long, OffsetRequest> offsetRequests = new TreeMap<>();

    private @Nullable TableFeed feed;
    private @Nullable SimJob feedJob;
    private @Nullable MetadataLink upstream;
    private long offsetAtHandOver;
    private int promotedEpoch;

    private record OffsetRequest(SimBroker slave, int life) {}

    SimMetadata(SimBroker broker, Chance chance) {
        this.broker = broker;
        this.chance = chance;
        simulation = broker.simulation;
        broker.table().load();
        broker.offsets().load();
        ledger = new SharedLedger(
                draw(),
                this::isUnmodified,
                () -> broker.writes().commitRule(),
                broker::nowMs,
                cause -> broker.after(0, broker::onSlaves));
        replica = broker.hasAgent() && simulation.replicatesMetadata() ? Optional.of(open()) : Optional.empty();
        offsetJob = new SimJob(broker);
        offsetFeed = new OffsetFeed(broker.offsets()::offsets, this::draw, ledger, offsetJob::wake);
        if (replica.isPresent()) {
            offsetJob.start(() -> new Follower.Pause(offsetFeed.step()));
        }
    }

    private boolean isUnmodified(long slave) {
        boolean recorded = !(broker.control() instanceof AgentControl agent) || agent.knowsAsUnmodified(slave);
        return simulation.mutant().isUnmodified(recorded, heard.contains(slave));
    }

    private long draw() {
        return chance.between(1, Long.MAX_VALUE / 2);
    }

    private TableReplica open() {
        try {
            return new TableReplica(broker.table(), broker.table());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    SharedLedger ledger() {
        return ledger;
    }

    // ---- roles

    /** @param members of the SyncStateSet with which this broker was elected */
    void lead(SortedSet<Long> members) {
        ledger.lead();
        promotedEpoch = broker.hasAgent() ? broker.roleEpoch() : 0;
        broker.offsets().limitToLog();
        if (replica.isPresent()) {
            SimJob job = new SimJob(broker);
            TableFeed served = new TableFeed(
                    replica.get(), new TableFeed.Context(ledger, broker::roleEpoch, this::draw, text -> {}), job::wake);
            job.start(() -> new Follower.Pause(served.step()));
            feed = served;
            feedJob = job;
        }
        SortedSet<Long> kept = new TreeSet<>(members);
        kept.remove(broker.brokerId());
        ledger.expect(kept);
    }

    /** The slave has accepted this master's log, and connects to it. */
    void follow(SimBroker master) {
        if (replica.isPresent() && (upstream == null || !upstream.leadsTo(master))) {
            leaveRole();
            upstream = new MetadataLink(broker, master, replica.get());
        }
    }

    void leaveRole() {
        if (upstream != null) {
            upstream.close();
            upstream = null;
        }
        if (feed != null && feedJob != null) {
            feedJob.end();
            feed.end();
            feed = null;
        }
        ledger.resign();
    }

    void onTruncated() {
        broker.offsets().limitToLog();
        if (upstream != null) {
            upstream.onTruncated();
        }
    }

    /** RocketMQ's own files follow in the background. */
    void flush() {
        broker.offsets().persist();
        try {
            if (replica.isPresent() && replica.get().needsFlush()) {
                replica.get().flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // ---- the master's decisions

    Standing review(long id, Object connection, boolean learner) {
        return simulation.mutant().standing(ledger.review(id, connection, learner));
    }

    void handOver() {
        if (feed != null) {
            offsetAtHandOver = broker.offsets().committed();
            feed.handOver(ledger.ask(SlaveLedger::beginHandOver));
            offsetJob.wake();
        }
    }

    void onHandedOver(long successor) {
        OffsetRequest last = offsetRequests.get(successor);
        if (last != null
                && broker.isMaster()
                && last.slave().life() == last.life()
                && last.slave().isSlave()
                && last.slave().roleEpoch() == broker.roleEpoch()) {
            simulation.invariants().onOffsetHandedOver(last.slave(), offsetAtHandOver);
        }
    }

    // ---- clients

    /**
     * An administrator creates this entry, or deletes it if it exists, unless the previous change of it is still open. As in the router, a
     * fenced broker serves no change.
     */
    void change(String key) {
        TableFeed serving = feed;
        if (!broker.isMaster() || !broker.control().takesWrites() || serving == null || !changing.add(key)) {
            return;
        }
        PendingChange change = PendingChange.begin(ledger, () -> List.of(serving), PendingChange.WITHIN_MS);
        boolean exists = !broker.hasEntry(key);
        if (exists) {
            broker.table().put(key, broker.name);
        } else {
            broker.table().remove(key);
        }
        simulation.note(broker.name, (exists ? "creates " : "deletes ") + key);
        simulation.invariants().onTableChanged(broker, key);
        long number = simulation.clients().onChange(broker.group(), key);
        boolean allAck = broker.writes().isAllAck();
        Mutant mutant = simulation.mutant();
        change.confirm(allAck && mutant.awaitsMembers(), SlaveLedger.NO_MARK, mutant.bindsFormerMembers())
                .whenComplete((outcome, failure) -> {
                    changing.remove(key);
                    boolean confirmed = failure == null && mutant.confirms(outcome);
                    boolean promised = confirmed && allAck;
                    simulation.note(broker.name, "responds " + outcome + " for " + key);
                    simulation.count(confirmed ? Counter.CHANGES_CONFIRMED : Counter.CHANGES_UNCONFIRMED);
                    int epoch = broker.roleEpoch();
                    // Not within the future, which would swallow a violation.
                    simulation.time().after(0, () -> {
                        if (promised && simulation.clients().isLastChange(broker.group(), key, number)) {
                            simulation.invariants().onChangeConfirmed(broker, epoch, key, exists);
                        }
                    });
                });
    }

    /** The consumer commits all that it can read. */
    void consume() {
        if (broker.isMaster() && broker.control().takesWrites()) {
            broker.offsets().commit(Math.min(broker.logSize(), broker.readableEnd()));
        }
    }

    // ---- the requests of slaves

    /** For this long, the slave's requests get no response, as if it could not reach the client port. */
    void drop(SimBroker slave, long forUs) {
        dropped.add(slave.name);
        broker.after(forUs, () -> dropped.remove(slave.name));
    }

    boolean drops(SimBroker slave) {
        return dropped.contains(slave.name);
    }

    CompletableFuture<TableFollower.Response> serve(EntryProtocol.Request request) {
        if (!broker.hasAgent()) {
            return CompletableFuture.completedFuture(
                    new TableFollower.Response(TableFollower.Service.WHOLE_TABLES, new byte[0]));
        }
        heard.add(request.slaveId());
        ledger.tell(slaves -> slaves.onTablesFollowed(request.slaveId(), request.followed()));
        if (!broker.isMaster() || feed == null) {
            return notMaster();
        }
        return feed.serve(request)
                .thenApply(page -> new TableFollower.Response(TableFollower.Service.ENTRIES, page.toBytes()));
    }

    CompletableFuture<Optional<OffsetFollower.Reading<ChangesReply, SimOffsets.Progress>>> serve(
            SimBroker slave, int life, ChangesRequest request) {
        if (!broker.hasAgent()) {
            return CompletableFuture.completedFuture(Optional.empty());
        } else if (!broker.isMaster()) {
            return notMaster();
        }
        offsetRequests.put(request.brokerId(), new OffsetRequest(slave, life));
        return offsetFeed.serve(
                request, found -> Optional.of(reading(new ChangesReply(found.page(), found.handOver()))));
    }

    OffsetFollower.Reading<Map<String, Map<Integer, Long>>, SimOffsets.Progress> allOffsets() {
        return reading(new TreeMap<>(broker.offsets().offsets()));
    }

    private <O> OffsetFollower.Reading<O, SimOffsets.Progress> reading(O offsets) {
        return new OffsetFollower.Reading<>(
                offsets,
                broker.offsets().progress(),
                simulation.mutant().logEndWithOffsets(broker.logSize()),
                promotedEpoch);
    }

    Set<String> restore(Map<String, Map<Integer, Long>> missing) {
        boolean mayHaveLost =
                broker.isMaster() && replica.isPresent() && !replica.get().isVerified();
        return mayHaveLost ? broker.offsets().restore(missing) : Set.of();
    }

    private static <T> CompletableFuture<T> notMaster() {
        return CompletableFuture.failedFuture(new IOException("this broker is not master"));
    }
}
