package io.mqcontroller.agent.clients.fencing;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tracks the requests of one connection that await a response, and lets only one response to each pass. For any thread. */
@NullMarked
public final class CallsInFlight extends ChannelOutboundHandlerAdapter {
    static final String NAME = "mqagent-calls";
    private static final AttributeKey<CallsInFlight> KEY = AttributeKey.valueOf(NAME);
    private static final long IDLE_CHECK_MS = 5;

    /** Some requests never get the second response. */
    private static final int MAX_LATE = 10_000;

    /** By request id. RocketMQ's clients never repeat one, but its server tolerates that. */
    private final Map<Integer, Queue<Listener>> calls = new HashMap<>();

    private final Set<Integer> expectingSecondResponse = new LinkedHashSet<>();
    private volatile ChannelFuture lastWrite;
    private volatile @Nullable IntConsumer observer;

    /** Follows one request. */
    @FunctionalInterface
    public interface Listener {
        /** Runs on the responding thread, before the response is written. */
        void onResponse(RemotingCommand response);

        /** Whether the listener takes this response, which is no success, and writes it again later. */
        default boolean defers(RemotingCommand response) {
            return false;
        }

        /** The connection has closed before the response. */
        default void onClose() {}
    }

    private CallsInFlight(Channel channel) {
        lastWrite = channel.newSucceededFuture();
    }

    @SuppressWarnings("deprecation") // The way in which RocketMQ gives its handlers executors of their own.
    public static CallsInFlight of(Channel channel) {
        if (channel.attr(KEY).get() == null) {
            synchronized (channel) {
                if (channel.attr(KEY).get() == null) {
                    CallsInFlight calls = new CallsInFlight(channel);
                    channel.pipeline().addLast(ImmediateEventExecutor.INSTANCE, NAME, calls);
                    channel.attr(KEY).set(calls);
                    channel.closeFuture()
                            .addListener(closed -> calls.listeners().forEach(Listener::onClose));
                }
            }
        }
        return channel.attr(KEY).get();
    }

    /** Whether every request with a deadline has its response in the socket. Long polls and lookups do not count. */
    public static boolean isIdle(Channel channel) {
        return of(channel).hasNone();
    }

    public static boolean hasWrittenResponses(Channel channel) {
        return of(channel).lastWrite.isDone();
    }

    /** The Java client opens a connection for each call that a close fails. */
    public static void closeWhenIdle(Channel channel) {
        channel.eventLoop()
                .schedule(
                        () -> {
                            if (channel.isActive() && isIdle(channel)) {
                                PacketJoiner.sendHeldBytes(channel);
                                // Skips the handlers: RocketMQ's TLS can wait 3 s for its last write.
                                channel.pipeline().firstContext().close();
                            } else if (channel.isActive()) {
                                closeWhenIdle(channel);
                            }
                        },
                        IDLE_CHECK_MS,
                        TimeUnit.MILLISECONDS);
    }

    private synchronized boolean hasNone() {
        return calls.isEmpty() && lastWrite.isDone();
    }

    private synchronized List<Listener> listeners() {
        return calls.values().stream().flatMap(Queue::stream).toList();
    }

    public synchronized void add(RemotingCommand request, Listener listener) {
        expectingSecondResponse.remove(request.getOpaque());
        calls.computeIfAbsent(request.getOpaque(), id -> new ArrayDeque<>(1)).add(listener);
    }

    /** The first observer of a connection gets the request id of each response that passes, also of a long poll. */
    public void observeResponses(IntConsumer first) {
        if (observer == null) {
            observer = first;
        }
    }

    /** To be called before a response to a request whose processor may respond too. */
    public synchronized void dropSecondResponseTo(RemotingCommand request) {
        expectingSecondResponse.add(request.getOpaque());
        if (expectingSecondResponse.size() > MAX_LATE) {
            expectingSecondResponse.remove(expectingSecondResponse.iterator().next());
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (message instanceof RemotingCommand response && response.isResponseType()) {
            if (response.getCode() != ResponseCode.SUCCESS
                    && peek(response.getOpaque())
                            .filter(call -> call.defers(response))
                            .isPresent()) {
                promise.trySuccess();
                return;
            }
            Listener call = take(response.getOpaque(), promise);
            if (call != null) {
                call.onResponse(response);
            } else if (isSecond(response.getOpaque())) {
                promise.trySuccess();
                return;
            }
            IntConsumer present = observer;
            if (present != null) {
                present.accept(response.getOpaque());
            }
        }
        ctx.writeAndFlush(message, promise);
    }

    /** Each write has been flushed. A separate flush would wake the next thread twice. */
    @Override
    public void flush(ChannelHandlerContext ctx) {}

    private synchronized Optional<Listener> peek(int id) {
        return Optional.ofNullable(calls.get(id)).map(Queue::peek);
    }

    private synchronized @Nullable Listener take(int id, ChannelFuture write) {
        Queue<Listener> waiting = calls.get(id);
        if (waiting == null) {
            return null;
        }
        lastWrite = write;
        if (waiting.size() == 1) {
            calls.remove(id);
        }
        return waiting.remove();
    }

    private synchronized boolean isSecond(int id) {
        return expectingSecondResponse.remove(id);
    }
}
