package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueProtocol;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.store.CheckedBlocks;
import io.mqcontroller.shared.files.FileSync;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the queues that a store had, so that its next start notices a lost one without asking another replica.
 *
 * @param asOf the states cover all messages before this position
 * @param closedAt the end of the commit log when the store was closed, or {@link #OPEN}
 * @param syncedUntil the entries of all messages before this position were on the disk; empty up to release 0.5.0, which reads only the
 *     file's first block
 * @param outlived the positions of deletions at or after {@code asOf} that precede the checkpoint, for queues without unexpired messages.
 *     A log that has lost its end leaves such records. Empty up to release 0.6.0, which ignores this third block
 */
@NullMarked
public record QueueCheckpoint(
        long asOf,
        long writtenAtWallMs,
        long closedAt,
        Map<QueueId, QueueState> states,
        OptionalLong syncedUntil,
        Map<QueueId, Long> outlived) {
    static final long OPEN = Long.MAX_VALUE;
    /** A running store never has an older checkpoint. */
    static final long MAX_AGE_MS = TimeUnit.MINUTES.toMillis(10);

    private static final int FORMAT = 1;

    /** Empty: the file is missing or corrupt. */
    public static Optional<QueueCheckpoint> read(Path file) throws IOException {
        List<? extends DataInput> blocks = CheckedBlocks.read(file, FORMAT);
        if (blocks.isEmpty()) {
            return Optional.empty();
        }
        DataInput in = blocks.get(0);
        return Optional.of(new QueueCheckpoint(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                QueueProtocol.readStates(in),
                blocks.size() > 1 ? OptionalLong.of(blocks.get(1).readLong()) : OptionalLong.empty(),
                blocks.size() > 2 ? QueueProtocol.readPositions(blocks.get(2)) : Map.of()));
    }

    public void write(Path file) throws IOException {
        ByteArrayOutputStream blocks = new ByteArrayOutputStream();
        blocks.write(CheckedBlocks.encode(FORMAT, out -> {
            out.writeLong(asOf);
            out.writeLong(writtenAtWallMs);
            out.writeLong(closedAt);
            QueueProtocol.writeStates(out, states);
        }));
        if (syncedUntil.isPresent()) {
            blocks.write(CheckedBlocks.encode(FORMAT, out -> out.writeLong(syncedUntil.getAsLong())));
            if (!outlived.isEmpty()) {
                blocks.write(CheckedBlocks.encode(FORMAT, out -> QueueProtocol.writePositions(out, outlived)));
            }
        }
        FileSync.replace(file, blocks.toByteArray());
    }

    /** The state of a queue, unless its deletion at this position has come later. */
    QueueState stateAfter(QueueId id, long deletion) {
        QueueState state = states.getOrDefault(id, QueueState.ABSENT);
        long existedAt = state.lastPosition() == QueueState.NO_POSITION
                ? outlived.getOrDefault(id, asOf - 1)
                : state.lastPosition();
        return deletion > existedAt ? QueueState.ABSENT : state;
    }

    /** Whether the queues had messages, but none before this position. */
    boolean beginsAtOrAfter(long logPosition) {
        return states.values().stream().anyMatch(state -> state.beginsBefore(Long.MAX_VALUE))
                && states.values().stream().noneMatch(state -> state.beginsBefore(logPosition));
    }

    /** Whether the store was used since by a broker that keeps no checkpoint. That broker recorded no deletions either. */
    boolean isOutdated(long logEnd, long lastMessageWallMs) {
        return logEnd > closedAt || (closedAt == OPEN && lastMessageWallMs > writtenAtWallMs + MAX_AGE_MS);
    }
}
