package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.ConsumeQueueData;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.apache.rocketmq.remoting.protocol.body.QueryConsumeQueueResponseBody;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;

/** Stands in for the broker around a {@link StoreReplica}: it holds the broker metadata, and its requests are calls. */
public final class StoreQueueHost implements QueueHost {
    public final ConcurrentMap<String, TopicConfig> topics = new ConcurrentHashMap<>();
    /** The offsets of one consumer group. */
    public final Map<QueueId, Long> committed = new ConcurrentHashMap<>();

    private final Function<String, StoreQueueHost> hosts;

    public volatile Set<QueueMutant> mutants = Set.of();
    /** Null: this broker follows none. */
    volatile StoreQueueHost master;
    /** False: as an unmodified broker, it knows only RocketMQ's own requests. */
    public volatile boolean servesQueues = true;
    /** It replicates its log, but responds to no request. */
    public volatile boolean silent;

    /** Delays each response to this broker, and each failure. */
    public volatile Runnable afterCall = () -> {};

    private DefaultMessageStore store;

    StoreQueueHost(Function<String, StoreQueueHost> hosts) {
        this.hosts = hosts;
    }

    /** No request reads the earlier store after the return. Null: the broker is down. */
    synchronized void serve(DefaultMessageStore opened) {
        store = opened;
    }

    /** Takes over the metadata of another broker, as its replication or a backup does. */
    public void copyOf(StoreQueueHost other) {
        topics.putAll(other.topics);
        topics.keySet().retainAll(other.topics.keySet());
        committed.clear();
        committed.putAll(other.committed);
    }

    @Override
    public RemotingCommand call(String address, RemotingCommand request) throws IOException {
        try {
            return mutants.contains(QueueMutant.NO_COMPARISON)
                    ? unknownRequest()
                    : hosts.apply(address).respond(request);
        } finally {
            afterCall.run();
        }
    }

    @Override
    public void refreshTopic(String topic, long position) {
        StoreQueueHost source = master;
        if (source != null && !source.silent && !mutants.contains(QueueMutant.NO_TOPIC_REFRESH)) {
            topics.compute(topic, (name, own) -> source.topics.getOrDefault(name, own));
        }
    }

    boolean fetchTopics(Set<String> names) {
        names.forEach(name -> refreshTopic(name, Long.MAX_VALUE));
        return true;
    }

    @Override
    public boolean hasAllTopics() {
        StoreQueueHost source = master;
        return source != null && topics.keySet().containsAll(source.topics.keySet());
    }

    @Override
    public void rewindConsumers(QueueId queue) {
        if (!mutants.contains(QueueMutant.NO_REWIND)) {
            committed.replace(queue, 0L);
        }
    }

    private synchronized RemotingCommand respond(RemotingCommand request) throws IOException {
        if (silent || store == null) {
            throw new IOException("no response");
        }
        if (request.getCode() == AgentRequest.QUEUE_STATES.code()
                || request.getCode() == AgentRequest.QUEUE_ENTRIES.code()) {
            return servesQueues ? ReplicatedQueues.of(store).processRequest(null, request) : unknownRequest();
        }
        if (request.readCustomHeader() instanceof PullMessageRequestHeader pull) {
            return pull(pull);
        }
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        if (request.getCode() == RequestCode.GET_BROKER_RUNTIME_INFO) {
            KVTable values = new KVTable();
            values.setTable(new HashMap<>(store.getRuntimeInfo()));
            values.getTable().put("brokerActive", Boolean.toString(master == null));
            values.getTable().put("dispatchBehindBytes", Long.toString(store.dispatchBehindBytes()));
            response.setBody(values.encode());
            return response;
        }
        request.makeCustomHeaderToNet();
        Map<String, String> fields = request.getExtFields();
        ConsumeQueueInterface queue =
                store.findConsumeQueue(fields.get("topic"), Integer.parseInt(fields.get("queueId")));
        switch (request.getCode()) {
            case RequestCode.GET_MAX_OFFSET ->
                response.addExtField("offset", Long.toString(queue.getMaxOffsetInQueue()));
            case RequestCode.GET_MIN_OFFSET ->
                response.addExtField("offset", Long.toString(queue.getMinOffsetInQueue()));
            // Fewer than were requested, as at the end of a file.
            case RequestCode.QUERY_CONSUME_QUEUE ->
                response.setBody(entries(
                        queue,
                        Long.parseLong(fields.get("index")),
                        Math.min(7, Integer.parseInt(fields.get("count")))));
            default -> throw new AssertionError("unexpected " + request);
        }
        return response;
    }

    private RemotingCommand pull(PullMessageRequestHeader request) {
        if (!topics.containsKey(request.getTopic())) {
            return RemotingCommand.createResponseCommand(ResponseCode.TOPIC_NOT_EXIST, "no such topic");
        }
        GetMessageResult result = store.getMessage(
                request.getConsumerGroup(),
                request.getTopic(),
                request.getQueueId(),
                request.getQueueOffset(),
                request.getMaxMsgNums(),
                null);
        ByteBuffer body = ByteBuffer.allocate(result.getBufferTotalSize());
        result.getMessageBufferList().forEach(body::put);
        result.release();
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.setBody(body.array());
        response.addExtField("maxOffset", Long.toString(result.getMaxOffset()));
        return response;
    }

    private static byte[] entries(ConsumeQueueInterface queue, long from, int count) {
        QueryConsumeQueueResponseBody body = new QueryConsumeQueueResponseBody();
        body.setQueueData(new ArrayList<>());
        for (long offset = from; offset < Math.min(from + count, queue.getMaxOffsetInQueue()); offset++) {
            CqUnit unit = queue.get(offset);
            ConsumeQueueData entry = new ConsumeQueueData();
            entry.setPhysicOffset(unit.getPos());
            entry.setPhysicSize(unit.getSize());
            entry.setTagsCode(unit.getTagsCode());
            body.getQueueData().add(entry);
        }
        return body.encode();
    }

    private static RemotingCommand unknownRequest() {
        return RemotingCommand.createResponseCommand(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, null);
    }
}
