package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.compat.FifoBatches;
import io.mqcontroller.agent.compat.LiteSubscriptions;
import io.mqcontroller.agent.compat.LockInternals;
import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.metadata.locks.FifoTable;
import io.mqcontroller.agent.metadata.locks.LiteSubscriptionTable;
import io.mqcontroller.agent.metadata.locks.LockAgeTable;
import io.mqcontroller.agent.metadata.locks.LockRenewals;
import io.mqcontroller.agent.metadata.locks.QueueLockTable;
import io.mqcontroller.agent.metadata.locks.StandbyTable;
import io.mqcontroller.agent.metadata.tables.ReplicatedTable;
import io.mqcontroller.agent.metadata.tables.Table;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.KeyBuilder;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.BatchAck;
import org.apache.rocketmq.remoting.protocol.body.BatchAckMessageRequestBody;
import org.apache.rocketmq.remoting.protocol.body.LockBatchRequestBody;
import org.apache.rocketmq.remoting.protocol.body.LockBatchResponseBody;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the claims of consumers, so that the next master neither grants them again nor makes their holders wait. With all-ack, a
 * consumer learns of a change only when the in-sync slaves have it.
 */
@NullMarked
public final class ConsumerClaims implements ReplicatedState {
    private static final String ORDERED_RECEIPT = Integer.toString(KeyBuilder.POP_ORDER_REVIVE_QUEUE);

    private final BrokerController broker;
    private final Map<StandbyTable, ReplicatedTable> tables = new LinkedHashMap<>();
    private final QueueLockTable locks;
    private final LockAgeTable lockAges;
    private final LockRenewals renewals;
    private final FifoTable fifo;
    private final SubscriptionTable subscriptions;
    private final Optional<FifoTable> liteFifo;
    private final Optional<LiteSubscriptionTable> liteSubscriptions;

    /** @param keys finds the changed entries from the body of the response */
    private record Change(StandbyTable table, Function<byte[], List<String>> keys) {}

    public ConsumerClaims(BrokerController broker, Function<Table<?>, ReplicatedTable> replication) {
        this.broker = broker;
        boolean lite = broker.getMessageStoreConfig().isEnableLmq();
        locks = new QueueLockTable(broker.getRebalanceLockManager());
        lockAges = new LockAgeTable(broker.getRebalanceLockManager(), locks);
        renewals = new LockRenewals(
                LockInternals.lifetimeMs(), key -> Optional.ofNullable(locks.liveValue(key)), Clock::monotonicMs);
        fifo = fifoTable("fifoBatches", FifoBatches.of(broker), broker);
        liteFifo = FifoBatches.ofLiteTopics(broker)
                .filter(any -> lite)
                .map(batches -> fifoTable("liteBatches", batches, broker));
        liteSubscriptions = LiteSubscriptions.of(broker).filter(any -> lite).map(LiteSubscriptionTable::new);
        subscriptions = new SubscriptionTable(
                broker.getConsumerManager(), broker.getSubscriptionGroupManager(), Clock::monotonicMs);
        Consumer<StandbyTable> add = table -> tables.put(table, replication.apply(table));
        add.accept(locks);
        add.accept(lockAges);
        add.accept(fifo);
        add.accept(subscriptions);
        liteFifo.ifPresent(add);
        liteSubscriptions.ifPresent(add);
    }

    private static FifoTable fifoTable(String name, FifoBatches batches, BrokerController broker) {
        return new FifoTable(
                name,
                batches,
                broker.getConsumerOffsetManager(),
                (topic, queue) -> broker.getMessageStore().getMaxOffsetInQueue(topic, queue),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    @Override
    public void lead() {
        renewals.clear();
        tables.keySet().forEach(StandbyTable::lead);
    }

    @Override
    public void beforeFollow(SlaveRole role) {
        // A table may depend on the live entries of an earlier one.
        new ArrayDeque<>(tables.keySet()).descendingIterator().forEachRemaining(StandbyTable::follow);
    }

    /** RocketMQ lets claims expire by the time of day. After a clock was set back, they would last until it has caught up. */
    public void followClock() {
        tables.keySet().forEach(StandbyTable::followClock);
    }

    /** Gives a pull the subscription that its consumer has registered at the previous master. */
    public void completePull(RemotingCommand pull) {
        subscriptions.complete(pull);
    }

    /** Serves a pop, an acknowledgement or a claim. Returns null if the response waits for the slaves, or RocketMQ writes it itself. */
    public @Nullable RemotingCommand serve(
            RequestKind kind, ChannelHandlerContext ctx, RemotingCommand request, NettyRequestProcessor stock)
            throws Exception {
        Optional<Function<byte[], CompletableFuture<Void>>> confirmation = confirmationOf(kind, request);
        if (confirmation.isEmpty()) {
            return stock.processRequest(ctx, request);
        }
        new DelayedResponse(
                        ctx,
                        request,
                        confirmation.get(),
                        () -> RemotingCommand.createResponseCommand(
                                ResponseCode.SERVICE_NOT_AVAILABLE,
                                "the in-sync replicas have not confirmed this request; try again"))
                .process(stock);
        return null;
    }

    /** What a response must wait for, by its body. */
    private Optional<Function<byte[], CompletableFuture<Void>>> confirmationOf(
            RequestKind kind, RemotingCommand request) {
        if (request.getCode() == RequestCode.LOCK_BATCH_MQ || request.getCode() == RequestCode.UNLOCK_BATCH_MQ) {
            return Optional.of(confirmationOfLocks(request).andThen(this::withAllAck));
        }
        return changeBy(kind, request)
                .map(change -> body -> withAllAck(
                        replicate(List.of(change.table()), change.keys().apply(body))));
    }

    private Function<byte[], CompletableFuture<Void>> confirmationOfLocks(RemotingCommand request) {
        // A request to unlock has the same fields.
        LockBatchRequestBody asked = RemotingSerializable.decode(request.getBody(), LockBatchRequestBody.class);
        List<String> keys = lockKeys(asked.getConsumerGroup(), asked.getMqSet());
        long requestedMs = renewals.endLostTenures(keys);
        return body -> {
            if (request.getCode() == RequestCode.UNLOCK_BATCH_MQ || body.length == 0) {
                renewals.endLostTenures(keys);
                return replicate(List.of(locks, lockAges), keys);
            }
            Set<MessageQueue> granted = RemotingSerializable.decode(body, LockBatchResponseBody.class)
                    .getLockOKMQSet();
            return renewals.confirm(
                    asked.getClientId(),
                    lockKeys(asked.getConsumerGroup(), granted),
                    requestedMs,
                    () -> replicate(List.of(locks, lockAges), keys));
        };
    }

    private CompletableFuture<Void> replicate(List<StandbyTable> changed, List<String> keys) {
        return CompletableFuture.allOf(changed.stream()
                .map(table -> Objects.requireNonNull(tables.get(table)).replicated(keys))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> withAllAck(CompletableFuture<Void> replicated) {
        return broker.getMessageStoreConfig().isAllAckInSyncStateSet()
                ? replicated
                : CompletableFuture.completedFuture(null);
    }

    private Optional<Change> changeBy(RequestKind kind, RemotingCommand request) {
        String topic = RequestFields.get(request, "topic");
        String group = RequestFields.get(request, "consumerGroup");
        return switch (kind) {
            case ORDERED_POP ->
                request.getCode() == RequestCode.POP_MESSAGE
                        ? Optional.of(new Change(fifo, body -> fifo.touchOpen(topic, group)))
                        : liteFifo.map(table -> new Change(
                                table,
                                body -> liteQueuesIn(body)
                                        .map(queue -> table.touch(queue, group, 0))
                                        .toList()));
            case ACK ->
                request.getCode() == RequestCode.BATCH_ACK_MESSAGE ? ofBatchAck(request) : ofAck(request, topic, group);
            case CLAIM ->
                liteSubscriptions.map(table -> new Change(table, body -> LiteSubscriptions.clientsIn(request)));
            default -> Optional.empty();
        };
    }

    private Optional<Change> ofAck(RemotingCommand request, String topic, String group) {
        String liteTopic = RequestFields.get(request, "liteTopic");
        if (!liteTopic.isBlank()) {
            return liteFifo.map(table -> new Change(
                    table, body -> List.of(table.touch(LiteSubscriptions.queueOf(topic, liteTopic), group, 0))));
        }
        String[] receipt = ExtraInfoUtil.split(RequestFields.get(request, "extraInfo"));
        return receipt.length > 3 && receipt[3].equals(ORDERED_RECEIPT)
                ? Optional.of(new Change(
                        fifo,
                        body -> List.of(
                                fifo.touch(topic, group, Integer.parseInt(RequestFields.get(request, "queueId"))))))
                : Optional.empty();
    }

    private Optional<Change> ofBatchAck(RemotingCommand request) {
        List<BatchAck> ordered = Optional.ofNullable(request.getBody())
                .map(body -> RemotingSerializable.decode(body, BatchAckMessageRequestBody.class))
                .map(BatchAckMessageRequestBody::getAcks)
                .orElse(List.of())
                .stream()
                .filter(ack -> ack.getReviveQueueId() == KeyBuilder.POP_ORDER_REVIVE_QUEUE)
                .toList();
        return ordered.isEmpty()
                ? Optional.empty()
                : Optional.of(new Change(
                        fifo,
                        body -> ordered.stream()
                                .map(ack -> fifo.touch(ack.getTopic(), ack.getConsumerGroup(), ack.getQueueId()))
                                .toList()));
    }

    private static List<String> lockKeys(String group, Set<MessageQueue> queues) {
        return queues.stream().map(queue -> QueueLockTable.keyOf(group, queue)).toList();
    }

    private static Stream<String> liteQueuesIn(byte[] messages) {
        return MessageDecoder.decodes(ByteBuffer.wrap(messages), false).stream()
                .map(message -> message.getProperty(MessageConst.PROPERTY_INNER_MULTI_DISPATCH))
                .filter(Objects::nonNull)
                .flatMap(queues -> Arrays.stream(queues.split(",")))
                .distinct();
    }
}
