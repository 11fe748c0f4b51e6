package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Prints events as they happen, each once. Asks each controller from where its last answer ended, because one that was silent for a
 * while may be the only one that knows what happened there, and one that was restarted tells its whole history anew.
 */
public final class EventFollower {
    /** All that a controller remembers. */
    private static final int MOST = 2_000;

    /** More than all controllers of a cluster can tell again. */
    private static final int REMEMBERED = 20_000;

    private final Session session;
    private final Controllers controllers;
    private final String group;
    private final Set<String> told = new LinkedHashSet<>();
    private final Map<Endpoint, Long> lastIndex = new HashMap<>();
    private long beganAtIndex;
    private long beganInTerm;
    private boolean silent;

    /** @param group only of this one; empty: of all */
    public EventFollower(Session session, Controllers controllers, String group) {
        this.session = session;
        this.controllers = controllers;
        this.group = group;
    }

    /** Takes the events so far for known, and returns them, the oldest first. */
    public List<Event> begin() throws CallException {
        List<Event> before = news();
        for (Event event : before) {
            beganAtIndex = Math.max(beganAtIndex, event.getIndex());
            beganInTerm = Math.max(beganInTerm, event.getTerm());
        }
        return before;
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
            news().stream().filter(event -> !isOld(event)).forEach(this::print);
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

    /** A controller that starts hears who leads, which may have been so for long. */
    private boolean isOld(Event event) {
        return event.getKind() == EventKind.LEADER_CHANGED && event.getTerm() <= beganInTerm;
    }

    private List<Event> news() throws CallException {
        Map<Endpoint, List<Event>> answers = Events.askEach(
                controllers,
                endpoint -> Events.of(group, MOST).toBuilder()
                        // With those of the last entry: others may have come to it since.
                        .setAfterIndex(Math.max(0, lastIndex.getOrDefault(endpoint, beganAtIndex) - 1))
                        .build());
        List<Event> all = new ArrayList<>();
        answers.forEach((endpoint, events) -> {
            all.addAll(events);
            events.forEach(event -> lastIndex.merge(endpoint, event.getIndex(), Math::max));
        });
        List<Event> fresh = Events.merge(all).stream()
                .filter(event -> told.add(Events.identityOf(event)))
                .toList();
        while (told.size() > REMEMBERED) {
            told.remove(told.iterator().next());
        }
        return fresh;
    }
}
