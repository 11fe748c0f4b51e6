package io.mqcontroller.agent.config;

import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.shared.files.FileSync;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a group's central settings in a broker's store, for a start without controllers. The file has a version byte, the CRC-32C of the
 * rest, and the group's name and its settings as delimited protobuf messages.
 */
@NullMarked
public record CentralSettingsFile(Path path, GroupName group) {
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    /** Above the largest frame of a controller. */
    private static final int MAX_BYTES = 5 << 20;

    public static CentralSettingsFile of(BrokerSettings settings) {
        return new CentralSettingsFile(
                Path.of(settings.store().getStorePathRootDir(), "centralSettings"),
                GroupName.newBuilder()
                        .setCluster(settings.broker().getBrokerClusterName())
                        .setBrokerName(settings.broker().getBrokerName())
                        .build());
    }

    /**
     * Returns revision 0 if there is no file, or only one that another group has left in a directory that was used again.
     *
     * @throws IOException with a sentence that names the file
     */
    public CentralSettings read() throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(path)) {
            bytes = in.readNBytes(MAX_BYTES);
        } catch (NoSuchFileException none) {
            return CentralSettings.getDefaultInstance();
        } catch (IOException e) {
            throw new IOException(path + " cannot be read (" + e + ")", e);
        }
        if (bytes.length <= HEADER_BYTES
                || bytes[0] != VERSION
                || ByteBuffer.wrap(bytes).getInt(1) != checksumOf(bytes)) {
            throw new IOException(path + " is corrupt, or was written by a later release");
        }
        InputStream content = new ByteArrayInputStream(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES);
        return group.equals(GroupName.parseDelimitedFrom(content))
                ? CentralSettings.parseDelimitedFrom(content)
                : CentralSettings.getDefaultInstance();
    }

    /** Atomic, and durable on return. Only for the process that holds the store's lock. */
    public void write(CentralSettings settings) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(new byte[HEADER_BYTES]);
        group.writeDelimitedTo(out);
        settings.writeDelimitedTo(out);
        byte[] bytes = out.toByteArray();
        ByteBuffer.wrap(bytes).put(VERSION).putInt(checksumOf(bytes));
        FileSync.replace(path, bytes);
    }

    private static int checksumOf(byte[] file) {
        CRC32C sum = new CRC32C();
        sum.update(file, HEADER_BYTES, file.length - HEADER_BYTES);
        return (int) sum.getValue();
    }
}
