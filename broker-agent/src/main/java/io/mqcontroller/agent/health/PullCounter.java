package io.mqcontroller.agent.health;

import io.mqcontroller.proto.controller.SendCounts;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.pagecache.ManyMessageTransfer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the responses to pulls and pops. It watches the connections, because RocketMQ also rejects requests before and after their
 * processor: in a full or slow queue, and when the store has answered. For any thread; never blocks.
 */
@NullMarked
public final class PullCounter {
    private static final String NAME = "mqagent-pulls";
    private static final AttributeKey<Responses> KEY = AttributeKey.valueOf(NAME);

    /** A response that is sent from the page cache does not show its id. Forgetting a long poll only leaves it uncounted. */
    private static final int MAX_AWAITED = 1_024;

    /** Begins the remark of a rejection that applies to all clients. */
    private static final String OF_BROKER = "the broker[";

    /** The errors and limits of single clients for which a supported release has no code of its own. */
    private static final List<String> CLIENT_ERRORS = Stream.concat(
                    SendCounter.CLIENT_ERRORS.stream(),
                    Stream.of("queueId[", "num is greater than", "to filter message by", "reading cold data"))
            .toList();

    private final LongAdder served = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder invalid = new LongAdder();
    private volatile String lastFailure = "";

    /** To be called before a pull or a pop waits for one of RocketMQ's threads. */
    public void await(Channel channel, RemotingCommand request) {
        responsesOf(channel).await(request.getOpaque());
    }

    /** A served request counts as acknowledged. */
    SendCounts total() {
        return SendCounts.newBuilder()
                .setAcknowledged(served.sum())
                .setRejected(rejected.sum())
                .setInvalid(invalid.sum())
                .build();
    }

    String lastFailure() {
        return lastFailure;
    }

    private void count(RemotingCommand response) {
        LongAdder outcome = outcomeOf(response.getCode(), Objects.requireNonNullElse(response.getRemark(), ""));
        if (outcome.equals(rejected)) {
            lastFailure = Objects.requireNonNullElse(response.getRemark(), "the broker gave no reason");
        }
        outcome.increment();
    }

    /** An unknown code is a failure. */
    private LongAdder outcomeOf(int code, String remark) {
        return switch (code) {
            case ResponseCode.SUCCESS,
                    ResponseCode.PULL_NOT_FOUND,
                    ResponseCode.PULL_RETRY_IMMEDIATELY,
                    ResponseCode.PULL_OFFSET_MOVED,
                    ResponseCode.NO_MESSAGE,
                    ResponseCode.POLLING_TIMEOUT -> served;
            case ResponseCode.NO_PERMISSION -> remark.startsWith(OF_BROKER) ? rejected : invalid;
            case ResponseCode.TOPIC_NOT_EXIST,
                    ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST,
                    ResponseCode.SUBSCRIPTION_NOT_EXIST,
                    ResponseCode.SUBSCRIPTION_NOT_LATEST,
                    ResponseCode.SUBSCRIPTION_PARSE_FAILED,
                    ResponseCode.FILTER_DATA_NOT_EXIST,
                    ResponseCode.FILTER_DATA_NOT_LATEST,
                    ResponseCode.NOT_LEADER_FOR_QUEUE,
                    ResponseCode.POLLING_FULL,
                    ResponseCode.MESSAGE_ILLEGAL,
                    SendCounter.INVALID_PARAMETER -> invalid;
            default -> CLIENT_ERRORS.stream().anyMatch(remark::contains) ? invalid : rejected;
        };
    }

    @SuppressWarnings("deprecation") // The way in which RocketMQ gives its handlers executors of their own.
    private Responses responsesOf(Channel channel) {
        if (channel.attr(KEY).get() == null) {
            synchronized (channel) {
                if (channel.attr(KEY).get() == null) {
                    Responses responses = new Responses();
                    channel.pipeline().addLast(ImmediateEventExecutor.INSTANCE, NAME, responses);
                    channel.attr(KEY).set(responses);
                }
            }
        }
        return channel.attr(KEY).get();
    }

    /** Watches one connection. */
    private final class Responses extends ChannelOutboundHandlerAdapter {
        private final Set<Integer> awaited = new LinkedHashSet<>();

        synchronized void await(int id) {
            awaited.add(id);
            if (awaited.size() > MAX_AWAITED) {
                awaited.remove(awaited.iterator().next());
            }
        }

        private synchronized boolean take(int id) {
            return awaited.remove(id);
        }

        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            if (message instanceof ManyMessageTransfer) {
                served.increment();
            } else if (message instanceof RemotingCommand response
                    && response.isResponseType()
                    && take(response.getOpaque())) {
                count(response);
            }
            ctx.writeAndFlush(message, promise);
        }

        /** Each write has been flushed. A separate flush would wake the next thread twice. */
        @Override
        public void flush(ChannelHandlerContext ctx) {}
    }
}
