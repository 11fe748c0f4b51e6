package io.mqcontroller.controller.history;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.history.EventCause.Code;
import io.mqcontroller.controller.history.HistoryEvent.Kind;
import io.mqcontroller.controller.history.HistoryEvent.Operation;
import io.mqcontroller.controller.history.HistoryEvent.Roles;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MetadataRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the records of losses and pauses in one committed batch into events and log lines. */
final class LossAndPauseEvents {
    private static final Logger LOG = LoggerFactory.getLogger(LossAndPauseEvents.class);

    /** Allows for the difference between the leader's clock and this member's. */
    private static final long CLOCK_SKEW_MS = 1_000;

    private final DecisionLog.Effect effect;
    private final boolean replayed;
    private final long wallMs;
    private final Consumer<HistoryEvent> history;
    private final Map<GroupKey, List<MessageLoss>> losses = new HashMap<>();
    /** A record can make several events, so they are numbered after all records. */
    private int ordinal;

    LossAndPauseEvents(DecisionLog.Effect effect, boolean replayed, long wallMs, Consumer<HistoryEvent> history) {
        this.effect = effect;
        this.replayed = replayed;
        this.wallMs = wallMs;
        this.history = history;
        ordinal = effect.records().size();
    }

    void write() {
        for (MetadataRecord record : effect.records()) {
            switch (record) {
                case MetadataRecord.LossesChanged changed -> onLosses(changed);
                case MetadataRecord.PauseChanged changed ->
                    onPause(
                            Optional.of(changed.group()),
                            effect.before().group(changed.group()).flatMap(BrokerGroup::pause),
                            changed.pause());
                case MetadataRecord.GlobalPauseChanged changed ->
                    onPause(Optional.empty(), effect.before().pause(), changed.pause());
                default -> {}
            }
        }
    }

    private void onLosses(MetadataRecord.LossesChanged changed) {
        List<MessageLoss> before = losses.getOrDefault(
                changed.group(),
                effect.before().group(changed.group()).map(BrokerGroup::losses).orElse(List.of()));
        losses.put(changed.group(), changed.losses());
        for (MessageLoss loss : changed.losses()) {
            if (before.stream()
                    .noneMatch(old -> old.replica().equals(loss.replica())
                            && old.id().equals(loss.id())
                            && old.state() == loss.state())) {
                onLoss(Optional.of(changed.group()), loss);
            }
        }
    }

    private void onLoss(Optional<GroupKey> group, MessageLoss loss) {
        Operation what =
                new Operation(loss.text(), Optional.of(loss.replica()), Optional.empty(), "", Optional.empty());
        switch (loss.state()) {
            case OPEN -> add(Kind.MESSAGES_LOST, group, Code.FAILOVER, what);
            case RECOVERED -> add(Kind.LOSS_RESOLVED, group, Code.RESENT, what);
            case DISMISSED -> add(Kind.LOSS_RESOLVED, group, Code.OPERATOR, what);
            case HARMLESS ->
                add(loss.estimate().isPresent() ? Kind.LOSS_RESOLVED : Kind.TAIL_TRUNCATED, group, Code.HARMLESS, what);
        }
    }

    private void onPause(Optional<GroupKey> group, Optional<ElectionPause> before, Optional<ElectionPause> after) {
        String scope = group.isPresent() ? "this group" : "all groups";
        if (after.isPresent()) {
            ElectionPause pause = after.get();
            String what = scope + ", until " + Instant.ofEpochSecond(pause.untilWallMs() / 1_000)
                    + (pause.reason().isEmpty() ? "" : ": " + pause.reason());
            add(
                    Kind.ELECTIONS_PAUSED,
                    group,
                    Code.OPERATOR,
                    new Operation(what, Optional.empty(), Optional.empty(), pause.by(), Optional.empty()));
        } else {
            boolean expired = before.filter(pause -> pause.untilWallMs() <= wallMs + CLOCK_SKEW_MS)
                    .isPresent();
            add(Kind.ELECTIONS_RESUMED, group, expired ? Code.PAUSE_EXPIRED : Code.OPERATOR, Operation.of(scope));
        }
    }

    private void add(Kind kind, Optional<GroupKey> group, Code cause, Operation operation) {
        if (effect.own()) {
            (kind == Kind.MESSAGES_LOST ? LOG.atWarn() : LOG.atInfo())
                    .addKeyValue("group", group.map(GroupKey::toString).orElse("all"))
                    .addKeyValue("what", quoted(operation.what().replace('"', '\'')))
                    .log("event=" + kind.name().toLowerCase(Locale.ROOT));
        }
        Optional<HistoryEvent.Decided> decided = effect.own()
                ? Optional.of(new HistoryEvent.Decided(List.of(), OptionalLong.empty()))
                : Optional.empty();
        history.accept(new HistoryEvent(
                kind,
                effect.index(),
                ordinal++,
                effect.term(),
                group,
                Roles.NONE,
                Roles.NONE,
                EventCause.of(cause),
                false,
                decided,
                Optional.empty(),
                replayed,
                Optional.of(operation)));
    }
}
