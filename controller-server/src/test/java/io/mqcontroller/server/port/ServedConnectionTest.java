package io.mqcontroller.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.wire.CloseReason;
import io.mqcontroller.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a connection with a protocol of single bytes: each is a request, 0 is no frame, and 1 is an invalid request. */
class ServedConnectionTest {
    private static final int HEAVY = 9;
    private static final ConnectionSettings SETTINGS = new ConnectionSettings(1_000, 60_000, 0, 4);

    private final List<CloseReason> cuts = new ArrayList<>();
    private final List<Byte> served = new ArrayList<>();
    private int closed;
    private ServedConnection<Byte> connection;
    private EmbeddedChannel channel;

    private final class Handler implements FrameHandler<Byte> {
        @Override
        public void onOpened(ServedConnection<Byte> opened) {
            connection = opened;
        }

        @Override
        public boolean serve(Byte frame) {
            served.add(frame);
            connection.beginRequest(weight(frame));
            return frame != 1;
        }

        @Override
        public CloseReason reasonWithoutRequest() {
            return CloseReason.NO_FIRST_REQUEST;
        }

        @Override
        public void onClosed() {
            closed++;
        }
    }

    private final class Recorder implements ConnectionObserver {
        @Override
        public void onConnectionCut(CloseReason reason) {
            cuts.add(reason);
        }
    }

    private static Byte parse(ByteBuf input, boolean trusted) throws MalformedFrameException {
        if (!input.isReadable()) {
            return null;
        }
        byte frame = input.readByte();
        if (frame == 0) {
            throw new MalformedFrameException(CloseReason.BAD_FRAME, "0 is no frame");
        }
        return frame;
    }

    private void open(ConnectionSettings settings) {
        channel = new EmbeddedChannel(new ServedConnection<>(
                ServedConnectionTest::parse,
                new Handler(),
                settings,
                new Recorder(),
                new ConnectionLog("test_cut", "test_failed")));
    }

    private void send(int... bytes) {
        ByteBuf buffer = Unpooled.buffer();
        for (int value : bytes) {
            buffer.writeByte(value);
        }
        channel.writeInbound(buffer);
    }

    private static int weight(int frame) {
        return frame == HEAVY ? 10 : 1;
    }

    private void answer(int value) {
        connection.answer(
                weight(value),
                () -> connection.write(allocator -> allocator.buffer(1).writeByte(value)));
    }

    private void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    @AfterEach
    void release() {
        channel.finishAndReleaseAll();
    }

    @Test
    void onlyAValidRequestEndsTheDeadlineForTheFirstOne() {
        open(SETTINGS);
        send(1);
        pass(1_001);
        assertFalse(channel.isOpen());
        assertEquals(List.of(CloseReason.NO_FIRST_REQUEST), cuts);
        assertEquals(0, closed, "the connection never was trusted");

        open(SETTINGS);
        send(1, 2);
        pass(1_001);
        assertTrue(channel.isOpen());
        channel.close();
        assertEquals(1, closed);
    }

    @Test
    void readingStopsAtTheLimitAndGoesOnWhenHalfIsAnswered() {
        open(SETTINGS);
        send(2, 3, 4, 5, 6, 7);
        assertEquals(List.of((byte) 2, (byte) 3, (byte) 4, (byte) 5), served);
        assertFalse(channel.config().isAutoRead());
        answer(2);
        assertEquals(4, served.size());
        answer(3);
        assertEquals(6, served.size());
    }

    @Test
    void requestWithALongAnswerCountsAsSeveral() {
        open(SETTINGS);
        send(2, HEAVY, 3, HEAVY);
        assertEquals(List.of((byte) 2, (byte) HEAVY), served);
        answer(HEAVY);
        assertEquals(4, served.size());
        answer(HEAVY);
        answer(2);
        answer(3);
        send(4, 5, 6);
        assertEquals(7, served.size(), "as much is free as in the beginning");
    }

    @Test
    void requestsBeforeAMalformedFrameAreAnsweredAndNoneAfterIt() {
        open(SETTINGS);
        send(2);
        answer(20);
        send(0, 3);
        assertFalse(channel.isOpen());
        assertEquals(List.of((byte) 2), served);
        assertEquals(List.of(CloseReason.BAD_FRAME), cuts);
        ByteBuf written = channel.readOutbound();
        assertEquals(20, written.readByte());
        written.release();
    }

    @Test
    void answersAfterTheEndAreDropped() {
        open(SETTINGS);
        send(2);
        channel.close();
        answer(20);
        assertNull(channel.readOutbound());
    }

    @Test
    void aSlowReaderIsCutOnlyIfThereIsALimitForIt() {
        for (long limitMs : List.of(0L, 500L)) {
            open(new ConnectionSettings(1_000, 60_000, limitMs, 4));
            send(2);
            channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
            channel.runPendingTasks();
            assertFalse(channel.config().isAutoRead());
            pass(501);
            assertEquals(limitMs == 0, channel.isOpen());
        }
        assertEquals(List.of(CloseReason.SLOW_READER), cuts);
    }
}
