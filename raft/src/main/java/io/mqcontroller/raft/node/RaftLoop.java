package io.mqcontroller.raft.node;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.Event;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.core.RaftCore;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.Rejection;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.log.LogStore;
import io.mqcontroller.raft.transport.Transport;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft thread: takes in all that waits, lets the core step once over it, and carries out the effects in their
 * order. The more waits the larger the batch, so a busy node does less for each proposal.
 */
final class RaftLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLoop.class);

    private final RaftNodeConfig config;
    private final RaftCore core;
    private final Mailbox mailbox;
    private final LogStore store;
    private final DiskWriter disk;
    private final SnapshotWorker snapshots;
    private final Transport transport;
    private final StateMachine machine;
    private final RaftListener listener;
    private final Fault fault;

    private final PendingProposals proposals;
    private final PendingTransfers transfers = new PendingTransfers();
    private final HealthLog healthLog = new HealthLog();
    private final PendingReads reads;
    private final Membership membership;
    private final long startNanos = System.nanoTime();
    private long nextTickMs;
    private long lastSequence;
    private final RoleLog roleLog = new RoleLog(LOG);
    private boolean leadershipLost;
    private volatile RaftStatus status;

    RaftLoop(
            RaftNodeConfig config,
            RaftCore core,
            Mailbox mailbox,
            LogStore store,
            DiskWriter disk,
            SnapshotWorker snapshots,
            Transport transport,
            StateMachine machine,
            RaftListener listener,
            Membership membership,
            Fault fault) {
        this.config = config;
        this.membership = membership;
        this.core = core;
        this.mailbox = mailbox;
        this.store = store;
        this.disk = disk;
        this.snapshots = snapshots;
        this.transport = transport;
        this.machine = machine;
        this.listener = listener;
        this.fault = fault;
        this.proposals = new PendingProposals(listener);
        this.reads = new PendingReads(config.maxWaiting(), listener);
        this.status = core.status();
    }

    RaftStatus status() {
        return status;
    }

    @Override
    public void run() {
        try {
            while (!mailbox.isClosed()) {
                mailbox.await(TimeUnit.MILLISECONDS.toNanos(nextTickMs - nowMs()));
                turn();
            }
        } catch (RuntimeException | Error failed) {
            fault.fatal("the Raft thread failed", failed);
        }
        endWhatWaits();
    }

    /** The clock of the core. Any thread. */
    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    private void turn() {
        List<Input> inputs = new ArrayList<>();
        mailbox.drainTo(inputs, config.maxBatch());
        List<Event> events = new ArrayList<>(inputs.size() + 1);
        inputs.forEach(input -> takeIn(input, events));
        reads.ask().ifPresent(id -> events.add(new Event.ReadRequested(id)));
        long nowMs = nowMs();
        if (nowMs >= nextTickMs) {
            if (membership.mayCampaign(status)) {
                events.add(new Event.Tick());
            }
            nextTickMs = nowMs + config.settings().tickMs();
        }
        if (events.isEmpty()) {
            return;
        }
        for (Effect effect : core.step(nowMs, events)) {
            execute(effect);
        }
        status = core.status();
        healthLog.onTurn(status, nowMs);
        settle(nowMs);
    }

    private void takeIn(Input input, List<Event> events) {
        switch (input) {
            case Input.Happened happened -> events.add(happened.event());
            case Input.FromPeer message -> {
                if (!(message.message() instanceof Message.AppendEntries append
                        && !append.entries().isEmpty()
                        && machine.isBehind())) {
                    events.add(new Event.Received(message.from(), message.message()));
                }
            }
            case Input.Proposal proposal -> takeInProposal(proposal, events);
            case Input.Read read -> reads.add(read.callback());
            case Input.Transfer transfer -> takeInTransfer(transfer, events);
            case Input.Change change ->
                events.add(new Event.ChangeMembership(membership.add(change.done()), change.change()));
        }
    }

    private void takeInProposal(Input.Proposal proposal, List<Event> events) {
        if (machine.isBehind()) {
            ProposalResult refused = new ProposalResult.NotDone(Rejection.OVERLOADED, Optional.empty());
            proposal.callback().accept(refused);
            listener.onNotCommitted(refused);
            return;
        }
        ProposalId id = proposal.id().orElseGet(() -> new ProposalId(config.clientId(), ++lastSequence));
        if (proposals.add(id, proposal.callback(), proposal.sinceNanos())) {
            events.add(new Event.Proposed(id, proposal.command()));
        }
    }

    private void takeInTransfer(Input.Transfer transfer, List<Event> events) {
        if (status.role() != RoleName.LEADER) {
            transfer.done().complete(false);
            return;
        }
        transfers.add(transfer.done(), nowMs() + 2 * config.settings().electionTimeoutMs());
        events.add(new Event.TransferLeadership(transfer.target()));
    }

    /**
     * Called after all effects, so that a proposal that was refused by name in this turn is not answered as unknown.
     */
    private void settle(long nowMs) {
        if (leadershipLost) {
            leadershipLost = false;
            proposals.endAllAsUnknown();
            membership.endAllAsUnknown();
        }
        transfers.settle(status, nowMs);
        membership.settle(status, nowMs);
    }

    private void endWhatWaits() {
        List<Input> left = new ArrayList<>();
        mailbox.drainTo(left, Integer.MAX_VALUE);
        proposals.endAllAsUnknown();
        reads.endAll();
        transfers.endAll();
        membership.endAllAsUnknown();
        for (Input input : left) {
            switch (input) {
                case Input.Proposal proposal -> proposal.callback().accept(new ProposalResult.Unknown());
                case Input.Read read -> read.callback().accept(new ReadResult.NotLeader(Optional.empty()));
                case Input.Transfer transfer -> transfer.done().complete(false);
                case Input.Change change -> change.done().complete(new MembershipResult.Unknown());
                case Input.Happened _, Input.FromPeer _ -> {
                    // Nobody waits for these.
                }
            }
        }
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Persist write -> disk.persist(write);
            case Effect.Send send -> transport.send(send.to(), send.message());
            case Effect.PeerDistrusted distrusted -> transport.hangUp(distrusted.peer(), distrusted.reason());
            case Effect.ProbePeer probe -> transport.probe(probe.peer(), probe.timeoutMs());
            case Effect.Apply apply -> apply(apply);
            case Effect.ProposalRejected rejected ->
                proposals.reject(rejected.id(), new ProposalResult.NotDone(rejected.rejection(), rejected.leader()));
            case Effect.ReadReady ready -> reads.end(ready.readId(), new ReadResult.Ready(ready.readIndex()));
            case Effect.ReadRejected rejected ->
                reads.end(rejected.readId(), new ReadResult.NotLeader(rejected.leader()));
            case Effect.TakeSnapshot snapshot -> takeSnapshot(snapshot);
            case Effect.CompactLog compaction -> disk.compactThrough(compaction.throughIndex());
            case Effect.ReadSnapshotChunk chunk -> snapshots.readChunk(chunk);
            case Effect.WriteSnapshotChunk chunk -> disk.storeSnapshotChunk(chunk);
            case Effect.RestoreStateMachine restore -> restoreStateMachine(restore);
            case Effect.RoleChanged change -> roleChanged(change);
            case Effect.LeaderReady ready -> machine.onLeading(ready.term());
            case Effect.ConfigurationChanged change -> membership.onConfigurationChanged(change);
            case Effect.MembershipChanged change -> membership.onChanged(change);
            case Effect.MembershipChangeRejected rejected -> membership.onRejected(rejected);
        }
    }

    private void apply(Effect.Apply effect) {
        // Mostly there are none; when a client repeats all it sent there may be thousands.
        Set<Long> duplicates = effect.duplicates().isEmpty() ? Set.of() : new HashSet<>(effect.duplicates());
        List<Entry> commands = new ArrayList<>(effect.entries().size());
        for (Entry entry : effect.entries()) {
            if (entry.kind() == EntryKind.COMMAND && !duplicates.contains(entry.index())) {
                commands.add(entry);
            }
        }
        if (!commands.isEmpty()) {
            machine.apply(commands);
        }
        effect.entries().forEach(proposals::complete);
    }

    private void takeSnapshot(Effect.TakeSnapshot effect) {
        machine.capture().whenComplete((captured, failed) -> {
            if (failed == null) {
                snapshots.write(effect, captured);
            } else {
                LOG.atWarn()
                        .addKeyValue("last", effect.position())
                        .addKeyValue("cause", quoted(failed.toString()))
                        .log("event=snapshot_not_captured");
                snapshots.report(new Event.SnapshotFailed(effect.position()));
            }
        });
    }

    private void restoreStateMachine(Effect.RestoreStateMachine effect) {
        LOG.atInfo()
                .addKeyValue("last", effect.snapshot().last())
                .addKeyValue("bytes", effect.snapshot().sizeBytes())
                .log("event=state_restored");
        try {
            InputStream content = store.openSnapshot(effect.snapshot());
            machine.restore(effect.snapshot().last(), content).whenComplete((done, failed) -> {
                close(content);
                if (failed != null) {
                    fault.fatal("the state could not be restored from the snapshot", failed);
                }
            });
        } catch (IOException unreadable) {
            throw new UncheckedIOException(
                    "the snapshot at " + effect.snapshot().last() + " could not be read", unreadable);
        }
    }

    private static void close(InputStream content) {
        try {
            content.close();
        } catch (IOException failed) {
            LOG.atWarn().addKeyValue("cause", quoted(failed.toString())).log("event=snapshot_not_closed");
        }
    }

    private void roleChanged(Effect.RoleChanged effect) {
        roleLog.onChange(effect);
        if (effect.role() != RoleName.LEADER) {
            leadershipLost = true;
            machine.onFollowing(effect.term(), effect.leader());
        }
        listener.onRoleChanged(effect.role(), effect.term(), effect.leader());
    }
}
