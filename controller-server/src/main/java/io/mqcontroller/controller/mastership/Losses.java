package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService.DismissLosses;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.LossAccounting;
import io.mqcontroller.controller.decide.LossAccounting.Doubt;
import io.mqcontroller.controller.decide.LossAccounting.LogEnd;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Truncations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Records the losses of messages: an estimate at each failover, the agents' exact counts, and dismissals.
 *
 * <p>The winner's last heartbeat before a clean election may be older than the old master's, and would show a loss where there
 * is none. That estimate therefore waits for the winner's first heartbeat under its new epoch.
 */
public final class Losses implements LeaderTask {
    private static final int MAX_DOUBTS = 8;

    private final LoopClock clock;
    private final DecisionLog log;
    private final Map<GroupKey, Pending> pending = new HashMap<>();
    /** The newest first. They are not replicated, because they are no losses. */
    private final Map<GroupKey, List<Doubt>> doubts = new HashMap<>();

    private record Pending(int masterEpoch, LogEnd required) {}

    public Losses(LoopClock clock, DecisionLog log) {
        this.clock = clock;
        this.log = log;
    }

    @Override
    public void onFollowing() {
        pending.clear();
    }

    /** Notes an election. Returns the record of its loss if it is unclean, or a restored replica was absent. */
    Optional<MetadataRecord> onElection(BrokerGroup before, LivenessView live, MetadataRecord.MasterChanged change) {
        pending.remove(before.key());
        Optional<BrokerId> absent =
                change.master().flatMap(winner -> LossAccounting.absentAfterRestore(before, live, winner));
        if (change.master().isEmpty() || (!before.everElected() && absent.isEmpty())) {
            return Optional.empty();
        }
        BrokerId winner = change.master().get();
        long offset = Math.max(0, live.of(winner).maxOffset());
        if (absent.isPresent()) {
            return Optional.of(
                    estimate(before, new Pending(change.masterEpoch(), new LogEnd(absent.get(), 0)), offset, true));
        }
        Optional<LogEnd> required = LossAccounting.requiredEnd(before, live, winner, change.unclean());
        if (change.unclean()) {
            return required.map(end -> estimate(before, new Pending(change.masterEpoch(), end), offset, true));
        }
        if (LossAccounting.mayHaveLostTail(before, live, winner)) {
            doubts.keySet().removeIf(key -> log.group(key).isEmpty());
            doubts.merge(
                    before.key(),
                    List.of(new Doubt(change.masterEpoch(), offset)),
                    (older, newest) -> Stream.concat(newest.stream(), older.stream())
                            .limit(MAX_DOUBTS)
                            .toList());
        }
        required.filter(end -> end.offset() > offset)
                .ifPresent(end -> pending.put(before.key(), new Pending(change.masterEpoch(), end)));
        return Optional.empty();
    }

    /** Completes a pending estimate if this heartbeat is the new master's. */
    public void heard(BrokerGroup group, HeartbeatReport report) {
        Pending waiting = pending.isEmpty() ? null : pending.get(group.key());
        if (waiting == null
                || !group.isMaster(report.id())
                || report.epoch() < waiting.masterEpoch
                || report.maxOffset() < 0
                || log.isBroken()) {
            return;
        }
        pending.remove(group.key());
        if (group.masterEpoch() == waiting.masterEpoch && report.maxOffset() < waiting.required.offset()) {
            log.append(List.of(estimate(group, waiting, report.maxOffset(), false)));
        }
    }

    private MetadataRecord estimate(BrokerGroup group, Pending election, long winnerOffset, boolean unclean) {
        var estimate = new MessageLoss.Estimate(
                election.masterEpoch, Math.max(0, election.required.offset() - winnerOffset), unclean);
        return new MetadataRecord.LossesChanged(
                group.key(),
                LossAccounting.estimated(group.losses(), election.required.replica(), estimate, clock.wallMs()));
    }

    /** Records what is new in an agent's report. */
    public void reported(BrokerGroup group, BrokerId replica, Truncations report) {
        if (report.tails().isEmpty() && group.losses().isEmpty()) {
            return;
        }
        List<MessageLoss> next =
                LossAccounting.reported(group.losses(), replica, report, doubts.getOrDefault(group.key(), List.of()));
        if (next.equals(group.losses())) {
            return;
        }
        log.append(List.of(new MetadataRecord.LossesChanged(group.key(), next)));
        Pending waiting = pending.get(group.key());
        if (waiting != null
                && waiting.required.replica().equals(replica)
                && next.size() > group.losses().size()) {
            // The exact count has overtaken the estimate.
            pending.remove(group.key());
        }
    }

    /** Closes the open losses that the request names. */
    public void dismiss(BrokerGroup group, DismissLosses request, Consumer<Reply<List<MessageLoss>>> answer) {
        Predicate<MessageLoss> named = loss -> loss.isOpen()
                && request.replica().map(loss.replica()::equals).orElse(true)
                && (request.id().isEmpty() || request.id().equals(loss.id()));
        List<MessageLoss> next = group.losses().stream()
                .map(loss -> named.test(loss) ? loss.with(MessageLoss.State.DISMISSED) : loss)
                .toList();
        List<MessageLoss> dismissed =
                next.stream().filter(loss -> !group.losses().contains(loss)).toList();
        if (dismissed.isEmpty()) {
            log.confirm(answer, new Reply.Done<>(dismissed));
        } else {
            log.append(
                    List.of(new MetadataRecord.LossesChanged(group.key(), next)), answer, new Reply.Done<>(dismissed));
        }
    }
}
