package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.StoreInternals;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.io.HAWriteHook;
import org.apache.rocketmq.store.ha.io.HAWriter;

/**
 * Writes the header and the body of a replication frame with one system call. RocketMQ sends two packets, and the first wakes the slave
 * in vain. RocketMQ offers a frame's header and then its body, and offers both again until the body counts as written.
 */
final class FrameJoiner extends HAWriter {
    private static final int BODY_SIZE_POSITION = 4;

    private final ByteBuffer header;
    private final List<HAWriteHook> hooks;

    /**
     * @param header the buffer in which RocketMQ builds every header
     * @param hooks count the written bytes for heartbeats and flow control
     */
    FrameJoiner(ByteBuffer header, List<HAWriteHook> hooks) {
        this.header = header;
        this.hooks = hooks;
    }

    /** Before the connection is started. */
    static void addTo(HAConnection connection) {
        StoreInternals.replaceWriter(connection, FrameJoiner::new);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A body may have the same bytes as a header.
    public boolean write(SocketChannel channel, ByteBuffer part) throws IOException {
        if (part == header && header.getInt(BODY_SIZE_POSITION) > 0) {
            return true;
        }
        long written = part == header ? channel.write(header) : channel.write(new ByteBuffer[] {header, part});
        for (HAWriteHook hook : hooks) {
            hook.afterWrite((int) written);
        }
        return !part.hasRemaining();
    }
}
