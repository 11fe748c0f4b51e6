package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.clients.consumers.ConsumerRewind.Lookup;
import io.mqcontroller.agent.clients.consumers.ConsumerRewind.Reader;
import io.mqcontroller.agent.compat.RequestFields;
import io.netty.channel.Channel;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.PullMessageResponseHeader;
import org.jspecify.annotations.NullMarked;

/** Applies the {@link ConsumerRewind} to the pulls, offset commits and lookups of a starting point that RocketMQ is about to serve here. */
@NullMarked
record RewindCheck(ConsumerRewind rewind, BrokerController broker) {
    private static final String COMMIT_OFFSET = "commitOffset";

    /** Returns the response that replaces RocketMQ's, if any. It may also lower the offset that the request commits. */
    Optional<RemotingCommand> redirectOf(Channel channel, RemotingCommand request) {
        return rewind.isWatching() && request.getExtFields() != null ? check(channel, request) : Optional.empty();
    }

    private Optional<RemotingCommand> check(Channel channel, RemotingCommand request) {
        Lookup lookup = new Lookup(channel.id(), RequestFields.get(request, "topic"), (int) number(request, "queueId"));
        if (request.getCode() == RequestCode.GET_MAX_OFFSET
                || request.getCode() == RequestCode.SEARCH_OFFSET_BY_TIMESTAMP) {
            rewind.onLookup(lookup);
            return Optional.empty();
        }
        String group = RequestFields.get(request, "consumerGroup");
        ConsumerGroupInfo online = broker.getConsumerManager().getConsumerGroupInfo(group);
        ClientChannelInfo client = online == null ? null : online.findChannel(channel);
        Reader reader = new Reader(group, client == null ? "" : client.getClientId(), lookup.topic(), lookup.queue());
        if (request.getCode() != RequestCode.UPDATE_CONSUMER_OFFSET) {
            return rewind.positionOf(reader, channel.id())
                    .flatMap(position -> checkPull(request, reader, position, rewind.hasSeen(lookup)));
        }
        // A tool that sets the offset of a stopped group waits for the response.
        if ((online != null || request.isOnewayRPC()) && !rewind.hasSeen(lookup)) {
            rewind.positionOf(reader, channel.id()).ifPresent(position -> checkCommit(request, reader, position));
        }
        return Optional.empty();
    }

    private Optional<RemotingCommand> checkPull(
            RemotingCommand request, Reader reader, ConsumerPosition position, boolean lookedUp) {
        long offset = number(request, "queueOffset");
        int flags = (int) number(request, "sysFlag");
        if (offset < 0 || flags < 0 || !RequestFields.get(request, "liteTopic").isEmpty()) {
            return Optional.empty();
        }
        // Push and lite pull consumers wait for messages. A pull that does not is a read at an explicit offset.
        if (lookedUp || !PullSysFlag.hasSuspendFlag(flags)) {
            position.onSeek(offset);
        }
        boolean commits = PullSysFlag.hasCommitOffsetFlag(flags);
        long committed = rewind.committed(reader);
        if (position.acceptsPull(offset, committed)) {
            if (commits) {
                checkCommit(request, reader, position);
            }
            return Optional.empty();
        }
        long safe = position.safeOffset(committed);
        ConsumerRewind.report(reader, offset, safe);
        // Only this response lowers a push consumer's own offset. It also drops its buffer, so all before must be
        // processed.
        if (commits && number(request, COMMIT_OFFSET) > safe) {
            rewind.commit(reader, safe);
            return Optional.of(redirect(ResponseCode.PULL_OFFSET_MOVED, reader, safe));
        }
        return Optional.of(redirect(ResponseCode.PULL_RETRY_IMMEDIATELY, reader, safe));
    }

    private void checkCommit(RemotingCommand request, Reader reader, ConsumerPosition position) {
        long committed = rewind.committed(reader);
        if (!position.acceptsCommit(number(request, COMMIT_OFFSET), committed)) {
            request.addExtField(COMMIT_OFFSET, Long.toString(position.safeOffset(committed)));
        }
    }

    private RemotingCommand redirect(int code, Reader reader, long offset) {
        RemotingCommand response = RemotingCommand.createResponseCommand(
                code,
                "the messages from offset " + offset + " on were replaced in a failover",
                PullMessageResponseHeader.class);
        PullMessageResponseHeader header = (PullMessageResponseHeader) response.readCustomHeader();
        header.setNextBeginOffset(offset);
        header.setMinOffset(rewind.beginOf(reader));
        header.setMaxOffset(rewind.endOf(reader));
        header.setSuggestWhichBrokerId(MixAll.MASTER_ID);
        return response;
    }

    /** Negative for a malformed field, which RocketMQ then rejects itself. */
    private static long number(RemotingCommand request, String field) {
        try {
            return Long.parseLong(RequestFields.get(request, field));
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
