package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.offsets.Revision;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Encodes the requests and responses by which a slave follows one table. A later release may append fields. */
@NullMarked
public final class EntryProtocol {
    /** The name of the table with the passwords. */
    public static final String USERS = "users";

    private EntryProtocol() {}

    /**
     * Requests the changes after a revision, and confirms that the slave has stored all up to it.
     *
     * @param followed all tables that this slave replicates
     * @param digests one for each bucket if no revision is known, otherwise none
     * @param newer entries that the master has lost
     * @param waits whether the master may delay a response without changes
     */
    public record Request(
            String table,
            long slaveId,
            List<String> followed,
            Revision known,
            List<Long> digests,
            List<TableEntry> newer,
            boolean waits) {
        public byte[] toBytes() {
            return encode(out -> {
                out.writeUTF(table);
                out.writeLong(slaveId);
                writeList(out, followed, out::writeUTF);
                writeRevision(out, known);
                writeList(out, digests, out::writeLong);
                writeList(out, newer, entry -> entry.write(out));
                out.writeBoolean(waits);
            });
        }

        public static Request parse(byte[] bytes) throws IOException {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            return new Request(
                    in.readUTF(),
                    in.readLong(),
                    readList(in, in::readUTF),
                    new Revision(in.readLong(), in.readLong()),
                    readList(in, in::readLong),
                    readList(in, () -> TableEntry.read(in)),
                    in.readBoolean());
        }
    }

    /**
     * Carries changes to a slave.
     *
     * @param revision {@link Revision#NONE} asks for the slave's digests
     * @param buckets those of which the page has all entries, so the slave drops its others
     * @param complete whether the slave is up to date with this page
     * @param wantsNewer whether the master has restarted, and so may have lost entries
     */
    public record Page(
            Revision revision, List<Integer> buckets, List<TableEntry> entries, boolean complete, boolean wantsNewer) {
        public byte[] toBytes() {
            return encode(out -> {
                writeRevision(out, revision);
                writeList(out, buckets, out::writeInt);
                writeList(out, entries, entry -> entry.write(out));
                out.writeBoolean(complete);
                out.writeBoolean(wantsNewer);
            });
        }

        public static Page parse(byte[] bytes) throws IOException {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            return new Page(
                    new Revision(in.readLong(), in.readLong()),
                    readList(in, in::readInt),
                    readList(in, () -> TableEntry.read(in)),
                    in.readBoolean(),
                    in.readBoolean());
        }
    }

    interface Encoder<T> {
        void write(T value) throws IOException;
    }

    interface Decoder<T> {
        T read() throws IOException;
    }

    private static byte[] encode(Encoder<DataOutputStream> content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            content.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void writeRevision(DataOutputStream out, Revision revision) throws IOException {
        out.writeLong(revision.history());
        out.writeLong(revision.number());
    }

    static <T> void writeList(DataOutputStream out, List<T> values, Encoder<T> each) throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            each.write(value);
        }
    }

    static <T> List<T> readList(DataInputStream in, Decoder<T> each) throws IOException {
        List<T> values = new ArrayList<>();
        for (int left = readCount(in); left > 0; left--) {
            values.add(each.read());
        }
        return values;
    }

    static int readCount(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > in.available()) {
            throw new IOException("a length of " + count + " does not fit the remaining " + in.available() + " bytes");
        }
        return count;
    }
}
