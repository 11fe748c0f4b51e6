package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.HistoryEvent;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.server.messages.EventAnswers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
    @TempDir
    Path store;

    private static Event.Builder event(EventKind kind, long index) {
        return Event.newBuilder()
                .setKind(kind)
                .setIndex(index)
                .setTerm(1)
                .setAtWallMs(7)
                .setCauseCode("OPERATOR")
                .setCause("operator");
    }

    /** Runs a controller's history from its start to its stop. */
    private List<Event> run(long storeNumber, List<Event> added) {
        EventHistory history = new EventHistory(10, () -> 7);
        HistoryFile file = HistoryFile.open(store, () -> storeNumber, history);
        added.forEach(event -> history.add(EventAnswers.read(event).event()));
        file.close(60_000);
        return history.all().stream().map(EventAnswers::of).toList();
    }

    @Test
    void eventsSurviveARestartAndTheReplayDoesNotRepeatThem() {
        Event leader = event(EventKind.LEADER_CHANGED, 1).setLeader("n0").build();
        Event members =
                event(EventKind.MEMBERS_CHANGED, 2).setWhat("n3 became a voter").build();
        Event election = event(EventKind.MASTER_CHANGED, 3)
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("g"))
                .setMasterBefore(1)
                .setMaster(2)
                .addSyncStateSet(2)
                .setDecidedHere(true)
                .addInputs("1: dead")
                .setDurationMs(1)
                .setDetectionMs(2)
                .setWritesPausedMs(3)
                .build();
        Event config = event(EventKind.CONFIG_CHANGED, 3)
                .setController("n0")
                .setAskedBy("ann")
                .setKey("k")
                .setValue("v")
                .build();
        Event later = event(EventKind.REPLICAS_REMOVED, 4)
                .setCauseCode("REPLICAS_REMOVED")
                .setCause("operator removed {1}")
                .build();
        run(1, List.of(leader, members, election, config));
        assertEquals(
                List.of(leader, members, election, config, later), run(1, List.of(members, election, leader, later)));
    }

    @Test
    void frequentSetChangesDoNotDisplaceAnElection() {
        List<Event> events =
                new ArrayList<>(List.of(event(EventKind.MASTER_CHANGED, 1).build()));
        for (int index = 2; index < 50; index++) {
            events.add(event(EventKind.SYNC_STATE_SET_CHANGED, index).build());
        }
        run(1, events);
        List<Event> kept = run(1, List.of());
        assertEquals(10, kept.size());
        assertEquals(events.get(0), kept.get(0));
        assertEquals(49, kept.get(9).getIndex());
    }

    @Test
    void onlyAFloodOfSetChangesPostponesASaveAndNotForLong() {
        EventHistory history = new EventHistory(10, () -> 7);
        EventHistory.Revision saved = history.revision();
        HistoryEvent setChange = EventAnswers.read(
                        event(EventKind.SYNC_STATE_SET_CHANGED, 1).build())
                .event();
        history.add(setChange);
        assertFalse(HistoryFile.mayPostpone(saved, history.revision(), 0));

        Collections.nCopies(1_000, setChange).forEach(history::add);
        assertTrue(HistoryFile.mayPostpone(saved, history.revision(), 0));
        assertFalse(HistoryFile.mayPostpone(saved, history.revision(), 9));

        history.add(
                EventAnswers.read(event(EventKind.MASTER_CHANGED, 2).build()).event());
        assertFalse(HistoryFile.mayPostpone(saved, history.revision(), 0));
    }

    @Test
    void aForeignOrCorruptFileIsIgnored() throws IOException {
        run(1, List.of(event(EventKind.MASTER_CHANGED, 9).build()));
        List<Event> fresh = List.of(event(EventKind.MASTER_CHANGED, 1).build());
        assertEquals(fresh, run(2, fresh));
        Files.writeString(store.resolve("history"), "nonsense");
        assertEquals(List.of(), run(2, List.of()));
    }
}
