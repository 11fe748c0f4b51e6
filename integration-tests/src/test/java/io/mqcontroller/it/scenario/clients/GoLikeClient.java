package io.mqcontroller.it.scenario.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/**
 * Treats calls as RocketMQ's Go client does, but without its timeouts: one counter numbers the calls of all connections, a response ends the
 * call with its number on whichever connection it arrives, and a close ends no call. Every instance has the same client id, as containers do.
 */
@NullMarked
final class GoLikeClient implements AutoCloseable {
    private static final int PULL = 11;
    private static final int HEARTBEAT = 34;

    /** Every broker has a topic with the name of its cluster. */
    private static final String TOPIC = Broker.CLUSTER;

    private final int process;
    private final Map<String, RemotingClient> connections = new ConcurrentHashMap<>();
    private final Map<Integer, CompletableFuture<RemotingFrame>> pending = new ConcurrentHashMap<>();
    private final List<RemotingFrame> unexpected = new CopyOnWriteArrayList<>();
    private int lastNumber;

    /** @param process stands for the process id in message ids, and for the time of the subscription */
    GoLikeClient(int process) {
        this.process = process;
    }

    /** The responses that matched no call. */
    List<RemotingFrame> unexpected() {
        return new ArrayList<>(unexpected);
    }

    CompletableFuture<RemotingFrame> subscribe(String address) {
        String body = """
                {"clientID":"172.17.0.2@1","producerDataSet":[],"consumerDataSet":[{"groupName":"go-%d","consumeType":"CONSUME_PASSIVELY",
                 "messageModel":"CLUSTERING","consumeFromWhere":"CONSUME_FROM_FIRST_OFFSET",
                 "subscriptionDataSet":[{"topic":"%s","subString":"*","subVersion":%d}]}]}
                """.formatted(process, TOPIC, process);
        return call(address, HEARTBEAT, Map.of(), body);
    }

    CompletableFuture<RemotingFrame> pull(String address, int queue, long offset) {
        Map<String, String> fields = new HashMap<>(Map.of(
                "consumerGroup", "go-" + process,
                "topic", TOPIC,
                "queueId", Integer.toString(queue),
                "queueOffset", Long.toString(offset),
                "maxMsgNums", "32",
                "sysFlag", "6",
                "commitOffset", "0",
                "suspendTimeoutMillis", "600000",
                "subscription", "*",
                "subVersion", "0"));
        fields.put("expressionType", "TAG");
        return call(address, PULL, fields, "");
    }

    CompletableFuture<RemotingFrame> send(String address, int queue) {
        Map<String, String> fields = new HashMap<>(ApplicationClient.SEND_FIELDS);
        fields.put("topic", TOPIC);
        fields.put("queueId", Integer.toString(queue));
        fields.put("properties", "UNIQ_KEY\1AC110002%04X00000000%012X".formatted(process, lastNumber));
        return call(address, ApplicationClient.SEND_MESSAGE, fields, "body");
    }

    boolean isConnectedTo(String address) {
        return connections.containsKey(address);
    }

    /** Continues on a new connection, and leaves the old one open, as the Java clients 5.4.0 to 5.5.1 do after a failed call. */
    RemotingClient forgetConnection(String address) {
        return Objects.requireNonNull(connections.remove(address));
    }

    private CompletableFuture<RemotingFrame> call(String address, int code, Map<String, String> fields, String body) {
        CompletableFuture<RemotingFrame> response = new CompletableFuture<>();
        pending.put(++lastNumber, response);
        try {
            if (!connections.containsKey(address)) {
                RemotingClient opened = new RemotingClient(address);
                connections.put(address, opened);
                new Thread(() -> receive(address, opened), "go-" + process).start();
            }
            Objects.requireNonNull(connections.get(address), "the connection has closed")
                    .sendRaw(new RemotingFrame(
                                    code,
                                    0,
                                    lastNumber,
                                    "",
                                    new TreeMap<>(fields),
                                    body.getBytes(UTF_8),
                                    RemotingFrame.HeaderType.BINARY)
                            .encode());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return response;
    }

    private void receive(String address, RemotingClient connection) {
        try {
            while (true) {
                RemotingFrame frame = connection.next(0);
                boolean isResponse = (frame.flag() & 1) == 1;
                CompletableFuture<RemotingFrame> call = isResponse ? pending.remove(frame.opaque()) : null;
                if (call != null) {
                    call.complete(frame);
                } else if (isResponse) {
                    unexpected.add(frame);
                }
            }
        } catch (IOException closed) {
            connections.remove(address, connection);
            connection.close();
        }
    }

    @Override
    public void close() {
        connections.values().forEach(RemotingClient::close);
    }
}
