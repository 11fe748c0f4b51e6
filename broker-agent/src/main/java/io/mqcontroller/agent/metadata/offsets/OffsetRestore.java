package io.mqcontroller.agent.metadata.offsets;

import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.netty.channel.ChannelHandlerContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a restarted master the consumer offsets that it has lost. An offset that the master has is never raised, because an operator may
 * have reset it.
 *
 * @param mayHaveLost whether this broker is a master whose tables have not been verified since its start
 */
@NullMarked
public record OffsetRestore(BrokerController broker, BooleanSupplier mayHaveLost) implements NettyRequestProcessor {
    private static final int PAIRS_PER_REQUEST = 2_000;

    /** Returns the pairs of topic and group that the master has afterwards. */
    static CompletableFuture<Set<String>> offer(MasterRequests master, Map<String, Map<Integer, Long>> missing) {
        CompletableFuture<Set<String>> taken = CompletableFuture.completedFuture(new HashSet<>());
        List<String> pairs = List.copyOf(missing.keySet());
        for (int from = 0; from < pairs.size(); from += PAIRS_PER_REQUEST) {
            Map<String, Map<Integer, Long>> part = new HashMap<>();
            pairs.subList(from, Math.min(pairs.size(), from + PAIRS_PER_REQUEST))
                    .forEach(pair -> part.put(pair, missing.get(pair)));
            taken = taken.thenCompose(before -> master.call(AgentRequest.RESTORE_OFFSETS, encode(part), response -> {
                if (!Peers.lacksSupport(response)) {
                    before.addAll(decode(master.bodyOf(response)).keySet());
                }
                return before;
            }));
        }
        return taken;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        Map<String, Map<Integer, Long>> taken = new HashMap<>();
        if (mayHaveLost.getAsBoolean() && request.getBody() != null) {
            for (Map.Entry<String, Map<Integer, Long>> pair :
                    decode(request.getBody()).entrySet()) {
                if (restore(pair.getKey(), pair.getValue())) {
                    taken.put(pair.getKey(), Map.of());
                }
            }
        }
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.setBody(encode(taken));
        return response;
    }

    private boolean restore(String pair, Map<Integer, Long> queues) throws Exception {
        String[] names = pair.split(ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR, 2);
        if (names.length < 2) {
            return false;
        }
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        for (Map.Entry<Integer, Long> queue : queues.entrySet()) {
            if (offsets.queryOffset(names[1], names[0], queue.getKey()) < 0) {
                long end = broker.getMessageStore().getMaxOffsetInQueue(names[0], queue.getKey());
                offsets.commitOffset(
                        "restored from a slave", names[1], names[0], queue.getKey(), Math.min(end, queue.getValue()));
            }
        }
        return true;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    private static byte[] encode(Map<String, Map<Integer, Long>> pairs) {
        return new ChangesReply(new OffsetChanges.Page(Revision.NONE, pairs, true), 0).toBytes();
    }

    private static Map<String, Map<Integer, Long>> decode(byte[] body) {
        return ChangesReply.parse(body).offsets().changed();
    }
}
