package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.log.LogRanges;
import java.io.IOException;
import java.util.List;

/** The commit log of one replica, for reading. Calls may block. */
interface LogCopy {
    /** The first offset that exists. */
    long begin() throws IOException, InterruptedException;

    /** The bytes from there on, at most {@code length}; fewer where the log ends or a file is missing. */
    byte[] read(long from, int length) throws IOException, InterruptedException;

    /** A CRC32C for each block from there on that is wholly there; none after the first that isn't. */
    List<Integer> checksums(long from, int blockBytes, int blocks) throws IOException, InterruptedException;

    /** This broker's own log. Bytes that its disk can't read count as missing. */
    static LogCopy own(LogRanges log) {
        return new LogCopy() {
            @Override
            public long begin() {
                return log.begin();
            }

            @Override
            public byte[] read(long from, int length) {
                try {
                    return log.read(from, length);
                } catch (InternalError unreadablePage) {
                    return new byte[0];
                }
            }

            @Override
            public List<Integer> checksums(long from, int blockBytes, int blocks) {
                try {
                    return log.checksums(from, blockBytes, blocks);
                } catch (InternalError unreadablePage) {
                    return List.of();
                }
            }
        };
    }
}
