package io.mqcontroller.it.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Parses the output of a running process, each line only once however often a test polls it. */
@NullMarked
public final class ParsedOutput<T> {
    private final Supplier<List<String>> output;
    private final Function<List<String>, List<T>> parser;
    private final List<T> values = new ArrayList<>();
    private int parsedLines;

    /** @param output all lines so far */
    public ParsedOutput(Supplier<List<String>> output, Function<List<String>, List<T>> parser) {
        this.output = output;
        this.parser = parser;
    }

    /** Returns the values of all lines so far. */
    public synchronized List<T> get() {
        List<String> lines = output.get();
        values.addAll(parser.apply(lines.subList(parsedLines, lines.size())));
        parsedLines = lines.size();
        return List.copyOf(values);
    }
}
