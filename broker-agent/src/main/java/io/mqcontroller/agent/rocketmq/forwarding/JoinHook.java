package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.truncation.LogRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.AppendMessageStatus;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Joins a send to the copy that its {@link EarlierAttempt} has stored. RocketMQ is told that the copy is stored but unconfirmed, and builds
 * its usual response. {@link RequestAdmission} keeps that response until the replicas have the copy.
 */
@NullMarked
public final class JoinHook implements PutMessageHook {
    private final CopySearch search;
    private final BrokerConfig config;

    public JoinHook(DefaultMessageStore store, BrokerConfig config) {
        this(new CopySearch(store, CopySearch.MAX_SEARCHED_BYTES), config);
    }

    JoinHook(CopySearch search, BrokerConfig config) {
        this.search = search;
        this.config = config;
    }

    @Override
    public String hookName() {
        return "join an earlier attempt";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
        Call call = RequestAdmission.currentCall();
        EarlierAttempt earlier = call == null ? null : call.attempts().earlier();
        if (call == null || earlier == null) {
            return null;
        }
        CopySearch.Result found = search.find(message, earlier);
        if (found.whole()
                && (earlier.sameRequest() || !mayBeRolledBack(found.records().get(0)))) {
            call.attempts()
                    .onJoined(found.records().get(found.records().size() - 1).end());
            return resultOf(message, found.records());
        }
        // A client that retries accepts a duplicate. A client whose forwarder repeats the send does not know of it.
        return earlier.sameRequest() && !found.provenAbsent()
                ? new PutMessageResult(PutMessageStatus.UNKNOWN_ERROR, null)
                : null;
    }

    /** A producer whose send has failed answers a check with a rollback, and the broker would never check that copy again. */
    private boolean mayBeRolledBack(LogRecord copy) {
        return copy.isHalf() && System.currentTimeMillis() - copy.storedWallMs() >= config.getTransactionTimeOut();
    }

    private static PutMessageResult resultOf(MessageExt message, List<LogRecord> copy) {
        LogRecord first = copy.get(0);
        // RocketMQ makes the handle for a recall from these.
        for (String name : List.of("TIMER_OUT_MS", "REAL_TOPIC")) {
            Optional.ofNullable(first.properties().get(name))
                    .ifPresent(value -> MessageAccessor.putProperty(message, name, value));
        }
        String ids = copy.stream()
                .map(record -> MessageDecoder.createMessageId(message.getStoreHost(), record.offset()))
                .collect(Collectors.joining(","));
        AppendMessageResult append = new AppendMessageResult(
                AppendMessageStatus.PUT_OK,
                first.offset(),
                copy.stream().mapToInt(LogRecord::size).sum(),
                ids,
                first.storedWallMs(),
                first.queueOffset(),
                0);
        return new PutMessageResult(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, append);
    }
}
