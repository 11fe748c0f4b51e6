package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl events}. */
@Command(
        name = "events",
        description = {
            "Shows the history of elections, SyncStateSet changes, losses and operator actions, with their cause and"
                    + " duration.",
            "All controllers keep the same events, so this also works without a leader."
        })
public final class EventsCommand extends SessionCommand {
    private static final int DEFAULT_LIMIT = 50;

    @Parameters(paramLabel = "GROUP", arity = "0..1", description = "Show only the events of this group.")
    private String group = "";

    @Option(names = "--limit", paramLabel = "N", description = "Show the newest N events. Default: 50.")
    private Integer limit;

    @Option(names = "--inputs", description = "Also show the state of each replica when an election was decided.")
    private boolean inputs;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show only events since TIME: a duration (10m, 2h), a time of day (01:15) or a date and time"
                    + " (2026-11-21T01:15). Raises the default of --limit to 500.")
    private String since = "";

    @Option(names = "--follow", description = "Keep printing new events until Ctrl-C.")
    private boolean follow;

    @Override
    public Integer call() throws CallException {
        if (limit != null && limit < 1) {
            throw new CallException(ExitCode.USAGE, "--limit must be at least 1");
        }
        long sinceMs = since.isEmpty() ? 0 : PointInTime.parse(since, ZonedDateTime.now(ZoneId.systemDefault()));
        int wanted = limit != null ? limit : since.isEmpty() ? DEFAULT_LIMIT : Events.MAX_LIMIT;
        Controllers controllers = session().controllers();
        if (follow) {
            EventFollower follower = new EventFollower(session(), controllers, group);
            List<Event> before = since(sinceMs, follower.begin());
            follower.follow(before.subList(Math.max(0, before.size() - wanted), before.size()));
            return ExitCode.OK.number();
        }
        List<Event> events = since(sinceMs, Events.ask(controllers, Events.of(group, wanted)));
        ZoneId zone = ZoneId.systemDefault();
        session()
                .print(
                        session().isForPeople()
                                ? EventReports.compact(events, inputs, zone)
                                : EventReports.list(events, inputs, zone));
        return ExitCode.OK.number();
    }

    private static List<Event> since(long wallMs, List<Event> events) {
        return events.stream().filter(event -> event.getAtWallMs() >= wallMs).toList();
    }
}
