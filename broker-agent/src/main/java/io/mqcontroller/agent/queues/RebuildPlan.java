package io.mqcontroller.agent.queues;

import io.mqcontroller.agent.log.LogRanges;
import java.io.BufferedOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;

/**
 * Writes the file from which {@link QueueRebuild} replaces queues. The entries come from the master and not from a scan of the commit
 * log: the cost follows the size of the queues, and the result equals the master's even where that disagrees with the log.
 *
 * <p>The file holds its format, the position as of which the states are complete, and the number of queues. Each queue follows with its
 * name, its state and its entries. Each entry is preceded by {@code true} and followed by its store time; {@code false} ends the list.
 */
public record RebuildPlan(DefaultMessageStore store, Source master) {
    static final int FORMAT = 1;

    public interface Source {
        /** Returns consecutive entries of the master's queue, from the first unexpired one at or behind this offset. Blocks. */
        List<QueueEntry> entries(QueueId queue, long from) throws Exception;
    }

    /**
     * Says how to build a queue from the commit log.
     *
     * @param from the position of its first message, or an earlier one
     * @param end its end if the log has none of its messages
     */
    public record Replay(long from, long end) {}

    /** Writes a plan that needs no master: it has no entries, and is complete only up to where the log is dispatched again. */
    public static void writeFromLog(DefaultMessageStore store, Path file, Map<QueueId, Replay> replays)
            throws Exception {
        Map<QueueId, QueueState> states = new HashMap<>();
        replays.forEach((id, replay) -> states.put(
                id, new QueueState(false, replay.end(), QueueState.NO_POSITION, replay.end(), replay.from() - 1)));
        long asOf = replays.values().stream().mapToLong(Replay::from).min().orElseThrow();
        new RebuildPlan(store, (id, from) -> List.of()).write(file, states, new QueueComparison(asOf, Long.MAX_VALUE));
    }

    /** Changes no queue. The file is synced on return. */
    public void write(Path file, Map<QueueId, QueueState> states, QueueComparison comparison) throws Exception {
        try (FileOutputStream stream = new FileOutputStream(file.toFile())) {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
            out.writeInt(FORMAT);
            out.writeLong(comparison.asOf());
            out.writeInt(states.size());
            for (Map.Entry<QueueId, QueueState> queue : states.entrySet()) {
                queue.getKey().write(out);
                queue.getValue().write(out);
                if (queue.getValue().lastPosition() >= comparison.commonBegin()) {
                    writeEntries(out, queue.getKey(), queue.getValue());
                }
                out.writeBoolean(false);
            }
            out.flush();
            stream.getFD().sync();
        }
    }

    private void writeEntries(DataOutput out, QueueId id, QueueState state) throws Exception {
        long next = state.first();
        long lastPosition = QueueState.NO_POSITION;
        while (next < state.end()) {
            List<QueueEntry> page = master.entries(id, next);
            // Only the first page may begin later: the oldest messages may have expired.
            if (page.isEmpty()
                    || page.get(0).offset() >= state.end()
                    || (lastPosition >= 0 && page.get(0).offset() != next)) {
                throw changed(id);
            }
            for (QueueEntry entry : page) {
                if (entry.offset() < state.end()) {
                    writeEntry(out, id, entry);
                    next = entry.nextOffset();
                    lastPosition = entry.position();
                }
            }
        }
        if (lastPosition != state.lastPosition()) {
            throw changed(id);
        }
    }

    private void writeEntry(DataOutput out, QueueId id, QueueEntry entry) throws IOException {
        if (entry.position() < store.getMinPhyOffset()) {
            return;
        }
        if (new LogRanges(store).sizeAt(entry.position()) != entry.size()) {
            throw new IOException(
                    "this commit log lacks the message at " + entry.position() + " that the master has in " + id);
        }
        out.writeBoolean(true);
        // The master's entry may be torn.
        long tagsCode = new LogMessages(store)
                .at(entry.position())
                .map(DispatchRequest::getTagsCode)
                .orElse(entry.tagsCode());
        new QueueEntry(entry.offset(), entry.count(), entry.position(), entry.size(), tagsCode).write(out);
        out.writeLong(store.getCommitLog().pickupStoreTimestamp(entry.position(), entry.size()));
    }

    private static IOException changed(QueueId id) {
        return new IOException("the master's entries of " + id + " are incomplete, or changed while they were read");
    }
}
