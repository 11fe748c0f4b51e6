package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies the claims, the rewinds and the distinct lists of consumers to the requests that this broker serves itself. */
@NullMarked
public final class ConsumerRequests {
    private final ConsumerClaims claims;
    private final RewindCheck rewinds;
    private final DistinctConsumers distinct;

    public ConsumerRequests(BrokerController broker, ConsumerClaims claims, ConsumerRewind rewind) {
        this.claims = claims;
        rewinds = new RewindCheck(rewind, broker);
        distinct = new DistinctConsumers(broker.getConsumerManager());
    }

    /** Returns null if the response is written elsewhere. */
    public @Nullable RemotingCommand serve(
            RequestKind kind, ChannelHandlerContext ctx, RemotingCommand request, NettyRequestProcessor stock)
            throws Exception {
        return switch (kind) {
            case PULL, TOOL_PULL -> {
                claims.completePull(request);
                yield serveUnlessRewound(ctx, request, stock);
            }
            case OFFSET_COMMIT, STARTING_POINT -> serveUnlessRewound(ctx, request, stock);
            case ORDERED_POP, ACK, CLAIM -> claims.serve(kind, ctx, request, stock);
            case LOOKUP -> {
                distinct.beforeLookup(request);
                yield stock.processRequest(ctx, request);
            }
            case CONSUMER_LIST -> {
                RemotingCommand list = stock.processRequest(ctx, request);
                distinct.removeDuplicates(list);
                yield list;
            }
            default -> stock.processRequest(ctx, request);
        };
    }

    private @Nullable RemotingCommand serveUnlessRewound(
            ChannelHandlerContext ctx, RemotingCommand request, NettyRequestProcessor stock) throws Exception {
        Optional<RemotingCommand> redirect = rewinds.redirectOf(ctx.channel(), request);
        return redirect.isPresent() ? redirect.get() : stock.processRequest(ctx, request);
    }
}
