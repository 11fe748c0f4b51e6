package io.mqcontroller.agent.clients.admission;

import io.mqcontroller.agent.clients.decide.AdmissionQueue;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.requests.SendField;
import io.mqcontroller.agent.core.Deadlines;
import io.mqcontroller.agent.core.ProducerTimeouts;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;

/** Derives the limits of the {@link AdmissionQueue}, and its responses, from the broker's keys. */
@NullMarked
public record AdmissionSettings(
        BrokerConfig broker, MessageStoreConfig store, boolean failsUnconfirmedSends, ProducerTimeouts producers) {
    private static final int DEFAULT_SYNC_FLUSH_TIMEOUT_MS = 5_000;

    /** How long RocketMQ's clients wait for a response. A poll adds its own waiting time. */
    long clientTimeoutMs(RequestKind kind, int code) {
        if (code == RequestCode.LOCK_BATCH_MQ || code == RequestCode.UNLOCK_BATCH_MQ) {
            return 1_000;
        }
        return switch (kind) {
            case SEND, SEND_BACK, REPLY, RECALL, TRANSACTION_END -> sendTimeoutMs();
            case OFFSET_QUERY, OFFSET_COMMIT -> 5_000;
            default -> Deadlines.DEFAULT_CLIENT_TIMEOUT_MS;
        };
    }

    /**
     * The timeout that the operator has given for this send's producer.
     *
     * @param hasDefault tells the groups that have shown RocketMQ's default timeout
     */
    OptionalLong producerTimeoutMs(Call.Arrival arrival, Predicate<String> hasDefault) {
        if (arrival.kind() != RequestKind.SEND) {
            return OptionalLong.empty();
        }
        String group = SendField.GROUP.in(arrival.request());
        // A consumer returns messages through the inner group, with the default timeout.
        return producers.of(
                group,
                group.equals(MixAll.CLIENT_INNER_PRODUCER_GROUP)
                        || arrival.client().hasTimeoutPerAttempt()
                        || hasDefault.test(group));
    }

    /** A request does not carry its client's timeout. An operator who lets a send wait longer has clients that do. */
    private long sendTimeoutMs() {
        long flushMs = store.getSyncFlushTimeout() > DEFAULT_SYNC_FLUSH_TIMEOUT_MS ? store.getSyncFlushTimeout() : 0;
        return Math.max(
                Math.max(Deadlines.DEFAULT_CLIENT_TIMEOUT_MS, flushMs),
                Math.max(store.getSlaveTimeout(), broker.getWaitTimeMillsInSendQueue()));
    }

    AdmissionQueue.Limits limits() {
        return new AdmissionQueue.Limits(
                broker.getSendMessageThreadPoolNums(),
                broker.getSendThreadPoolQueueCapacity(),
                Runtime.getRuntime().maxMemory() / 4,
                () -> Deadlines.budgetMs(sendTimeoutMs()));
    }

    boolean isAsyncSend(RequestKind kind) {
        return kind == RequestKind.SEND && broker.isAsyncSendEnable();
    }
}
