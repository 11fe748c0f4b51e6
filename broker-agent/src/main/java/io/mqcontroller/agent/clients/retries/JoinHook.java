package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.log.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
 * Joins a {@link RepeatedSend} to the copy that its lost attempt has stored. RocketMQ is told that the copy is unconfirmed, and builds
 * its usual response. The dispatcher keeps that response until the replicas have the copy.
 *
 * <p>A client's own retry is stored again. It looks exactly like an application that sends one message to a second queue on purpose.
 */
@NullMarked
public final class JoinHook implements PutMessageHook {
    private final CopySearch search;
    private final Supplier<@Nullable SendAttempts> currentSend;

    /** @param currentSend the attempts of the send that the calling thread is storing, if any */
    public JoinHook(DefaultMessageStore store, Supplier<@Nullable SendAttempts> currentSend) {
        this(new CopySearch(store, CopySearch.MAX_SEARCHED_BYTES), currentSend);
    }

    JoinHook(CopySearch search, Supplier<@Nullable SendAttempts> currentSend) {
        this.search = search;
        this.currentSend = currentSend;
    }

    @Override
    public String hookName() {
        return "join a lost attempt";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
        SendAttempts attempts = currentSend.get();
        LogTip before = attempts == null ? null : attempts.lostAfter().orElse(null);
        if (attempts == null || before == null) {
            return null;
        }
        List<ByteBuffer> bornHosts = new ArrayList<>(List.of(message.getBornHostBytes()));
        attempts.namedClient().map(MessageExt::socketAddress2ByteBuffer).ifPresent(bornHosts::add);
        CopySearch.Result found = search.find(message, bornHosts, before);
        if (found.whole()) {
            attempts.onJoined(found.records().getLast().end());
            return resultOf(message, found.records());
        }
        // The client does not know of the repetition, so it expects no duplicate.
        return found.provenAbsent() ? null : new PutMessageResult(PutMessageStatus.UNKNOWN_ERROR, null);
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
