package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.netty.channel.ChannelHandlerContext;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.mqtrace.SendMessageContext;
import org.apache.rocketmq.broker.processor.SendMessageProcessor;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.TopicFilterType;
import org.apache.rocketmq.common.attribute.TopicMessageType;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.common.utils.CleanupPolicyUtils;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.apache.rocketmq.remoting.protocol.header.SendMessageResponseHeader;
import org.apache.rocketmq.remoting.protocol.statictopic.TopicQueueMappingContext;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.stats.BrokerStatsManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stores a send of one valid message that uses no special feature, exactly as RocketMQ's processor would. That processor parses the
 * properties three times, builds its headers by reflection and labels metrics that nothing exports. Release 5.5.1 also throws and catches an
 * exception for each message without a priority.
 *
 * <p>It rejects nothing, and words no failure: RocketMQ's processor does both. For any thread that may append.
 */
@NullMarked
public final class OrdinarySends {
    /** The properties of RocketMQ that its processor only passes on to the store. */
    private static final Set<String> PASSED_ON =
            Set.of("UNIQ_KEY", "WAIT", "TAGS", "KEYS", "PGROUP", "TRACE_CONTEXT", "__BORNHOST", "BORN_TIMESTAMP");

    private final BrokerController broker;
    private final SendMessageProcessor stock;
    private final boolean exportsMetrics;
    private final Set<String> specialProperties = specialProperties();

    public OrdinarySends(BrokerController broker, SendMessageProcessor stock, boolean exportsMetrics) {
        this.broker = broker;
        this.stock = stock;
        this.exportsMetrics = exportsMetrics;
    }

    /** Takes them from the running release, which may have more than the agent knows. */
    private static Set<String> specialProperties() {
        Set<String> names = new HashSet<>();
        for (Field constant : MessageConst.class.getFields()) {
            try {
                if (constant.getName().startsWith("PROPERTY_") && constant.get(null) instanceof String name) {
                    names.add(name);
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
        names.removeAll(PASSED_ON);
        return names;
    }

    /**
     * Returns false, and has changed nothing, if the request needs RocketMQ's processor.
     *
     * @param respond does what the {@code doResponse} of that processor does
     */
    public boolean maybeStore(ChannelHandlerContext ctx, RemotingCommand request, Consumer<RemotingCommand> respond) {
        MessageExtBrokerInner message = takesOrdinarySends() ? messageOf(request) : null;
        if (message == null) {
            return false;
        }
        message.setBornHost(ctx.channel().remoteAddress());
        message.setStoreHost(broker.getStoreHost());
        int queue = message.getQueueId();
        long beganWallMs = System.currentTimeMillis();
        broker.getMessageStore().asyncPutMessage(message).thenAccept(result -> {
            RemotingCommand response = !exportsMetrics && result.getPutMessageStatus() == PutMessageStatus.PUT_OK
                    ? acknowledge(request, message, queue, result.getAppendMessageResult(), beganWallMs)
                    : leaveToRocketMq(ctx, request, message, queue, result, beganWallMs);
            if (response != null) {
                respond.accept(response);
            }
        });
        return true;
    }

    private boolean takesOrdinarySends() {
        BrokerConfig config = broker.getBrokerConfig();
        return config.isAsyncSendEnable()
                && !stock.hasSendMessageHook()
                && PermName.isWriteable(config.getBrokerPermission())
                && config.getStartAcceptSendRequestTimeStamp() <= System.currentTimeMillis();
    }

    private @Nullable MessageExtBrokerInner messageOf(RemotingCommand request) {
        // The short header names its fields by letters.
        Map<String, String> header = request.getExtFields();
        if (request.getCode() != RequestCode.SEND_MESSAGE_V2
                || header == null
                || request.getBody() == null
                || Boolean.parseBoolean(header.get("m"))) {
            return null;
        }
        MessageExtBrokerInner message = new MessageExtBrokerInner();
        try {
            message.setQueueId(Integer.parseInt(header.getOrDefault("e", "")));
            message.setSysFlag(Integer.parseInt(header.getOrDefault("f", "")));
            message.setBornTimestamp(Long.parseLong(header.getOrDefault("g", "")));
            message.setFlag(Integer.parseInt(header.getOrDefault("h", "")));
            message.setReconsumeTimes(Integer.parseInt(header.getOrDefault("j", "0")));
            // The message needs neither of these, but RocketMQ rejects a malformed one.
            int _ = Integer.parseInt(header.getOrDefault("d", "0"));
            int _ = Integer.parseInt(header.getOrDefault("l", "0"));
        } catch (NumberFormatException malformed) {
            return null;
        }
        String topic = header.get("b");
        Map<String, String> properties = MessageDecoder.string2messageProperties(header.get("i"));
        if (topic == null || !isOrdinaryQueue(topic, message.getQueueId()) || !areOrdinary(properties)) {
            return null;
        }
        addOrigin(properties);
        properties.put("CLUSTER", broker.getBrokerConfig().getBrokerClusterName());
        message.setTopic(topic);
        message.setBody(request.getBody());
        MessageAccessor.setProperties(message, properties);
        message.setPropertiesString(MessageDecoder.messageProperties2String(properties));
        message.setTagsCode(MessageExtBrokerInner.tagsString2tagsCode(TopicFilterType.SINGLE_TAG, message.getTags()));
        return message;
    }

    private boolean isOrdinaryQueue(String name, int queue) {
        TopicConfig topic = broker.getTopicConfigManager().selectTopicConfig(name);
        return topic != null
                && queue >= 0
                && queue < topic.getWriteQueueNums()
                // The topics of retries and dead letters begin with a percent sign.
                && !name.isEmpty()
                && name.charAt(0) != '%'
                && name.length() <= Byte.MAX_VALUE
                && !TopicValidator.isTopicOrGroupIllegal(name)
                && !TopicValidator.isNotAllowedSendTopic(name)
                && topic.getTopicFilterType() == TopicFilterType.SINGLE_TAG
                && !CleanupPolicyUtils.isCompaction(Optional.of(topic))
                && broker.getTopicQueueMappingManager().getTopicQueueMapping(name) == null;
    }

    private boolean areOrdinary(Map<String, String> properties) {
        for (String name : properties.keySet()) {
            if (specialProperties.contains(name)) {
                return false;
            }
        }
        return properties.containsKey("UNIQ_KEY");
    }

    /** Adds what both a message and its response say about this broker. */
    private void addOrigin(Map<String, String> fields) {
        fields.put("MSG_REGION", broker.getBrokerConfig().getRegionId());
        fields.put("TRACE_ON", Boolean.toString(broker.getBrokerConfig().isTraceOn()));
    }

    private RemotingCommand acknowledge(
            RemotingCommand request,
            MessageExtBrokerInner message,
            int queue,
            AppendMessageResult append,
            long beganWallMs) {
        String topic = message.getTopic();
        BrokerStatsManager statistics = broker.getBrokerStatsManager();
        statistics.incTopicPutNums(topic, append.getMsgNum(), 1);
        statistics.incTopicPutSize(topic, append.getWroteBytes());
        statistics.incBrokerPutNums(topic, append.getMsgNum());
        statistics.incTopicPutLatency(topic, queue, (int) (System.currentTimeMillis() - beganWallMs));

        RemotingCommand response = prepared(RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null), request);
        response.addExtField("msgId", append.getMsgId());
        response.addExtField("queueId", Integer.toString(queue));
        response.addExtField("queueOffset", Long.toString(append.getLogicsOffset()));
        response.addExtField("transactionId", message.getProperty("UNIQ_KEY"));
        // A client that has sent a binary header can read one. RocketMQ would respond with JSON.
        if (request.getSerializeTypeCurrentRPC() == SerializeType.ROCKETMQ) {
            response.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
        }
        return response;
    }

    /** Returns null if RocketMQ's processor has responded itself. */
    private @Nullable RemotingCommand leaveToRocketMq(
            ChannelHandlerContext ctx,
            RemotingCommand request,
            MessageExtBrokerInner message,
            int queue,
            PutMessageResult result,
            long beganWallMs) {
        RemotingCommand response =
                prepared(RemotingCommand.createResponseCommand(SendMessageResponseHeader.class), request);
        return (RemotingCommand) HiddenAccess.resultOf(
                Hidden.SEND_RESULT,
                stock,
                result,
                response,
                request,
                message,
                response.readCustomHeader(),
                new SendMessageContext(),
                ctx,
                queue,
                beganWallMs,
                new TopicQueueMappingContext(message.getTopic(), null, null, null, null),
                TopicMessageType.NORMAL);
    }

    private RemotingCommand prepared(RemotingCommand response, RemotingCommand request) {
        response.setOpaque(request.getOpaque());
        // RocketMQ would allocate 256 buckets.
        response.setExtFields(new HashMap<>());
        addOrigin(response.getExtFields());
        return response;
    }
}
