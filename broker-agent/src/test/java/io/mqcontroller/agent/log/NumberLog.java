package io.mqcontroller.agent.log;

import io.mqcontroller.agent.core.EpochHistory.Start;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A model of a commit log at one moment, in which each message is a number and takes up one byte, so that the
 * simulation aligns its logs by the code that aligns real ones.
 *
 * @param begin the first offset that exists
 * @param messages by offset, with anything before {@code begin}
 * @param leads whether its broker is master
 */
public record NumberLog(long begin, List<Long> messages, List<Start> starts, boolean leads)
        implements OwnLog, MasterLog {
    public static final int FILE_SIZE = 16;

    /**
     * A slave's log as it is when copying begins.
     *
     * @param keep up to where the log stays
     * @param known whether the master once had all that is truncated
     */
    public record Aligned(int keep, List<Start> epochs, boolean known) {}

    /** @return empty if it can't be made to agree with that of this broker now */
    public Optional<Aligned> alignedWith(NumberLog master) {
        try {
            return new LogAlignment(this, starts, master)
                    .plan()
                    .map(plan -> new Aligned((int) plan.keep(), plan.epochs(), plan.known()));
        } catch (LogAlignment.ImpossibleException e) {
            return Optional.empty();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("nothing is read or waited for here", e);
        }
    }

    /** Whether an operator has to decide which of both logs is to stay. */
    public boolean needsOperator(NumberLog master) {
        return master.leads && end() > 0 && LogAlignment.isFromBefore(starts, begin, master.starts);
    }

    @Override
    public long end() {
        return messages.size();
    }

    @Override
    public long surelyWholeUntil() {
        return end();
    }

    @Override
    public OptionalLong lastIntactMessage(long until) {
        return exists(until - 1) ? OptionalLong.of(until - 1) : OptionalLong.empty();
    }

    @Override
    public long fileSize() {
        return FILE_SIZE;
    }

    @Override
    public long sizeAt(long offset) {
        return exists(offset) ? 1 : LogTail.Reader.UNREADABLE;
    }

    private boolean exists(long offset) {
        return offset >= begin && offset < end();
    }

    @Override
    public byte[] messageAt(long offset) {
        return exists(offset)
                ? ByteBuffer.allocate(Long.BYTES)
                        .putLong(messages.get((int) offset))
                        .array()
                : new byte[0];
    }

    @Override
    public Epochs epochs() {
        return new Epochs(starts, end());
    }

    @Override
    public boolean holds(long offset, byte[] message) {
        return exists(offset) && Arrays.equals(messageAt(offset), message);
    }
}
