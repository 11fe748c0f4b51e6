package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.queues.QueueChanges;
import io.mqcontroller.agent.queues.QueueEntry;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueProtocol;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.RebuildPlan;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.ConsumeQueueData;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.apache.rocketmq.remoting.protocol.body.QueryConsumeQueueResponseBody;
import org.apache.rocketmq.remoting.protocol.header.GetMaxOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.GetMinOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.QueryConsumeQueueRequestHeader;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Reads the queues of a master that has no agent, with RocketMQ's requests for administration. It takes up to four
 * requests for each queue, so a slave does it once, when it begins to follow. That heals the slave before a rolling upgrade or a
 * migration makes it master. Each call blocks; for one thread.
 */
final class AdminQueues implements RebuildPlan.Source {
    private static final int MAX_ENTRIES = 2_000;
    /** Time for a master to make the entries readable that it has dispatched; RocksDB takes them in the background. */
    private static final long SETTLE_MS = 100;

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueHost host;
    private final String address;

    /** What the master says of its commit log. */
    record Status(boolean leads, long logBegin, long logEnd, long undispatchedBytes) {}

    AdminQueues(DefaultMessageStore store, StoreQueues queues, QueueHost host, String address) {
        this.store = store;
        this.queues = queues;
        this.host = host;
        this.address = address;
    }

    /** Empty: the master rejects the request. */
    Optional<Status> status() throws Exception {
        return call(RequestCode.GET_BROKER_RUNTIME_INFO, null)
                .map(response -> RemotingSerializable.decode(response.getBody(), KVTable.class)
                        .getTable())
                .map(values -> new Status(
                        Boolean.parseBoolean(values.get("brokerActive")),
                        Long.parseLong(values.get("commitLogMinOffset")),
                        Long.parseLong(values.get("commitLogMaxOffset")),
                        Long.parseLong(values.get("dispatchBehindBytes"))));
    }

    /** Reads the states of all queues that this slave has, or that its topics name. */
    QueueProtocol.States states(BooleanSupplier cancelled) throws Exception {
        return states(this::knownQueues, cancelled);
    }

    QueueProtocol.States states(Supplier<Set<QueueId>> wanted, BooleanSupplier cancelled) throws Exception {
        if (!host.hasAllTopics()) {
            throw new IOException("the master's topics have not been replicated yet");
        }
        // In this order: a queue that appears later has only messages behind this position.
        long asOf = store.getReputFromOffset();
        Set<QueueId> ids = wanted.get();
        Wait.pause(SETTLE_MS);
        long confirmed = Math.max(asOf, store.getConfirmOffset());
        if (confirmed - statusOfMaster().undispatchedBytes() < asOf) {
            throw new IOException("the master's queues lag behind its commit log");
        }
        Map<QueueId, QueueState> states = new HashMap<>();
        long until = asOf;
        for (QueueId id : ids) {
            if (cancelled.getAsBoolean()) {
                throw new IOException("this master is no longer followed");
            }
            QueueState state = QueueState.UNKNOWN;
            long end = end(id);
            long first = end > 0 ? first(id) : end;
            if (first >= 0 && first >= end) {
                state = QueueState.expired(queues.createsBatchQueues(id.topic()), end);
            } else if (first >= 0 && !queues.createsBatchQueues(id.topic())) {
                // The response does not say how many offsets an entry of a batch queue takes.
                List<QueueEntry> oldest = entries(id, first, 1);
                List<QueueEntry> newest = entries(id, end - 1, 1);
                if (!oldest.isEmpty() && !newest.isEmpty()) {
                    QueueEntry last = newest.get(0);
                    state = new QueueState(false, first, oldest.get(0).position(), end, last.position());
                    until = Math.max(until, last.position() + last.size());
                }
            }
            states.put(id, state);
        }
        QueueChanges.Page page = new QueueChanges.Page(QueueChanges.Cursor.NONE, true, states);
        return new QueueProtocol.States(
                statusOfMaster().logBegin(), asOf, until, SlaveLedger.NO_MARK, page, Optional.empty());
    }

    @Override
    public List<QueueEntry> entries(QueueId id, long from) throws Exception {
        return entries(id, from, MAX_ENTRIES);
    }

    private Status statusOfMaster() throws Exception {
        return status().filter(Status::leads).orElseThrow(() -> new IOException(address + " is not master"));
    }

    private Set<QueueId> knownQueues() {
        Set<QueueId> ids = new HashSet<>();
        store.getConsumeQueueTable()
                .forEach((topic, own) -> own.keySet().forEach(number -> ids.add(new QueueId(topic, number))));
        store.getTopicConfigs().forEach((topic, config) -> {
            // Every broker has 1,024 of these, and few ever use them.
            if (!topic.equals(TopicValidator.RMQ_SYS_BENCHMARK_TOPIC)) {
                for (int number = Math.max(config.getReadQueueNums(), config.getWriteQueueNums()) - 1;
                        number >= 0;
                        number--) {
                    ids.add(new QueueId(topic, number));
                }
            }
        });
        return ids;
    }

    /** Negative: the master does not tell. */
    private long end(QueueId id) throws Exception {
        GetMaxOffsetRequestHeader header = new GetMaxOffsetRequestHeader();
        header.setTopic(id.topic());
        header.setQueueId(id.number());
        // The queue in the store, also of a static topic.
        header.setLo(false);
        return offsetIn(call(RequestCode.GET_MAX_OFFSET, header));
    }

    private long first(QueueId id) throws Exception {
        GetMinOffsetRequestHeader header = new GetMinOffsetRequestHeader();
        header.setTopic(id.topic());
        header.setQueueId(id.number());
        header.setLo(false);
        return offsetIn(call(RequestCode.GET_MIN_OFFSET, header));
    }

    private static long offsetIn(Optional<RemotingCommand> response) {
        return response.map(found -> Long.parseLong(found.getExtFields().get("offset")))
                .orElse(-1L);
    }

    /** Ends before an entry that points to no message. */
    private List<QueueEntry> entries(QueueId id, long from, int count) throws Exception {
        QueryConsumeQueueRequestHeader header = new QueryConsumeQueueRequestHeader();
        header.setTopic(id.topic());
        header.setQueueId(id.number());
        header.setIndex(from);
        header.setCount(count);
        List<ConsumeQueueData> units = call(RequestCode.QUERY_CONSUME_QUEUE, header)
                .map(RemotingCommand::getBody)
                .map(body -> RemotingSerializable.decode(body, QueryConsumeQueueResponseBody.class)
                        .getQueueData())
                .orElse(List.of());
        List<QueueEntry> entries = new ArrayList<>();
        for (ConsumeQueueData unit : units) {
            if (!queues.isMessageSize(unit.getPhysicSize())) {
                break;
            }
            entries.add(new QueueEntry(
                    from + entries.size(),
                    (short) 1,
                    unit.getPhysicOffset(),
                    unit.getPhysicSize(),
                    unit.getTagsCode()));
        }
        return entries;
    }

    /** Empty: the master rejects the request, and would reject it again. */
    private Optional<RemotingCommand> call(int code, CommandCustomHeader header) throws Exception {
        RemotingCommand response = host.call(address, RemotingCommand.createRequestCommand(code, header));
        if (response.getCode() == ResponseCode.SYSTEM_BUSY) {
            throw new IOException(address + " is busy");
        }
        return Optional.of(response).filter(any -> response.getCode() == ResponseCode.SUCCESS);
    }
}
