package io.mqcontroller.agent.clients.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.replication.StoreHealth;
import java.util.List;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies the store's limits only to messages that a client brings. Every other write moves an accepted message towards its consumer: a
 * delivery, a commit, a retry or a pop's checkpoint. RocketMQ would drop such a copy, or retry it forever, after a limit was lowered, on a
 * replica with a lower limit, and on a disk that is too full for sends.
 *
 * <p>It must precede every hook that checks a limit.
 */
@NullMarked
public record AcceptanceLimits(MessageStore store, WritesInProgress writes) implements PutMessageHook {
    /** What RocketMQ allows for a message's header and properties. */
    private static final int ENVELOPE_BYTES = 64 << 10;

    /** The format's limit, less what later hooks and the checksum add. */
    private static final int MAX_PROPERTY_BYTES = Short.MAX_VALUE - 512;

    /** The broker has added these for information only. */
    private static final List<String> EXPENDABLE =
            List.of("TIMER_DEQUEUE_MS", "TIMER_ENQUEUE_MS", "1ST_POP_TIME", "CLUSTER", "MSG_REGION", "TRACE_ON");

    @Override
    public String hookName() {
        return "limits";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
        AgentStoreConfig config = (AgentStoreConfig) store.getMessageStoreConfig();
        if (!writes.acceptsHere() && message instanceof MessageExtBrokerInner copy && copy.getBody() != null) {
            config.exemptCopyOf(copy.getBody().length + ENVELOPE_BYTES);
            fitProperties(copy);
        } else {
            config.exemptCopyOf(0);
        }
        return null;
    }

    private static void fitProperties(MessageExtBrokerInner copy) {
        String encoded = copy.getPropertiesString();
        if (encoded != null
                && encoded.length() > MAX_PROPERTY_BYTES / 3
                && encoded.getBytes(UTF_8).length > MAX_PROPERTY_BYTES) {
            EXPENDABLE.forEach(name -> MessageAccessor.clearProperty(copy, name));
            copy.setPropertiesString(MessageDecoder.messageProperties2String(copy.getProperties()));
        }
    }

    /** Lets copies pass one of RocketMQ's hooks if it rejects them only for the disk's usage. {@link PermitHook} keeps the reserve. */
    public PutMessageHook around(PutMessageHook stock) {
        return new PutMessageHook() {
            @Override
            public String hookName() {
                return stock.hookName();
            }

            @Override
            public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
                PutMessageResult rejection = stock.executeBeforePutMessage(message);
                return rejection != null && isForUsageOnly(rejection) && !writes.acceptsHere() ? null : rejection;
            }
        };
    }

    private boolean isForUsageOnly(PutMessageResult rejection) {
        return rejection.getPutMessageStatus() == PutMessageStatus.SERVICE_NOT_AVAILABLE
                && StoreHealth.isOnlyFull(store.getRunningFlags())
                && !store.isShutdown()
                && store.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE;
    }
}
