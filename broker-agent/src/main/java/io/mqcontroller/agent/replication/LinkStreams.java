package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.peers.tls.Link;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.store.ha.io.AbstractHAReader;
import org.apache.rocketmq.store.ha.io.HAWriter;
import org.jspecify.annotations.NullMarked;

/**
 * Leads RocketMQ's reader and writer through TLS. Every byte of the replication passes these two, and they take the socket as an argument.
 *
 * @param encrypted the present link, unless it is plaintext
 */
@NullMarked
record LinkStreams(Supplier<Optional<Link>> encrypted) {
    AbstractHAReader reader(AbstractHAReader stock) {
        return new AbstractHAReader() {
            @Override
            public boolean read(SocketChannel socket, ByteBuffer buffer) {
                return stock.read(encrypted.get().map(Link::plaintext).orElse(socket), buffer);
            }

            @Override
            protected boolean processReadResult(ByteBuffer buffer) {
                throw new UnsupportedOperationException("RocketMQ's reader processes what it has read");
            }
        };
    }

    HAWriter writer(HAWriter stock) {
        return new HAWriter() {
            @Override
            public boolean write(SocketChannel socket, ByteBuffer part) throws IOException {
                Optional<Link> link = encrypted.get();
                if (link.isEmpty()) {
                    return stock.write(socket, part);
                }
                try {
                    boolean taken = stock.write(link.get().plaintext(), part);
                    return link.get().flush() && taken;
                } catch (InternalError unreadablePage) {
                    // As without TLS. An error would end RocketMQ's sender, and leave its connection open.
                    throw new IOException("the commit log cannot be read", unreadablePage);
                }
            }
        };
    }
}
