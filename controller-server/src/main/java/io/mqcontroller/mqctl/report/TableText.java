package io.mqcontroller.mqctl.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;

/** Writes a table for people. Where it is wider than the terminal, texts of the widest columns go on in the next line. */
final class TableText {
    private static final String GAP = "  ";

    /** Narrower columns would make the text hard to read: then the table is too wide after all. */
    private static final int NARROWEST = 18;

    private final Table table;
    private final BiFunction<Cell, String, String> paint;
    private final List<Integer> columns;
    private final int[] widths;

    /** @param paint gives a text the colour of its cell */
    TableText(Table table, int width, BiFunction<Cell, String, String> paint) {
        this.table = table;
        this.paint = paint;
        columns = table.shownColumns();
        widths = new int[table.heads().size()];
        for (int i : columns) {
            widths[i] = table.shownHeads().get(i).length();
            for (List<Cell> row : table.rows()) {
                widths[i] = Math.max(widths[i], row.get(i).shown().length());
            }
        }
        for (Integer optional : table.droppableColumns()) {
            if (Arrays.stream(widths).sum() + GAP.length() * (columns.size() - 1) > width) {
                columns.remove(/* element */ optional);
                widths[optional] = 0;
            }
        }
        narrow(width - GAP.length() * (columns.size() - 1));
    }

    private void narrow(int width) {
        int total = Arrays.stream(widths).sum();
        while (total > width) {
            int widest = 0;
            for (int i = 1; i < widths.length; i++) {
                widest = widths[i] > widths[widest] ? i : widest;
            }
            if (widths[widest] <= NARROWEST) {
                return;
            }
            widths[widest]--;
            total--;
        }
    }

    void appendTo(StringBuilder text) {
        append(
                text,
                table.shownHeads().stream()
                        .map(head -> Cell.of(head, Cell.Tone.STRONG))
                        .toList());
        table.rows().forEach(row -> append(text, row));
    }

    private void append(StringBuilder text, List<Cell> row) {
        List<List<String>> parts = new ArrayList<>();
        int lines = 1;
        for (int i = 0; i < widths.length; i++) {
            parts.add(columns.contains(i) ? wrapped(row.get(i).shown(), widths[i]) : List.of());
            lines = Math.max(lines, parts.get(i).size());
        }
        for (int line = 0; line < lines; line++) {
            int end = text.length();
            int column = 0;
            for (int i : columns) {
                String part = line < parts.get(i).size() ? parts.get(i).get(line) : "";
                if (!part.isEmpty()) {
                    text.append(" ".repeat(column)).append(paint.apply(row.get(i), part));
                    column = 0;
                }
                column += widths[i] + GAP.length() - part.length();
            }
            if (text.length() > end || lines == 1) {
                text.append('\n');
            }
        }
    }

    /** The text in lines of at most this width, broken between words where that is possible. */
    static List<String> wrapped(String text, int width) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > width) {
            int space = rest.lastIndexOf(' ', width);
            int end = space <= 0 || rest.substring(0, space).isBlank() ? width : space;
            lines.add(rest.substring(0, end).stripTrailing());
            rest = rest.substring(end).stripLeading();
        }
        lines.add(rest);
        return lines;
    }
}
