package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.core.CommitRule;
import java.util.function.Supplier;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a master below {@code minInSyncReplicas} store its own writes and transaction commits without waiting for replicas. RocketMQ
 * would drop them, or count each failure as an attempt.
 *
 * <p>One copy is enough: no client gets an acknowledgement for them, and each derives from a replicated message, from which the next
 * master would write it again.
 *
 * <p>While the master {@linkplain CommitRule#withholds withholds}, no consumer could read its own writes, so {@link OwnWrites} retries them
 * instead. Its services then make no progress that a former member lacks. A commit is still stored, because no client repeats it.
 */
@NullMarked
public record MinimumHook(WritesInProgress writes, Supplier<CommitRule> rule) implements PutMessageHook {
    @Override
    public String hookName() {
        return "below the minimum";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
        CommitRule now = rule.get();
        if (now.withholds() && !writes.hasBegunHere() && !isCommit(message)) {
            return new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null);
        }
        if (!now.hasMinimum() && (!writes.hasBegunHere() || isCommit(message))) {
            message.setWaitStoreMsgOK(false);
        }
        return null;
    }

    private static boolean isCommit(MessageExt message) {
        return MessageSysFlag.getTransactionValue(message.getSysFlag()) == MessageSysFlag.TRANSACTION_COMMIT_TYPE;
    }
}
