package io.mqcontroller.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.frame.Admitted;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which connections are closed when unauthenticated clients hold too many bytes. */
class ConnectionBudgetTest {
    private static final int LIMIT = 100_000;

    private final ConnectionBudget budget = new ConnectionBudget(LIMIT);

    private EmbeddedChannel connectionWith(int bytes) {
        EmbeddedChannel channel = new EmbeddedChannel();
        budget.chargeUntilAdmitted(channel);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
        return channel;
    }

    @Test
    void theOldestUnauthenticatedConnectionIsClosedFirst() {
        EmbeddedChannel admitted = connectionWith(LIMIT / 3);
        Admitted.fire(admitted);
        admitted.writeInbound(Unpooled.wrappedBuffer(new byte[LIMIT]));
        List<EmbeddedChannel> others =
                List.of(connectionWith(LIMIT / 3), connectionWith(LIMIT / 3), connectionWith(LIMIT / 3));
        assertTrue(admitted.isOpen());
        assertEquals(
                List.of(false, true, true),
                others.stream().map(EmbeddedChannel::isOpen).toList());
    }

    @Test
    void aClosedConnectionHoldsNothing() {
        EmbeddedChannel oldest = connectionWith(0);
        for (int i = 0; i < 10; i++) {
            connectionWith(LIMIT / 2).close();
        }
        assertTrue(oldest.isOpen());
    }

    @Test
    void responsesCountOnlyUntilTheyAreSent() {
        List<EmbeddedChannel> readers =
                Stream.generate(EmbeddedChannel::new).limit(6).toList();
        readers.forEach(budget::chargeUnsent);
        readers.get(0).writeAndFlush(Unpooled.wrappedBuffer(new byte[LIMIT]));
        readers.stream().skip(1).forEach(slow -> slow.write(Unpooled.wrappedBuffer(new byte[LIMIT])));
        assertEquals(
                List.of(true, false, true, true, true, true),
                readers.stream().map(EmbeddedChannel::isOpen).toList());
    }
}
