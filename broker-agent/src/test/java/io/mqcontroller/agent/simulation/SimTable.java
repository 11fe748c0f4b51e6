package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.metadata.tables.Journal;
import io.mqcontroller.agent.metadata.tables.Table;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Simulates one table of a broker with its file and its journal, which outlive the process. */
@NullMarked
final class SimTable implements Table<String>, Journal {
    static final String NAME = "topics";

    private final SortedMap<String, String> memory = new TreeMap<>();
    private final SortedMap<String, Line> journal = new TreeMap<>();
    private SortedMap<String, String> file = new TreeMap<>();

    /** A process starts, and loads the file. */
    void load() {
        memory.clear();
        memory.putAll(file);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Map<String, String> entries() {
        return memory;
    }

    @Override
    public String encode(String value) {
        return value;
    }

    @Override
    public void put(String key, String encoded) {
        memory.put(key, encoded);
    }

    @Override
    public void remove(String key) {
        memory.remove(key);
    }

    @Override
    public Storage storage() {
        return Storage.FILE;
    }

    @Override
    public void flush() {
        file = new TreeMap<>(memory);
    }

    @Override
    public Map<String, Line> read() {
        return new TreeMap<>(journal);
    }

    @Override
    public boolean needsRewrite(int keys) {
        return journal.isEmpty();
    }

    @Override
    public void append(List<Line> changed) {
        changed.forEach(line -> journal.put(line.entry().key(), line));
    }

    @Override
    public void rewrite(List<Line> all) {
        journal.clear();
        append(all);
    }
}
