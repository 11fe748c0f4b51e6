package io.mqcontroller.agent.metadata.tables;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Stores the stamps and deletions of a table, and the changes that the table's own file lacks. For one thread. */
@NullMarked
public interface Journal {
    /**
     * Describes the state of one key.
     *
     * @param entry has its value only if {@code redo} is set
     * @param hash of the value in this broker's table
     * @param redo whether a start must apply the entry to the table
     */
    record Line(TableEntry entry, long hash, boolean redo) {}

    /** Returns the last line of each key. */
    Map<String, Line> read() throws IOException;

    /** @param keys how many a rewrite would keep */
    boolean needsRewrite(int keys);

    /** Durable on return. */
    void append(List<Line> changed) throws IOException;

    /** Durable on return. */
    void rewrite(List<Line> all) throws IOException;
}
