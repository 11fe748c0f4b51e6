package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Merges the histories of all controllers: each has seen the same events, with details that others lack. */
public final class Events {
    /** Controllers return no more events at once. */
    public static final int MAX_LIMIT = 500;

    private static final Comparator<Event> ORDER = Comparator.comparingLong(Event::getIndex)
            .thenComparingInt(Event::getOrdinal)
            .thenComparingLong(Event::getTerm);

    private Events() {}

    /** @param group a name, or cluster and name with a slash between; empty: everything */
    public static EventsRequest of(String group, int limit) {
        int slash = group.indexOf('/');
        return EventsRequest.newBuilder()
                .setCluster(group.substring(0, Math.max(slash, 0)))
                .setBrokerName(group.substring(slash + 1))
                .setLimit(limit)
                .build();
    }

    /** Events of all controllers that answer, the oldest first. */
    public static List<Event> ask(Controllers controllers, EventsRequest request) throws CallException {
        List<Event> merged = merge(askEach(controllers, endpoint -> request).values().stream()
                .flatMap(List::stream)
                .toList());
        int limit = request.getLimit();
        return limit > 0 && merged.size() > limit ? merged.subList(merged.size() - limit, merged.size()) : merged;
    }

    /**
     * What each controller tells that answers.
     *
     * @throws CallException if none does
     */
    static Map<Endpoint, List<Event>> askEach(Controllers controllers, Function<Endpoint, EventsRequest> request)
            throws CallException {
        Map<Endpoint, List<Event>> told = new HashMap<>();
        String refusal = "";
        boolean rejected = false;
        for (Answer answer : controllers.askEach(
                controllers.discover(),
                endpoint -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder().setEvents(request.apply(endpoint))))) {
            if (Controllers.isOk(answer)) {
                told.put(
                        answer.endpoint(),
                        answer.frame().getOperator().getEvents().getEventsList());
            } else if (answer.isRejected()) {
                rejected = true;
                refusal = " (" + answer.endpoint() + ": "
                        + (answer.isThere() ? answer.frame().getStatus().getMessage() : answer.failure()) + ")";
            } else if (answer.isThere() && !rejected) {
                refusal = " (" + answer.endpoint() + ": "
                        + answer.frame().getStatus().getMessage() + ")";
            }
        }
        if (told.isEmpty()) {
            throw new CallException(
                    ExitCode.UNAVAILABLE,
                    "no controller returned its events"
                            + (refusal.isEmpty() ? "; check the controllers with \"mqctl status\"" : refusal),
                    rejected);
        }
        return told;
    }

    /** What several tell of the same event is told once, by the one that knows most of it. */
    public static List<Event> merge(List<Event> told) {
        Map<String, Event> byIdentity = new HashMap<>();
        for (Event event : told) {
            byIdentity.merge(identityOf(event), event, Events::better);
        }
        return byIdentity.values().stream().sorted(ORDER).toList();
    }

    /** The same for all who tell of an event, and for no other one. */
    public static String identityOf(Event event) {
        if (!event.getController().isEmpty()) {
            return event.getController() + " " + event.getOrdinal() + " " + event.getAtWallMs();
        }
        return switch (event.getKind()) {
            case LEADER_CHANGED -> "leader " + event.getTerm() + " " + event.getLeader();
            // Ids of controllers that were removed are never used again, so the same never happens twice.
            case MEMBERS_CHANGED -> "members " + event.getWhat();
            default -> event.getIndex() + " " + event.getOrdinal();
        };
    }

    /** Who decided it knows why; else who saw it first, if it knows when that was. */
    private static Event better(Event one, Event other) {
        if (one.getDecidedHere() != other.getDecidedHere()) {
            return one.getDecidedHere() ? one : other;
        } else if (one.getAtWallMs() == 0 || other.getAtWallMs() == 0) {
            return one.getAtWallMs() == 0 ? other : one;
        }
        return one.getAtWallMs() <= other.getAtWallMs() ? one : other;
    }
}
