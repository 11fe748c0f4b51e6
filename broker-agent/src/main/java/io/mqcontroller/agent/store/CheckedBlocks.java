package io.mqcontroller.agent.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Encodes and reads files of blocks. A block has its length, its CRC32C, its format and its content. */
@NullMarked
public final class CheckedBlocks {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** Writes what a block holds. */
    public interface Content {
        void write(DataOutputStream out) throws IOException;
    }

    private CheckedBlocks() {}

    public static byte[] encode(int format, Content content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(new byte[HEADER_BYTES]);
        out.writeByte(format);
        content.write(out);
        byte[] block = bytes.toByteArray();
        int length = block.length - HEADER_BYTES;
        ByteBuffer.wrap(block).putInt(length).putInt(checksum(block, HEADER_BYTES, length));
        return block;
    }

    /** Returns the contents of the blocks before the first corrupt one; none for a missing file. */
    public static List<DataInputStream> read(Path file, int format) throws IOException {
        byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        List<DataInputStream> contents = new ArrayList<>();
        while (rest.remaining() > HEADER_BYTES) {
            int length = rest.getInt();
            int checksum = rest.getInt();
            if (length <= 0 || length > rest.remaining() || checksum != checksum(bytes, rest.position(), length)) {
                break;
            }
            DataInputStream content = new DataInputStream(new ByteArrayInputStream(bytes, rest.position(), length));
            if (content.readUnsignedByte() != format) {
                throw new IOException(file + " has an unknown format; start the release that wrote it");
            }
            contents.add(content);
            rest.position(rest.position() + length);
        }
        return contents;
    }

    private static int checksum(byte[] bytes, int from, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, from, length);
        return (int) sum.getValue();
    }
}
