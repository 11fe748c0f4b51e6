package io.mqcontroller.agent.companion;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Memory that a broker shares with its companion. There the companion sees that the broker runs, and ends its write permit while it
 * hangs: a hung process receives no message, but it reads this memory when it resumes. The broker sees there
 * whether the companion is ready.
 */
public final class Pulse {
    /** How often a master shows that it runs. */
    static final long BEAT_MS = 50;
    /** Stands for the time of the last beat in a broker that is not master. */
    static final long RESTING = Long.MAX_VALUE;
    /** The broker registers directly with any further name servers. */
    static final int TUNNELS = 32;

    /** Not on a disk: a page that is being written back there could keep the broker waiting. */
    private static final Path IN_MEMORY = Path.of("/dev/shm");

    private static final VarHandle NUMBERS =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final int BEAT_AT = 0;
    private static final int REVOKED_AT = Long.BYTES;
    private static final int BROKER_AT = 2 * Long.BYTES;
    private static final int READY_AT = 3 * Long.BYTES;
    private static final int TUNNELS_AT = 4 * Long.BYTES;
    private static final int CALLS_AT = TUNNELS_AT + TUNNELS * Long.BYTES;
    private static final int SIZE = CALLS_AT + OpenCalls.BYTES;

    private final MappedByteBuffer memory;
    private final OpenCalls calls;

    private Pulse(MappedByteBuffer memory) {
        this.memory = memory;
        calls = new OpenCalls(memory.slice(CALLS_AT, OpenCalls.BYTES));
    }

    public OpenCalls calls() {
        return calls;
    }

    /** Makes an empty file for it. */
    static Path newFile() throws IOException {
        Path file = Files.isWritable(IN_MEMORY)
                ? Files.createTempFile(IN_MEMORY, "mqbroker", ".pulse")
                : Files.createTempFile("mqbroker", ".pulse");
        Files.write(file, new byte[SIZE]);
        return file;
    }

    /** What two processes open by one file is one memory. The second one may delete the file. */
    public static Pulse open(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return new Pulse(channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE));
        }
    }

    void nameBroker(long pid) {
        NUMBERS.setVolatile(memory, BROKER_AT, pid);
    }

    boolean isOfBroker(long pid) {
        return (long) NUMBERS.getVolatile(memory, BROKER_AT) == pid;
    }

    /** @param nowMs on the machine's monotonic clock, which both processes share */
    void beat(long nowMs) {
        NUMBERS.setVolatile(memory, BEAT_AT, nowMs);
    }

    long lastBeatMs() {
        return (long) NUMBERS.getVolatile(memory, BEAT_AT);
    }

    /** Ends the broker's permit to write under this masterEpoch and all before it. A newer one gives a new permit. */
    void revoke(long masterEpoch) {
        NUMBERS.setVolatile(memory, REVOKED_AT, masterEpoch);
    }

    long revokedEpoch() {
        return (long) NUMBERS.getVolatile(memory, REVOKED_AT);
    }

    /** The companion is ready at this time, which is on the clock of {@link #beat}. */
    void confirmReady(long nowMs) {
        NUMBERS.setVolatile(memory, READY_AT, nowMs);
    }

    /** Empty before the first confirmation. */
    OptionalLong readyAtMs() {
        long atMs = (long) NUMBERS.getVolatile(memory, READY_AT);
        return atMs == 0 ? OptionalLong.empty() : OptionalLong.of(atMs);
    }

    /** The hash tells the broker whether the slot still belongs to an earlier list of name servers. Port 0 frees the slot. */
    void publishTunnel(int slot, String nameServer, int port) {
        NUMBERS.setVolatile(
                memory, TUNNELS_AT + slot * Long.BYTES, (long) nameServer.hashCode() << Integer.SIZE | port);
    }

    OptionalInt tunnelPort(int slot, String nameServer) {
        long entry = (long) NUMBERS.getVolatile(memory, TUNNELS_AT + slot * Long.BYTES);
        int port = (int) entry;
        return port != 0 && entry >> Integer.SIZE == nameServer.hashCode() ? OptionalInt.of(port) : OptionalInt.empty();
    }
}
