package io.mqcontroller.agent.log;

import io.mqcontroller.agent.core.replica.LastWriter;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/** Finds the {@link LastWriter} of a commit log by the store host in its messages, which a slave replicates unchanged. */
@NullMarked
public final class LastWriterSearch {
    private static final int MAX_MESSAGES = 1_000;
    private static final long MAX_BYTES = 32 << 20;

    private LastWriterSearch() {}

    /**
     * Empty if the log has no intact message at its end.
     *
     * @param ownAddress {@code brokerIP1} and {@code listenPort}, which RocketMQ resolves for the store host of its messages
     */
    public static Optional<LastWriter> in(DefaultMessageStore store, String ownAddress) throws IOException {
        try {
            return in(
                    new LogRanges(store),
                    new InetSocketAddress(Addresses.host(ownAddress), Addresses.port(ownAddress)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading the end of the commit log", e);
        }
    }

    static Optional<LastWriter> in(OwnLog log, InetSocketAddress own) throws IOException, InterruptedException {
        return lastStoreHost(log)
                .map(host -> new LastWriter(
                        Addresses.of(host.getAddress().getHostAddress(), host.getPort()), host.equals(own)));
    }

    private static Optional<InetSocketAddress> lastStoreHost(OwnLog log) throws IOException, InterruptedException {
        Optional<InetSocketAddress> ofLast = Optional.empty();
        long end = log.end();
        for (int i = 0; i < MAX_MESSAGES && end > log.begin() && log.end() - end < MAX_BYTES; i++) {
            OptionalLong offset = log.lastIntactMessage(end);
            if (offset.isEmpty()) {
                break;
            }
            end = offset.getAsLong();
            MessageExt message = MessageDecoder.decode(ByteBuffer.wrap(log.messageAt(end)), false);
            if (message != null && message.getStoreHost() instanceof InetSocketAddress host) {
                if (!mayBeCopy(message)) {
                    return Optional.of(host);
                }
                ofLast = ofLast.or(() -> Optional.of(host));
            }
        }
        return ofLast;
    }

    /** A master stores delayed, timed and transactional messages again, with the store host of the master that first received them. */
    private static boolean mayBeCopy(MessageExt message) {
        return message.getProperty(MessageConst.PROPERTY_REAL_TOPIC) != null
                || message.getProperty(MessageConst.PROPERTY_TIMER_DEQUEUE_MS) != null;
    }
}
