package io.mqcontroller.agent.peers.tls;

import io.mqcontroller.agent.runtime.Clock;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.apache.rocketmq.remoting.netty.NettySystemConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds one connection of the replication port, with or without TLS. Its setup waits, until a timeout, an interrupt or {@link #close}. The
 * transfer then uses {@link #readNow}, {@link #writeNow} and {@link #await(boolean, long)}. One thread waits and reads; another may write.
 */
@NullMarked
public final class Link implements Closeable {
    private final SocketChannel socket;
    private final Selector selector;
    private final SelectionKey key;
    private long timeoutMs;
    private volatile @Nullable TlsChannel tls;
    private BooleanSupplier trusted = () -> true;

    /**
     * Takes the socket over, and closes it on a failure.
     *
     * @param timeoutMs for each read, write and handshake of the setup
     */
    public Link(SocketChannel socket, long timeoutMs) throws IOException {
        this.socket = socket;
        this.timeoutMs = timeoutMs;
        Selector opened = null;
        try {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            opened = Selector.open();
            key = socket.register(opened, SelectionKey.OP_READ);
            selector = opened;
        } catch (IOException e) {
            try (socket;
                    Selector _ = opened) {
                throw e;
            }
        }
    }

    /** An interrupt ends the attempt. */
    public static Link connect(InetSocketAddress target, int timeoutMs) throws IOException {
        SocketChannel socket = SocketChannel.open();
        try {
            sizeBuffers(socket);
            socket.socket().connect(target, timeoutMs);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        return new Link(socket, timeoutMs);
    }

    /** RocketMQ's system properties for its sockets apply to replication too. */
    public static void sizeBuffers(SocketChannel socket) throws IOException {
        if (NettySystemConfig.socketSndbufSize > 0) {
            socket.setOption(StandardSocketOptions.SO_SNDBUF, NettySystemConfig.socketSndbufSize);
        }
        if (NettySystemConfig.socketRcvbufSize > 0) {
            socket.setOption(StandardSocketOptions.SO_RCVBUF, NettySystemConfig.socketRcvbufSize);
        }
    }

    public void setTimeoutMs(long ms) {
        timeoutMs = ms;
    }

    /** Whether a new TLS handshake would judge the peer as this link's did. A link that has waited for its use must be asked. */
    public boolean isStillTrusted() {
        return trusted.getAsBoolean();
    }

    void trustWhile(BooleanSupplier condition) {
        BooleanSupplier before = trusted;
        trusted = () -> before.getAsBoolean() && condition.getAsBoolean();
    }

    public SocketChannel socket() {
        return socket;
    }

    public boolean isEncrypted() {
        return tls != null;
    }

    /** Reads what has arrived, and never waits. Returns -1 if the peer has closed the connection. */
    public int readNow(ByteBuffer target) throws IOException {
        TlsChannel encrypted = tls;
        return encrypted == null ? socket.read(target) : encrypted.read(target);
    }

    /** Writes the parts together, and never waits. Returns whether the socket has all of them; if not, offer the same parts again. */
    public boolean writeNow(ByteBuffer... parts) throws IOException {
        TlsChannel encrypted = tls;
        if (encrypted == null) {
            socket.write(parts);
        } else {
            encrypted.write(parts);
        }
        for (ByteBuffer part : parts) {
            if (part.hasRemaining()) {
                return false;
            }
        }
        return encrypted == null || encrypted.flush();
    }

    /** To be called when the setup is over, if the link is going to replicate. */
    public void prepareForReplication() {
        TlsChannel encrypted = tls;
        if (encrypted != null) {
            encrypted.useDirectBuffers();
        }
    }

    /** Returns fewer bytes only if the peer has closed the connection. */
    public byte[] read(int bytes) throws IOException {
        long deadlineMs = Clock.monotonicMs() + timeoutMs;
        ByteBuffer read = ByteBuffer.allocate(bytes);
        while (readNow(read) >= 0 && read.hasRemaining()) {
            await(SelectionKey.OP_READ, deadlineMs);
        }
        return Arrays.copyOf(read.array(), read.position());
    }

    public void write(byte... bytes) throws IOException {
        long deadlineMs = Clock.monotonicMs() + timeoutMs;
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (!writeNow(rest)) {
            await(SelectionKey.OP_WRITE, deadlineMs);
        }
    }

    /** @param alreadyRead the first bytes of the peer's handshake */
    void handshake(SSLEngine engine, byte[] alreadyRead) throws IOException {
        long deadlineMs = Clock.monotonicMs() + timeoutMs;
        TlsChannel channel = new TlsChannel(socket, engine, alreadyRead);
        tls = channel;
        engine.beginHandshake();
        while (true) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_WRAP) {
                channel.encrypt(ByteBuffer.allocate(0));
            } else if (!channel.flush()) {
                await(SelectionKey.OP_WRITE, deadlineMs);
            } else if (status == HandshakeStatus.NOT_HANDSHAKING) {
                return;
            } else if (!channel.decrypt() && engine.getHandshakeStatus() == status) {
                await(SelectionKey.OP_READ, deadlineMs);
                if (channel.receive() < 0) {
                    throw new EOFException("it has closed the connection during the TLS handshake");
                }
            }
        }
    }

    private void await(int operation, long deadlineMs) throws IOException {
        long leftMs = deadlineMs - Clock.monotonicMs();
        if (leftMs <= 0) {
            throw new SocketTimeoutException("no response within " + timeoutMs + " ms");
        }
        select(operation, leftMs);
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
    }

    /**
     * Waits until bytes have arrived, for {@link #wakeUp}, or for the timeout. Bytes that TLS has buffered do not count, so the last
     * read must have left space in its target.
     *
     * @param forSpace also ends when the socket takes bytes again
     * @param ms 0 only checks
     * @return whether bytes have arrived, or the peer has closed the connection
     */
    public boolean await(boolean forSpace, long ms) throws IOException {
        return select(SelectionKey.OP_READ | (forSpace ? SelectionKey.OP_WRITE : 0), ms);
    }

    private boolean select(int operations, long ms) throws IOException {
        try {
            key.interestOps(operations);
            int ready = ms > 0 ? selector.select(_ -> {}, ms) : selector.selectNow(_ -> {});
            return ready > 0 && key.isReadable();
        } catch (ClosedSelectorException | CancelledKeyException closed) {
            throw (IOException) new ClosedChannelException().initCause(closed);
        }
    }

    /** Ends the present or the next {@link #await(boolean, long)}. For any thread. */
    public void wakeUp() {
        selector.wakeup();
    }

    /** Never waits for the peer. For any thread, and may be repeated. */
    @Override
    public void close() {
        // The selector first: a registered socket keeps its descriptor.
        try (TlsChannel _ = tls;
                socket) {
            selector.close();
        } catch (IOException e) {
            // The descriptors are released all the same.
        }
    }
}
