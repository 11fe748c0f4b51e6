package io.mqcontroller.controller.history;

import io.mqcontroller.proto.controller.Event;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Lets tests of other packages amend an event, as an entry of the Raft log does. */
@NullMarked
public final class HistoryAmendments {
    private HistoryAmendments() {}

    public static void apply(EventHistory history, long index, Event amendment) {
        history.apply(index, List.of(), List.of(amendment));
    }
}
