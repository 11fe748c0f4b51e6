package io.mqcontroller.agent.role;

import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.runtime.ReplicatedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Takes all kinds of replicated state through a step. A kind depends only on those before it, so steps that build something up go
 * forward, and those that take something down go backward.
 */
@NullMarked
public final class ReplicatedStates implements ReplicatedState {

    /** Lists the kinds in the order of their dependencies. */
    public enum Kind {
        /** What a master knows of its slaves. The other kinds report to it. */
        LEDGER,
        /** Topics, subscription groups, consumer offsets and the other broker metadata. */
        TABLES,
        /** The type of a consume queue follows from its topic. */
        QUEUES,
        /** A compaction log must not be ahead of its queue. */
        COMPACTED_TOPICS,
        /** A consumer must not be beyond the end of its queue. */
        CONSUMER_POSITIONS,
        /** Locks and ordered batches are replicated as tables, and refer to consumer offsets. */
        CLAIMS,
        /** Timer, delay levels, pop revival and the check of transactions read queues. */
        SERVICE_POSITIONS
    }

    private final List<ReplicatedState> forward;
    private final List<ReplicatedState> backward;

    public ReplicatedStates(Function<Kind, ReplicatedState> states) {
        forward = Stream.of(Kind.values()).map(states).toList();
        backward = new ArrayList<>(forward);
        Collections.reverse(backward);
    }

    @Override
    public void leaveRole() {
        backward.forEach(ReplicatedState::leaveRole);
    }

    @Override
    public void beforeLead() throws IOException {
        for (ReplicatedState state : forward) {
            state.beforeLead();
        }
    }

    @Override
    public void lead() throws IOException {
        for (ReplicatedState state : forward) {
            state.lead();
        }
    }

    @Override
    public void expect(Set<Long> keptSlaves) {
        for (ReplicatedState state : forward) {
            state.expect(keptSlaves);
        }
    }

    @Override
    public void beforeReelection() {
        for (ReplicatedState state : forward) {
            state.beforeReelection();
        }
    }

    @Override
    public void afterLead() {
        for (ReplicatedState state : forward) {
            state.afterLead();
        }
    }

    @Override
    public void beforeFollow(SlaveRole role) {
        backward.forEach(state -> state.beforeFollow(role));
    }

    @Override
    public void follow(SlaveRole role) {
        forward.forEach(state -> state.follow(role));
    }

    @Override
    public void leaveGroup() {
        backward.forEach(ReplicatedState::leaveGroup);
    }

    /** Each kind encloses those that it depends on. */
    @Override
    public void truncate(long end, Runnable truncation) {
        Runnable whole = truncation;
        for (ReplicatedState state : forward) {
            Runnable inner = whole;
            whole = () -> state.truncate(end, inner);
        }
        whole.run();
    }

    /** The first problem is the likeliest cause of the others. */
    @Override
    public Optional<String> problem() {
        return forward.stream().flatMap(state -> state.problem().stream()).findFirst();
    }

    @Override
    public Optional<String> problemAsMaster() {
        return forward.stream()
                .flatMap(state -> state.problemAsMaster().stream())
                .findFirst();
    }

    @Override
    public void handOver() {
        backward.forEach(ReplicatedState::handOver);
    }
}
