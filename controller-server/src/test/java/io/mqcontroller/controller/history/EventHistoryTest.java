package io.mqcontroller.controller.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupName;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventHistoryTest {
    private final EventHistory history = new EventHistory(10);
    private long index;

    private Event apply(EventKind kind) {
        Event event = Event.newBuilder()
                .setKind(kind)
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("g"))
                .setIndex(++index)
                .build();
        history.apply(index, List.of(event), List.of());
        return event;
    }

    @Test
    void frequentEventsDisplaceElectionsAndLossesFromOnlyHalfOfTheHistory() {
        List<Event> rare = Stream.of(
                        EventKind.MASTER_CHANGED,
                        EventKind.MESSAGES_LOST,
                        EventKind.MASTER_CHANGED,
                        EventKind.MESSAGES_LOST)
                .map(this::apply)
                .toList();
        for (int i = 0; i < 50; i++) {
            Stream.of(EventKind.SYNC_STATE_SET_CHANGED, EventKind.REPLICA_DOWN, EventKind.CONTROLLER_UP)
                    .forEach(this::apply);
        }
        assertEquals(10, history.all().size());
        assertEquals(rare, history.all().subList(0, 4));
        assertEquals(index, history.all().getLast().getIndex());
        assertEquals(history.all(), history.of(new GroupKey("C", "g")));
    }

    @Test
    void aCursorFindsNewAndAmendedEvents() {
        Event election = apply(EventKind.MASTER_CHANGED);
        apply(EventKind.REPLICA_DOWN);
        long cursor = history.changedAfter(-1).index();
        assertEquals(List.of(), history.changedAfter(cursor).events());

        history.apply(
                ++index,
                List.of(),
                List.of(EventFields.amendmentOf(election).setWritesPausedMs(7).build()));
        Event later = apply(EventKind.REPLICA_UP);

        Event amended =
                election.toBuilder().setWritesPausedMs(7).setAmendedIndex(3).build();
        assertEquals(new EventHistory.Changes(List.of(amended, later), 4), history.changedAfter(cursor));
    }

    @Test
    void theReplayOfTheRaftLogDoesNotRepeatRestoredEvents() {
        List<Event> events = List.of(apply(EventKind.MASTER_CHANGED), apply(EventKind.MESSAGES_LOST));
        history.restore(history.save().orElseThrow());
        index = 0;
        apply(EventKind.MASTER_CHANGED);
        apply(EventKind.MESSAGES_LOST);
        assertEquals(events, history.all());
    }

    @Test
    void anAuthorIsSplitIntoUserAndHost() {
        Map.of(
                        "alice (secret) 10.0.0.7:46630", "alice|10.0.0.7",
                        "Ann (ops) (certificate) [::1]:5", "Ann (ops)|[::1]",
                        "host/10.0.0.7:46630", "|10.0.0.7",
                        "10.0.0.7", "|10.0.0.7")
                .forEach((by, parts) -> {
                    Event.Builder event =
                            EventFields.withAuthorsParts(Event.newBuilder().setAskedBy(by));
                    assertEquals(parts, event.getUser() + "|" + event.getSourceHost());
                });
    }
}
