package io.mqcontroller.agent.rocketmq.replication;

import io.mqcontroller.agent.rocketmq.queues.QueueId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.UtilAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Draws what operators do to a group over months, and checks the consumer's view: every fit replica delivers every acknowledged,
 * unexpired message under the offset that its producer was told, and no deleted one. {@code -Dlifecycles=2000} runs so many seeds,
 * {@code -Dseed=…} from that one on. Every fifth seed keeps its queues in RocksDB.
 */
@Tag("stores")
class LifecycleCampaignTest extends StoreScenario {
    private static final int STEPS = 25;
    private static final List<String> TOPICS = List.of("a", "b", "c");

    private final List<String> history = new ArrayList<>();
    /** Replicas that are stopped, and will return. */
    private final List<StoreReplica> away = new ArrayList<>();

    private final Map<StoreReplica, Backup> backups = new HashMap<>();
    private Random random;
    private LifecycleGroup group;

    private record Backup(StoreReplica files, Map<String, TopicConfig> topics) {}

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Integer.getInteger("lifecycles", 5));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void consumersGetTheSameFromEveryFitReplica(long seed) {
        // Neighbouring seeds would begin with nearly the same number.
        random = new Random(new Random(seed).nextLong());
        try {
            group = new LifecycleGroup(folder, replicas, seed % 5 == 0);
            for (int slaves = 1 + random.nextInt(2); slaves > 0; slaves--) {
                away.add(group.newReplica());
            }
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            while (!away.isEmpty()) {
                bringBack();
            }
            switchOver();
            TOPICS.forEach(this::send);
            group.check();
        } catch (Exception | AssertionError e) {
            throw new AssertionError("seed " + seed + " after " + history + ": " + e.getMessage(), e);
        }
    }

    private void step() throws Exception {
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3, 4 -> send(pick(TOPICS));
            case 5, 6 -> delete(pick(TOPICS));
            case 7, 8 -> expire();
            case 9 -> stopSlave();
            case 10, 11, 12 -> bringBack();
            case 13 -> switchOver();
            case 14 -> failOver();
            default -> {
                history.add("check");
                group.check();
            }
        }
    }

    private void send(String topic) {
        if (!group.has(topic)) {
            LifecycleGroup.Kind kind = pick(List.of(LifecycleGroup.Kind.values()));
            history.add("create " + topic + " " + kind);
            group.create(topic, kind);
        }
        QueueId queue = new QueueId(topic, random.nextInt(LifecycleGroup.QUEUES_PER_TOPIC));
        int messages = 1 + random.nextInt(12);
        history.add("send " + messages + " to " + topic + queue.number());
        for (int i = 0; i < messages; i++) {
            group.send(queue, 1 + random.nextInt(random.nextInt(8) == 0 ? 20_000 : 100));
        }
        if (random.nextBoolean()) {
            group.consume(queue);
        }
    }

    private void delete(String topic) {
        if (group.has(topic)) {
            history.add("delete " + topic);
            group.delete(topic);
            if (random.nextBoolean()) {
                send(topic);
            }
        }
    }

    private void expire() {
        List<StoreReplica> slaves =
                group.slaves().stream().filter(any -> random.nextBoolean()).toList();
        history.add("expire, also on " + slaves.stream().map(StoreReplica::id).toList());
        group.expire(slaves);
    }

    private void stopSlave() throws IOException {
        if (!group.slaves().isEmpty()) {
            StoreReplica slave = pick(group.slaves());
            history.add("stop " + slave.id());
            group.stop(slave);
            away.add(slave);
            if (!backups.containsKey(slave)) {
                StoreReplica files = new StoreReplica(folder.resolve("backup" + slave.id()), -slave.id(), replicas);
                files.copyOf(slave);
                backups.put(slave, new Backup(files, Map.copyOf(slave.topics())));
            }
        }
    }

    private void bringBack() throws Exception {
        if (away.isEmpty()) {
            return;
        }
        StoreReplica slave = away.remove(random.nextInt(away.size()));
        slave.close();
        String how = pick(List.of("replaced", "emptied", "restored", "killed", "killed", "stopped", "stopped"));
        history.add("join " + slave.id() + " " + how);
        if (how.equals("replaced")) {
            group.join(group.newReplica());
            return;
        }
        if (how.equals("emptied") || how.equals("restored")) {
            UtilAll.deleteFile(slave.folder().toFile());
            slave.topics().clear();
        }
        if (how.equals("restored") && backups.containsKey(slave)) {
            slave.copyOf(backups.get(slave).files());
            slave.topics().putAll(backups.get(slave).topics());
        }
        slave.restart(how.equals("killed"));
        group.join(slave);
    }

    private void switchOver() throws Exception {
        if (!group.slaves().isEmpty()) {
            StoreReplica next = pick(group.slaves());
            history.add("switchover to " + next.id());
            group.switchOver(next);
        }
    }

    /** The last messages before the failover may be the first of a topic that was deleted a moment ago. */
    private void failOver() throws Exception {
        if (group.slaves().isEmpty()) {
            return;
        }
        String topic = pick(TOPICS);
        send(topic);
        group.check();
        if (random.nextBoolean()) {
            history.add("recreate " + topic);
            group.recreate(topic);
            for (int number = 0; number < LifecycleGroup.QUEUES_PER_TOPIC; number++) {
                group.send(new QueueId(topic, number), 1 + random.nextInt(100));
            }
        }
        StoreReplica next = pick(group.slaves());
        Optional<QueueId> unreplicated = Optional.of(new QueueId(topic, 1)).filter(any -> random.nextBoolean());
        history.add("failover to " + next.id() + (unreplicated.isPresent() ? " with an unreplicated message" : ""));
        away.add(group.failOver(next, unreplicated));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
