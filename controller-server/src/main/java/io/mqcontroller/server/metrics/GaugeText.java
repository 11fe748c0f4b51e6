package io.mqcontroller.server.metrics;

import org.jspecify.annotations.NullMarked;

/**
 * Writes the series of one gauge, in the syntax that Prometheus' text format and OpenMetrics share. The metrics library takes about 7 µs
 * for a series, which is too slow for the thousands that groups have.
 */
@NullMarked
final class GaugeText {
    private final String name;
    private final String help;
    private final StringBuilder lines = new StringBuilder();

    GaugeText(String name, String help) {
        this.name = name;
        this.help = help;
    }

    /** Adds a series. Its labels are names and values in turns, and are written in the order of their names, like the library's. */
    void add(double value, String... labels) {
        lines.append(name);
        String written = "";
        for (int left = labels.length / 2; left > 0; left--) {
            int next = nextAfter(written, labels);
            lines.append(written.isEmpty() ? '{' : ',').append(labels[next]).append("=\"");
            lines.append(escaped(labels[next + 1])).append(left == 1 ? "\"}" : "\"");
            written = labels[next];
        }
        lines.append(' ').append(value).append('\n');
    }

    private static int nextAfter(String written, String[] labels) {
        int next = -1;
        for (int i = 0; i < labels.length; i += 2) {
            if (labels[i].compareTo(written) > 0 && (next < 0 || labels[i].compareTo(labels[next]) < 0)) {
                next = i;
            }
        }
        return next;
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    /** A gauge without series is left out. */
    void appendTo(StringBuilder page) {
        if (!lines.isEmpty()) {
            page.append("# HELP ").append(name).append(' ').append(help).append('\n');
            page.append("# TYPE ").append(name).append(" gauge\n").append(lines);
        }
    }
}
