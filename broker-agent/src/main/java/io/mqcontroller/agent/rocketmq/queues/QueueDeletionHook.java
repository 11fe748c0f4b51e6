package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable;
import java.util.Set;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Holds the response to a request that deletes queues until the slaves have deleted them too. A failover right after the response
 * would otherwise bring the deleted messages back. RocketMQ runs these requests on its pool for administration, not on an event loop.
 */
public record QueueDeletionHook(ReplicatedQueues queues) implements RPCHook {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    /** Shorter than the 3 s that RocketMQ's clients wait by default. */
    private static final long WAIT_MS = 2_000;

    private static final Set<Integer> DELETIONS = Set.of(
            RequestCode.DELETE_TOPIC_IN_BROKER,
            CompatibilityTable.DELETE_TOPIC_LIST,
            RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE,
            RequestCode.CLEAN_UNUSED_TOPIC);

    @Override
    public void doBeforeRequest(String client, RemotingCommand request) {
        // Nothing is deleted yet.
    }

    @Override
    public void doAfterResponse(String client, RemotingCommand request, RemotingCommand response) {
        if (response != null
                && response.getCode() == ResponseCode.SUCCESS
                && DELETIONS.contains(request.getCode())
                && !queues.awaitSlaves(WAIT_MS)) {
            LOG.warn(
                    "agent: a slave has not confirmed the deletion of queues within {} ms; a failover"
                            + " before the confirmation restores the queues",
                    WAIT_MS);
        }
    }
}
