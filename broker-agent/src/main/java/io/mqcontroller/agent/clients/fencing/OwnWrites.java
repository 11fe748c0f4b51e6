package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.runtime.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.broker.transaction.TransactionalMessageCheckService;
import org.apache.rocketmq.broker.transaction.queue.TransactionalOpBatchService;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBatch;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.AppendMessageStatus;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stores the messages that the broker writes for itself, and retries them until they are stored or the role ends. After a rejection,
 * RocketMQ's services would record their progress without the message, or retry in a busy loop.
 *
 * <p>It must be the store's first hook. It calls the store again, so it sees the rejections of all other hooks and of the commit log.
 */
@NullMarked
public final class OwnWrites implements PutMessageHook {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** These reject the message itself. Any other status may pass, also one that a later release adds. */
    static final Set<PutMessageStatus> PERMANENT = Set.of(
            PutMessageStatus.MESSAGE_ILLEGAL,
            PutMessageStatus.PROPERTIES_SIZE_EXCEEDED,
            PutMessageStatus.WHEEL_TIMER_MSG_ILLEGAL,
            PutMessageStatus.WHEEL_TIMER_NOT_ENABLE);

    /** Services are known by the stack, because a message that is written again keeps the properties of the first. */
    private static final Map<Class<?>, Writer> SERVICES = Map.of(
            TimerMessageStore.class, Writer.IGNORES_REJECTIONS,
            PopReviveService.class, Writer.IGNORES_REJECTIONS,
            TransactionalOpBatchService.class, Writer.IGNORES_REJECTIONS,
            TransactionalMessageCheckService.class, Writer.IGNORES_REJECTIONS,
            ScheduleMessageService.class, Writer.KEEPS_ITS_PLACE,
            PopBufferMergeService.class, Writer.KEEPS_ITS_PLACE);

    /** These write records about messages, which are still pending if a record is rejected. */
    private static final Set<Class<?>> BOOKKEEPERS =
            Set.of(TransactionalOpBatchService.class, PopBufferMergeService.class);

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private static final long MAX_PAUSE_MS = 500;
    private static final long MIN_PAUSE_MS = 5;

    /** Longer than RocketMQ waits for the disk and for slaves. */
    private static final long OUTCOME_WITHIN_MS = 30_000;

    private final MessageStore store;
    private final WritesInProgress writes;
    private final BooleanSupplier mayAppend;
    private final BooleanSupplier servicesRun;
    private final Consumer<String> drops;

    /** Bound while this hook calls the store, which runs the hook again and passes it nothing but the message. */
    private final ScopedValue<Boolean> inAttempt = ScopedValue.newInstance();

    private enum Writer {
        IGNORES_REJECTIONS,
        KEEPS_ITS_PLACE
    }

    /**
     * @param mayAppend whether the {@link PermitHook} would pass a write now
     * @param servicesRun see {@link MasterServices}
     * @param drops is told of each message that can never be stored
     */
    public OwnWrites(
            MessageStore store,
            WritesInProgress writes,
            BooleanSupplier mayAppend,
            BooleanSupplier servicesRun,
            Consumer<String> drops) {
        this.drops = drops;
        this.store = store;
        this.writes = writes;
        this.mayAppend = mayAppend;
        this.servicesRun = servicesRun;
    }

    @Override
    public String hookName() {
        return "own writes";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt any) {
        if (writes.hasBegunHere()
                || inAttempt.isBound()
                || any instanceof MessageExtBatch
                || !(any instanceof MessageExtBrokerInner message)) {
            return null;
        }
        return service().map(service -> store(service, message)).orElse(null);
    }

    private PutMessageResult store(Class<?> service, MessageExtBrokerInner message) {
        Original original = new Original(message);
        PutMessageResult result = attempt(message);
        boolean warned = false;
        for (long pauseMs = 0; !isFinal(result); pauseMs = Math.min(MAX_PAUSE_MS, 2 * pauseMs + MIN_PAUSE_MS)) {
            if (pauseMs == MAX_PAUSE_MS && !warned) {
                warned = true;
                LOG.warn(
                        "agent: the store rejects a message for {} with {}; retrying until it is stored",
                        original.topic(),
                        result.getPutMessageStatus());
            }
            if (!awaitNextAttempt(pauseMs)) {
                if (SERVICES.get(service) == Writer.IGNORES_REJECTIONS) {
                    throw new RoleLostError();
                }
                return result;
            }
            original.restore(message);
            result = attempt(message);
        }
        if (PERMANENT.contains(result.getPutMessageStatus()) && !BOOKKEEPERS.contains(service)) {
            drops.accept("the store rejects the message " + MessageClientIDSetter.getUniqID(message) + " for "
                    + original.topic() + " as " + result.getPutMessageStatus());
            return skipped();
        }
        return result;
    }

    /** Makes the service continue with its next message. It names no position, so nothing can refer to another message by it. */
    private static PutMessageResult skipped() {
        AppendMessageResult nowhere = new AppendMessageResult(AppendMessageStatus.PUT_OK);
        nowhere.setWroteOffset(-1);
        nowhere.setLogicsOffset(-1);
        return new PutMessageResult(PutMessageStatus.PUT_OK, nowhere);
    }

    /** Returns false if the role has ended. */
    private boolean awaitNextAttempt(long pauseMs) {
        long beganNanos = System.nanoTime();
        Wait.despiteInterrupts(
                () -> !servicesRun.getAsBoolean() || (Clock.msSince(beganNanos) >= pauseMs && mayAppend.getAsBoolean()),
                Wait.UNLIMITED);
        return servicesRun.getAsBoolean();
    }

    private PutMessageResult attempt(MessageExtBrokerInner message) {
        CompletableFuture<PutMessageResult> outcome;
        try {
            // A stalled disk can hold the append until the broker replicates another master's log.
            outcome = ScopedValue.where(inAttempt, true)
                    .call(() -> writes.counting(() -> store.asyncPutMessage(message)));
        } catch (RuntimeException e) {
            LOG.warn("agent: a message for " + message.getTopic() + " could not be stored", e);
            return unknown();
        }
        return outcome.exceptionally(failure -> unknown())
                .completeOnTimeout(unknown(), OUTCOME_WITHIN_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static PutMessageResult unknown() {
        return new PutMessageResult(PutMessageStatus.UNKNOWN_ERROR, null);
    }

    /** A timeout after the append is no reason to write again: slaves take a service's progress only after the log before it. */
    private static boolean isFinal(PutMessageResult result) {
        AppendMessageResult append = result.getAppendMessageResult();
        return (append != null && append.isOk()) || PERMANENT.contains(result.getPutMessageStatus());
    }

    /** Empty for the later steps of a client's request. They may run on the thread that reads the slaves' confirmations. */
    private static Optional<Class<?>> service() {
        return STACK.walk(
                frames -> frames.flatMap(frame -> serviceOf(frame).stream()).findFirst());
    }

    private static Optional<Class<?>> serviceOf(StackWalker.StackFrame frame) {
        Class<?> type =
                Objects.requireNonNullElse(frame.getDeclaringClass().getEnclosingClass(), frame.getDeclaringClass());
        // A client's pop also calls into the buffer of pops.
        return type == PopBufferMergeService.class && !frame.getMethodName().equals("run")
                ? Optional.empty()
                : Optional.<Class<?>>of(type).filter(SERVICES::containsKey);
    }

    /** Holds what the hooks and the encoder may change in a message that is then rejected. */
    private record Original(
            String topic,
            int queue,
            Map<String, String> properties,
            @Nullable String encoded) {
        Original(MessageExtBrokerInner message) {
            this(
                    message.getTopic(),
                    message.getQueueId(),
                    new HashMap<>(Objects.requireNonNullElse(message.getProperties(), Map.of())),
                    message.getPropertiesString());
        }

        void restore(MessageExtBrokerInner message) {
            message.setTopic(topic);
            message.setQueueId(queue);
            MessageAccessor.setProperties(message, new HashMap<>(properties));
            message.setPropertiesString(encoded);
            message.setEncodeCompleted(false);
        }
    }

    /** Ends a service's round of work. An error, because the check of transactions takes an exception for a rejection. */
    static final class RoleLostError extends Error {
        private static final long serialVersionUID = 1L;

        RoleLostError() {
            super("this broker is no longer the master; the new master writes this message", null, false, false);
        }
    }
}
