package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.rocketmq.replication.StoreHealth;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.broker.transaction.TransactionalMessageCheckService;
import org.apache.rocketmq.broker.transaction.queue.TransactionalOpBatchService;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Checks the write permit, and that there is room, before each append of the store: also of messages that the broker writes itself.
 * Services that can't cope with a refusal wait.
 *
 * @param servicesRun see {@link MasterServices}
 */
public record PermitHook(WritesInProgress writes, StoreHealth health, BooleanSupplier servicesRun)
        implements PutMessageHook {
    /**
     * The first three drop a message that is refused; the last tries again for a minute without a pause, and can't be stopped meanwhile.
     * They are known by the stack, for a message does not tell who writes it: one that a consumer wants again keeps its properties.
     */
    private static final Set<Class<?>> WAITING = Set.of(
            TimerMessageStore.class,
            PopReviveService.class,
            TransactionalOpBatchService.class,
            TransactionalMessageCheckService.class);

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final long LOOK_NANOS = 5_000_000;

    @Override
    public String hookName() {
        return "write permit";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        if (mayAppend()) {
            return null;
        }
        if (STACK.walk(frames -> frames.noneMatch(frame -> WAITING.contains(frame.getDeclaringClass())))) {
            return new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null);
        }
        while (!mayAppend()) {
            if (!servicesRun.getAsBoolean()) {
                throw new RoleLostError();
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return null;
    }

    private boolean mayAppend() {
        return health.takesWrites() && writes.mayAppend();
    }

    /** Ends a service's round of work. An error, for the check of transactions takes an exception for a refusal. */
    static final class RoleLostError extends Error {
        private static final long serialVersionUID = 1L;

        RoleLostError() {
            super("this broker is no longer the master; the new master writes this message", null, false, false);
        }
    }
}
