package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Prints events as they happen, each once, whichever controller answers. */
public final class EventFollower {
    /** All that a controller remembers. */
    private static final int MOST = 2_000;

    private final Session session;
    private final Controllers controllers;
    private final String group;

    /** The newest Raft entry with a known event, and the ordinals of its known events. */
    private long lastIndex;

    private final Set<Integer> known = new HashSet<>();
    private boolean silent;

    /** @param group only of this one; empty: of all */
    public EventFollower(Session session, Controllers controllers, String group) {
        this.session = session;
        this.controllers = controllers;
        this.group = group;
    }

    /** Takes the events so far for known, and returns them, the oldest first. */
    public List<Event> begin() throws CallException {
        return news();
    }

    /** Prints these events, and until Ctrl-C all later ones. */
    void follow(List<Event> first) throws CallException {
        first.forEach(this::print);
        while (!session.isOutputGone() && session.pause(1_000)) {
            tell();
        }
    }

    /**
     * Prints what is new. Goes on when nobody answers for a while: who follows what happens wants to know of its end, too.
     *
     * @throws CallException if the controllers reject this client, as after the removal of its user
     */
    public void tell() throws CallException {
        try {
            news().forEach(this::print);
            silent = false;
        } catch (CallException nobody) {
            if (nobody.isRejection()) {
                throw nobody;
            }
            if (!silent) {
                session.err().println("mqctl: " + nobody.getMessage());
            }
            silent = true;
        }
    }

    private void print(Event event) {
        session.print(EventReports.line(event, ZoneId.systemDefault()));
    }

    private List<Event> news() throws CallException {
        // With the last entry again: a controller of 0.7.0 adds an operator's request to it later.
        EventsRequest request = Events.of(group, MOST).toBuilder()
                .setAfterIndex(Math.max(0, lastIndex - 1))
                .build();
        List<Event> fresh = new ArrayList<>();
        for (Event event : Events.ask(controllers, request)) {
            if (event.getIndex() > lastIndex) {
                lastIndex = event.getIndex();
                known.clear();
            }
            if (event.getIndex() == lastIndex && known.add(event.getOrdinal())) {
                fresh.add(event);
            }
        }
        return fresh;
    }
}
