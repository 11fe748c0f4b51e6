package io.mqcontroller.it.scenario.lifecycles;

import static io.mqcontroller.it.scenario.lifecycles.OperatedGroup.WITHIN_SECONDS;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.Violation;
import io.mqcontroller.it.client.QueueClient;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.QueueHistory;
import io.mqcontroller.it.history.QueueReading;
import io.mqcontroller.it.history.QueueType;
import io.mqcontroller.it.history.QueueView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plays the producers and consumers of the topics, and records what they are told. A violation ends the run with an error. */
final class Applications {
    /** A topic that only fills files of the commit log. */
    private static final String FILLER = "filler";

    private static final String CONSUMERS = "consumers";
    /** Checks read as another group, because a pull would use up a pending reset of the consumers' offset. */
    private static final String AUDITORS = "auditors";

    static final int BODY_BYTES = 100;
    private static final int SENDS_PER_STEP = 3;
    private static final int BATCH_SIZE = 3;

    private final TestCluster cluster;
    private final Map<String, Topic> topics = new TreeMap<>();
    private final Map<String, QueueHistory> histories = new TreeMap<>();
    private final Map<String, QueueHistory> deleted = new TreeMap<>();
    private int nextKey = 1_000;

    /** A request that may be repeated until a master accepts it. */
    private interface Request {
        void sendTo(QueueClient master) throws IOException;
    }

    Applications(TestCluster cluster) {
        this.cluster = cluster;
    }

    void setUp() {
        atMaster("the consumer groups and the filler exist", master -> {
            master.createGroup(CONSUMERS);
            master.createGroup(AUDITORS);
            master.createTopic(FILLER, List.of());
        });
    }

    List<Topic> topics() {
        return List.copyOf(topics.values());
    }

    void create(Topic topic) {
        atMaster(topic + " is created", master -> master.createTopic(topic.name(), topic.attributes()));
        QueueHistory before = deleted.remove(topic.name());
        topics.put(topic.name(), topic);
        histories.put(
                topic.name(),
                before == null ? new QueueHistory(topic.name(), topic.type()) : before.succeededBy(topic.type()));
        if (topic.type() == QueueType.LIGHT) {
            // RocketMQ keeps the consumer offset of a deleted light queue, and ignores the reset of one that was never
            // committed.
            atMaster(topic + " has no offset", master -> master.read(topic.queue(), topic.qualified(CONSUMERS), 0));
            commit(topic, 0);
        }
    }

    void delete(Topic topic) {
        awaitDelivery(List.of(topic));
        for (String name : Stream.of(topic.name(), topic.queue()).distinct().toList()) {
            atMaster(name + " is deleted", master -> master.deleteTopic(name));
        }
        topics.remove(topic.name());
        deleted.put(topic.name(), histories.remove(topic.name()));
    }

    void send(Topic topic) {
        atMaster("messages to " + topic + " are acknowledged", master -> {
            for (int i = 0; i < SENDS_PER_STEP; i++) {
                sendOnce(master, topic);
            }
        });
    }

    /** Sends messages that fall due one by one during and after the restart of a broker. */
    void sendLongTimed() throws IOException {
        Topic topic = new Topic("long", QueueType.TIMED);
        create(topic);
        QueueClient master = clientOf(cluster.master().address());
        for (int seconds = 5; seconds <= 40; seconds += 5) {
            List<String> keys = nextKeys(topic);
            historyOf(topic)
                    .onAcknowledgement(
                            keys, master.send(topic.name(), keys, BODY_BYTES, List.of("TIMER_DELAY_SEC=" + seconds)));
        }
    }

    /** The filler comes first, so that no stalled slave finds these messages in its socket. */
    void sendUnreplicated(List<Topic> topics) throws IOException {
        QueueClient master = clientOf(cluster.master().address());
        int bodyBytes = OperatedGroup.FILE_BYTES * 7 / 8;
        for (int sent = 0; sent < StalledFailover.BEYOND_SOCKET_BYTES; sent += bodyBytes) {
            master.send(FILLER, List.of("filler"), bodyBytes, List.of());
        }
        for (Topic topic : topics) {
            List<String> keys = nextKeys(topic);
            master.send(topic.name(), keys, BODY_BYTES, topic.messageProperties());
            historyOf(topic).onUnreplicatedAcknowledgement(keys);
        }
    }

    /** Sends as a producer with a stale route does. The broker may reject the message, but what it acknowledges counts. */
    void offer(Broker broker) {
        for (Topic topic : topics()) {
            try {
                sendOnce(clientOf(broker.address()), topic);
            } catch (IOException rejected) {
                return;
            }
        }
    }

    private List<String> nextKeys(Topic topic) {
        List<String> keys = Stream.generate(() -> "m" + nextKey++)
                .limit(topic.type() == QueueType.BATCH ? BATCH_SIZE : 1)
                .toList();
        historyOf(topic).onSend(keys);
        return keys;
    }

    private void sendOnce(QueueClient broker, Topic topic) throws IOException {
        List<String> keys = nextKeys(topic);
        historyOf(topic)
                .onAcknowledgement(keys, broker.send(topic.name(), keys, BODY_BYTES, topic.messageProperties()));
    }

    /** Makes the commit log continue in a file that holds no message of the topics. */
    void fillFile() {
        awaitDelivery(topics());
        // No file holds two of these.
        int bodyBytes = OperatedGroup.FILE_BYTES * 2 / 3;
        for (int i = 0; i < 2; i++) {
            atMaster("a file is filled", master -> master.send(FILLER, List.of("filler"), bodyBytes, List.of()));
        }
    }

    void onExpiry() {
        histories.values().forEach(QueueHistory::onExpiry);
    }

    /** A consumer has one attempt: it commits what it has read, so it never sees a message that it skipped. */
    void consume(Topic topic) throws IOException {
        awaitDelivery(List.of(topic));
        QueueClient master = clientOf(cluster.master().address());
        long from = master.queryOffset(topic.queue(), topic.qualified(CONSUMERS));
        QueueReading reading = master.read(topic.queue(), topic.qualified(CONSUMERS), from);
        List<Violation> violations = Checker.ofQueue(historyOf(topic), new QueueView(from, reading));
        if (!violations.isEmpty()) {
            throw new AssertionError("a consumer at the master: " + violations);
        }
        historyOf(topic).onCorrectReading(reading);
        commit(topic, reading.end());
    }

    void resetOffset(Topic topic, int choice) {
        awaitDelivery(List.of(topic));
        long offset = historyOf(topic).resetTarget(choice);
        atMaster(
                "the offset of " + topic + " is reset",
                master -> master.resetOffset(topic.queue(), topic.qualified(CONSUMERS), offset));
        historyOf(topic).onCommit(offset);
    }

    /** Brokers write consumer offsets to disk only every few seconds. Running consumers commit them again after an outage. */
    void commitAgain() {
        topics().forEach(topic -> commit(topic, historyOf(topic).committed()));
    }

    private void commit(Topic topic, long offset) {
        atMaster(
                "the offset of " + topic + " is committed",
                master -> master.commitOffset(topic.queue(), topic.qualified(CONSUMERS), offset));
        historyOf(topic).onCommit(offset);
    }

    /** Waits until the master delivers all that was acknowledged, delayed messages included. */
    void awaitDelivery(Collection<Topic> topics) {
        for (Topic topic : topics) {
            cluster.await(
                    "the master delivers " + topic,
                    WITHIN_SECONDS,
                    () -> {
                        QueueView seen = observe(cluster.master().address(), topic);
                        List<Violation> violations = Checker.ofQueue(historyOf(topic), seen);
                        if (violations.isEmpty()) {
                            historyOf(topic).onCorrectReading(seen.reading());
                        }
                        return violations;
                    },
                    List::isEmpty);
        }
    }

    /** Reads all topics at the master and the electable slaves, and returns what the checker finds. */
    List<String> violations(DescribedGroup status) {
        List<String> found = new ArrayList<>();
        for (Topic topic : topics()) {
            Map<String, QueueView> observed = new HashMap<>();
            List<String> failures = new ArrayList<>();
            for (String replica : Stream.concat(status.master().stream(), status.electableSlaves().stream())
                    .toList()) {
                try {
                    observed.put(replica, observe(replica, topic));
                } catch (IOException e) {
                    failures.add(e.getMessage());
                }
            }
            List<Violation> violations =
                    Checker.ofQueue(historyOf(topic), status.master(), status.promisedSlaves(), observed);
            if (violations.isEmpty()) {
                historyOf(topic)
                        .onCorrectReading(
                                observed.get(status.master().orElseThrow()).reading());
            } else {
                violations.forEach(violation -> found.add(violation.detail()));
                found.addAll(failures);
            }
        }
        return found;
    }

    private QueueView observe(String replica, Topic topic) throws IOException {
        QueueClient client = clientOf(replica);
        long committed = client.storedOffset(topic.queue(), topic.qualified(CONSUMERS));
        return new QueueView(committed, client.read(topic.queue(), topic.qualified(AUDITORS), committed));
    }

    private void atMaster(String what, Request request) {
        cluster.await(what, WITHIN_SECONDS, () -> {
            Broker master = cluster.findMaster().orElseThrow(() -> new IOException("the group has no master"));
            request.sendTo(clientOf(master.address()));
            return true;
        });
    }

    private QueueClient clientOf(String address) {
        return new QueueClient(cluster.folder(), address);
    }

    private QueueHistory historyOf(Topic topic) {
        return histories.get(topic.name());
    }
}
