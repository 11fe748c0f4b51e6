package io.mqcontroller.agent.metadata.offsets;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Gives an {@link OffsetFollower} the consumer offsets of this broker, and its progress with delayed messages. */
@NullMarked
public record SlaveOffsets(OffsetTable table, ProgressTables progress)
        implements OffsetFollower.Store<ProgressTables.Reading> {
    @Override
    public Map<String, ? extends Map<Integer, Long>> offsets() {
        return table.read();
    }

    @Override
    public boolean isAheadOf(Map<String, Map<Integer, Long>> theirs) {
        return table.isAheadOf(theirs);
    }

    @Override
    public void apply(Map<String, Map<Integer, Long>> changed) {
        table.apply(changed);
    }

    @Override
    public void retain(Set<String> pairs) {
        table.retain(pairs);
    }

    @Override
    public void dropPendingResets() {
        table.resets().retain(pair -> false);
    }

    @Override
    public void persist() {
        table.persist();
    }

    @Override
    public void takeProgress(ProgressTables.Reading theirs) {
        progress.take(theirs);
    }

    @Override
    public void lookAhead(Optional<ProgressTables.Reading> ahead) {
        progress.lookAhead(ahead);
    }
}
