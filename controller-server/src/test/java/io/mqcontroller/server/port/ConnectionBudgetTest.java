package io.mqcontroller.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.frame.Admitted;
import io.mqcontroller.server.remoting.RemotingSettings;
import io.mqcontroller.wire.CloseReason;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which connections are closed when they hold too many bytes. */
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

    /** An admitted connection whose frames each end with a byte of 1. */
    private EmbeddedChannel admitted() {
        EmbeddedChannel channel = new EmbeddedChannel();
        budget.chargeOnceAdmitted(channel);
        FrameParser<Boolean> parser = (input, trusted) -> {
            int length = input.bytesBefore((byte) 1);
            if (length < 0) {
                return null;
            }
            input.skipBytes(length + 1);
            return true;
        };
        channel.pipeline()
                .addLast(new ServedConnection<>(
                        parser,
                        new AnyRequest(),
                        RemotingSettings.DEFAULT.connection(),
                        new ConnectionObserver() {},
                        new ConnectionLog("test_cut", "test_failed")));
        return send(channel, 1, 0);
    }

    private static EmbeddedChannel send(EmbeddedChannel channel, int frameBytes, int unfinishedBytes) {
        byte[] bytes = new byte[frameBytes + unfinishedBytes];
        if (frameBytes > 0) {
            bytes[frameBytes - 1] = 1;
        }
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        return channel;
    }

    private static List<Boolean> open(EmbeddedChannel... channels) {
        return Stream.of(channels).map(EmbeddedChannel::isOpen).toList();
    }

    @Test
    void theOldestUnfinishedFrameIsDisplacedAndNoHeartbeat() {
        EmbeddedChannel broker = send(admitted(), 0, ConnectionBudget.FREE_INPUT_BYTES);
        EmbeddedChannel busy = send(admitted(), 0, LIMIT / 10);
        EmbeddedChannel holder = send(admitted(), 0, LIMIT / 2);
        send(busy, 1, LIMIT / 10);
        EmbeddedChannel newest = send(admitted(), 0, LIMIT / 2);
        assertEquals(List.of(true, true, false, true), open(broker, busy, holder, newest));
    }

    @Test
    void aFrameBeyondTheLimitPassesAloneAndLeavesNothingBehind() {
        EmbeddedChannel large = send(send(admitted(), 0, 2 * LIMIT), 1, 1);
        EmbeddedChannel closed = send(admitted(), 0, LIMIT / 2);
        closed.close();
        EmbeddedChannel next = send(admitted(), 0, LIMIT / 4);
        assertEquals(List.of(true, true, true), open(large, next, send(admitted(), 0, LIMIT / 2)));
    }

    @Test
    void anAdmittedClientThatReadsNoResponsesIsDisplaced() {
        EmbeddedChannel slow = admitted();
        slow.write(Unpooled.wrappedBuffer(new byte[LIMIT]));
        assertEquals(List.of(false, true), open(slow, send(admitted(), 0, LIMIT - 1)));
    }

    private static final class AnyRequest implements FrameHandler<Boolean> {
        @Override
        public void onOpened(ServedConnection<Boolean> opened) {}

        @Override
        public boolean serve(Boolean frame) {
            return true;
        }

        @Override
        public CloseReason reasonWithoutRequest() {
            return CloseReason.NO_FIRST_REQUEST;
        }

        @Override
        public void onClosed() {}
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
