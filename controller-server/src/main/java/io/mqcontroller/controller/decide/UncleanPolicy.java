package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import java.util.List;
import java.util.Optional;

/**
 * Chooses like {@link InSyncFirstPolicy}, but without a candidate in sync any registered live replica, which may lack
 * acknowledged messages. For {@code enableElectUncleanMaster}.
 *
 * <p>Such a replica must have reported its log. Before its first heartbeat it may be a learner, or dead: a new leader
 * presumes for a while that all are alive.
 */
public final class UncleanPolicy implements ElectionPolicy {
    private final ElectionPolicy inSyncFirst = new InSyncFirstPolicy();

    @Override
    public Optional<Choice> choose(BrokerGroup group, LivenessView live, Ballot ballot) {
        Optional<Choice> clean = inSyncFirst.choose(group, live, ballot);
        if (clean.isPresent()) {
            return clean;
        }
        Candidates candidates = new Candidates(group, live);
        if (ballot.designated().isEmpty() && (candidates.waitLeftMs() > 0 || candidates.expectsReport())) {
            // A clean election is near.
            return Optional.empty();
        }
        // An empty log may still have the newest epoch, and would win by that.
        return InSyncFirstPolicy.pick(group, live, ballot, id -> live.of(id).maxOffset() > 0)
                .or(() -> InSyncFirstPolicy.pick(
                        group, live, ballot, id -> live.of(id).maxOffset() == 0))
                .map(winner -> new Choice(winner, true));
    }

    /**
     * The replica whose election by an operator loses least. That election waits for no member, and a drain only breaks ties: the
     * operator can undrain a replica, but cannot undo a loss.
     */
    public static Optional<BrokerId> leastLoss(BrokerGroup group, LivenessView live) {
        Candidates candidates = new Candidates(group, live);
        List<BrokerId> left = group.replicas().keySet().stream()
                .filter(id ->
                        new UncleanPolicy().choose(group, live, Ballot.only(id)).isPresent())
                .toList();
        left = InSyncFirstPolicy.preferring(left, candidates::isClean);
        left = InSyncFirstPolicy.preferring(left, candidates::mayWin);
        left = InSyncFirstPolicy.preferring(left, id -> live.of(id).maxOffset() > 0);
        left = Ranking.withBestLog(left, live);
        left = InSyncFirstPolicy.preferring(left, id -> !candidates.lacksBacklog(id));
        return Ranking.best(
                InSyncFirstPolicy.preferring(
                        left, id -> !group.replicas().get(id).drained()),
                live);
    }
}
