package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.report.TerminalSize;
import java.util.regex.Pattern;

/** Text that fits a terminal: of what is added, the lines behind the last row are left out. */
final class Screen {
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9]*m");

    private final StringBuilder text = new StringBuilder();
    private final int columns;
    private int left;

    /** @param size of the terminal; the last row is kept free, or the first would scroll off */
    Screen(TerminalSize size) {
        columns = size.columns();
        left = size.rows() - 1;
    }

    /** Adds a part, with an empty line before it. */
    void add(String part) {
        if (part.isEmpty()) {
            return;
        }
        if (text.length() > 0) {
            addLine("");
        }
        part.lines().forEach(this::addLine);
    }

    private void addLine(String line) {
        // The terminal wraps a line that is too long, which takes further rows.
        left -= 1 + Math.max(0, COLOUR.matcher(line).replaceAll("").length() - 1) / columns;
        if (left >= 0) {
            text.append(line).append('\n');
        }
    }

    /** Rows for another part. */
    int left() {
        return Math.max(0, left - 1);
    }

    String text() {
        return text.toString();
    }
}
