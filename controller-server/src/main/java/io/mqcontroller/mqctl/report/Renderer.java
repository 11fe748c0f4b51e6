package io.mqcontroller.mqctl.report;

import io.mqcontroller.wire.json.Fields;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Prints reports in the chosen format. */
public final class Renderer {
    private final Format format;
    private final boolean coloured;
    private final int width;
    private final boolean heads;

    /** For an output that has no width, like a file. */
    public Renderer(Format format, boolean coloured) {
        this(format, coloured, Integer.MAX_VALUE, false);
    }

    /**
     * @param width of the lines for people, in characters
     * @param heads whether plain tables begin with the names of their columns
     */
    public Renderer(Format format, boolean coloured, int width, boolean heads) {
        this.heads = heads;
        this.format = format;
        this.coloured = coloured;
        this.width = width;
    }

    /** Ends with a line break, unless there is nothing to say. */
    public String render(Report report) {
        StringWriter text = new StringWriter();
        write(report, text);
        return text.toString();
    }

    /** Writes the same text without holding its JSON or YAML in memory, and flushes it. */
    public void write(Report report, Writer out) {
        try {
            switch (format) {
                case json -> {
                    writeFields(report, Json.FACTORY.createGenerator(new Json(), out));
                    out.write('\n');
                }
                case yaml -> writeFields(report, YamlOutput.generator(out));
                case table -> out.write(forPeople(report));
                case plain -> out.write(plain(report));
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeFields(Report report, JsonGenerator generator) {
        try (generator) {
            Fields.write(generator, report.fields());
        }
    }

    /** Indents JSON. A report that fails halfway must not look complete, so closing a generator does not end its objects. */
    private static final class Json extends ObjectWriteContext.Base {
        static final JsonFactory FACTORY = JsonFactory.builderWithJackson2Defaults()
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.AUTO_CLOSE_CONTENT)
                .build();

        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter().withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
        }
    }

    /** Rows; of what has no table its lines, so that there is something to read. */
    private String plain(Report report) {
        StringBuilder text = new StringBuilder();
        boolean tables = report.sections().stream().anyMatch(Table.class::isInstance);
        for (Object section : report.sections()) {
            if (section instanceof Table table) {
                if (heads) {
                    appendRow(text, table, table.heads().stream().map(Cell::of).toList());
                }
                table.rows().forEach(row -> appendRow(text, table, row));
            } else if (!tables) {
                text.append(((Cell) section).plain()).append('\n');
            }
        }
        return text.toString();
    }

    private static void appendRow(StringBuilder text, Table table, List<Cell> row) {
        text.append(table.plainColumns().stream()
                        .map(i -> row.get(i).plain().replaceAll("[\t\n]", " "))
                        .collect(Collectors.joining("\t")))
                .append('\n');
    }

    private String forPeople(Report report) {
        StringBuilder text = new StringBuilder();
        boolean lines = report.sections().stream().anyMatch(Cell.class::isInstance);
        Object before = null;
        for (Object section : report.sections()) {
            if (lines && section instanceof Table table && table.rows().isEmpty()) {
                // The lines say it; heads without rows would leave people in doubt.
                continue;
            }
            if (before instanceof Table || before != null && section instanceof Table) {
                text.append('\n');
            }
            if (section instanceof Table table) {
                new TableText(table, width, this::paint).appendTo(text);
            } else {
                Cell line = (Cell) section;
                appendLine(text, line);
            }
            before = section;
        }
        return text.toString();
    }

    private void appendLine(StringBuilder text, Cell line) {
        String shown = line.shown();
        String indent = " ".repeat(shown.length() - shown.stripLeading().length());
        String before = "";
        for (String part : TableText.wrapped(shown.stripLeading(), Math.max(1, width - indent.length()))) {
            text.append(before).append(paint(line, indent + part));
            before = "\n";
        }
        text.append('\n');
    }

    private String paint(Cell cell, String shown) {
        return coloured ? cell.tone().paint(shown) : shown;
    }
}
