package io.mqcontroller.mqctl.admin;

import io.mqcontroller.shared.broker.ClientSettings;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.BlockingConnection.Response;
import io.mqcontroller.wire.remoting.BrokerQuestion;
import io.mqcontroller.wire.remoting.ResponseCode;
import java.nio.BufferUnderflowException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and changes the metadata of one broker. Every change is safe to repeat. */
public final class BrokerAdmin implements QueueProbe {
    private static final int SYSTEM_ERROR = 1;
    private static final int NOT_SUPPORTED = 3;
    private static final int TOPIC_NOT_EXIST = 17;
    private static final int PULL_NOT_FOUND = 19;
    private static final int PULL_RETRY_IMMEDIATELY = 20;
    private static final int PULL_OFFSET_MOVED = 21;
    private static final int CONSUMER_NOT_ONLINE = 206;
    private static final int CONSUMER_TIMEOUT = 207;
    private static final int PULL_HAS_SUBSCRIPTION = 1 << 2;
    private static final String ATTRIBUTES = "attributes";
    private static final int MAX_PULLED = 32;

    /** Later releases still list the key {@code aclEnable}. */
    private static final Pattern WITH_ACL_1 = Pattern.compile("V(4_|5_[012]_|5_3_[012]$).*");

    /** The rest of a consumer's report is not valid JSON. */
    private static final Pattern ORDERLY = Pattern.compile("\"PROP_CONSUMEORDERLY\"\\s*:\\s*\"?true");

    private final AdminClient client;
    private final Endpoint broker;
    private final Map<String, String> settings = new HashMap<>();

    public BrokerAdmin(AdminClient client, Endpoint broker) throws CallException {
        this.client = client;
        this.broker = broker;
        text(client.call(broker, BrokerQuestion.CONFIGURATION.request()))
                .lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> settings.put(parts[0], parts[1].strip()));
    }

    @Override
    public String setting(String key) {
        return settings.getOrDefault(key, "");
    }

    /** Whether {@code brokerPermission} lets producers and consumers use its topics. */
    public boolean isOpen() {
        return Set.of("6", "7").contains(setting("brokerPermission"));
    }

    public BrokerMetadata metadata() throws CallException {
        String cluster = setting("brokerClusterName");
        return BrokerMetadata.of(
                client.json(broker, AdminRequest.GET_ALL_TOPIC_CONFIG.request()),
                client.json(broker, AdminRequest.GET_ALL_SUBSCRIPTIONGROUP_CONFIG.request()),
                client.json(broker, AdminRequest.GET_ALL_MESSAGE_REQUEST_MODE.request(), NOT_SUPPORTED),
                client.json(broker, AdminRequest.GET_ALL_CONSUMER_OFFSET.request()),
                List.of(cluster, cluster + "_REPLY_TOPIC", setting("brokerName"), setting("msgTraceTopicName")));
    }

    /** Empty if the broker does not authenticate with ACL 2.0. */
    public Optional<Set<String>> users() throws CallException {
        return names("authenticationEnabled", AdminRequest.AUTH_LIST_USER, "username");
    }

    /** The users that have an ACL; empty if the broker does not authorize with ACL 2.0. */
    public Optional<Set<String>> authorizedUsers() throws CallException {
        return names("authorizationEnabled", AdminRequest.AUTH_LIST_ACL, "subject");
    }

    private Optional<Set<String>> names(String enablingKey, AdminRequest list, String member) throws CallException {
        if (!Boolean.parseBoolean(setting(enablingKey))) {
            return Optional.empty();
        }
        return Optional.of(client.json(broker, list.request())
                .valueStream()
                .map(entry -> entry.path(member).asString().replaceFirst("^User:", ""))
                .collect(Collectors.toSet()));
    }

    /** Asks a connected consumer of the group. One that does not respond may be orderly. */
    public boolean mayConsumeOrderly(String group) throws CallException {
        JsonNode consumers = client.json(
                        broker,
                        AdminRequest.GET_CONSUMER_CONNECTION_LIST.request().with("consumerGroup", group),
                        CONSUMER_NOT_ONLINE)
                .path("connectionSet");
        if (consumers.isEmpty()) {
            return false;
        }
        Answer request = AdminRequest.GET_CONSUMER_RUNNING_INFO
                .request()
                .with("consumerGroup", group)
                .with("clientId", consumers.path(0).path("clientId").asString())
                .with("jstackEnable", "false");
        Response report = client.call(broker, request, SYSTEM_ERROR, NOT_SUPPORTED, CONSUMER_TIMEOUT);
        return report.code() != ResponseCode.SUCCESS
                || ORDERLY.matcher(text(report)).find();
    }

    public void createTopic(Topic topic) throws CallException {
        String attributes = attributeChanges(MissingNode.getInstance(), topic.config()).entrySet().stream()
                .map(change -> change.getKey() + "=" + change.getValue())
                .collect(Collectors.joining(","));
        client.call(broker, topicRequest(topic).with(ATTRIBUTES, attributes));
    }

    /** Leaves its attributes as they are. */
    public void updateTopic(Topic topic) throws CallException {
        client.call(broker, topicRequest(topic));
    }

    private static Answer topicRequest(Topic topic) {
        Answer request = AdminRequest.UPDATE_AND_CREATE_TOPIC
                .request()
                .with("topic", topic.name())
                .with("defaultTopic", "TBW102");
        for (String field :
                List.of("readQueueNums", "writeQueueNums", "perm", "topicFilterType", "topicSysFlag", "order")) {
            request.with(field, topic.config().path(field).asString());
        }
        return request;
    }

    public void putGroup(JsonNode current, JsonNode wanted) throws CallException {
        ObjectNode config = wanted.deepCopy().asObject();
        attributeChanges(current, wanted).forEach(config.putObject(ATTRIBUTES)::put);
        client.call(
                broker,
                AdminRequest.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP
                        .request()
                        .withBody(RocketMqJson.MAPPER.writeValueAsBytes(config)));
    }

    /** RocketMQ rejects a request that names an immutable attribute again, even with the same value. */
    private static Map<String, String> attributeChanges(JsonNode current, JsonNode wanted) {
        JsonNode attributes = wanted.path(ATTRIBUTES);
        return attributes.propertyNames().stream()
                .filter(name -> !current.path(ATTRIBUTES)
                        .path(name)
                        .asString()
                        .equals(attributes.path(name).asString()))
                .collect(Collectors.toMap(
                        name -> "+" + name, name -> attributes.path(name).asString()));
    }

    public void banReads(Subscription banned) throws CallException {
        client.call(
                broker,
                AdminRequest.UPDATE_AND_GET_GROUP_FORBIDDEN
                        .request()
                        .with("group", banned.group())
                        .with("topic", banned.topic())
                        .with("readable", "false"));
    }

    public void putMode(JsonNode mode) throws CallException {
        client.call(
                broker,
                AdminRequest.SET_MESSAGE_REQUEST_MODE.request().withBody(RocketMqJson.MAPPER.writeValueAsBytes(mode)));
    }

    public void commitFirstOffset(Subscription subscription, int queue) throws CallException {
        client.call(
                broker,
                AdminRequest.UPDATE_CONSUMER_OFFSET
                        .about(subscription.topic(), queue)
                        .with("consumerGroup", subscription.group())
                        .with("commitOffset", 0));
    }

    @Override
    public long start(String topic, int queue) throws CallException {
        return number(client.call(broker, AdminRequest.GET_MIN_OFFSET.about(topic, queue)), "offset");
    }

    @Override
    public long end(String topic, int queue) throws CallException {
        return number(client.call(broker, AdminRequest.GET_MAX_OFFSET.about(topic, queue)), "offset");
    }

    @Override
    public boolean hasTag(String topic, int queue, long offset, String tag) throws CallException {
        long end = end(topic, queue);
        for (long next = offset; next < end; ) {
            Response response = pull(topic, queue, next, 1, tag);
            long reached = number(response, "nextBeginOffset");
            // A pull without progress proves nothing.
            if (response.code() == ResponseCode.SUCCESS || reached <= next) {
                return true;
            }
            next = reached;
        }
        return false;
    }

    @Override
    public List<StoredMessage> read(String topic, int queue, long from, long until, String tag) throws CallException {
        List<StoredMessage> messages = new ArrayList<>();
        for (long next = from; next < until; ) {
            Response response = pull(topic, queue, next, Math.min(MAX_PULLED, until - next), tag);
            try {
                messages.addAll(StoredMessage.parseAll(response.body()));
            } catch (IndexOutOfBoundsException | BufferUnderflowException | IllegalArgumentException e) {
                throw new CallException(
                        ExitCode.FAILED, "cannot read the messages of " + topic + " on " + broker + ": " + e);
            }
            long reached = response.code() == TOPIC_NOT_EXIST ? next : number(response, "nextBeginOffset");
            next = reached > next ? reached : until;
        }
        return messages;
    }

    private Response pull(String topic, int queue, long offset, long messages, String tag) throws CallException {
        Answer pull = AdminRequest.PULL_MESSAGE
                .about(topic, queue)
                .with("consumerGroup", "TOOLS_CONSUMER")
                .with("queueOffset", offset)
                .with("maxMsgNums", messages)
                .with("sysFlag", PULL_HAS_SUBSCRIPTION)
                .with("commitOffset", 0)
                .with("suspendTimeoutMillis", 0)
                .with("subscription", tag)
                .with("subVersion", 0)
                .with("expressionType", "TAG");
        return client.call(broker, pull, TOPIC_NOT_EXIST, PULL_NOT_FOUND, PULL_RETRY_IMMEDIATELY, PULL_OFFSET_MOVED);
    }

    @Override
    public Map<Integer, Long> delayOffsets() throws CallException {
        return BrokerMetadata.byNumber(
                client.json(broker, AdminRequest.GET_ALL_DELAY_OFFSET.request()).path("offsetTable"));
    }

    @Override
    public Timer timer() throws CallException {
        JsonNode state = runtime();
        return new Timer(
                state.path("timerCongestNum").asLong(),
                Math.abs(state.path("timerOffsetBehind").asLong()),
                System.currentTimeMillis()
                        - TimeUnit.SECONDS.toMillis(
                                state.path("timerReadBehind").asLong()));
    }

    private JsonNode runtime() throws CallException {
        return client.json(broker, BrokerQuestion.RUNTIME_INFO.request()).path("table");
    }

    public ClientSettings clientSettings() throws CallException {
        boolean asksForAcl1 = Boolean.parseBoolean(setting("aclEnable"));
        return ClientSettings.ofBroker(
                settings::get,
                asksForAcl1
                        && WITH_ACL_1
                                .matcher(runtime().path("brokerVersionDesc").asString())
                                .matches());
    }

    private long number(Response response, String field) throws CallException {
        try {
            return Long.parseLong(response.header().fields().getOrDefault(field, ""));
        } catch (NumberFormatException e) {
            throw new CallException(ExitCode.FAILED, "the response of " + broker + " has no valid " + field);
        }
    }

    private static String text(Response response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }
}
