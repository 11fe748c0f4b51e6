package io.mqcontroller.it.load;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.MastersNeverOverlap;
import io.mqcontroller.it.check.NothingAcknowledgedIsLost;
import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.GroupWatch;
import io.mqcontroller.it.history.Seen;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Sends to every broker of the group all the time, master or not, and many before the first is answered. */
public final class DirectLoad implements AutoCloseable {
    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static final int QUEUES = 4;
    private static final int RATE_PER_S = 100;
    /** Longer than a master stays frozen: what waits in its sockets is seen to the end. */
    private static final int SEND_TIMEOUT_MS = 20_000;

    private final TestCluster cluster;
    private final String topic;
    private final ClientProcess client;
    private final GroupWatch watch;
    private final Seen atStart;

    private DirectLoad(TestCluster cluster, String topic, GroupView before, ClientProcess client) {
        this.cluster = cluster;
        this.topic = topic;
        this.client = client;
        atStart = new Seen(System.currentTimeMillis(), before.masterEpoch(), before.master());
        watch = new GroupWatch(cluster.controllers(), cluster.groupName());
    }

    /** Makes a topic on every broker and starts to send; returns when messages flow. */
    public static DirectLoad start(TestCluster cluster) {
        String topic = "direct" + TOPICS.incrementAndGet();
        List<String> brokers = cluster.brokers().stream().map(Broker::address).toList();
        ClientProcess.createTopic(cluster.folder(), cluster.nameServer().address(), topic, QUEUES, brokers);
        GroupView before = cluster.awaitGroup(
                "the group has a master", 60, view -> view.master().isPresent());
        DirectLoad load = new DirectLoad(
                cluster,
                topic,
                before,
                ClientProcess.direct(cluster.folder(), topic, RATE_PER_S, SEND_TIMEOUT_MS, 0, brokers));
        load.awaitMore(50);
        return load;
    }

    public List<Send> sends() {
        return Send.parse(client.lines());
    }

    /** Waits until so many more messages have been acknowledged than now. */
    public void awaitMore(int count) {
        long enough = acknowledged() + count;
        cluster.await(count + " more messages are acknowledged", 60, () -> acknowledged() >= enough);
    }

    /** Waits until this broker has acknowledged a message since then. */
    public void awaitAcknowledgedBy(Broker broker, long sinceMs) {
        cluster.await(
                broker.address() + " acknowledges",
                60,
                () -> sends().stream()
                        .anyMatch(send -> send.isAcknowledged()
                                && send.startMs() > sinceMs
                                && send.detail().startsWith(broker.address() + " ")));
    }

    /** Ends the client; all sends. */
    public List<Send> finish() {
        client.finish();
        return sends();
    }

    /** The sends that a master acknowledged after the master of a newer epoch had begun to; empty without a split-brain. */
    public List<String> overlaps(List<Send> sends) {
        List<Seen> epochs =
                Stream.concat(Stream.of(atStart), watch.seen().stream()).toList();
        return MastersNeverOverlap.violations(
                sends, epochs, id -> cluster.broker(id).address());
    }

    /** What of these sends became of the log; empty when all is well. */
    public List<String> lost(List<Send> sends) {
        List<Stored> stored = Stored.parse(
                ClientProcess.read(cluster.folder(), cluster.nameServer().address(), topic));
        System.out.println("CHECKED " + topic + ": " + sends.size() + " sends, "
                + sends.stream().filter(Send::isAcknowledged).count() + " acknowledged, " + stored.size() + " stored");
        return NothingAcknowledgedIsLost.violations(sends, stored);
    }

    private long acknowledged() {
        return sends().stream().filter(Send::isAcknowledged).count();
    }

    @Override
    public void close() {
        client.close();
        watch.close();
    }
}
