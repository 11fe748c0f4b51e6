package io.mqcontroller.controller.history;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupName;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the records of losses and pauses in one committed entry into events and log lines. */
final class LossAndPauseEvents {
    private static final Logger LOG = LoggerFactory.getLogger(LossAndPauseEvents.class);

    /** A leader of 0.7.0 notes no time, and this member's clock may differ from the leader's. */
    private static final long CLOCK_SKEW_MS = 1_000;

    private final EventHistory history;
    private final EntryEvents entry;
    private final ClusterMetadata before;
    private final Map<GroupKey, List<MessageLoss>> losses = new HashMap<>();

    LossAndPauseEvents(EventHistory history, EntryEvents entry) {
        this.history = history;
        this.entry = entry;
        before = entry.effect.before();
    }

    void write() {
        for (MetadataRecord record : entry.effect.records()) {
            switch (record) {
                case MetadataRecord.LossesChanged changed -> onLosses(changed);
                case MetadataRecord.PauseChanged changed ->
                    add(
                            pause(
                                    "this group",
                                    before.group(changed.group()).flatMap(BrokerGroup::pause),
                                    changed.pause()),
                            changed);
                case MetadataRecord.GlobalPauseChanged changed ->
                    add(pause("all groups", before.pause(), changed.pause()), changed);
                default -> {}
            }
        }
    }

    private void onLosses(MetadataRecord.LossesChanged changed) {
        List<MessageLoss> known = losses.getOrDefault(
                changed.group(),
                before.group(changed.group()).map(BrokerGroup::losses).orElse(List.of()));
        losses.put(changed.group(), changed.losses());
        for (MessageLoss loss : changed.losses()) {
            if (known.stream()
                    .noneMatch(old -> old.replica().equals(loss.replica())
                            && old.id().equals(loss.id())
                            && old.state() == loss.state())) {
                add(eventOf(loss), changed);
                if (loss.isOpen() || loss.state() == MessageLoss.State.HARMLESS) {
                    FailoverLosses.amendment(eventsOf(changed.group()), loss, changed.losses())
                            .ifPresent(entry.amendments::add);
                }
            }
        }
    }

    /** An unclean election and its estimate are in the same entry. */
    private List<Event> eventsOf(GroupKey group) {
        GroupName name = EventFields.nameOf(group);
        return Stream.concat(
                        history.of(group).stream(),
                        entry.events.stream().filter(event -> event.getGroup().equals(name)))
                .toList();
    }

    private static Event.Builder eventOf(MessageLoss loss) {
        Event.Builder event = switch (loss.state()) {
            case OPEN -> EventCause.FAILOVER.event(EventKind.MESSAGES_LOST);
            case RECOVERED -> EventCause.RESENT.event(EventKind.LOSS_RESOLVED);
            case DISMISSED -> EventCause.OPERATOR.event(EventKind.LOSS_RESOLVED);
            case HARMLESS ->
                EventCause.HARMLESS.event(
                        loss.estimate().isPresent() ? EventKind.LOSS_RESOLVED : EventKind.TAIL_TRUNCATED);
        };
        loss.truncation().ifPresent(tail -> event.putValues("messages", Long.toString(tail.messages())));
        return event.setWhat(loss.text())
                .setBrokerId(loss.replica().value())
                .putValues("state", loss.state().name())
                .putValues("bytes", Long.toString(loss.bytes()));
    }

    private Event.Builder pause(String scope, Optional<ElectionPause> old, Optional<ElectionPause> now) {
        if (now.isEmpty()) {
            long skewMs = entry.effect.notes().getWallMs() == 0 ? CLOCK_SKEW_MS : 0;
            boolean expired = old.filter(pause -> pause.untilWallMs() <= entry.wallMs + skewMs)
                    .isPresent();
            return (expired ? EventCause.PAUSE_EXPIRED : EventCause.OPERATOR)
                    .event(EventKind.ELECTIONS_RESUMED)
                    .setWhat(scope);
        }
        ElectionPause pause = now.get();
        return EventCause.OPERATOR
                .event(EventKind.ELECTIONS_PAUSED)
                .setWhat(scope + ", until " + Instant.ofEpochSecond(pause.untilWallMs() / 1_000)
                        + (pause.reason().isEmpty() ? "" : ": " + pause.reason()))
                .setAskedBy(pause.by())
                .putValues("until", Long.toString(pause.untilWallMs()))
                .putValues("reason", pause.reason());
    }

    private void add(Event.Builder event, MetadataRecord record) {
        Optional<GroupKey> group =
                record instanceof MetadataRecord.OfGroup ofGroup ? Optional.of(ofGroup.group()) : Optional.empty();
        if (entry.effect.own()) {
            (event.getKind() == EventKind.MESSAGES_LOST ? LOG.atWarn() : LOG.atInfo())
                    .addKeyValue("group", group.map(GroupKey::toString).orElse("all"))
                    .addKeyValue("what", quoted(event.getWhat().replace('"', '\'')))
                    .log("event=" + event.getKind().name().toLowerCase(Locale.ROOT));
        }
        entry.add(group.map(key -> entry.inGroup(event, key)).orElse(event), entry.nextOrdinal(), record);
    }
}
