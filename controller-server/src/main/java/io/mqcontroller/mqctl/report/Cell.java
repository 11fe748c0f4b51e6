package io.mqcontroller.mqctl.report;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A cell of a table.
 *
 * @param shown to people
 * @param plain for scripts: without units and shortenings
 */
public record Cell(String shown, String plain, Tone tone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    /** The colour of a cell on a terminal. */
    public enum Tone {
        NONE(""),
        STRONG("1"),
        GOOD("32"),
        WARNING("33"),
        BAD("31");

        private final String ansi;

        Tone(String ansi) {
            this.ansi = ansi;
        }

        String paint(String text) {
            return ansi.isEmpty() || text.isEmpty() ? text : "\u001b[" + ansi + "m" + text + "\u001b[0m";
        }
    }

    public Cell {
        Objects.requireNonNull(shown, "shown");
        Objects.requireNonNull(plain, "plain");
        Objects.requireNonNull(tone, "tone");
    }

    public static Cell of(Object value) {
        return value instanceof Cell cell ? cell : new Cell(value.toString(), value.toString(), Tone.NONE);
    }

    public static Cell of(Object value, Tone tone) {
        return new Cell(value.toString(), value.toString(), tone);
    }

    /** Text that a client chose, without the control characters that a terminal would act on. */
    public static Cell text(String text) {
        return of(text.isEmpty() ? Table.NOTHING : CONTROL.matcher(text).replaceAll("?"));
    }

    /** A time in the local zone; plain in UTC. */
    public static Cell time(long wallMs) {
        Instant at = Instant.ofEpochMilli(wallMs);
        return wallMs == 0
                ? of(Table.NOTHING)
                : new Cell(TIME.format(at.atZone(ZoneId.systemDefault())), at.toString(), Tone.NONE);
    }

    /** For instance 12.5 MiB. */
    public static Cell bytes(long bytes) {
        return new Cell(Units.bytes(bytes), Long.toString(bytes), Tone.NONE);
    }

    /** For instance 3.2 s; plain in milliseconds. */
    public static Cell duration(long ms) {
        return new Cell(Units.duration(ms), Long.toString(ms), Tone.NONE);
    }
}
