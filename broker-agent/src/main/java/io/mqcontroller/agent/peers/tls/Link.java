package io.mqcontroller.agent.peers.tls;

import io.mqcontroller.agent.runtime.Clock;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds one connection of the replication port, with or without TLS. Its setup waits, until a timeout or an interrupt. RocketMQ then uses
 * {@link #plaintext}, which never waits.
 */
@NullMarked
public final class Link implements Closeable {
    private final SocketChannel socket;
    private final long timeoutMs;
    private volatile @Nullable TlsChannel tls;

    /** @param timeoutMs for each read, write and handshake of the setup */
    public Link(SocketChannel socket, long timeoutMs) throws IOException {
        this.socket = socket;
        this.timeoutMs = timeoutMs;
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    }

    public SocketChannel socket() {
        return socket;
    }

    public boolean isEncrypted() {
        return tls != null;
    }

    /** Reads and writes what RocketMQ's protocol says. */
    public SocketChannel plaintext() {
        TlsChannel encrypted = tls;
        return encrypted == null ? socket : encrypted;
    }

    /** To be called when the setup is over, if the link is going to replicate. */
    public void prepareForReplication() {
        TlsChannel encrypted = tls;
        if (encrypted != null) {
            encrypted.useDirectBuffers();
        }
    }

    /** Whether the socket has everything that was written to {@link #plaintext}. */
    public boolean flush() throws IOException {
        TlsChannel encrypted = tls;
        return encrypted == null || encrypted.flush();
    }

    /** Returns fewer bytes only if the peer has closed the connection. */
    public byte[] read(int bytes) throws IOException {
        long deadlineMs = Clock.monotonicMs() + timeoutMs;
        ByteBuffer read = ByteBuffer.allocate(bytes);
        while (plaintext().read(read) >= 0 && read.hasRemaining()) {
            await(SelectionKey.OP_READ, deadlineMs);
        }
        return Arrays.copyOf(read.array(), read.position());
    }

    public void write(byte... bytes) throws IOException {
        long deadlineMs = Clock.monotonicMs() + timeoutMs;
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        for (plaintext().write(rest);
                !flush() || rest.hasRemaining();
                plaintext().write(rest)) {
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
        try (Selector selector = Selector.open()) {
            socket.register(selector, operation);
            selector.select(leftMs);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Also needed after RocketMQ has closed the socket, to free the TLS engine. For any thread, and may be repeated. */
    @Override
    public void close() {
        try (socket) {
            plaintext().close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }
}
