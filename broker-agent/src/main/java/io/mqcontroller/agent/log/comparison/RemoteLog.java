package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.log.LogRangeProcessor;
import io.mqcontroller.agent.log.ReplicaLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Reads another broker's log: ahead, so that messages need no request each, and no faster than its disk can spare. */
final class RemoteLog implements LogCopy {
    private static final int AHEAD_BYTES = 1 << 20;

    private final ReplicaLog log;
    private final long bytesPerSecond;
    private long from;
    private byte[] bytes = new byte[0];

    RemoteLog(ReplicaLog log, long bytesPerSecond) {
        this.log = log;
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public long begin() throws IOException, InterruptedException {
        return log.begin();
    }

    @Override
    public byte[] read(long wanted, int length) throws IOException, InterruptedException {
        if (wanted < from || wanted + length > from + bytes.length) {
            bytes = fetch(wanted, Math.max(length, AHEAD_BYTES));
            from = wanted;
        }
        int begin = (int) (wanted - from);
        return Arrays.copyOfRange(bytes, begin, Math.min(bytes.length, begin + length));
    }

    /** Fetches bytes with as many requests as it takes: a message may be longer than an answer. */
    private byte[] fetch(long wanted, int length) throws IOException, InterruptedException {
        ByteArrayOutputStream fetched = new ByteArrayOutputStream(length);
        while (fetched.size() < length) {
            int left = Math.min(length - fetched.size(), LogRangeProcessor.MAX_BYTES);
            byte[] part = log.read(wanted + fetched.size(), left);
            fetched.writeBytes(part);
            rest(part.length);
            if (part.length < left) {
                break;
            }
        }
        return fetched.toByteArray();
    }

    @Override
    public List<Integer> checksums(long begin, int blockBytes, int blocks) throws IOException, InterruptedException {
        List<Integer> sums = log.checksums(begin, blockBytes, blocks);
        rest((long) blockBytes * blocks);
        return sums;
    }

    private void rest(long read) throws InterruptedException {
        Wait.pause(read * 1_000 / bytesPerSecond);
    }
}
