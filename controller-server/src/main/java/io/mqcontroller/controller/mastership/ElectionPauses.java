package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService.PauseElections;
import io.mqcontroller.controller.api.ControllerService.Paused;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Records the pauses of automatic elections, and ends them when they expire. {@link Elections} obeys them. */
public final class ElectionPauses implements LeaderTask {
    private static final long CHECK_MS = 1_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final Elections elections;
    /** Includes every group that has a pause of its own. */
    private final SortedSet<GroupKey> paused = new TreeSet<>();

    private long dueMs = Long.MAX_VALUE;

    public ElectionPauses(LoopClock clock, DecisionLog log, Elections elections) {
        this.clock = clock;
        this.log = log;
        this.elections = elections;
    }

    @Override
    public String name() {
        return "pauses";
    }

    @Override
    public void onLeading(long term) {
        log.committed()
                .metadata()
                .groups()
                .forEach((key, group) -> group.pause().ifPresent(pause -> paused.add(key)));
        dueMs = clock.nowMs();
    }

    @Override
    public void onFollowing() {
        paused.clear();
    }

    /** Pauses or resumes. A new pause replaces the previous one of the same scope. */
    public void request(PauseElections request, Consumer<Reply<Paused>> answer) {
        Optional<GroupKey> group = request.group();
        if (group.isPresent() && log.group(group.get()).isEmpty()) {
            refuse(answer, Refusal.UNKNOWN_GROUP, "group " + group.get() + " is not known");
        } else if (request.durationMs() == 0) {
            resume(group, answer);
        } else {
            long wallMs = clock.wallMs();
            Optional<ElectionPause> pause = Optional.of(new ElectionPause(
                    group.isEmpty(), wallMs, wallMs + request.durationMs(), request.by(), request.reason()));
            group.ifPresent(paused::add);
            dueMs = clock.nowMs();
            log.append(
                    List.of(
                            group.isPresent()
                                    ? new MetadataRecord.PauseChanged(group.get(), pause)
                                    : new MetadataRecord.GlobalPauseChanged(pause)),
                    answer,
                    new Reply.Done<>(new Paused(pause, true)));
        }
    }

    private void resume(Optional<GroupKey> group, Consumer<Reply<Paused>> answer) {
        if (group.isPresent() && log.speculative().pause().isPresent()) {
            refuse(
                    answer,
                    Refusal.PRECONDITION_FAILED,
                    "elections are paused for all groups, so one group cannot resume; run mqctl resume without a group");
            return;
        }
        List<MetadataRecord> records = end(group.isPresent() ? List.of(group.get()) : paused, pause -> true);
        Reply<Paused> reply = new Reply.Done<>(new Paused(Optional.empty(), !records.isEmpty()));
        if (records.isEmpty()) {
            log.confirm(answer, reply);
        } else {
            log.append(records, answer, reply);
        }
    }

    /** The records that end the matching pauses: that of all groups, and those of these groups. */
    private List<MetadataRecord> end(Iterable<GroupKey> groups, Predicate<ElectionPause> matches) {
        List<MetadataRecord> records = new ArrayList<>();
        if (log.speculative().pause().filter(matches).isPresent()) {
            records.add(new MetadataRecord.GlobalPauseChanged(Optional.empty()));
            elections.mayBeNeededAnywhere();
        }
        for (GroupKey key : groups) {
            if (log.group(key).flatMap(BrokerGroup::pause).filter(matches).isPresent()) {
                records.add(new MetadataRecord.PauseChanged(key, Optional.empty()));
                elections.mayBeNeeded(key);
            }
        }
        return records;
    }

    @Override
    public long dueMs() {
        return dueMs;
    }

    @Override
    public void advance() {
        if (clock.nowMs() < dueMs) {
            return;
        }
        List<MetadataRecord> expired = end(paused, pause -> pause.untilWallMs() <= clock.wallMs());
        if (!expired.isEmpty()) {
            log.append(expired);
        }
        // A pause is watched until its end is committed, because that proposal may be rejected.
        List<ClusterMetadata> states =
                List.of(log.speculative(), log.committed().metadata());
        paused.removeIf(key -> states.stream()
                .allMatch(state -> state.group(key).flatMap(BrokerGroup::pause).isEmpty()));
        boolean none = paused.isEmpty()
                && states.stream().allMatch(state -> state.pause().isEmpty());
        dueMs = none ? Long.MAX_VALUE : clock.nowMs() + CHECK_MS;
    }

    private void refuse(Consumer<Reply<Paused>> answer, Refusal refusal, String message) {
        log.confirm(answer, new Reply.Refused<>(refusal, message));
    }
}
