package io.mqcontroller.agent.log;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The commit log of a master, with which a slave's log has to agree. Each call may wait for another broker. */
public interface MasterLog {
    /**
     * The epochs of a log.
     *
     * @param end where the log ended when the epochs were read
     */
    record Epochs(List<EpochHistory.Start> starts, long end) {}

    /**
     * What each alignment needs to know of a master's log.
     *
     * @param hasSeal whether it is known to hold the slave's {@link LogSeal}
     */
    record Outline(long fileSize, Epochs epochs, long begin, boolean hasSeal) {}

    /** Empty if the broker is no master. May wait for its promotion. */
    default Optional<Outline> outline() throws IOException, InterruptedException {
        return leads() ? Optional.of(new Outline(fileSize(), epochs(), begin(), false)) : Optional.empty();
    }

    /** The same, and checks the seal if that takes no further request. */
    default Optional<Outline> outline(LogSeal seal) throws IOException, InterruptedException {
        return outline();
    }

    /** What the broker has announced with the last outline. */
    default ReplicationTlsMode announcedTls() {
        return ReplicationTlsMode.OFF;
    }

    /** Whether the broker is a master now; a broker that has just started is none, whatever it was before. */
    boolean leads() throws IOException, InterruptedException;

    Epochs epochs() throws IOException, InterruptedException;

    /** The first offset that exists. */
    long begin() throws IOException, InterruptedException;

    /** Its {@code mappedFileSizeCommitLog}. */
    long fileSize() throws IOException, InterruptedException;

    /** Whether these bytes, a message or its beginning, stand there. */
    boolean holds(long offset, byte[] message) throws IOException, InterruptedException;
}
