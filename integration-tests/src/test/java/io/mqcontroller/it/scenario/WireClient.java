package io.mqcontroller.it.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Sends the single requests of a producer or consumer of one topic to one address. Locks and FIFO pops use queue 0. */
@NullMarked
final class WireClient implements AutoCloseable {
    /** PULL_NOT_FOUND, PULL_RETRY_IMMEDIATELY and POLLING_TIMEOUT. */
    static final Set<Integer> NOTHING_YET = Set.of(19, 20, 210);

    private static final int SEND = 10;
    private static final int PULL = 11;
    private static final int MAX_OFFSET = 30;
    private static final int HEARTBEAT = 34;
    private static final int UNREGISTER = 35;
    private static final int CHECK_TRANSACTION = 39;
    private static final int REBALANCE = 40;
    private static final int LOCK = 41;
    private static final int UNLOCK = 42;
    private static final int REPLY = 324;
    private static final int PUSH_REPLY = 326;
    private static final int POP = 200_050;
    private static final int ACK = 200_051;
    private static final int POLLING_INFO = 200_055;
    private static final int TIMEOUT_MS = 60_000;
    private static final int MAX_SKIPPED_FRAMES = 20;
    /** No poll and no invisible time ends by itself during a test. */
    private static final long HOUR_MS = 3_600_000;

    private final String address;
    private final String brokerName;
    private final String id;
    private final String topic;
    private RemotingClient connection;

    record Popped(long offset, String receipt) {}

    WireClient(String address, String brokerName, String id, String topic) throws IOException {
        this.address = address;
        this.brokerName = brokerName;
        this.id = id;
        this.topic = topic;
        connection = new RemotingClient(address);
    }

    /** Returns whether a broker responds on the new connection. */
    boolean reconnect() {
        connection.close();
        try {
            connection = new RemotingClient(address);
            return await(connection.send(POLLING_INFO, fields(0, ""), "")).code() == 0;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Registers a producer and a consumer, in groups that are named after the topic. */
    void heartbeat() throws IOException {
        heartbeat("{\"groupName\":\"" + topic + "\"}");
    }

    private void heartbeat(String producers) throws IOException {
        String body =
                """
        {"clientID":"%s","producerDataSet":[%s],"consumerDataSet":[{"groupName":"%s","consumeType":"CONSUME_PASSIVELY",
         "messageModel":"CLUSTERING","consumeFromWhere":"CONSUME_FROM_FIRST_OFFSET","subscriptionDataSet":[]}]}
        """
                        .formatted(id, producers, topic);
        succeed(HEARTBEAT, Map.of(), body);
    }

    /** Has the effect of a closed connection, and is confirmed. */
    void unregisterProducer() throws IOException {
        succeed(UNREGISTER, Map.of("clientID", id, "producerGroup", topic), "");
    }

    void heartbeatAsConsumer() throws IOException {
        heartbeat("");
    }

    void awaitRebalanceNotice() throws IOException {
        awaitRequest(REBALANCE);
    }

    /** Does not wait for the response, which the check may overtake. */
    void beginTransaction() throws IOException {
        connection.send(SEND, message(0, "TRAN_MSG\1true\2UNIQ_KEY\1key\2PGROUP\1" + topic), "half");
    }

    /** Returns the topic that the check names. */
    String awaitTransactionCheck() throws IOException {
        return awaitRequest(CHECK_TRANSACTION).fields().getOrDefault("topic", "");
    }

    private RemotingFrame awaitRequest(int code) throws IOException {
        for (int skipped = 0; skipped < MAX_SKIPPED_FRAMES; skipped++) {
            RemotingFrame frame = connection.next(TIMEOUT_MS);
            if (frame.code() == code) {
                return frame;
            }
        }
        throw new AssertionError("the broker has sent no request " + code + " to " + id);
    }

    void send(int queue) throws IOException {
        succeed(SEND, message(queue, "WAIT\1true"), "body");
    }

    boolean trySend(int queue) throws IOException {
        return await(connection.send(SEND, message(queue, "WAIT\1true"), "body"))
                        .code()
                == 0;
    }

    /** Sends to queue 0 a message with this property, given as {@code name\\1value}. */
    void sendWith(String property) throws IOException {
        succeed(SEND, message(0, property), "body");
    }

    long endOfQueue(int queue) throws IOException {
        return Long.parseLong(
                succeed(MAX_OFFSET, fields(queue, ""), "").fields().getOrDefault("offset", ""));
    }

    int beginReplyTo(String client) throws IOException {
        return connection.send(REPLY, message(0, "REPLY_TO_CLIENT\1" + client), "reply");
    }

    void confirmReply() throws IOException {
        RemotingFrame pushed = awaitRequest(PUSH_REPLY);
        connection.sendRaw(
                new RemotingFrame(0, 1, pushed.opaque(), "", new TreeMap<>(), new byte[0], pushed.headerType())
                        .encode());
    }

    int beginPull(int queue) throws IOException {
        return connection.send(
                PULL,
                fields(
                        queue,
                        "queueOffset=0 maxMsgNums=1 sysFlag=6 commitOffset=0 subscription=* subVersion=0 expressionType=TAG suspendTimeoutMillis="
                                + HOUR_MS),
                "");
    }

    int beginPop(int queue) throws IOException {
        return connection.send(POP, pop(queue, "order=false pollTime=" + HOUR_MS), "");
    }

    int heldPops(int queue) throws IOException {
        return Integer.parseInt(
                succeed(POLLING_INFO, fields(queue, ""), "").fields().getOrDefault("pollingNum", "0"));
    }

    Optional<Popped> popInOrder() throws IOException {
        RemotingFrame response = await(connection.send(POP, pop(0, "order=true pollTime=0"), ""));
        if (NOTHING_YET.contains(response.code())) {
            return Optional.empty();
        }
        assertEquals(0, response.code(), response.remark());
        long offset = Long.parseLong(
                response.fields().getOrDefault("startOffsetInfo", "").split(" ", -1)[2]);
        return Optional.of(new Popped(
                offset,
                "%d %s %d 999 0 %s 0 %d"
                        .formatted(offset, response.fields().get("popTime"), HOUR_MS, brokerName, offset)));
    }

    void acknowledge(Popped message) throws IOException {
        Map<String, String> fields = fields(0, "offset=" + message.offset());
        fields.put("extraInfo", message.receipt());
        succeed(ACK, fields, "");
    }

    boolean lock() throws IOException {
        return new String(succeed(LOCK, Map.of(), lockBody()).body(), StandardCharsets.UTF_8).contains(topic);
    }

    void unlock() throws IOException {
        succeed(UNLOCK, Map.of(), lockBody());
    }

    RemotingFrame await(int request) throws IOException {
        return connection.receive(request, TIMEOUT_MS);
    }

    private String lockBody() {
        return "{\"consumerGroup\":\"g\",\"clientId\":\"%s\",\"mqSet\":[{\"topic\":\"%s\",\"brokerName\":\"%s\",\"queueId\":0}]}"
                .formatted(id, topic, brokerName);
    }

    private Map<String, String> message(int queue, String property) {
        return fields(
                queue,
                "producerGroup=p defaultTopic=TBW102 defaultTopicQueueNums=2 sysFlag=0 bornTimestamp="
                        + System.currentTimeMillis() + " flag=0 properties=" + property);
    }

    private Map<String, String> pop(int queue, String more) {
        return fields(
                queue,
                "maxMsgNums=1 initMode=0 invisibleTime=" + HOUR_MS + " bornTime=" + System.currentTimeMillis() + " "
                        + more);
    }

    /** @param more pairs of {@code name=value}, separated by spaces */
    private Map<String, String> fields(int queue, String more) {
        return Arrays.stream(("consumerGroup=g topic=" + topic + " queueId=" + queue + " " + more).split(" "))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private RemotingFrame succeed(int code, Map<String, String> fields, String body) throws IOException {
        RemotingFrame response = await(connection.send(code, fields, body));
        assertEquals(0, response.code(), response.remark());
        return response;
    }

    @Override
    public void close() {
        connection.close();
    }
}
