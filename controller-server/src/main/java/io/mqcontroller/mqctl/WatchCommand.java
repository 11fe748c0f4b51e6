package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.events.EventFollower;
import io.mqcontroller.mqctl.group.events.EventReports;
import io.mqcontroller.mqctl.group.events.Events;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.node.StatusCommand;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.TerminalSize;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl watch}: shows the state again and again, or prints events as they happen. */
@Command(
        name = "watch",
        description = {
            "Shows problems, controllers and recent events, refreshed every second until Ctrl-C.",
            "With -o json, or when the output is a file or a pipe, prints only new events."
        })
final class WatchCommand extends SessionCommand {
    private static final String CLEAR = "\u001b[H\u001b[2J";
    private static final int SHOWN_EVENTS = 50;
    private static final int SHOWN_GROUPS = 15;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "The refresh interval. Default: 1s.")
    private Duration interval = Duration.ofSeconds(1);

    @Option(names = "--count", paramLabel = "N", description = "Exit after N refreshes. Default: run until Ctrl-C.")
    private int count;

    @Override
    public Integer call() throws CallException {
        Controllers controllers = session().controllers();
        EventFollower events = new EventFollower(session(), controllers, "");
        if (!session().isLive()) {
            // What has been before this is no news.
            events.begin();
        }
        for (int i = 0; count == 0 || i < count; i++) {
            if (session().isLive()) {
                show(controllers);
            } else {
                events.tell();
            }
            if (session().isOutputGone() || !session().pause(interval.toMillis())) {
                break;
            }
        }
        return ExitCode.OK.number();
    }

    /** Fills the screen from the top with what matters most; what does not fit is left out at the end. */
    private void show(Controllers controllers) throws CallException {
        TerminalSize size = session().terminalSize();
        Screen screen = new Screen(size);
        ClusterStatus status = ClusterStatus.ask(controllers);
        screen.add(session().rendered(StatusCommand.report(status), size.columns()));
        status.problems()
                .ifPresent(summary ->
                        screen.add(session().rendered(problems(summary, size.rows() / 3), size.columns())));
        screen.add(session().rendered(events(controllers, screen.left()), size.columns()));
        // Everything is asked before the screen is cleared, so that it does not flicker.
        session().printRaw(CLEAR + screen.text());
        if (!status.isReached() && status.rejected()) {
            throw new CallException(ExitCode.UNAVAILABLE, status.whyUnreached(), true);
        }
    }

    private static Report events(Controllers controllers, int rows) {
        try {
            int limit = Math.max(1, Math.min(SHOWN_EVENTS, rows - 2));
            // The newest first: what does not fit is left out at the end.
            List<Event> events = new ArrayList<>(Events.ask(controllers, Events.of("", limit)));
            Collections.reverse(events);
            return EventReports.brief(events, ZonedDateTime.now(ZoneId.systemDefault()));
        } catch (CallException nobody) {
            return new Report("Events").line(nobody.getMessage(), Tone.BAD);
        }
    }

    private static Report problems(GroupProblems summary, int rows) {
        Report report = new Report("Problems");
        List<GroupProblem> worst = summary.getWorstList();
        int shown = Math.min(worst.size(), Math.clamp(rows, SHOWN_GROUPS / 3, SHOWN_GROUPS));
        worst.subList(0, shown).forEach(problem -> report.line(Problems.line(problem)));
        int all = summary.getCritical() + summary.getWarning() + summary.getInfo();
        return all > shown ? report.line("  and " + (all - shown) + " more: mqctl group list --troubled") : report;
    }
}
