package io.mqcontroller.agent.peers;

import io.netty.channel.ChannelHandlerContext;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Parks the requests of slaves until this broker is master. They learn of an election when it does, and their retries would compete with
 * its promotion. A request is processed on arrival, so that the broker knows the slave, and again after the promotion. Without a promotion
 * in time, it gets the first response.
 */
@NullMarked
public final class ParkedRequests {
    /** Far below the timeouts of slaves, which would close their connection. */
    public static final long DEADLINE_MS = 500;

    static final int MAX_PARKED = 256;

    private final BooleanSupplier leads;
    private final Executor atDeadline;
    private final Queue<Parked> parked = new ArrayBlockingQueue<>(MAX_PARKED);

    /** @param atDeadline runs a task when a request has waited long enough */
    public ParkedRequests(BooleanSupplier leads, Executor atDeadline) {
        this.leads = leads;
        this.atDeadline = atDeadline;
    }

    /** Parks the requests that the processor rejects while this broker is not master. */
    public NettyRequestProcessor around(NettyRequestProcessor processor, Executor thread) {
        return around(processor, thread, (request, response) -> response.getCode() == ResponseCode.SYSTEM_ERROR);
    }

    /**
     * @param thread processes a request again
     * @param waits whether a request with this first response is parked
     */
    public NettyRequestProcessor around(
            NettyRequestProcessor processor, Executor thread, BiPredicate<RemotingCommand, RemotingCommand> waits) {
        return new NettyRequestProcessor() {
            @Override
            public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
                    throws Exception {
                boolean led = leads.getAsBoolean();
                RemotingCommand response = processor.processRequest(ctx, request);
                boolean early = !led && response != null && waits.test(request, response);
                return early && park(new Parked(processor, thread, ctx, request, response)) ? null : response;
            }

            @Override
            public boolean rejectRequest() {
                return processor.rejectRequest();
            }
        };
    }

    private boolean park(Parked request) {
        if (!parked.offer(request)) {
            return false;
        }
        atDeadline.execute(request::expire);
        // The promotion may have finished since the request was processed.
        if (leads.getAsBoolean()) {
            release();
        }
        return true;
    }

    /** To be called when this broker has become master. Does not block. */
    public void release() {
        for (Parked request = parked.poll(); request != null; request = parked.poll()) {
            try {
                request.thread.execute(request);
            } catch (RejectedExecutionException full) {
                request.respond(request.firstResponse);
            }
        }
    }

    private final class Parked implements Runnable {
        private final NettyRequestProcessor processor;
        private final Executor thread;
        private final ChannelHandlerContext ctx;
        private final RemotingCommand request;
        private final RemotingCommand firstResponse;

        Parked(
                NettyRequestProcessor processor,
                Executor thread,
                ChannelHandlerContext ctx,
                RemotingCommand request,
                RemotingCommand firstResponse) {
            this.processor = processor;
            this.thread = thread;
            this.ctx = ctx;
            this.request = request;
            this.firstResponse = firstResponse;
        }

        @Override
        public void run() {
            try {
                RemotingCommand response = processor.processRequest(ctx, request);
                if (response != null) {
                    respond(response);
                }
            } catch (Exception e) {
                respond(RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.toString()));
            }
        }

        void expire() {
            if (parked.remove(this)) {
                respond(firstResponse);
            }
        }

        void respond(RemotingCommand response) {
            response.setOpaque(request.getOpaque());
            response.markResponseType();
            ctx.writeAndFlush(response);
        }
    }
}
