package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.rocketmq.fencing.WriteHolder;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.mqcontroller.agent.spi.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Passes the offset requests of consumers on to the master, when this broker is not master any more. Consumers look for
 * a new master every 30 s. Offsets that they commit until then would stay in the tables of a slave, and the next
 * consumer of the group would begin before them.
 *
 * <p>A query that only stale offsets could answer goes to {@link HeldOffsetQueries}.
 *
 * @param processor RocketMQ's own
 * @param sends keeps offsets that are committed while the role is given away, for the next master
 * @param following the master that this broker follows; empty: it is the master itself, or gives the role away
 * @param stale whether this broker's own offsets may be far behind those of the group
 */
public record OffsetRequestProcessor(
        NettyRequestProcessor processor,
        WritesInProgress writes,
        WriteHolder sends,
        HeldOffsetQueries queries,
        Supplier<Optional<FollowedMaster>> following,
        BooleanSupplier stale,
        Forwarder forwarder)
        implements NettyRequestProcessor {
    static final int[] CODES = {RequestCode.UPDATE_CONSUMER_OFFSET, RequestCode.QUERY_CONSUMER_OFFSET};

    private static final long TIMEOUT_MS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        Optional<FollowedMaster> master = following.get();
        if (master.isEmpty()) {
            return answerAsMaster(ctx, request);
        }
        if (ProxyForwarder.isForwarded(request)) {
            // This broker is elected perhaps, and not master yet: the one that has sent it tries again.
            return WriteAnswers.refused(request);
        }
        return isKept(ctx, request) || isForwarded(ctx, request, master.get()) ? null : byOwnTable(ctx, request);
    }

    private RemotingCommand answerAsMaster(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        // Counted, so that a hand-over, which pauses writes, knows when the last commit is in the table.
        long ticket = writes.begin();
        try {
            if (ticket != WritePermit.REFUSED) {
                return processor.processRequest(ctx, request);
            }
            if (ProxyForwarder.isForwarded(request)) {
                return WriteAnswers.refused(request);
            }
            return isKept(ctx, request) ? null : byOwnTable(ctx, request);
        } finally {
            writes.end();
        }
    }

    /** Null: the query is held. */
    private RemotingCommand byOwnTable(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        if (needsMaster(request)) {
            queries.hold(ctx, request);
            return null;
        }
        return processor.processRequest(ctx, request);
    }

    private boolean needsMaster(RemotingCommand request) {
        return !isCommit(request) && stale.getAsBoolean();
    }

    private boolean isKept(ChannelHandlerContext ctx, RemotingCommand request) {
        return isCommit(request) && sends.take(ctx, request);
    }

    /** A question that can be answered here is not sent to a master that does not answer. */
    private boolean isForwarded(ChannelHandlerContext ctx, RemotingCommand request, FollowedMaster master) {
        if (!isCommit(request) && !master.answers() && !needsMaster(request)) {
            return false;
        }
        new ForwardedRequest(ctx, request, master.address(), () -> answerHere(ctx, request))
                .send(forwarder, TIMEOUT_MS);
        return true;
    }

    private static boolean isCommit(RemotingCommand request) {
        return request.getCode() == RequestCode.UPDATE_CONSUMER_OFFSET;
    }

    @Override
    public boolean rejectRequest() {
        return processor.rejectRequest();
    }

    /** For a request that the master has not answered. */
    private void answerHere(ChannelHandlerContext ctx, RemotingCommand request) {
        try {
            RemotingCommand answer = byOwnTable(ctx, request);
            if (answer != null) {
                SendRelay.answer(ctx, request, answer);
            }
        } catch (Exception e) {
            LOG.warn("agent: a request for consumer offsets failed", e);
        }
    }
}
