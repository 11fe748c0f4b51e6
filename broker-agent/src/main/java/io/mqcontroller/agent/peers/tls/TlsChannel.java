package io.mqcontroller.agent.peers.tls;

import io.netty.util.ReferenceCountUtil;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/**
 * Encrypts and decrypts for a non-blocking socket. One thread may read while another writes.
 */
@NullMarked
final class TlsChannel implements ReadableByteChannel, GatheringByteChannel {
    private static final int RECORD_BYTES = 16 * 1024;

    /** The limit of TLS. Asking the session throws in RocketMQ 5.5, whose BoringSSL binding is older than its Netty. */
    private static final int PACKET_BYTES = RECORD_BYTES + 2048 + 5;

    /** RocketMQ's largest default frame takes three records, and the engine may add one of its own. */
    private static final int BUFFERED_RECORDS = 5;

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private ByteBuffer received;
    private ByteBuffer decrypted;
    private ByteBuffer unsent;

    /** BoringSSL gets only copies. An I/O error in the mapped commit log would otherwise end the JVM. */
    private ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);

    /** @param alreadyRead the first bytes of the peer's handshake */
    TlsChannel(SocketChannel socket, SSLEngine engine, byte[] alreadyRead) {
        this.socket = socket;
        this.engine = engine;
        received = ByteBuffer.allocate(BUFFERED_RECORDS * PACKET_BYTES)
                .put(alreadyRead)
                .flip();
        decrypted = ByteBuffer.allocate(PACKET_BYTES).flip();
        unsent = ByteBuffer.allocate(BUFFERED_RECORDS * PACKET_BYTES).flip();
    }

    /**
     * Halves BoringSSL's cost, by saving its copies. Only a garbage collection frees such buffers, so a probe gets none. No other thread may
     * use the channel yet.
     */
    void useDirectBuffers() {
        if (engine instanceof ReferenceCounted) {
            received = directCopyOf(received);
            decrypted = directCopyOf(decrypted);
            unsent = directCopyOf(unsent);
            record = directCopyOf(record);
        }
    }

    private static ByteBuffer directCopyOf(ByteBuffer buffer) {
        return ByteBuffer.allocateDirect(buffer.capacity()).put(buffer).flip();
    }

    /** Reads until the target is full or no whole record is left, so a read that leaves space leaves nothing that would wake no selector. */
    @Override
    public int read(ByteBuffer target) throws IOException {
        int from = target.position();
        while (target.hasRemaining()) {
            if (decrypted.hasRemaining()) {
                move(decrypted, target);
            } else if (!received.hasRemaining() || !decrypt()) {
                int bytes = target.position() > from ? 0 : receive();
                if (bytes <= 0) {
                    return bytes < 0 ? -1 : target.position() - from;
                }
            }
        }
        return target.position() - from;
    }

    /** Processes one record of those received, and returns whether that was progress. BoringSSL's handshake also needs calls without one. */
    boolean decrypt() throws IOException {
        SSLEngineResult result;
        decrypted.compact();
        try {
            result = checked(engine.unwrap(received, decrypted));
        } finally {
            decrypted.flip();
        }
        return result.bytesConsumed() + result.bytesProduced() > 0
                || result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_TASK;
    }

    /** Returns what the socket's read returns. */
    int receive() throws IOException {
        received.compact();
        try {
            return socket.read(received);
        } finally {
            received.flip();
        }
    }

    /** What it has taken may still be here: a write is complete only when {@link #flush} returns true. */
    @Override
    public long write(ByteBuffer[] parts, int offset, int length) throws IOException {
        long taken = 0;
        int next = offset;
        while (flush() && next < offset + length) {
            while (next < offset + length && unsent.capacity() - unsent.remaining() >= 2 * PACKET_BYTES) {
                record.clear();
                while (next < offset + length && record.hasRemaining()) {
                    taken += move(parts[next], record);
                    next += parts[next].hasRemaining() ? 0 : 1;
                }
                record.flip();
                while (record.hasRemaining()) {
                    encrypt(record);
                }
            }
        }
        return taken;
    }

    @Override
    public long write(ByteBuffer[] parts) throws IOException {
        return write(parts, 0, parts.length);
    }

    @Override
    public int write(ByteBuffer part) throws IOException {
        return (int) write(new ByteBuffer[] {part}, 0, 1);
    }

    void encrypt(ByteBuffer plaintext) throws IOException {
        unsent.compact();
        try {
            checked(engine.wrap(plaintext, unsent));
        } finally {
            unsent.flip();
        }
    }

    /** Whether the socket has taken all ciphertext. */
    boolean flush() throws IOException {
        if (unsent.hasRemaining()) {
            socket.write(unsent);
        }
        return !unsent.hasRemaining();
    }

    private SSLEngineResult checked(SSLEngineResult result) throws IOException {
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw new ClosedChannelException();
        } else if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException("a TLS record is larger than its buffer");
        } else if (result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_TASK) {
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
            }
        }
        return result;
    }

    private static int move(ByteBuffer from, ByteBuffer to) {
        int bytes = Math.min(from.remaining(), to.remaining());
        to.put(from.slice(from.position(), bytes));
        from.position(from.position() + bytes);
        return bytes;
    }

    /** Frees BoringSSL's memory. Nothing else does: Netty's context keeps the engine, so its finalizer never runs. */
    @Override
    public void close() {
        if (open.getAndSet(false)) {
            ReferenceCountUtil.release(engine);
        }
    }

    @Override
    public boolean isOpen() {
        return open.get();
    }
}
