package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.LostCall.Kind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a broker's unanswered calls in memory that its companion reads after the broker's exit. It is a hash table without locks, and an
 * entry is complete or invisible whenever the broker is killed. A call that finds no free slot is left out.
 *
 * <p>An entry that is never removed does no harm, because a client ignores a second response. It expires with {@link LostCall#MAX_AGE_MS}.
 * Times come from the machine's monotonic clock, which both processes share.
 */
@NullMarked
public final class OpenCalls {
    static final int SLOTS = 1 << 16;

    private static final int KEY = 0;
    private static final int READ_AT_MS = 8;
    private static final int KIND_AND_NUMBER = 16;
    private static final int SESSION = 24;
    private static final int SENDER = 32;
    private static final int QUEUE_OFFSET = 40;
    private static final int SLOT_BYTES = 48;
    public static final int BYTES = SLOTS * SLOT_BYTES;

    private static final long FREE = 0;
    private static final long BEING_WRITTEN = -1;
    private static final int PROBES = 8;

    /** A connection's calls take consecutive slots, so the next slot is rarely free. */
    private static final int STRIDE = 4_099;

    private static final VarHandle NUMBERS =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final ByteBuffer memory;

    /** @param memory direct, and of {@link #BYTES} */
    public OpenCalls(ByteBuffer memory) {
        this.memory = memory;
    }

    /**
     * Adds a call that has just arrived.
     *
     * @param connection above 0
     */
    public void add(int connection, LostCall call, long nowMs) {
        long key = keyOf(connection, call.number());
        for (int probe = 0; probe < PROBES; probe++) {
            int at = slotOf(key, probe);
            long occupant = (long) NUMBERS.getAcquire(memory, at + KEY);
            boolean usable = occupant == FREE
                    || (occupant != BEING_WRITTEN && nowMs - get(at + READ_AT_MS) > LostCall.MAX_AGE_MS);
            if (usable && NUMBERS.compareAndSet(memory, at + KEY, occupant, BEING_WRITTEN)) {
                NUMBERS.set(memory, at + READ_AT_MS, nowMs);
                NUMBERS.set(memory, at + KIND_AND_NUMBER, keyOf(codeOf(call.kind()), call.number()));
                NUMBERS.set(memory, at + SESSION, call.session());
                NUMBERS.set(memory, at + SENDER, call.sender());
                NUMBERS.set(memory, at + QUEUE_OFFSET, call.queueOffset());
                NUMBERS.setRelease(memory, at + KEY, key);
                return;
            }
        }
    }

    /** Does nothing if the call is not in the table. */
    public void remove(int connection, int number) {
        long key = keyOf(connection, number);
        for (int probe = 0; probe < PROBES; probe++) {
            int at = slotOf(key, probe) + KEY;
            if (get(at) == key && NUMBERS.compareAndSet(memory, at, key, FREE)) {
                return;
            }
        }
    }

    /** Returns the calls for which a client may still wait. The result is exact only for a table that no longer changes. */
    public List<LostCall> lostAt(long nowMs) {
        Kind[] kinds = Kind.values();
        List<LostCall> calls = new ArrayList<>();
        for (int at = 0; at < BYTES; at += SLOT_BYTES) {
            long key = get(at + KEY);
            if (key != FREE && key != BEING_WRITTEN && nowMs - get(at + READ_AT_MS) <= LostCall.MAX_AGE_MS) {
                long kindAndNumber = get(at + KIND_AND_NUMBER);
                calls.add(new LostCall(
                        kinds[(int) (kindAndNumber >> Integer.SIZE)],
                        (int) kindAndNumber,
                        nowMs - get(at + READ_AT_MS),
                        get(at + SESSION),
                        get(at + SENDER),
                        get(at + QUEUE_OFFSET)));
            }
        }
        return calls;
    }

    @SuppressWarnings("EnumOrdinal") // A broker and its companion are of one release.
    private static int codeOf(Kind kind) {
        return kind.ordinal();
    }

    private long get(int at) {
        return (long) NUMBERS.get(memory, at);
    }

    private static long keyOf(int high, int low) {
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
    }

    private static int slotOf(long key, int probe) {
        int ofConnection = (int) (key >> Integer.SIZE) * 0x9E37_79B9 >>> Short.SIZE;
        return ((ofConnection + (int) key + probe * STRIDE) & (SLOTS - 1)) * SLOT_BYTES;
    }
}
