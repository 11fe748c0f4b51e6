package io.mqcontroller.agent.queues;

import io.mqcontroller.agent.store.Deletion;
import io.mqcontroller.agent.store.Deletions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes the requests about queues and their responses. A later release may append fields; a reader ignores them. */
public final class QueueProtocol {
    /** Precedes the fields about deletions. Agents of 0.7.0 look for it. */
    private static final int WITH_DELETIONS = 1;

    private QueueProtocol() {}

    /**
     * Requests the states that have changed.
     *
     * @param comparedMark the {@linkplain io.mqcontroller.agent.core.ledger.SlaveLedger#queueMark mark} of the last states that the slave's queues equalled
     * @param fresh whether the master must check its queues now, however many they are
     */
    public record StatesRequest(
            long brokerId, QueueChanges.Cursor known, long comparedMark, boolean fresh, DeletionsRequest deletions) {
        public static StatesRequest read(DataInput in) throws IOException {
            return new StatesRequest(
                    in.readLong(),
                    new QueueChanges.Cursor(in.readLong(), in.readLong()),
                    in.readLong(),
                    in.readBoolean(),
                    DeletionsRequest.read(in));
        }

        public void write(DataOutput out) throws IOException {
            out.writeLong(brokerId);
            out.writeLong(known.history());
            out.writeLong(known.number());
            out.writeLong(comparedMark);
            out.writeBoolean(fresh);
            deletions.write(out);
        }
    }

    /**
     * Requests the records of deletions that follow a cursor, which belongs to the same history as the cursor of the states.
     *
     * @param lacking for each queue that the master lacks without a record, the position of a message that the slave has in it
     */
    public record DeletionsRequest(long cursor, Map<QueueId, Long> lacking) {
        static DeletionsRequest read(DataInput in) throws IOException {
            in.readByte();
            return new DeletionsRequest(in.readLong(), readPositions(in));
        }

        void write(DataOutput out) throws IOException {
            out.writeByte(WITH_DELETIONS);
            out.writeLong(cursor);
            writePositions(out, lacking);
        }
    }

    /**
     * Carries changed states. The states of all other queues are still valid.
     *
     * @param asOf the states cover all messages before this position
     * @param until the states name no message behind this position, which the master has confirmed
     * @param deletions empty for an unmodified master, whose states {@code AdminQueues} reads; never empty in a message
     */
    public record States(
            long logBegin,
            long asOf,
            long until,
            long mark,
            QueueChanges.Page page,
            Optional<Deletions.Page> deletions) {
        public boolean isComplete() {
            return page.complete() && deletions.map(Deletions.Page::last).orElse(true);
        }

        public static States read(DataInput in) throws IOException {
            long logBegin = in.readLong();
            long asOf = in.readLong();
            long until = in.readLong();
            long mark = in.readLong();
            QueueChanges.Cursor cursor = new QueueChanges.Cursor(in.readLong(), in.readLong());
            QueueChanges.Page page = new QueueChanges.Page(cursor, in.readBoolean(), readStates(in));
            return new States(logBegin, asOf, until, mark, page, Optional.of(readDeletions(in)));
        }

        public void write(DataOutput out) throws IOException {
            out.writeLong(logBegin);
            out.writeLong(asOf);
            out.writeLong(until);
            out.writeLong(mark);
            out.writeLong(page.cursor().history());
            out.writeLong(page.cursor().number());
            out.writeBoolean(page.complete());
            writeStates(out, page.states());
            writeDeletions(out, deletions.orElseThrow());
        }
    }

    public static Map<QueueId, QueueState> readStates(DataInput in) throws IOException {
        Map<QueueId, QueueState> states = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            states.put(QueueId.read(in), QueueState.read(in));
        }
        return states;
    }

    public static void writeStates(DataOutput out, Map<QueueId, QueueState> states) throws IOException {
        out.writeInt(states.size());
        for (Map.Entry<QueueId, QueueState> state : states.entrySet()) {
            state.getKey().write(out);
            state.getValue().write(out);
        }
    }

    public static Map<QueueId, Long> readPositions(DataInput in) throws IOException {
        Map<QueueId, Long> positions = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            positions.put(QueueId.read(in), in.readLong());
        }
        return positions;
    }

    public static void writePositions(DataOutput out, Map<QueueId, Long> positions) throws IOException {
        out.writeInt(positions.size());
        for (Map.Entry<QueueId, Long> position : positions.entrySet()) {
            position.getKey().write(out);
            out.writeLong(position.getValue());
        }
    }

    private static Deletions.Page readDeletions(DataInput in) throws IOException {
        in.readByte();
        Deletions.Page page = new Deletions.Page(in.readLong(), in.readBoolean(), in.readLong(), new ArrayList<>());
        for (int left = in.readInt(); left > 0; left--) {
            page.records().add(Deletion.read(in));
        }
        return page;
    }

    private static void writeDeletions(DataOutput out, Deletions.Page page) throws IOException {
        out.writeByte(WITH_DELETIONS);
        out.writeLong(page.cursor());
        out.writeBoolean(page.last());
        out.writeLong(page.completeFrom());
        out.writeInt(page.records().size());
        for (Deletion deletion : page.records()) {
            deletion.write(out);
        }
    }

    /** Requests the unexpired entries of a queue from an offset on. */
    public record EntriesRequest(QueueId queue, long from) {
        public static EntriesRequest read(DataInput in) throws IOException {
            return new EntriesRequest(QueueId.read(in), in.readLong());
        }

        public void write(DataOutput out) throws IOException {
            queue.write(out);
            out.writeLong(from);
        }
    }

    public record Entries(List<QueueEntry> entries) {
        public static Entries read(DataInput in) throws IOException {
            List<QueueEntry> entries = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                entries.add(QueueEntry.read(in));
            }
            return new Entries(entries);
        }

        public void write(DataOutput out) throws IOException {
            out.writeInt(entries.size());
            for (QueueEntry entry : entries) {
                entry.write(out);
            }
        }
    }

    public interface Part {
        void write(DataOutput out) throws IOException;
    }

    public static byte[] encode(Part part) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutput out = new DataOutputStream(bytes);
        part.write(out);
        return bytes.toByteArray();
    }

    public static DataInput decode(byte[] body) {
        return new DataInputStream(new ByteArrayInputStream(body == null ? new byte[0] : body));
    }
}
