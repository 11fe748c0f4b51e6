package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Puts the agent between a broker's ports and what RocketMQ does with clients' requests: writes need a permit, and
 * consumers a broker that is not stale.
 */
public final class ClientRequests {
    private static final int[] SEND_CODES = {
        RequestCode.SEND_MESSAGE,
        RequestCode.SEND_MESSAGE_V2,
        RequestCode.SEND_BATCH_MESSAGE,
        RequestCode.CONSUMER_SEND_MSG_BACK
    };
    /**
     * Request codes, besides sends, whose processors store what a client sends and answer from the same call. Not every
     * release knows all of them.
     */
    private static final int[] OTHER_WRITE_CODES = {
        RequestCode.END_TRANSACTION,
        RequestCode.SEND_REPLY_MESSAGE,
        RequestCode.SEND_REPLY_MESSAGE_V2,
        CompatibilityTable.RECALL_MESSAGE
    };

    private static final int FORWARDING_THREADS = 8;

    private ClientRequests() {}

    /** The requests that append to the commit log. A pop appends its checkpoint. */
    public static IntStream writeCodes() {
        return Stream.of(SEND_CODES, OTHER_WRITE_CODES, PopRequestProcessor.CODES)
                .flatMapToInt(IntStream::of);
    }

    /**
     * @param sends in the place of RocketMQ's processor
     * @param writes puts one before RocketMQ's
     * @param offsets likewise
     * @param pops likewise
     * @param reads likewise
     * @param startingPoints likewise
     */
    public static void take(
            RemotingServer server,
            NettyRequestProcessor sends,
            UnaryOperator<NettyRequestProcessor> writes,
            UnaryOperator<NettyRequestProcessor> offsets,
            UnaryOperator<NettyRequestProcessor> pops,
            UnaryOperator<NettyRequestProcessor> reads,
            UnaryOperator<NettyRequestProcessor> startingPoints) {
        replace(server, SEND_CODES, stock -> sends, UnaryOperator.identity());
        // A send-back blocks its thread until it is replicated. Behind it, RocketMQ would reject sends after 200 ms.
        server.registerProcessor(
                RequestCode.CONSUMER_SEND_MSG_BACK,
                sends,
                server.getProcessorPair(RequestCode.END_TRANSACTION).getObject2());
        replace(server, OTHER_WRITE_CODES, writes, UnaryOperator.identity());
        replace(server, OffsetRequestProcessor.CODES, offsets, UnaryOperator.identity());
        replace(server, PopRequestProcessor.CODES, pops, UnaryOperator.identity());
        replace(server, ReadRequestProcessor.CODES, reads, UnaryOperator.identity());
        Pair<NettyRequestProcessor, ExecutorService> admin = server.getDefaultProcessorPair();
        for (int code : HeldOffsetQueries.STARTING_POINT_CODES) {
            Pair<NettyRequestProcessor, ExecutorService> stock =
                    Objects.requireNonNullElse(server.getProcessorPair(code), admin);
            server.registerProcessor(code, startingPoints.apply(stock.getObject1()), stock.getObject2());
        }
    }

    private static void replace(
            RemotingServer server,
            int[] codes,
            UnaryOperator<NettyRequestProcessor> processor,
            UnaryOperator<ExecutorService> threads) {
        for (int code : codes) {
            Pair<NettyRequestProcessor, ExecutorService> pair = server.getProcessorPair(code);
            if (pair != null) {
                server.registerProcessor(code, processor.apply(pair.getObject1()), threads.apply(pair.getObject2()));
            }
        }
    }

    /**
     * Has them served by threads that outlive the store, with which RocketMQ ends those of all processors.
     *
     * @param consumers what consumers ask meanwhile
     * @return the threads
     */
    public static ExecutorService forwardAll(List<RemotingServer> servers, ConsumerRelay consumers) {
        ExecutorService forwarding =
                Executors.newFixedThreadPool(FORWARDING_THREADS, BrokerAgent.daemons("mqagent-forwarding"));
        for (RemotingServer server : servers) {
            for (int[] codes : new int[][] {SEND_CODES, OTHER_WRITE_CODES, OffsetRequestProcessor.CODES}) {
                replace(server, codes, UnaryOperator.identity(), stock -> forwarding);
            }
            for (int code : ConsumerRelay.CODES) {
                server.registerProcessor(code, consumers, forwarding);
            }
        }
        return forwarding;
    }
}
