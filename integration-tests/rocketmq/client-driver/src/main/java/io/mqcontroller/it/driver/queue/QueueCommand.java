package io.mqcontroller.it.driver.queue;

import io.mqcontroller.it.driver.report.CommandReport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.impl.consumer.PullResultExt;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageBatch;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.EndTransactionRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.QueryConsumerOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.UpdateConsumerOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;

/**
 * {@code queue ADDRESS ACTION ...}: one action on queue 0 of a topic at one broker, master or slave. As an errand it keeps its
 * connections from one call to the next.
 *
 * <pre>
 * group GROUP
 * create TOPIC [ATTRIBUTE=VALUE]...
 * delete TOPIC
 * send TOPIC KEY[,KEY]... BODY_BYTES [PROPERTY=VALUE]...    OFFSET offset; several keys are one batch
 * transact TOPIC KEY commit|rollback|open
 * read TOPIC GROUP FROM TAGS                                MESSAGE offset key ..., then OFFSET end
 * query TOPIC GROUP                                         OFFSET committed; 0 if there is none
 * commit TOPIC GROUP OFFSET
 * reset TOPIC GROUP OFFSET
 * offsets                                                   the broker's own table of consumer offsets, as JSON
 * </pre>
 */
public final class QueueCommand {
    private static final long TIMEOUT_MS = 10_000;
    private static final int MESSAGES_PER_PULL = 32;
    private static final int MAX_PULLS = 200;
    private static final MQClientAPIImpl CLIENT = startClient();

    private final String address;

    private QueueCommand(String address) {
        this.address = address;
    }

    private static MQClientAPIImpl startClient() {
        MQClientAPIImpl client = new MQClientAPIImpl(new NettyClientConfig(), null, null, new ClientConfig());
        client.start();
        return client;
    }

    public static void run(String[] args) throws Exception {
        new QueueCommand(args[0]).run(args[1], List.of(args).subList(2, args.length));
    }

    private void run(String action, List<String> args) throws Exception {
        switch (action) {
            case "group" -> createGroup(args.get(0));
            case "create" -> createTopic(args.get(0), args.subList(1, args.size()));
            case "delete" -> CLIENT.deleteTopicInBroker(address, args.get(0), TIMEOUT_MS);
            case "send" -> send(args.get(0), args.get(1), Integer.parseInt(args.get(2)), args.subList(3, args.size()));
            case "transact" -> transact(args.get(0), args.get(1), args.get(2));
            case "read" -> read(args.get(0), args.get(1), Long.parseLong(args.get(2)), args.get(3));
            case "query" -> CommandReport.line("OFFSET " + query(args.get(0), args.get(1)));
            case "commit" -> commit(args.get(0), args.get(1), Long.parseLong(args.get(2)));
            case "reset" ->
                CLIENT.invokeBrokerToResetOffset(
                        address, args.get(0), args.get(1), 0, 0, Long.valueOf(args.get(2)), TIMEOUT_MS);
            case "offsets" -> reportOffsets();
            default ->
                throw new IllegalArgumentException("unknown action \"" + action
                        + "\"; expected group, create, delete, send, transact, read, query, commit, reset or offsets");
        }
    }

    private void createGroup(String name) throws Exception {
        SubscriptionGroupConfig group = new SubscriptionGroupConfig();
        group.setGroupName(name);
        CLIENT.createSubscriptionGroup(address, group, TIMEOUT_MS);
    }

    private void createTopic(String name, List<String> attributes) throws Exception {
        TopicConfig topic = new TopicConfig(name, 1, 1);
        topic.setAttributes(pairs(attributes));
        CLIENT.createTopic(address, TopicValidator.AUTO_CREATE_TOPIC_KEY_TOPIC, topic, TIMEOUT_MS);
    }

    private SendResult send(String topic, String keys, int bodyBytes, List<String> properties) throws Exception {
        List<Message> messages = new ArrayList<>();
        for (String key : keys.split(",", -1)) {
            Message message = new Message(topic, "", key, "x".repeat(bodyBytes).getBytes(StandardCharsets.UTF_8));
            pairs(properties).forEach((name, value) -> MessageAccessor.putProperty(message, name, value));
            MessageClientIDSetter.setUniqID(message);
            messages.add(message);
        }
        Message message = messages.size() == 1 ? messages.get(0) : batchOf(messages);
        SendMessageRequestHeader header = new SendMessageRequestHeader();
        header.setProducerGroup("queue");
        header.setTopic(topic);
        header.setDefaultTopic(TopicValidator.AUTO_CREATE_TOPIC_KEY_TOPIC);
        header.setDefaultTopicQueueNums(1);
        header.setQueueId(0);
        header.setSysFlag(0);
        header.setFlag(0);
        header.setBornTimestamp(System.currentTimeMillis());
        header.setProperties(MessageDecoder.messageProperties2String(message.getProperties()));
        header.setBatch(messages.size() > 1);
        SendResult result =
                CLIENT.sendMessage(address, "", message, header, TIMEOUT_MS, CommunicationMode.SYNC, null, null);
        if (result.getSendStatus() != SendStatus.SEND_OK) {
            throw new IllegalStateException("not acknowledged: " + result.getSendStatus());
        }
        CommandReport.line("OFFSET " + result.getQueueOffset());
        return result;
    }

    private void transact(String topic, String key, String outcome) throws Exception {
        SendResult half = send(topic, key, 1, List.of("TRAN_MSG=true", "PGROUP=queue"));
        if (outcome.equals("open")) {
            return;
        }
        EndTransactionRequestHeader header = new EndTransactionRequestHeader();
        header.setTopic(topic);
        header.setProducerGroup("queue");
        header.setMsgId(half.getMsgId());
        header.setTranStateTableOffset(half.getQueueOffset());
        header.setCommitLogOffset(
                MessageDecoder.decodeMessageId(half.getOffsetMsgId()).getOffset());
        header.setCommitOrRollback(
                outcome.equals("commit")
                        ? MessageSysFlag.TRANSACTION_COMMIT_TYPE
                        : MessageSysFlag.TRANSACTION_ROLLBACK_TYPE);
        invoke(RemotingCommand.createRequestCommand(RequestCode.END_TRANSACTION, header));
    }

    private static Message batchOf(List<Message> messages) {
        MessageBatch batch = MessageBatch.generateFromList(messages);
        MessageClientIDSetter.setUniqID(batch);
        batch.setBody(batch.encode());
        return batch;
    }

    /** Follows the broker's corrections of the offset, as a consumer does, until a pull makes no progress. */
    private void read(String topic, String group, long from, String tags) throws Exception {
        long offset = from;
        for (int pulls = 0; pulls < MAX_PULLS; pulls++) {
            PullResultExt result = pull(topic, group, offset, tags);
            report(topic, result);
            // The first pull after a reset only names the offset, which may be the one that was requested.
            if (result.getNextBeginOffset() == offset && pulls > 0) {
                CommandReport.line("OFFSET " + result.getMaxOffset());
                return;
            }
            offset = result.getNextBeginOffset();
        }
        throw new IllegalStateException("no end after " + MAX_PULLS + " pulls, at offset " + offset);
    }

    private PullResultExt pull(String topic, String group, long offset, String tags) throws Exception {
        PullMessageRequestHeader header = new PullMessageRequestHeader();
        header.setConsumerGroup(group);
        header.setTopic(topic);
        header.setQueueId(0);
        header.setQueueOffset(offset);
        header.setMaxMsgNums(MESSAGES_PER_PULL);
        header.setSysFlag(PullSysFlag.buildSysFlag(false, false, true, false));
        header.setCommitOffset(0L);
        header.setSuspendTimeoutMillis(0L);
        header.setSubscription(tags);
        header.setSubVersion(0L);
        header.setExpressionType("TAG");
        return (PullResultExt) CLIENT.pullMessage(address, header, TIMEOUT_MS, CommunicationMode.SYNC, null);
    }

    private static void report(String topic, PullResultExt result) throws Exception {
        if (result.getMessageBinary() == null) {
            return;
        }
        List<MessageExt> stored = MessageDecoder.decodes(ByteBuffer.wrap(result.getMessageBinary()));
        for (int i = 0; i < stored.size(); i++) {
            MessageExt message = stored.get(i);
            // A message of a light queue carries the offset that it has in its parent topic.
            long offset =
                    MixAll.isLmq(topic) ? result.getNextBeginOffset() - stored.size() + i : message.getQueueOffset();
            List<Message> parts = MessageSysFlag.check(message.getSysFlag(), MessageSysFlag.NEED_UNWRAP_FLAG)
                    ? MessageDecoder.decodeMessages(ByteBuffer.wrap(message.getBody()))
                    : List.of(message);
            for (Message part : parts) {
                CommandReport.line("MESSAGE " + offset++ + " " + part.getKeys());
            }
        }
    }

    private long query(String topic, String group) throws Exception {
        QueryConsumerOffsetRequestHeader header = new QueryConsumerOffsetRequestHeader();
        header.setConsumerGroup(group);
        header.setTopic(topic);
        header.setQueueId(0);
        try {
            return CLIENT.queryConsumerOffset(address, header, TIMEOUT_MS);
        } catch (MQBrokerException e) {
            if (e.getResponseCode() == ResponseCode.QUERY_NOT_FOUND) {
                return 0;
            }
            throw e;
        }
    }

    private void commit(String topic, String group, long offset) throws Exception {
        UpdateConsumerOffsetRequestHeader header = new UpdateConsumerOffsetRequestHeader();
        header.setConsumerGroup(group);
        header.setTopic(topic);
        header.setQueueId(0);
        header.setCommitOffset(offset);
        CLIENT.updateConsumerOffset(address, header, TIMEOUT_MS);
    }

    /** A slave forwards a query to its master, but responds to this request itself. */
    private void reportOffsets() throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.GET_ALL_CONSUMER_OFFSET, null);
        CommandReport.line(new String(invoke(request).getBody(), StandardCharsets.UTF_8));
    }

    private RemotingCommand invoke(RemotingCommand request) throws Exception {
        RemotingCommand response = CLIENT.getRemotingClient().invokeSync(address, request, TIMEOUT_MS);
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new MQBrokerException(response.getCode(), response.getRemark());
        }
        return response;
    }

    private static Map<String, String> pairs(List<String> assignments) {
        Map<String, String> pairs = new HashMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            pairs.put(parts[0], parts[1]);
        }
        return pairs;
    }
}
