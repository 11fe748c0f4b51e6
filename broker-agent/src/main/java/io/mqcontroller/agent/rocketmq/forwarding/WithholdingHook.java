package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.replication.Withholding;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Ends a master's {@link Withholding} after a request that the election of a former member would undo. It acts on responses, so that a
 * rejected request changes nothing. It must follow the hook that waits for the members, because their eviction ends that wait.
 */
@NullMarked
public final class WithholdingHook implements RPCHook {

    /** Outlasts a change of the leader, and ends before the 5 s of {@code mqadmin}. */
    private static final long END_WITHIN_MS = 4_000;

    private final Set<Integer> changes = Set.copyOf(RequestKind.codesOf(RequestKind::changesMetadata));
    private final Withholding withholding;
    private final LongSupplier masterEpoch;
    private final ConsumerOffsetManager offsets;

    /** The epoch under which this thread's request changes something; 0: it changes nothing on a master. */
    @SuppressWarnings("ThreadLocalUsage") // Each broker has its own.
    private final ThreadLocal<Long> changedUnder = ThreadLocal.withInitial(() -> 0L);

    /** @param masterEpoch under which this broker is master, or 0 */
    public WithholdingHook(Withholding withholding, LongSupplier masterEpoch, ConsumerOffsetManager offsets) {
        this.withholding = withholding;
        this.masterEpoch = masterEpoch;
        this.offsets = offsets;
    }

    @Override
    public void doBeforeRequest(String client, RemotingCommand request) {
        if (request.getCode() == RequestCode.UPDATE_CONSUMER_OFFSET) {
            changedUnder.set(withholding.isActive() && movesBack(request) ? masterEpoch.getAsLong() : 0);
        } else if (changes.contains(request.getCode())) {
            changedUnder.set(masterEpoch.getAsLong());
        }
    }

    /** The loss of any other commit only repeats messages. */
    private boolean movesBack(RemotingCommand commit) {
        try {
            return Long.parseLong(RequestKind.field(commit, "commitOffset"))
                    < offsets.queryOffset(
                            RequestKind.field(commit, "consumerGroup"),
                            RequestKind.field(commit, "topic"),
                            Integer.parseInt(RequestKind.field(commit, "queueId")));
        } catch (NumberFormatException rejectedByRocketMq) {
            return false;
        }
    }

    @Override
    public void doAfterResponse(String client, RemotingCommand request, @Nullable RemotingCommand response) {
        if (response == null) {
            return;
        }
        int code = request.getCode();
        boolean succeeded = response.getCode() == ResponseCode.SUCCESS;
        if (code == RequestCode.QUERY_CONSUMER_OFFSET
                && response.getCode() == ResponseCode.QUERY_NOT_FOUND
                && !RequestKind.field(request, "topic").startsWith(MixAll.getRetryTopic(""))
                && masterEpoch.getAsLong() != 0) {
            // Except in a retry topic, the consumer starts at the end. It would later start at another end.
            withholding.end("a consumer starts without a stored offset");
        } else if (succeeded && code == RequestCode.UPDATE_CONSUMER_OFFSET && changedUnder.get() != 0) {
            withholding.end("a consumer has committed a lower offset");
        } else if (succeeded && changes.contains(code) && changedUnder.get() != 0) {
            confirm(code, response);
        }
    }

    private void confirm(int code, RemotingCommand response) {
        if (code == RequestCode.INVOKE_BROKER_TO_RESET_OFFSET || code == RequestCode.CLONE_GROUP_OFFSET) {
            withholding.onOffsetReset();
        }
        if (withholding.isActive()
                && !(withholding.awaitEnd(END_WITHIN_MS) && masterEpoch.getAsLong() == changedUnder.get())) {
            response.setCode(ResponseCode.SYSTEM_ERROR);
            response.setRemark(
                    "the change is effective on this broker, but a failover may undo it: the controllers can"
                            + " still elect a replica that lacks it; check them with mqctl health, and repeat the change on the master");
        }
    }
}
