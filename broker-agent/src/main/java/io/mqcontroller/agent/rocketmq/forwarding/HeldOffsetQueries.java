package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.runtime.BrokerAgent;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Holds a consumer's offset query that this broker cannot answer correctly, and forwards it as soon as the group has a master.
 *
 * <p>Without a master there is no safe response. The Java client 4.9.7 takes a rejection for "no offset", and the C++ client takes
 * a timeout for it. Both then ask where the queue ends, and skip their backlog. So the query gets no response, and that second
 * request is rejected, after which the client starts over.
 */
public final class HeldOffsetQueries {
    /** The requests by which a consumer without an offset chooses where to begin. */
    static final int[] STARTING_POINT_CODES = {RequestCode.GET_MAX_OFFSET, RequestCode.SEARCH_OFFSET_BY_TIMESTAMP};

    /** The Java clients wait 5 s, and so does the C++ client. */
    static final long HELD_MS = 4_500;
    /** Longer than any client waits for the query, counted from its arrival. */
    static final long STARTING_POINT_REJECTED_MS = 15_000;

    private static final long RETRY_MS = 100;
    private static final long TIMEOUT_MS = 2_000;
    private static final int MAX_HELD = 10_000;

    private final Forwarder forwarder;
    private final Supplier<Optional<String>> master;
    private final LongSupplier nowMs;
    private final BlockingQueue<Query> held = new LinkedBlockingQueue<>(MAX_HELD);
    /** When a query last went unanswered, by the hash of its queue: the table stays small whatever clients send. */
    private final Map<Integer, Long> unansweredAtMs = new ConcurrentHashMap<>();

    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(BrokerAgent.daemons("mqagent-offset-queries"));

    private record Query(ChannelHandlerContext ctx, RemotingCommand request, long arrivedMs) {}

    /**
     * @param master the group's master, be it this broker; may block
     * @param nowMs a monotonic clock
     */
    HeldOffsetQueries(Forwarder forwarder, Supplier<Optional<String>> master, LongSupplier nowMs) {
        this.forwarder = forwarder;
        this.master = master;
        this.nowMs = nowMs;
    }

    /** Takes a query over. Does not block. */
    void hold(ChannelHandlerContext ctx, RemotingCommand request) {
        // Already now: the client may give up before this broker does.
        unansweredAtMs.put(queueOf(request), nowMs.getAsLong());
        retryLater(new Query(ctx, request, nowMs.getAsLong()));
    }

    /** The rejection of a request for a starting point that may follow an unanswered query; empty for all other requests. */
    Optional<RemotingCommand> rejection(RemotingCommand request) {
        int code = request.getCode();
        if (code != RequestCode.GET_MAX_OFFSET && code != RequestCode.SEARCH_OFFSET_BY_TIMESTAMP) {
            return Optional.empty();
        }
        return Optional.ofNullable(unansweredAtMs.get(queueOf(request)))
                .filter(atMs -> nowMs.getAsLong() - atMs < STARTING_POINT_REJECTED_MS)
                .map(atMs -> RemotingCommand.createResponseCommand(
                        ResponseCode.SYSTEM_BUSY,
                        "this broker could not tell a consumer its offset in this queue a moment ago; try again"));
    }

    private void retryLater(Query query) {
        if (held.offer(query) && scheduled.compareAndSet(false, true)) {
            thread.schedule(this::forwardAll, RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void forwardAll() {
        scheduled.set(false);
        List<Query> queries = new ArrayList<>();
        held.drainTo(queries);
        queries.removeIf(query -> nowMs.getAsLong() - query.arrivedMs() >= HELD_MS);
        Optional<String> target = queries.isEmpty() ? Optional.empty() : master.get();
        for (Query query : queries) {
            if (target.isEmpty()) {
                retryLater(query);
            } else {
                new ForwardedRequest(query.ctx(), query.request(), target.get(), () -> retryLater(query))
                        .send(forwarder, TIMEOUT_MS);
            }
        }
    }

    private static int queueOf(RemotingCommand request) {
        Map<String, String> fields = request.getExtFields() == null ? Map.of() : request.getExtFields();
        return Math.floorMod((fields.get("topic") + "/" + fields.get("queueId")).hashCode(), MAX_HELD);
    }
}
