package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the master among the live {@link Candidates}, which hold every acknowledged message. In the first
 * election of a group every registered live replica is a candidate, since no message was acknowledged under these
 * controllers, unless the {@link ConvertedGroup} has a better one. Replicas that have resigned and learners are never chosen, unfit ones only without a fit candidate, then
 * those that lack unconsumed messages only if all do, then unreachable or read-only ones, then drained ones
 * only if all are drained.
 * A drained master stays until it has handed over.
 */
public final class InSyncFirstPolicy implements ElectionPolicy {
    @Override
    public Optional<Choice> choose(BrokerGroup group, LivenessView live, Ballot ballot) {
        Predicate<BrokerId> mayWin = mayWin(group, live, ballot);
        return pick(group, live, ballot, mayWin)
                .map(best -> new Choice(unlessOverdue(best, group, live, ballot, mayWin), false));
    }

    /**
     * A slave that failed together with its master still counts as alive when the master's deadline comes. Its election would shrink
     * the SyncStateSet to a dead replica, and after an unmodified winner no other member could be elected.
     */
    private static BrokerId unlessOverdue(
            BrokerId best, BrokerGroup group, LivenessView live, Ballot ballot, Predicate<BrokerId> mayWin) {
        if (!live.of(best).overdue() || group.isMaster(best) || !group.everElected()) {
            return best;
        }
        Predicate<BrokerId> heard =
                id -> live.of(id).silentMs() >= 0 && !live.of(id).overdue();
        // A master that is being replaced does not stay for this reason: no event would bring up its replacement again.
        Predicate<BrokerId> replaced = id -> ballot.keepsMaster() && group.isMaster(id);
        return pick(group, live, ballot, mayWin.and(heard).and(replaced.negate()))
                .orElse(best);
    }

    private static Predicate<BrokerId> mayWin(BrokerGroup group, LivenessView live, Ballot ballot) {
        if (!group.everElected()) {
            ConvertedGroup converted = new ConvertedGroup(group, live);
            return id -> !mayBeLearner(group, live, id) && (ballot.designated().isPresent() || converted.mayWin(id));
        }
        Candidates candidates = new Candidates(group, live);
        if (ballot.designated().isPresent()) {
            return candidates::isClean;
        }
        return candidates.waitLeftMs() > 0 ? id -> false : candidates::mayWin;
    }

    /**
     * Whether the replica may turn out to be a learner: only the heartbeats of its agent tell that, and none has come
     * yet.
     */
    static boolean mayBeLearner(BrokerGroup group, LivenessView live, BrokerId id) {
        return group.replicas().get(id).agent() && live.of(id).maxOffset() < 0;
    }

    static Optional<BrokerId> pick(BrokerGroup group, LivenessView live, Ballot ballot, Predicate<BrokerId> mayWin) {
        List<BrokerId> possible = group.replicas().keySet().stream()
                .filter(id -> live.of(id).mayBeMaster())
                .filter(mayWin)
                .toList();
        List<BrokerId> candidates = preferring(possible, id -> live.of(id).fitness() == Fitness.FIT);
        if (ballot.designated().isPresent()) {
            return ballot.designated().filter(candidates::contains);
        }
        if (ballot.keepsMaster() && group.master().filter(candidates::contains).isPresent()) {
            return group.master();
        }
        Candidates logs = new Candidates(group, live);
        List<BrokerId> whole = preferring(candidates, id -> !logs.lacksBacklog(id));
        List<BrokerId> ready = preferring(whole, id -> !live.unready().contains(id));
        return Ranking.best(preferring(ready, id -> !group.replicas().get(id).drained()), live);
    }

    /** The preferred replicas, or all if none is preferred. */
    static List<BrokerId> preferring(List<BrokerId> all, Predicate<BrokerId> isPreferred) {
        List<BrokerId> preferred = all.stream().filter(isPreferred).toList();
        return preferred.isEmpty() ? all : preferred;
    }
}
