package io.mqcontroller.agent.replication;

import static org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient.HANDSHAKE_HEADER_SIZE;
import static org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient.TRANSFER_HEADER_SIZE;

import io.mqcontroller.agent.peers.authentication.SlaveHandshake;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.replication.LogSender.Left;
import io.mqcontroller.agent.runtime.Clock;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.jspecify.annotations.NullMarked;

/**
 * Replicates to a slave that the authenticator has accepted, in RocketMQ's protocol. The thread that has appended a message also sends
 * it. The connection's own thread reads the confirmations, and sends whatever could make another thread wait: a backlog, or the rest of a
 * frame.
 */
@NullMarked
public final class SlaveConnection implements HAConnection {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqStore");

    /** Appends that wait for no slave travel together, as often as in an unmodified broker. */
    private static final long POLL_MS = 100;

    /** A message in the write buffer cannot be read yet when it is announced. */
    private static final long BUFFERED_POLL_MS = 1;

    private static final int READ_BYTES = 1 << 10;

    private final ConfirmedHaService service;
    private final DefaultMessageStore store;
    private final EpochFile epochs;
    private final Link link;
    private final SlaveHandshake slave;
    private final String address;
    private final LogSender sender;
    private final ReentrantLock sending = new ReentrantLock();
    private final ByteBuffer received = ByteBuffer.allocate(READ_BYTES);
    private long heardAtMs = Clock.monotonicMs();

    /** The own thread has to send. It clears this before it reads the end of the log, so it misses no append that has seen it set. */
    private volatile boolean due;

    /** The own thread does not poll. It sets this before it reads the end of the log, so either it or the appender sees the other. */
    private volatile boolean resting;

    private long polledEnd = -1;
    private volatile boolean closed;

    /** -1 before the slave has aligned its log. */
    private volatile long confirmed = -1;

    SlaveConnection(ConfirmedHaService service, EpochFile epochs, Link link, SlaveHandshake slave) {
        this.service = service;
        this.epochs = epochs;
        this.link = link;
        this.slave = slave;
        store = service.getDefaultMessageStore();
        address = String.valueOf(link.socket().socket().getRemoteSocketAddress());
        sender = new LogSender(store, epochs, link, slave.syncFromLastFile());
    }

    /** Replicates on the calling thread, and returns when the connection has ended. */
    void run() {
        try {
            link.write(new HaHandshake(epochs.starts(), store.getMaxPhyOffset()).encode());
            replicate();
        } catch (IOException e) {
            LOG.info("replication to the replica {} at {} has ended: {}", slaveId(), address, e.toString());
        } catch (RuntimeException e) {
            LOG.warn("replication to the replica " + slaveId() + " at " + address + " has failed", e);
        } finally {
            close();
            sending.lock();
            try {
                sender.release();
            } finally {
                sending.unlock();
            }
        }
    }

    private void replicate() throws IOException {
        boolean readable = true;
        Left left = Left.NOTHING;
        long pollAtMs = Clock.monotonicMs();
        while (!closed) {
            if (readable) {
                read();
            }
            long nowMs = Clock.monotonicMs();
            if (nowMs - heardAtMs > store.getMessageStoreConfig().getHaHousekeepingInterval()) {
                throw new SocketTimeoutException("the slave has been silent for " + (nowMs - heardAtMs) + " ms");
            }
            if (due || nowMs >= pollAtMs) {
                left = confirmed < 0 ? Left.NOTHING : send();
                long heartbeatAtMs = sender.heartbeatDueMs();
                pollAtMs = heartbeatAtMs > nowMs ? heartbeatAtMs : nowMs + POLL_MS;
                restIfQuiet();
            }
            if (!resting) {
                pollAtMs = Math.min(pollAtMs, nowMs + (service.awaitsBufferedWrite() ? BUFFERED_POLL_MS : POLL_MS));
            }
            readable = link.await(left == Left.BLOCKED, left == Left.MORE ? 0 : pollAtMs - nowMs);
        }
    }

    /** A write buffer becomes readable without a notice. */
    private void restIfQuiet() {
        resting = true;
        long end = store.getMaxPhyOffset();
        if (end != polledEnd || Math.max(0, sender.next()) < end || store.isTransientStorePoolEnable()) {
            resting = false;
        }
        polledEnd = end;
    }

    boolean isResting() {
        return resting;
    }

    /** Makes a resting connection poll again. For any thread. */
    void onLogGrown() {
        if (resting) {
            resting = false;
            link.wakeUp();
        }
    }

    private Left send() throws IOException {
        sending.lock();
        try {
            due = false;
            Left left = sender.step();
            if (left != Left.NOTHING) {
                due = true;
            }
            return left;
        } finally {
            sending.unlock();
        }
    }

    /** Sends what has just been appended. For any thread; it waits neither for the socket, nor for the disk, nor for another thread. */
    void onAppended() {
        if (confirmed >= 0 && !due && !sendFromHere()) {
            due = true;
            link.wakeUp();
        }
    }

    private boolean sendFromHere() {
        if (store.isTransientStorePoolEnable() || !sending.tryLock()) {
            return false;
        }
        try {
            // After the close, nothing would release a frame.
            return closed || (sender.isUpToDate() && sender.step() == Left.NOTHING);
        } catch (IOException | RuntimeException e) {
            LOG.info("the replica {} at {} cannot be written to: {}", slaveId(), address, e.toString());
            close();
            return true;
        } finally {
            sending.unlock();
        }
    }

    private void read() throws IOException {
        boolean filled = true;
        while (filled) {
            int bytes = link.readNow(received);
            if (bytes < 0) {
                throw new EOFException("the slave has closed the connection");
            } else if (bytes > 0) {
                heardAtMs = Clock.monotonicMs();
            }
            filled = !received.hasRemaining();
            long newest = newestReport(received.flip());
            received.compact();
            if (newest >= 0) {
                onReport(newest);
            }
        }
    }

    /** Consumes the whole frames; -1 if none of them is a report. */
    private long newestReport(ByteBuffer frames) throws ProtocolException {
        long newest = -1;
        while (frames.remaining() >= TRANSFER_HEADER_SIZE) {
            int state = frames.getInt(frames.position());
            if (state == HAConnectionState.TRANSFER.ordinal()) {
                newest = frames.position(frames.position() + Integer.BYTES).getLong();
            } else if (state != HAConnectionState.HANDSHAKE.ordinal()) {
                throw new ProtocolException("the slave has sent a frame with the state " + state);
            } else if (frames.remaining() >= HANDSHAKE_HEADER_SIZE) {
                // An unmodified slave repeats its handshake while it waits. The connection keeps the identity that was
                // accepted.
                frames.position(frames.position() + HANDSHAKE_HEADER_SIZE);
            } else {
                break;
            }
        }
        return newest;
    }

    private void onReport(long slaveEnd) {
        boolean first = confirmed < 0;
        if (first) {
            // RocketMQ's words, which tools search for.
            LOG.info("Master transfer data to slave {} at {}, from offset {}", slaveId(), address, slaveEnd);
            sender.beginAt(slaveEnd);
            due = true;
        }
        confirmed = slaveEnd;
        service.onConfirmed(this, first, !isLearner() && slaveEnd >= sender.logEndAtLastFrame());
    }

    public long slaveId() {
        return slave.brokerId();
    }

    public boolean isLearner() {
        return slave.learner();
    }

    /** The thread that has accepted the connection calls {@link #run}. */
    @Override
    public void start() {}

    @Override
    public void shutdown() {
        close();
    }

    @Override
    public void close() {
        closed = true;
        link.close();
    }

    @Override
    public SocketChannel getSocketChannel() {
        return link.socket();
    }

    @Override
    public HAConnectionState getCurrentState() {
        if (closed) {
            return HAConnectionState.SHUTDOWN;
        }
        return confirmed < 0 ? HAConnectionState.HANDSHAKE : HAConnectionState.TRANSFER;
    }

    @Override
    public String getClientAddress() {
        return address;
    }

    @Override
    public long getTransferredByteInSecond() {
        return sender.bytesInLastSecond();
    }

    @Override
    public long getTransferFromWhere() {
        return sender.next();
    }

    @Override
    public long getSlaveAckOffset() {
        return confirmed;
    }
}
