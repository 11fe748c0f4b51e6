package io.mqcontroller.raft.simulation;

import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.RoleName;

/** Carries out the effects of a member's core: on its disk, its state machine and the network, and towards clients. */
final class MemberEffects {
    private final SimNode node;
    private final Simulation simulation;
    private final SimDisk disk;
    private final PendingRequests requests;
    private SimStateMachine state;
    private int candidacies;
    private long configurationIndex;

    MemberEffects(SimNode node, Simulation simulation, SimDisk disk, PendingRequests requests) {
        this.node = node;
        this.simulation = simulation;
        this.disk = disk;
        this.requests = requests;
    }

    /** A process begins, with an empty state. */
    void begin() {
        configurationIndex = 0;
        state = new SimStateMachine(simulation.plan().load().keys());
    }

    SimStateMachine state() {
        return state;
    }

    int candidacies() {
        return candidacies;
    }

    void execute(Effect effect) {
        switch (effect) {
            case Effect.Persist write -> disk.persist(write);
            case Effect.Send send -> send(send);
            case Effect.PeerDistrusted distrusted -> throw new AssertionError(distrusted);
            case Effect.ProbePeer probe -> simulation.probe(node, probe);
            case Effect.Apply apply -> apply(apply);
            case Effect.ProposalRejected rejected -> requests.reject(rejected);
            case Effect.ReadReady ready -> requests.complete(ready, state);
            case Effect.ReadRejected rejected -> requests.reject(rejected);
            case Effect.TakeSnapshot snapshot -> takeSnapshot(snapshot);
            case Effect.CompactLog compaction -> disk.compactThrough(compaction.throughIndex());
            case Effect.ReadSnapshotChunk chunk -> disk.readChunk(chunk);
            case Effect.WriteSnapshotChunk chunk -> disk.writeChunk(chunk);
            case Effect.RestoreStateMachine restore -> restoreStateMachine(restore);
            case Effect.RoleChanged change -> roleChanged(change);
            case Effect.LeaderReady ready -> leaderReady(ready);
            case Effect.ConfigurationChanged change -> configurationChanged(change);
            case Effect.MembershipChanged _ -> simulation.count(Counter.MEMBERSHIP_CHANGES_DONE);
            case Effect.MembershipChangeRejected rejected ->
                simulation.membership().onRejected(rejected);
        }
    }

    private void send(Effect.Send effect) {
        if (effect.message() instanceof Message.TimeoutNow
                && node.status().health().impaired()
                && disk.isSlow()
                && node.status().configuration().voters().contains(node.id())) {
            simulation.handovers().onOffered(node, effect.to());
        }
        simulation.send(node, effect.to(), effect.message());
    }

    /** Members that follow the protocol never give a leader cause for it. */
    private void apply(Effect.Apply effect) {
        for (Entry entry : effect.entries()) {
            boolean duplicate = effect.duplicates().contains(entry.index());
            state.apply(entry, duplicate);
            simulation.majorities().onApplied(entry);
            simulation.invariants().onApplied(node, entry, duplicate);
            simulation.count(duplicate ? Counter.DUPLICATES_SKIPPED : Counter.ENTRIES_APPLIED);
            requests.onApplied(entry);
        }
    }

    private void takeSnapshot(Effect.TakeSnapshot effect) {
        if (effect.position().index() != state.appliedIndex()) {
            throw new AssertionError(
                    "snapshot of " + effect.position() + " is asked for with " + state.appliedIndex() + " applied");
        }
        disk.takeSnapshot(effect, state.capture());
        simulation.count(Counter.SNAPSHOTS_TAKEN);
    }

    private void restoreStateMachine(Effect.RestoreStateMachine effect) {
        if (!disk.canRestore()) {
            simulation.count(Counter.DISK_FAILURES);
            throw new MemberLoop.Crashed();
        }
        state.restore(simulation.interference().onRestore(node, disk.stateOf(effect.snapshot())));
        simulation.count(Counter.SNAPSHOTS_RESTORED);
    }

    private void roleChanged(Effect.RoleChanged effect) {
        if (effect.role() == RoleName.LEADER) {
            simulation.onNewLeader(node);
        } else {
            requests.forgetProposals();
            candidacies += effect.role() == RoleName.CANDIDATE ? 1 : 0;
        }
    }

    private void leaderReady(Effect.LeaderReady effect) {
        if (node.status().role() != RoleName.LEADER || node.status().term() != effect.term()) {
            throw new AssertionError("ready to lead term " + effect.term() + " as " + node.status());
        }
    }

    private void configurationChanged(Effect.ConfigurationChanged effect) {
        if (effect.index() < configurationIndex) {
            simulation.count(Counter.CONFIGURATIONS_TAKEN_BACK);
        }
        configurationIndex = effect.index();
        if (node.status().role() == RoleName.LEADER && effect.configuration().isJoint()) {
            simulation.onVotersChange(node, effect.configuration());
        }
    }
}
