package io.mqcontroller.agent.rocketmq.queues;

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

/** Encodes the requests about queues and their responses. A later release may append fields; a reader ignores them. */
final class QueueProtocol {
    private QueueProtocol() {}

    /**
     * Requests the states that have changed.
     *
     * @param comparedMark the {@linkplain SlaveComparisons mark} of the last states that the slave's queues equalled
     * @param fresh whether the master must check its queues now, however many they are
     */
    record StatesRequest(long brokerId, QueueChanges.Cursor known, long comparedMark, boolean fresh) {
        static StatesRequest read(DataInput in) throws IOException {
            return new StatesRequest(
                    in.readLong(),
                    new QueueChanges.Cursor(in.readLong(), in.readLong()),
                    in.readLong(),
                    in.readBoolean());
        }

        void write(DataOutput out) throws IOException {
            out.writeLong(brokerId);
            out.writeLong(known.history());
            out.writeLong(known.number());
            out.writeLong(comparedMark);
            out.writeBoolean(fresh);
        }
    }

    /**
     * Carries changed states. The states of all other queues are still valid.
     *
     * @param asOf the states cover all messages before this position
     * @param until the states name no message behind this position, which the master has confirmed
     */
    record States(long logBegin, long asOf, long until, long mark, QueueChanges.Page page) {
        static States read(DataInput in) throws IOException {
            long logBegin = in.readLong();
            long asOf = in.readLong();
            long until = in.readLong();
            long mark = in.readLong();
            QueueChanges.Cursor cursor = new QueueChanges.Cursor(in.readLong(), in.readLong());
            boolean complete = in.readBoolean();
            Map<QueueId, QueueState> states = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                states.put(QueueId.read(in), QueueState.read(in));
            }
            return new States(logBegin, asOf, until, mark, new QueueChanges.Page(cursor, complete, states));
        }

        void write(DataOutput out) throws IOException {
            out.writeLong(logBegin);
            out.writeLong(asOf);
            out.writeLong(until);
            out.writeLong(mark);
            out.writeLong(page.cursor().history());
            out.writeLong(page.cursor().number());
            out.writeBoolean(page.complete());
            out.writeInt(page.states().size());
            for (Map.Entry<QueueId, QueueState> state : page.states().entrySet()) {
                state.getKey().write(out);
                state.getValue().write(out);
            }
        }
    }

    /** Requests the unexpired entries of a queue from an offset on. */
    record EntriesRequest(QueueId queue, long from) {
        static EntriesRequest read(DataInput in) throws IOException {
            return new EntriesRequest(QueueId.read(in), in.readLong());
        }

        void write(DataOutput out) throws IOException {
            queue.write(out);
            out.writeLong(from);
        }
    }

    record Entries(List<QueueEntry> entries) {
        static Entries read(DataInput in) throws IOException {
            List<QueueEntry> entries = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                entries.add(QueueEntry.read(in));
            }
            return new Entries(entries);
        }

        void write(DataOutput out) throws IOException {
            out.writeInt(entries.size());
            for (QueueEntry entry : entries) {
                entry.write(out);
            }
        }
    }

    interface Part {
        void write(DataOutput out) throws IOException;
    }

    static byte[] encode(Part part) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutput out = new DataOutputStream(bytes);
        part.write(out);
        return bytes.toByteArray();
    }

    static DataInput decode(byte[] body) {
        return new DataInputStream(new ByteArrayInputStream(body == null ? new byte[0] : body));
    }
}
