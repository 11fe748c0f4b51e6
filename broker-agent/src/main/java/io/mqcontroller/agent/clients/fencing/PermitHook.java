package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.replication.StoreHealth;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;

/** Checks the write permit, and that the store takes writes, before each append: also of messages that the broker writes itself. */
public record PermitHook(WritesInProgress writes, StoreHealth health) implements PutMessageHook {
    @Override
    public String hookName() {
        return "write permit";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        return mayAppend() ? null : new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null);
    }

    public boolean mayAppend() {
        return (writes.acceptsHere() ? health.takesWrites() : health.takesCopies()) && writes.mayAppend();
    }
}
