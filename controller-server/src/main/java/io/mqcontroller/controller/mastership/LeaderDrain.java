package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.raft.core.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership of a drained controller. Raft knows nothing of drains, so such a controller still votes and can be elected,
 * and it keeps leading for as long as no undrained voter is available.
 */
@NullMarked
public final class LeaderDrain {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderDrain.class);

    /** A new leader first completes the failovers that its election has held up, because the next leader would begin them again. */
    private static final long FIRST_WAIT_MS = 5_000;

    private static final long MAX_WAIT_MS = 60_000;

    private final LoopClock clock;
    private final Consensus consensus;
    private final DecisionLog log;

    /** The drains that this leader has accepted while it could not record them. */
    private final Set<Server> unrecorded = new HashSet<>();

    /** These two outlast a leadership, so that two controllers cannot keep passing it back and forth. */
    private long waitMs = FIRST_WAIT_MS;

    private int attempts;
    private long notBeforeMs;

    public LeaderDrain(LoopClock clock, Consensus consensus, DecisionLog log) {
        this.clock = clock;
        this.consensus = consensus;
        this.log = log;
    }

    void onLeading() {
        unrecorded.clear();
        notBeforeMs = clock.nowMs() + waitMs;
    }

    /** An operator has begun or ended a drain, so the next attempt need not wait. */
    void onChanged() {
        waitMs = FIRST_WAIT_MS;
        notBeforeMs = clock.nowMs();
    }

    void setUnrecorded(Server server, boolean drained) {
        if (drained ? unrecorded.add(server) : unrecorded.remove(server)) {
            onChanged();
        }
    }

    boolean hasDrains() {
        return !unrecorded.isEmpty()
                || !log.committed().metadata().drainedServers().isEmpty();
    }

    /** The voters that could take over, other than those that are about to be drained. */
    List<NodeId> successors(List<Server> stopping) {
        return consensus.voters().stream()
                .filter(voter -> voter.available() && voter.incoming())
                .map(voter -> Server.controller(voter.id()))
                .filter(server -> !isDrained(server) && !stopping.contains(server))
                .map(server -> new NodeId(server.name()))
                .toList();
    }

    private boolean isDrained(Server server) {
        return unrecorded.contains(server)
                || log.committed().metadata().drainedServers().containsKey(server);
    }

    /** Returns whether a transfer has begun. Raft takes no proposals during one, so attempts become rarer, and try each voter in turn. */
    boolean maybeTransfer() {
        if (clock.nowMs() < notBeforeMs
                || !isDrained(Server.controller(consensus.self().value()))) {
            return false;
        }
        List<NodeId> successors = successors(List.of());
        if (successors.isEmpty()) {
            return false;
        }
        NodeId to = successors.get(attempts++ % successors.size());
        notBeforeMs = clock.nowMs() + waitMs;
        waitMs = Math.min(2 * waitMs, MAX_WAIT_MS);
        LOG.atInfo().addKeyValue("to", to).log("event=drained_leader_transfers");
        consensus.transferLeadership(to);
        return true;
    }

    /** Ends the drain of a controller that has been removed, so that a new member with its id does not inherit it. */
    void forgetRemovedMembers() {
        List<String> members = Stream.concat(consensus.voters().stream(), consensus.learners().stream())
                .map(Quorum.Voter::id)
                .toList();
        // The list is empty if Raft has just lost the leadership.
        if (members.contains(consensus.self().value())) {
            log.speculative().drainedServers().keySet().stream()
                    .filter(server -> server.isController() && !members.contains(server.name()))
                    .forEach(removed -> log.append(List.of(new MetadataRecord.ServerDrained(removed, false, ""))));
        }
    }
}
