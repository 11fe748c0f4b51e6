package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Reads a master's compaction log as a consumer does, with the broker's own credentials. That works with an unmodified master too. */
record MasterPulls(DefaultMessageStore store, QueueHost host, String address, QueueId id) implements MessageSource {
    @Override
    public Page read(long from, int maxMessages) throws IOException {
        RemotingCommand response;
        try {
            response = host.call(
                    address, RemotingCommand.createRequestCommand(RequestCode.PULL_MESSAGE, header(from, maxMessages)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (Exception e) {
            throw new IOException("no response from " + address, e);
        }
        // Every response of the store has the end, also one without messages.
        String end =
                response.getExtFields() == null ? null : response.getExtFields().get("maxOffset");
        if (end == null) {
            throw new IOException(address + " rejects the pull: " + response.getRemark());
        }
        byte[] body = response.getBody() == null ? new byte[0] : response.getBody();
        return new Page(StoredMessage.split(store, ByteBuffer.wrap(body)), Long.parseLong(end));
    }

    private PullMessageRequestHeader header(long from, int maxMessages) {
        PullMessageRequestHeader header = new PullMessageRequestHeader();
        // Every broker has this group. The pull commits no offset, and does not wait for messages.
        header.setConsumerGroup(MixAll.TOOLS_CONSUMER_GROUP);
        header.setSysFlag(PullSysFlag.buildSysFlag(false, false, true, false));
        header.setCommitOffset(0L);
        header.setSuspendTimeoutMillis(0L);
        header.setSubscription("*");
        header.setSubVersion(0L);
        header.setExpressionType("TAG");
        header.setTopic(id.topic());
        header.setQueueId(id.number());
        header.setQueueOffset(from);
        header.setMaxMsgNums(maxMessages);
        header.setMaxMsgBytes(Integer.MAX_VALUE);
        return header;
    }
}
