package io.mqcontroller.mqctl.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table with headings and rows. */
public final class Table {
    /** Stands where there is nothing to say. */
    public static final String NOTHING = "-";

    private final List<String> heads;
    private final List<List<Cell>> rows = new ArrayList<>();
    private final Set<String> shownIfUsed = new HashSet<>();
    private final Set<String> forPeople = new HashSet<>();
    private final Map<String, String> labels = new HashMap<>();
    private List<String> droppable = List.of();

    public Table(String... heads) {
        this.heads = List.of(heads);
    }

    /** @param values cells, or anything else, which is written as it is */
    public Table row(Object... values) {
        if (values.length != heads.size()) {
            throw new IllegalArgumentException(values.length + " values for " + heads);
        }
        rows.add(Stream.of(values).map(Cell::of).toList());
        return this;
    }

    /** People see this column only if some row has something in it; scripts always do, at the same place. */
    public Table showIfUsed(String head) {
        shownIfUsed.add(head);
        return this;
    }

    /** Scripts don't see this column, because their fields keep their places; people do if some row has something in it. */
    public Table showToPeopleIfUsed(String head) {
        forPeople.add(head);
        return showIfUsed(head);
    }

    /** People see another heading than the one that scripts depend on. */
    public Table label(String head, String label) {
        labels.put(head, label);
        return this;
    }

    List<String> shownHeads() {
        return heads.stream().map(head -> labels.getOrDefault(head, head)).toList();
    }

    /** Names the columns that people can do without, in the order in which a narrow terminal drops them. */
    public Table dropIfNarrow(String... optional) {
        droppable = List.of(optional);
        return this;
    }

    List<Integer> droppableColumns() {
        return droppable.stream().map(heads::indexOf).toList();
    }

    /** Which columns scripts see. */
    List<Integer> plainColumns() {
        return IntStream.range(0, heads.size())
                .filter(i -> !forPeople.contains(heads.get(i)))
                .boxed()
                .toList();
    }

    /** Which columns people see. */
    List<Integer> shownColumns() {
        List<Integer> shown = new ArrayList<>();
        for (int i = 0; i < heads.size(); i++) {
            int column = i;
            if (!shownIfUsed.contains(heads.get(i))
                    || rows.stream().anyMatch(row -> !row.get(column).shown().equals(NOTHING))) {
                shown.add(i);
            }
        }
        return shown;
    }

    List<String> heads() {
        return heads;
    }

    List<List<Cell>> rows() {
        return rows;
    }
}
