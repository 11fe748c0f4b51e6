package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.ExitCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Fetches events. All controllers have the same history, but one may lag, so the most advanced reply counts. */
public final class Events {
    /** Controllers return no more events at once. */
    public static final int MAX_LIMIT = 500;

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

    /**
     * The events, the oldest first. This needs no leader.
     *
     * @throws CallException if no controller answers
     */
    public static List<Event> ask(Controllers controllers, EventsRequest request) throws CallException {
        List<Answer> answers = controllers.askEachSoon(
                controllers.discover(),
                () -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder().setEvents(request)));
        return answers.stream()
                .filter(Controllers::isOk)
                .map(answer -> answer.frame().getOperator().getEvents())
                .max(Comparator.comparingLong(EventsReply::getIndex).thenComparingInt(EventsReply::getSerializedSize))
                .orElseThrow(() -> unavailable(answers))
                .getEventsList();
    }

    private static CallException unavailable(List<Answer> answers) {
        Optional<Answer> rejection = answers.stream().filter(Answer::isRejected).findFirst();
        String why = rejection
                .or(() -> answers.stream().filter(Answer::isThere).findFirst())
                .map(answer -> " (" + answer.endpoint() + ": "
                        + (answer.isThere() ? answer.frame().getStatus().getMessage() : answer.failure()) + ")")
                .orElse("; check the controllers with \"mqctl status\"");
        return new CallException(
                ExitCode.UNAVAILABLE, "no controller returned its events" + why, rejection.isPresent());
    }
}
