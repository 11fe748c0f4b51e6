package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.compat.ServiceInternals;
import java.nio.ByteBuffer;
import java.util.function.IntSupplier;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each of the timer's threads a buffer that fits the message that it reads next. RocketMQ sizes it once, by this broker's
 * {@code maxMessageSize}, and skips a larger message or stops at it.
 */
@NullMarked
final class TimerBuffers extends ThreadLocal<ByteBuffer> {
    private static final int STEP_BYTES = 1 << 20;

    private final int initialBytes;
    private final IntSupplier neededBytes;

    private TimerBuffers(int initialBytes, IntSupplier neededBytes) {
        this.initialBytes = initialBytes;
        this.neededBytes = neededBytes;
    }

    /** @param neededBytes at least the size of the message that the calling thread is about to read */
    static void addTo(TimerMessageStore timer, IntSupplier neededBytes) {
        int limit = timer.getMessageStore().getMessageStoreConfig().getMaxMessageSize();
        ServiceInternals.replaceBuffers(timer, new TimerBuffers(limit, neededBytes));
    }

    @Override
    protected ByteBuffer initialValue() {
        return ByteBuffer.allocateDirect(initialBytes);
    }

    @Override
    public ByteBuffer get() {
        ByteBuffer buffer = super.get();
        int needed = neededBytes.getAsInt();
        if (buffer.capacity() >= needed) {
            return buffer;
        }
        // RocketMQ 5.3 asks again for each step of one read.
        ByteBuffer larger = ByteBuffer.allocateDirect(needed + STEP_BYTES)
                .put(buffer.duplicate().clear());
        set(larger.limit(buffer.limit()).position(buffer.position()));
        return larger;
    }
}
