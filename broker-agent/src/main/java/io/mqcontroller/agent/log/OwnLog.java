package io.mqcontroller.agent.log;

import java.io.IOException;
import java.util.OptionalLong;

/** The commit log of a slave, for the comparison with its master's. */
interface OwnLog {
    /** The first offset that exists. */
    long begin();

    long end();

    long fileSize();

    /**
     * The size of the message that begins there, by its header alone; or why there is none, as {@link LogTail.Reader}
     * says it.
     */
    long sizeAt(long offset);

    /** The message that begins there; the header where the rest of a file is empty; nothing if it can't be read. */
    byte[] messageAt(long offset);

    /** Where the last intact message begins that ends at or before this offset; empty if none is near it. */
    OptionalLong lastIntactMessage(long end) throws IOException, InterruptedException;

    /** Where the last message begins, if its end may never have been written; else where the log ends. */
    long surelyWholeUntil();
}
