package io.mqcontroller.it.scenario.stores;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.QueueClient;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.fixtures.TemporaryRejections;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.raft.process.Strace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Cuts the power of a whole group with the recommended settings, while timed messages fall due and the master's commit log syncs slowly.
 * Each commit log has a volume of its own. Consumers of a tag must then get every acknowledged message from every replica.
 */
@NullMarked
@Tag("network")
@Tag("strace")
class GroupPowerIT {
    private static final String TOPIC = "orders";
    private static final String CONSUMERS = "billing";
    private static final List<String> TAGS = List.of("paid", "cancelled");
    private static final int WITHIN_SECONDS = 90;
    private static final long DELAY_MS = 5_000;
    /** The timer stores its progress each second. */
    private static final long CUT_AFTER_DUE_MS = 2_500;

    private final TestCluster cluster = TestCluster.of("power-group")
            .recommended()
            .longTimeouts()
            .controllers(1)
            .prepare();
    private final Disks disks = new Disks();
    private final Map<String, String> tagsByKey = new TreeMap<>();

    @Test
    void consumersGetEverythingWhicheverReplicaReturnsFirst() throws IOException {
        long seed = Long.getLong("seed", 1);
        System.out.println("GroupPowerIT -Dseed=" + seed);
        Random random = new Random(seed);
        try (cluster;
                disks) {
            try {
                startOnVolumes();
                for (boolean masterFirst : List.of(true, false)) {
                    Broker master = cluster.master();
                    List<Broker> order = new ArrayList<>(cluster.brokers());
                    order.remove(master);
                    Collections.shuffle(order, random);
                    order.add(masterFirst ? 0 : 1 + random.nextInt(2), master);

                    sendAndCutPower(master, random);
                    restorePower(order);

                    cluster.brokers().forEach(this::awaitAllMessagesFrom);
                }
            } finally {
                cluster.brokers().forEach(Broker::close);
            }
        }
    }

    private void startOnVolumes() throws IOException {
        for (Broker broker : cluster.brokers()) {
            volumesOf(broker).forEach(disks::mountAt);
            broker.configure("storePathCommitLog", logVolumeOf(broker).toString());
        }
        cluster.heal();
        clientOf(cluster.master()).createGroup(CONSUMERS);
        clientOf(cluster.master()).createTopic(TOPIC, List.of());
    }

    private void sendAndCutPower(Broker master, Random random) throws IOException {
        for (String tag : TAGS) {
            // The queue grows into another page.
            send(master, 110 + random.nextInt(100), tag, List.of());
        }
        long dueWallMs = System.currentTimeMillis() + DELAY_MS;
        for (int i = 0; i < 6; i++) {
            send(master, 1, TAGS.get(i % TAGS.size()), List.of("TIMER_DELIVER_MS=" + dueWallMs));
        }
        Strace slowLog =
                Strace.attachToMappedSyncs(master.process().pid(), "GroupCommitServ", "delay_enter=4500ms:when=1+");
        List<ProcessHandle> processes = cluster.brokers().stream()
                .flatMap(broker -> broker.processes().stream())
                .toList();
        try (slowLog) {
            cluster.await(
                    "the timed messages are overdue",
                    WITHIN_SECONDS,
                    () -> System.currentTimeMillis() > dueWallMs + CUT_AFTER_DUE_MS);
            cluster.controllers().killAll();
            volumesOf(master).forEach(disks::fail);
            cluster.brokers().stream()
                    .filter(broker -> !broker.equals(master))
                    .forEach(slave -> volumesOf(slave).forEach(disks::fail));
        } finally {
            Disks.kill(processes);
        }
    }

    private void send(Broker master, int messages, String tag, List<String> more) throws IOException {
        List<String> keys = IntStream.range(0, messages)
                .mapToObj(i -> "k" + (tagsByKey.size() + i))
                .toList();
        clientOf(master)
                .send(
                        TOPIC,
                        keys,
                        100,
                        Stream.concat(Stream.of("TAGS=" + tag), more.stream()).toList());
        keys.forEach(key -> tagsByKey.put(key, tag));
    }

    /** The first replica is elected before it has met another. */
    private void restorePower(List<Broker> order) {
        order.forEach(broker -> volumesOf(broker).forEach(disks::restorePower));
        cluster.controllers().startAll();
        long epoch = cluster.awaitGroup("the group is known", WITHIN_SECONDS, view -> true)
                .masterEpoch();
        for (Broker broker : order) {
            broker.start();
            long id = broker.id().orElseThrow();
            cluster.awaitGroup(
                    "replica " + id + " is in the SyncStateSet of a new epoch",
                    WITHIN_SECONDS,
                    view -> view.masterEpoch() > epoch
                            && view.master().isPresent()
                            && view.inSync().contains(id));
        }
        cluster.awaitAllInSync();
    }

    /** A slave would forward the pulls. */
    private void awaitAllMessagesFrom(Broker broker) {
        OperatorCommand mqctl =
                new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
        String id = Long.toString(broker.id().orElseThrow());
        cluster.await(
                "replica " + id + " is master",
                WITHIN_SECONDS,
                () -> mqctl.run("group", "switchover", cluster.groupName(), "--to", id),
                TemporaryRejections.SWITCHOVER::isAccepted);
        cluster.awaitAllInSync();
        cluster.await("no message is missing on replica " + id, WITHIN_SECONDS, () -> missingOn(broker), Map::isEmpty);
    }

    private Map<String, String> missingOn(Broker broker) throws IOException {
        Map<String, String> missing = new TreeMap<>(tagsByKey);
        for (String tag : TAGS) {
            clientOf(broker)
                    .read(TOPIC, CONSUMERS, 0, tag)
                    .deliveries()
                    .forEach(delivery -> missing.remove(delivery.key(), tag));
        }
        return missing;
    }

    private QueueClient clientOf(Broker broker) {
        return new QueueClient(cluster.folder(), broker.address());
    }

    private static List<Path> volumesOf(Broker broker) {
        return List.of(logVolumeOf(broker), broker.store());
    }

    private static Path logVolumeOf(Broker broker) {
        return Path.of(broker.store() + "-log");
    }
}
