package io.mqcontroller.server.port;

import io.mqcontroller.proto.frame.Admitted;
import io.mqcontroller.proto.frame.InputBuffer;
import io.mqcontroller.server.port.Backpressure.Obstacle;
import io.mqcontroller.wire.CloseReason;
import io.mqcontroller.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Serves one accepted connection, whatever protocol it speaks: a {@link FrameParser} cuts the received bytes into frames, a
 * {@link FrameHandler} serves them, and this class writes the answers, limits what the other side can take, and closes.
 *
 * <p>A connection is <em>trusted</em> once it has sent a valid and permitted request. Without one in time it is closed.
 *
 * <p>Its event loop owns it. Answers may come from any thread: they wait in {@link #outgoing} for one task, which writes all of
 * them and flushes once. While {@link ConnectionSettings#maxInFlight} requests wait for their answer nothing is read, which
 * bounds that queue and everything behind it. Requests with long answers count as several: a client that sends many of them and
 * reads nothing would fill the heap.
 */
public final class ServedConnection<F> extends ChannelInboundHandlerAdapter implements InputBuffer {
    private static final int MAX_DETAIL_CHARS = 400;

    /** A buffer that grows with its frame stays below this multiple of the unread bytes. */
    private static final int MAX_SLACK = 4;

    private final FrameParser<F> parser;
    private final FrameHandler<F> handler;
    private final ConnectionSettings settings;
    private final ConnectionObserver observer;
    private final ConnectionLog log;
    private final Queue<Runnable> outgoing = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean writeScheduled = new AtomicBoolean();
    private ChannelHandlerContext context;
    private Backpressure gate;
    private Future<?> firstRequestDeadline;
    private Future<?> slowReaderDeadline;
    /** Received and not yet parsed; null if there is nothing. */
    private ByteBuf input;

    private long framesRead;
    private int inFlight;
    private boolean trusted;
    private boolean reading;
    private boolean flushDue;
    /** Closed, or about to be: nothing is read or written any more. */
    private boolean ended;

    public ServedConnection(
            FrameParser<F> parser,
            FrameHandler<F> handler,
            ConnectionSettings settings,
            ConnectionObserver observer,
            ConnectionLog log) {
        this.parser = parser;
        this.handler = handler;
        this.settings = settings;
        this.observer = observer;
        this.log = log;
    }

    /** Tells a client that its answer has too many bytes to be sent. */
    public static String tooLong(int bytes, int most) {
        return "the response would have " + bytes + " bytes, and the limit is " + most
                + "; request less, such as one group";
    }

    /** Address of the other side. */
    public String remote() {
        return RemoteAddress.of(context.channel());
    }

    /**
     * Counts a request that {@link #answer} will be called for. Event loop only.
     *
     * @param weight as how many requests it counts: more than 1 if its answer takes much more room than others
     */
    public void beginRequest(int weight) {
        inFlight += weight;
        if (inFlight >= settings.maxInFlight()) {
            gate.add(Obstacle.TOO_MANY_IN_FLIGHT);
        }
    }

    /**
     * Ends a request that was begun. Once for each, on any thread.
     *
     * @param weight with which it was begun
     * @param writer runs on the event loop and calls {@link #write}; also after the connection has closed
     */
    public void answer(int weight, Runnable writer) {
        send(() -> {
            writer.run();
            endRequest(weight);
        });
    }

    /**
     * Sends without a request. Any thread; in the order of the calls.
     *
     * @param writer runs on the event loop and calls {@link #write}
     */
    public void send(Runnable writer) {
        // An answer that is there at once is written at once, but never before one that waits.
        if (context.executor().inEventLoop() && outgoing.isEmpty()) {
            writer.run();
            if (!reading) {
                flushIfDue();
            }
            return;
        }
        outgoing.add(writer);
        if (writeScheduled.compareAndSet(false, true)) {
            context.executor().execute(this::writeOutgoing);
        }
    }

    /** Writes a frame, unless the connection has ended. Event loop only. */
    public void write(Function<ByteBufAllocator, ByteBuf> frame) {
        if (!ended) {
            context.write(frame.apply(context.alloc()), context.voidPromise());
            flushDue = true;
        }
    }

    /** Reads nothing for a while, because the controller has too much to do. Event loop only. */
    public void pauseForOverload(long pauseMs) {
        pauseFor(Obstacle.OVERLOAD, pauseMs);
    }

    private void pauseFor(Obstacle obstacle, long pauseMs) {
        if (!ended) {
            gate.add(obstacle);
            context.executor().schedule(() -> resume(obstacle), pauseMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Closes the connection after what has been written, and counts and logs why. Event loop only. */
    public void cut(CloseReason reason, String detail) {
        if (!ended) {
            end();
            observer.onConnectionCut(reason);
            log.cut(context.channel(), reason, ClientText.cut(detail, MAX_DETAIL_CHARS));
            flushIfDue();
            context.close();
        }
    }

    @Override
    public int heldBytes() {
        return input == null ? 0 : input.capacity();
    }

    @Override
    public long framesRead() {
        return framesRead;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        gate = new Backpressure(ctx.channel());
        firstRequestDeadline =
                cutLater(settings.firstRequestTimeoutMs(), handler.reasonWithoutRequest(), "no valid request in time");
        observer.onConnectionOpened();
        handler.onOpened(this);
        flushIfDue();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (ended) {
            bytes.release();
            return;
        }
        input = input == null ? bytes : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), input, bytes);
        readFrames();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        flushIfDue();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        cancel(slowReaderDeadline);
        if (ctx.channel().isWritable()) {
            resume(Obstacle.NOT_WRITABLE);
        } else if (!ended) {
            gate.add(Obstacle.NOT_WRITABLE);
            if (settings.slowReaderTimeoutMs() > 0) {
                slowReaderDeadline = cutLater(
                        settings.slowReaderTimeoutMs(),
                        CloseReason.SLOW_READER,
                        "the client is not reading its responses");
            }
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof IdleStateEvent) {
            cut(CloseReason.IDLE, "silent for " + settings.idleTimeoutMs() + " ms");
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        end();
        cancel(firstRequestDeadline);
        cancel(slowReaderDeadline);
        observer.onConnectionClosed();
        if (trusted) {
            handler.onClosed();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        // An IOException is the usual end of a connection whose other side was killed.
        if (!(cause instanceof IOException)) {
            log.failed(ctx.channel(), cause);
        }
        ctx.close();
    }

    private void readFrames() {
        reading = true;
        try {
            boolean more = true;
            while (more && input != null && gate.isOpen()) {
                more = readFrame();
            }
        } catch (MalformedFrameException e) {
            cut(e.reason(), e.getMessage());
        } finally {
            reading = false;
            keepRest();
        }
    }

    /** @return false while bytes of the next frame are missing */
    private boolean readFrame() throws MalformedFrameException {
        int begin = input.readerIndex();
        F frame = parser.read(input, trusted);
        if (frame == null) {
            return false;
        }
        long throttleMs = handler.throttleMs(frame);
        if (throttleMs > 0) {
            input.readerIndex(begin);
            pauseFor(Obstacle.THROTTLED, throttleMs);
            return false;
        }
        framesRead++;
        if (handler.serve(frame) && !trusted) {
            trusted = true;
            cancel(firstRequestDeadline);
            Admitted.fire(context.channel());
        }
        return true;
    }

    private void keepRest() {
        if (input != null && !input.isReadable()) {
            input.release();
            input = null;
        } else if (input != null && input.capacity() / MAX_SLACK > input.readableBytes()) {
            // One byte behind a long frame would keep all of its memory.
            ByteBuf large = input;
            input = context.alloc().buffer(large.readableBytes()).writeBytes(large);
            large.release();
        } else if (input != null && input.refCnt() == 1) {
            input.discardSomeReadBytes();
        }
    }

    private void resume(Obstacle obstacle) {
        if (gate.remove(obstacle) && !reading) {
            readFrames();
            flushIfDue();
        }
    }

    private void writeOutgoing() {
        // Before the queue is emptied: a writer that is added after the last poll schedules the next task.
        writeScheduled.set(false);
        for (Runnable writer = outgoing.poll(); writer != null; writer = outgoing.poll()) {
            writer.run();
        }
        flushIfDue();
    }

    private void endRequest(int weight) {
        inFlight -= weight;
        // Half, so that reading does not stop and go with each answer.
        if (inFlight <= settings.maxInFlight() / 2) {
            resume(Obstacle.TOO_MANY_IN_FLIGHT);
        }
    }

    private void flushIfDue() {
        if (flushDue) {
            flushDue = false;
            context.flush();
        }
    }

    private Future<?> cutLater(long delayMs, CloseReason reason, String detail) {
        return context.executor().schedule(() -> cut(reason, detail), delayMs, TimeUnit.MILLISECONDS);
    }

    private static void cancel(Future<?> deadline) {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    private void end() {
        ended = true;
        if (input != null) {
            input.release();
            input = null;
        }
    }
}
