package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.rocketmq.fencing.WriteHolder;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.spi.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Serves, forwards or rejects each request of a client, as the table in {@link RequestKind} says. For any thread. */
@NullMarked
public final class RequestRouter {
    private final RoutedBroker broker;
    private final WritesInProgress writes;
    private final ClientForwarding forwarding;
    private final ClientSessions sessions;
    private final UnansweredQueries queries;

    RequestRouter(
            RoutedBroker broker,
            WritesInProgress writes,
            ClientForwarding forwarding,
            ClientSessions sessions,
            UnansweredQueries queries) {
        this.broker = broker;
        this.writes = writes;
        this.forwarding = forwarding;
        this.sessions = sessions;
        this.queries = queries;
    }

    /** Returns a write to its admission if its processor finds no permit. */
    public WriteHolder writeHolder() {
        return (ctx, request) -> forwarding.admission().takeBack(request);
    }

    /** Routes the requests of any other kind that arrive at a port. */
    public NettyRequestProcessor before(RequestKind kind, NettyRequestProcessor local) {
        return new Routed(kind, local);
    }

    /** Guards the pops that RocketMQ has held. They cannot be forwarded, because it may have changed their signed fields. */
    public NettyRequestProcessor beforeWoken(RequestKind kind, NettyRequestProcessor local) {
        return new Woken(kind, local);
    }

    private final class Routed implements NettyRequestProcessor {
        private final RequestKind kindOfCode;
        private final NettyRequestProcessor local;

        Routed(RequestKind kindOfCode, NettyRequestProcessor local) {
            this.kindOfCode = kindOfCode;
            this.local = local;
        }

        @Override
        public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
                throws Exception {
            RequestKind kind = kindOfCode.refinedBy(request);
            if (kind.isPoll()) {
                LongPolls.resetOnClose(ctx.channel());
            } else if (kind == RequestKind.STARTING_POINT && queries.blocks(request)) {
                return busy("this broker could not tell a consumer its offset in this queue a moment ago; try again");
            }
            if (!kind.changesProgress()) {
                return route(kind, writes.mayBegin(), ctx, request);
            }
            // Counted as a write, so that a switchover waits for its effect.
            long ticket = writes.begin();
            try {
                return route(kind, ticket != WritePermit.REFUSED, ctx, request);
            } finally {
                writes.end();
            }
        }

        private @Nullable RemotingCommand route(
                RequestKind kind, boolean permitted, ChannelHandlerContext ctx, RemotingCommand request)
                throws Exception {
            RoutingState state = forwarding.state(permitted);
            // Such a master would reject the request that mqadmin -c sends to it next.
            boolean underOlderMaster = kind == RequestKind.ACCESS_CHANGE
                    && broker.followedMaster()
                            .filter(master -> !master.knowsAllTables())
                            .isPresent();
            Route route = underOlderMaster ? Route.SERVE : kind.routeIn(state);
            boolean forwarded = ProxyForwarder.isForwarded(request);
            if (forwarded && !permitted && (kind != RequestKind.SESSION || route == Route.FORWARD)) {
                // This broker may be elected, but not master yet. The sender retries, and looks for the master again.
                return WriteAnswers.refused(request);
            }
            if (kind == RequestKind.SESSION && !forwarded && route != Route.FORWARD) {
                sessions.onRequest(ctx, request, route);
            }
            if (state == RoutingState.FORMER_MASTER && request.getCode() == RequestCode.GET_CONSUMER_LIST_BY_GROUP) {
                // Its own list is complete after a switchover, and empty after a restart.
                RemotingCommand own = serve(ctx, request);
                return own == null || own.getCode() == ResponseCode.SUCCESS ? own : forward(kind, ctx, request);
            }
            return switch (route) {
                // A request to hold has passed its admission by now.
                case SERVE, HOLD, COPY ->
                    permitted || hasUsableCopy(kind) ? serve(ctx, request) : forward(kind, ctx, request);
                case FORWARD -> forward(kind, ctx, request);
                case REJECT -> rejection(kind, request);
            };
        }

        private RemotingCommand rejection(RequestKind kind, RemotingCommand request) {
            if (!kind.changesMetadata()) {
                return WriteAnswers.refused(request);
            }
            String master = broker.followedMaster()
                    .map(followed -> " " + followed.address())
                    .orElse("");
            return RemotingCommand.createResponseCommand(
                    ResponseCode.SERVICE_NOT_AVAILABLE,
                    "this broker is not the master, and no master has confirmed the change; repeat it on the master"
                            + master);
        }

        private boolean hasUsableCopy(RequestKind kind) {
            if (kind.isPoll()) {
                // RocketMQ rejects pulls on a slave without slaveReadEnable.
                return !broker.hasStaleLog() && !local.rejectRequest();
            }
            if (kindOfCode == RequestKind.PULL) {
                return !broker.hasStaleLog();
            }
            return kind != RequestKind.OFFSET_QUERY || !broker.hasStaleOffsets();
        }

        private @Nullable RemotingCommand serve(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
            if (local.rejectRequest()) {
                return busy("[REJECTREQUEST]system busy, start flow control for a while");
            }
            RemotingCommand response = local.processRequest(ctx, request);
            if (response != null) {
                sessions.askForSubscriptions(ctx.channel(), request, response);
            }
            return response;
        }

        private @Nullable RemotingCommand forward(
                RequestKind kind, ChannelHandlerContext ctx, RemotingCommand request) {
            CompletableFuture<Boolean> answered = forwarding
                    .forward(kind, ctx, request)
                    .thenApply(ofMaster -> {
                        Optional<RemotingCommand> response = ofMaster.or(() -> withoutMaster(kind, ctx, request))
                                .filter(present -> !dropsQueues(request, present));
                        response.ifPresent(present -> WriteAnswers.send(ctx, request, present));
                        return response.isPresent();
                    });
            if (kind == RequestKind.OFFSET_QUERY) {
                queries.watch(request, answered);
            }
            return null;
        }

        /** The response to a request that no master has taken; empty for the {@link UnansweredQueries}. */
        private Optional<RemotingCommand> withoutMaster(
                RequestKind kind, ChannelHandlerContext ctx, RemotingCommand request) {
            if (kind.isPoll()) {
                return Optional.of(LongPolls.emptyResponse(kind, request));
            }
            if (forwarding.isStopping() || kind.routeIn(RoutingState.FENCED) != Route.SERVE || !hasUsableCopy(kind)) {
                return kind == RequestKind.OFFSET_QUERY ? Optional.empty() : Optional.of(rejection(kind, request));
            }
            try {
                return Optional.ofNullable(serve(ctx, request));
            } catch (Exception e) {
                return Optional.of(RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.toString()));
            }
        }

        /** RocketMQ's own verdict counts only for the requests that are served here. */
        @Override
        public boolean rejectRequest() {
            return false;
        }
    }

    private final class Woken implements NettyRequestProcessor {
        private final RequestKind kind;
        private final NettyRequestProcessor local;

        Woken(RequestKind kind, NettyRequestProcessor local) {
            this.kind = kind;
            this.local = local;
        }

        @Override
        public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
                throws Exception {
            long ticket = writes.begin();
            try {
                return forwarding.state(ticket != WritePermit.REFUSED) == RoutingState.MASTER
                        ? local.processRequest(ctx, request)
                        : LongPolls.emptyResponse(kind, request);
            } finally {
                writes.end();
            }
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }

    /** The Go client takes an error for an empty group, and stops consuming. Without a response it keeps its queues. */
    private static boolean dropsQueues(RemotingCommand request, RemotingCommand response) {
        return request.getCode() == RequestCode.GET_CONSUMER_LIST_BY_GROUP
                && request.getLanguage() == LanguageCode.GO
                && response.getCode() != ResponseCode.SUCCESS;
    }

    private static RemotingCommand busy(String remark) {
        return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_BUSY, remark);
    }
}
