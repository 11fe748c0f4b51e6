package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.controller.history.EventCause;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.json.EventJson;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders events of the history as text and fields. */
public final class EventReports {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

    private static final DateTimeFormatter ZONED = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS xxx");
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm:ss xxx");
    private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("MM-dd HH:mm xxx");

    private EventReports() {}

    /**
     * Events with all their columns and fields, which scripts depend on.
     *
     * @param inputs also what elections were decided on
     * @param zone in which times are shown to people
     */
    public static Report list(List<Event> events, boolean inputs, ZoneId zone) {
        Table table = new Table("TIME", "INDEX", "EVENT", "GROUP", "CHANGE", "CAUSE", "TOOK");
        List<Object> fields = new ArrayList<>();
        for (Event event : events) {
            table.row(
                    timeOf(event, TIME, zone),
                    event.getIndex(),
                    kindOf(event),
                    event.hasGroup() ? Groups.name(event.getGroup()) : "-",
                    changeOf(event),
                    event.getUnclean() ? event.getCause() + ", UNCLEAN" : causeOf(event),
                    event.hasDurationMs() ? Cell.duration(event.getDurationMs()) : "-");
            if (inputs) {
                event.getInputsList().forEach(input -> table.row("", "", "", "", "  " + input, "", ""));
            }
            fields.add(EventJson.fields(event));
        }
        return reportOf(events, table).field("events", fields);
    }

    /** Events for people. Only the last column has long texts, so that one long event does not widen every line. */
    public static Report compact(List<Event> events, boolean inputs, ZoneId zone) {
        Table table = new Table("TIME", "GROUP", "EVENT");
        for (Event event : events) {
            EventSentence sentence = new EventSentence(event);
            table.row(
                    timeOf(event, ZONED, zone),
                    event.hasGroup() ? Groups.name(event.getGroup()) : Table.NOTHING,
                    Cell.of(sentence.text(), toneOf(event)));
            if (!timing(event).isEmpty()) {
                table.row("", "", "  " + timing(event));
            }
            if (inputs) {
                sentence.inputs().forEach(input -> table.row("", "", "  " + input));
            }
        }
        return reportOf(events, table);
    }

    private static Report reportOf(List<Event> events, Table table) {
        Report report = new Report("Events").table(table);
        return events.isEmpty() ? report.line("No events are recorded.") : report;
    }

    /** Events in two columns, which fit any terminal. Those of earlier days show their date. */
    public static Report brief(List<Event> events, ZonedDateTime now) {
        Table table = new Table("TIME", "EVENT");
        for (Event event : events) {
            ZonedDateTime at = Instant.ofEpochMilli(event.getAtWallMs()).atZone(now.getZone());
            String time = (at.toLocalDate().equals(now.toLocalDate()) ? TODAY : EARLIER).format(at);
            table.row(event.getAtWallMs() == 0 ? Table.NOTHING : time, sentence(event));
        }
        return reportOf(events, table);
    }

    /** One event as a line. */
    public static Report line(Event event, ZoneId zone) {
        Cell sentence = sentence(event);
        return new Report("Event")
                .field("event", EventJson.fields(event))
                .line(new Cell(
                        timeOf(event, ZONED, zone).shown() + "  " + sentence.shown(),
                        timeOf(event, TIME, zone).shown() + "  " + sentence.plain(),
                        Tone.NONE));
    }

    private static Cell sentence(Event event) {
        String group = event.hasGroup() ? Groups.name(event.getGroup()) + ": " : "";
        String timing = timing(event).isEmpty() ? "" : "; " + timing(event);
        return new Cell(
                group + new EventSentence(event).text() + timing,
                kindOf(event) + "  " + group + changeOf(event) + " (" + causeOf(event)
                        + (event.getUnclean() ? ", UNCLEAN" : "") + (isTimed(event) ? timing : took(event)) + ")",
                toneOf(event));
    }

    private static String took(Event event) {
        return event.hasDurationMs() ? ", took " + event.getDurationMs() + " ms" : "";
    }

    private static Tone toneOf(Event event) {
        boolean loses = event.getUnclean()
                || event.getLoss().getBytes() > 0
                || event.getKind() == EventKind.MESSAGES_LOST
                || event.getKind() == EventKind.MESSAGES_DELETED;
        return loses ? Tone.BAD : Tone.NONE;
    }

    private static boolean isTimed(Event event) {
        return event.hasDetectionMs() || event.hasWritesPausedMs() || event.getFailedSends() > 0;
    }

    private static String timing(Event event) {
        List<String> parts = new ArrayList<>();
        if (event.hasDetectionMs()) {
            parts.add("detection " + Units.duration(event.getDetectionMs()));
        }
        if (event.hasDurationMs()) {
            parts.add("election " + Units.duration(event.getDurationMs()));
        }
        if (event.hasWritesPausedMs()) {
            parts.add("writes paused " + Units.duration(event.getWritesPausedMs()));
        }
        if (event.getFailedSends() > 0) {
            parts.add("brokers saw " + Plural.count(event.getFailedSends(), "send") + " fail");
        }
        return String.join(", ", parts);
    }

    private static String causeOf(Event event) {
        // The released causes stay as they are, because scripts compare this column.
        if (EventCause.OBSERVED.name().equals(event.getCauseCode()) && event.hasObserved()) {
            return event.getObserved().getText();
        }
        return event.getAskedBy().isEmpty() ? event.getCause() : event.getCause() + " at " + event.getAskedBy();
    }

    private static Cell timeOf(Event event, DateTimeFormatter format, ZoneId zone) {
        if (event.getAtWallMs() == 0) {
            return Cell.of("before the start");
        }
        Instant at = Instant.ofEpochMilli(event.getAtWallMs());
        return new Cell(format.format(at.atZone(zone)), at.toString(), Tone.NONE);
    }

    private static String kindOf(Event event) {
        return event.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String changeOf(Event event) {
        return switch (event.getKind()) {
            case LEADER_CHANGED -> event.getLeader() + " leads, term " + event.getTerm();
            case MASTER_CHANGED ->
                master(event.getMasterBefore()) + " -> " + master(event.getMaster()) + ", epoch "
                        + event.getMasterEpoch() + ", set " + set(event.getSyncStateSetBeforeList()) + " -> "
                        + set(event.getSyncStateSetList());
            case SYNC_STATE_SET_CHANGED ->
                set(event.getSyncStateSetBeforeList()) + " -> " + set(event.getSyncStateSetList()) + ", epoch "
                        + event.getSyncStateSetEpoch();
            case REPLICA_DRAINED, REPLICA_UNDRAINED ->
                event.getBrokerId() == 0 ? event.getWhat() : "replica " + event.getBrokerId();
            case MEMBERS_CHANGED,
                    MESSAGES_LOST,
                    LOSS_RESOLVED,
                    TAIL_TRUNCATED,
                    ELECTIONS_PAUSED,
                    ELECTIONS_RESUMED,
                    PHASE_CHANGED,
                    BROKER_SETTING_CHANGED,
                    REPLICA_DOWN,
                    REPLICA_UP,
                    REPLICA_UNFIT,
                    REPLICA_FIT,
                    CONTROLLER_DOWN,
                    CONTROLLER_UP,
                    MESSAGES_DELETED,
                    UNRECOGNIZED -> event.getWhat();
            case CONFIG_CHANGED ->
                event.getController() + ": " + event.getKey() + " " + event.getValueBefore() + " -> "
                        + event.getValue();
            case CONTROLLER_DRAINED, CONTROLLER_UNDRAINED -> event.getController();
            case OPERATOR_ASKED -> event.getController() + ": " + event.getWhat();
            default -> "master " + master(event.getMaster()) + ", set " + set(event.getSyncStateSetList());
        };
    }

    private static String master(long id) {
        return id == 0 ? "none" : Long.toString(id);
    }

    private static String set(List<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]"));
    }
}
