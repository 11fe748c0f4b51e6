package io.mqcontroller.it.load;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stream of messages that a broker has to write once more, some seconds after they were sent: delayed ones, transactions whose outcome
 * it has to ask for, and those that a consumer wants again.
 */
public final class LaterMessages implements AutoCloseable {
    private static final int KINDS = 5;
    private static final String DONE = "DONE ";

    private final TestCluster cluster;
    private final ClientProcess client;

    public LaterMessages(TestCluster cluster, String topic) {
        this.cluster = cluster;
        client = ClientProcess.later(cluster.folder(), cluster.nameServer().address(), topic);
    }

    /** Makes the topic in this one group first. */
    public static LaterMessages start(TestCluster cluster, String topic) {
        List<String> brokers = cluster.brokers().stream().map(Broker::address).toList();
        ClientProcess.createTopic(cluster.folder(), cluster.nameServer().address(), topic, 4, brokers);
        return new LaterMessages(cluster, topic);
    }

    /** Gives the brokers the keys that these messages need. */
    public static TestCluster.Builder servedBy(TestCluster.Builder brokers) {
        return brokers.brokerKey("timerWheelEnable", "true")
                .brokerKey("defaultMessageRequestMode", "POP")
                .brokerKey("transactionTimeOut", "1000")
                .brokerKey("transactionCheckInterval", "2000")
                .brokerKey("transactionCheckMax", "100");
    }

    /** Waits until one of each kind has gone all the way. */
    public void awaitEachKind() {
        cluster.await(
                "each kind is consumed",
                90,
                () -> done().map(key -> key.substring(0, key.indexOf('-'))).collect(Collectors.toSet()),
                kinds -> kinds.size() == KINDS);
    }

    /** Waits until so many more are acknowledged than now. */
    public void awaitMore(int count) {
        int enough = acknowledged().size() + count;
        cluster.await("more is acknowledged", 60, () -> acknowledged().size() >= enough);
    }

    public void stopSending() {
        client.process().input("");
    }

    /** Fails unless all that was acknowledged gets consumed; after {@link #stopSending}. */
    public void awaitAll() {
        awaitAllBut(key -> false);
    }

    /** The same without transactions and popped messages: they wait for the time that a clock which was ahead has put on them. */
    public void awaitAllThatNoClockHoldsUp() {
        awaitAllBut(key -> key.startsWith("asked") || key.startsWith("popped"));
    }

    private void awaitAllBut(Predicate<String> leftOut) {
        cluster.await("all is sent", 60, () -> lines().contains("SENT"));
        cluster.await("nothing is missing", 120, () -> missing(leftOut), Set::isEmpty);
    }

    private Set<String> missing(Predicate<String> leftOut) {
        Set<String> missing = acknowledged();
        missing.removeIf(leftOut);
        done().forEach(missing::remove);
        return missing;
    }

    private Set<String> acknowledged() {
        return Send.parse(lines()).stream()
                .filter(Send::isAcknowledged)
                .map(Send::key)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<String> done() {
        return lines().stream().filter(line -> line.startsWith(DONE)).map(line -> line.substring(DONE.length()));
    }

    private List<String> lines() {
        if (!client.process().isRunning()) {
            throw new IllegalStateException(
                    "the client has ended:\n" + client.process().tail(30));
        }
        return client.lines();
    }

    @Override
    public void close() {
        client.close();
    }
}
