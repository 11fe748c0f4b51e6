package io.mqcontroller.agent.metadata.offsets;

import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;
import org.jspecify.annotations.NullMarked;

/**
 * Requests the consumer offsets and the progress with delayed messages from a master, for an {@link OffsetFollower}.
 *
 * <p>RocketMQ's own copying of offsets fails with a master of 5.5.0: its response has one table more than the slave expects, with numbers
 * for keys, which the parser cannot skip. The class that has written the response can read it, as it reads the broker's file.
 */
@NullMarked
public record MasterOffsets(MasterRequests master, long slaveId, ProgressTables progress)
        implements OffsetFollower.Master<ProgressTables.Reading> {
    @Override
    public CompletableFuture<Optional<OffsetFollower.Reading<ChangesReply, ProgressTables.Reading>>> changes(
            Revision known, long handOver, int waitMs) {
        GroupIdentity group = master.group();
        ChangesRequest request =
                new ChangesRequest(group.cluster(), group.brokerName(), slaveId, known, handOver, waitMs);
        return master.call(AgentRequest.METADATA_CHANGES, request.toBytes(), this::decode);
    }

    private Optional<OffsetFollower.Reading<ChangesReply, ProgressTables.Reading>> decode(RemotingCommand response)
            throws IOException {
        if (Peers.lacksSupport(response)) {
            return Optional.empty();
        }
        ChangesReply reply = ChangesReply.parse(master.bodyOf(response));
        MasterProgress sent = MasterProgress.in(response);
        return Optional.of(
                new OffsetFollower.Reading<>(reply, progress.readFrom(sent), sent.logEnd(), sent.promotedEpoch()));
    }

    @Override
    public CompletableFuture<OffsetFollower.Reading<Map<String, Map<Integer, Long>>, ProgressTables.Reading>>
            allOffsets() {
        return master.fetch(RequestCode.GET_ALL_CONSUMER_OFFSET, MasterOffsets::decodeAll)
                .thenCompose(this::withProgress);
    }

    private static Map<String, Map<Integer, Long>> decodeAll(byte[] body) {
        ConsumerOffsetManager theirs = new LmqConsumerOffsetManager();
        theirs.decode(new String(body, StandardCharsets.UTF_8));
        return Collections.unmodifiableMap(new OffsetTable(theirs).read());
    }

    /** The end of the log is requested last. */
    private <O> CompletableFuture<OffsetFollower.Reading<O, ProgressTables.Reading>> withProgress(O offsets) {
        return progress.fetchFrom(master)
                .thenCompose(read -> master.fetch(
                        RequestCode.GET_BROKER_EPOCH_CACHE,
                        body -> new OffsetFollower.Reading<>(
                                offsets,
                                read,
                                RemotingSerializable.decode(body, EpochEntryCache.class)
                                        .getMaxOffset(),
                                0)));
    }

    @Override
    public CompletableFuture<Set<String>> restore(Map<String, Map<Integer, Long>> missing) {
        return OffsetRestore.offer(master, missing);
    }
}
