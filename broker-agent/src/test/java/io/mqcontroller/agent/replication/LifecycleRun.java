package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.replication.LifecycleGroup.Kind;
import io.mqcontroller.agent.replication.LifecycleGroup.Storage;
import io.mqcontroller.shared.broker.BrokerState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.common.UtilAll;

/**
 * Draws from a seed what operators do to a group of two or three over months, and has {@link LifecycleModel} check the consumer's view.
 * A new operation is a row in {@link #STEPS} or in {@link Return}; a new type of topic is a {@link Kind}.
 * A new file needs only its row in the inventory, from which {@link StoreDamage} draws.
 */
final class LifecycleRun {
    private static final int STEPS_PER_RUN = 25;
    private static final List<String> TOPICS = List.of("a", "b", "c");
    private static final List<Weighted> STEPS = List.of(
            new Weighted(9, run -> run.send(run.pick(TOPICS))),
            new Weighted(2, run -> run.send(StoreServices.TIMED, 1 + run.random.nextInt(12))),
            new Weighted(2, LifecycleRun::sendInTransaction),
            new Weighted(4, LifecycleRun::deleteTopic),
            new Weighted(4, LifecycleRun::expire),
            new Weighted(1, LifecycleRun::resetOffset),
            new Weighted(2, LifecycleRun::stopSlave),
            new Weighted(6, run -> run.bringBack(run.pick(List.of(Return.values())))),
            new Weighted(2, LifecycleRun::switchOver),
            new Weighted(2, LifecycleRun::failOver),
            new Weighted(1, LifecycleRun::restartAll),
            new Weighted(3, LifecycleRun::crashAll),
            new Weighted(1, LifecycleRun::check));

    private final Random random;
    private final LifecycleGroup group;
    private final boolean withRocksDb;
    private final boolean withServices;
    private final List<String> history = new ArrayList<>();
    /** Replicas that are stopped or run an older agent, and will return. */
    private final List<StoreReplica> away = new ArrayList<>();

    private final Map<StoreReplica, StoreReplica> backups = new HashMap<>();

    private interface Step {
        void takeIn(LifecycleRun run) throws Exception;
    }

    private record Weighted(int weight, Step step) {}

    /** What has happened to a replica while it was away. */
    private enum Return {
        STOPPED,
        KILLED,
        /** With a {@link StoreDamage}. */
        DAMAGED,
        EMPTIED,
        /** From a backup of its first stop. */
        RESTORED,
        /** By a new, empty replica. */
        REPLACED,
        /** By a new replica on a copy of its store. */
        CLONED,
        /** By a broker of another group, with that group's log. */
        RENAMED,
        /** By a new replica with another {@code mappedFileSizeCommitLog}. */
        RESIZED,
        /** It follows with an older agent until its next return, and its queues go wrong. */
        DOWNGRADED
    }

    private LifecycleRun(long seed, LifecycleGroup group) {
        // Neighbouring seeds would begin with nearly the same number.
        random = new Random(new Random(seed).nextLong());
        this.group = group;
        withRocksDb = usesRocksDb(seed);
        // A timer is slow to open, too.
        withServices = seed % 5 == 0;
    }

    /** Every eighth seed: such a store takes much longer to open. */
    private static boolean usesRocksDb(long seed) {
        return seed % 8 == 0;
    }

    static void run(long seed, Path folder, Set<QueueMutant> mutants) {
        try (LifecycleGroup group = new LifecycleGroup(folder, usesRocksDb(seed), mutants)) {
            LifecycleRun run = new LifecycleRun(seed, group);
            try {
                run.takeSteps(StoreReplica.aged(seed));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\nafter " + run.history, e);
            }
        }
    }

    private void takeSteps(AgedStore aged) throws Exception {
        history.add("aged " + new TreeSet<>(aged.traits()));
        group.begin(newReplica(), aged);
        for (int slaves = 1 + random.nextInt(2); slaves > 0; slaves--) {
            away.add(newReplica());
        }
        List<Step> steps = STEPS.stream()
                .flatMap(row -> Collections.nCopies(row.weight(), row.step()).stream())
                .toList();
        for (int i = 0; i < STEPS_PER_RUN; i++) {
            pick(steps).takeIn(this);
        }
        while (!away.isEmpty()) {
            bringBack(Return.STOPPED);
        }
        switchOver();
        TOPICS.forEach(this::send);
        check();
    }

    private StoreReplica newReplica() {
        Storage storage = new Storage(withRocksDb && random.nextInt(4) > 0, pick(List.of(4, 16, 1_000)), withServices);
        StoreReplica replica = group.newReplica(storage);
        history.add("new " + replica.id() + " " + storage);
        return replica;
    }

    private void check() {
        history.add("check");
        group.check();
    }

    private void send(String topic) {
        if (!group.has(topic)) {
            create(topic, pick(List.of(Kind.values())));
        }
        send(pickQueue(topic), 1 + random.nextInt(12));
    }

    private void create(String topic, Kind kind) {
        history.add("create " + topic + " " + group.create(topic, kind));
    }

    private void send(QueueId queue, int messages) {
        history.add("send " + messages + " to " + queue.topic() + queue.number());
        for (int i = 0; i < messages; i++) {
            group.send(queue, 1 + random.nextInt(random.nextInt(12) == 0 ? 20_000 : 100));
        }
        if (random.nextBoolean()) {
            group.consume(queue);
        }
    }

    private void sendInTransaction() {
        QueueId queue = pickQueue(pick(TOPICS));
        boolean commits = random.nextBoolean() && group.has(queue.topic());
        history.add(commits ? "commit to " + queue.topic() + queue.number() : "open transaction");
        group.sendInTransaction(queue, commits);
    }

    private void deleteTopic() {
        String topic = pick(TOPICS);
        if (group.has(topic)) {
            history.add("delete " + topic);
            group.delete(topic);
            if (random.nextBoolean()) {
                send(topic);
            }
        }
    }

    private void resetOffset() {
        QueueId queue = pickQueue(pick(TOPICS));
        if (group.has(queue.topic())) {
            history.add("reset " + queue.topic() + queue.number());
            group.resetOffset(queue);
        }
    }

    private void expire() {
        List<StoreReplica> replicas = new ArrayList<>(group.slaves());
        replicas.removeIf(any -> random.nextBoolean());
        if (replicas.isEmpty() || random.nextInt(4) > 0) {
            replicas.add(group.master());
        }
        history.add("expire on " + replicas.stream().map(StoreReplica::id).toList());
        group.expire(replicas);
    }

    private void stopSlave() throws Exception {
        if (group.slaves().isEmpty()) {
            return;
        }
        StoreReplica slave = pick(group.slaves());
        history.add("stop " + slave.id());
        group.stop(slave);
        away.add(slave);
        backUp(slave);
    }

    private void backUp(StoreReplica stopped) throws IOException {
        if (!backups.containsKey(stopped)) {
            backups.put(stopped, group.cloneOf(stopped));
        }
    }

    private void bringBack(Return how) throws Exception {
        if (away.isEmpty()) {
            return;
        }
        StoreReplica replica = away.remove(random.nextInt(away.size()));
        history.add("return of " + replica.id() + " " + how);
        group.stop(replica);
        switch (how) {
            case STOPPED, KILLED -> group.join(replica, how == Return.KILLED);
            case EMPTIED, RESTORED -> {
                UtilAll.deleteFile(replica.folder().toFile());
                replica.host().topics.clear();
                if (how == Return.RESTORED && backups.containsKey(replica)) {
                    replica.copyOf(backups.get(replica));
                }
                group.join(replica, false);
            }
            case DAMAGED -> joinDamaged(replica, StoreDamage.draw(replica.folder(), random));
            case REPLACED -> group.join(newReplica(), false);
            case CLONED -> group.join(group.cloneOf(replica), false);
            case RENAMED -> joinFromAnotherGroup(replica);
            case RESIZED -> {
                StoreReplica resized = newReplica();
                assertTrue(group.joinResized(resized).contains("mappedFileSizeCommitLog"));
                away.add(resized);
            }
            case DOWNGRADED -> {
                group.followUnchecked(replica, EnumSet.allOf(QueueMutant.class));
                away.add(replica);
            }
        }
    }

    /** The foreign log is rejected, or nothing of it remains. */
    private void joinFromAnotherGroup(StoreReplica replaced) throws Exception {
        if (!group.joinForeign(newReplica(), pickQueue(pick(TOPICS)), 1 + random.nextInt(20))) {
            away.add(replaced);
        }
    }

    private void switchOver() throws Exception {
        if (!group.slaves().isEmpty()) {
            StoreReplica next = pick(group.slaves());
            history.add("switchover to " + next.id());
            group.switchOver(next);
        }
    }

    private void restartAll() throws Exception {
        List<StoreReplica> replicas = new ArrayList<>(group.slaves());
        replicas.add(group.master());
        StoreReplica next = pick(replicas);
        history.add("restart all, elect " + next.id());
        group.restartAll(next);
    }

    /** All replicas crash, and one is damaged. It is elected first, unless it needs another replica for its repair. */
    private void crashAll() throws Exception {
        List<StoreReplica> others = new ArrayList<>(group.slaves());
        others.add(group.master());
        StoreReplica victim = others.remove(random.nextInt(others.size()));
        StoreDamage damage = StoreDamage.draw(victim.folder(), random);
        if (damage.item() == BrokerState.TIMER_WHEEL) {
            victim.services().ifPresent(StoreServices::flushWheel);
        }
        group.killAll();
        boolean needsMaster = damage.needsMaster(victim.folder());
        StoreReplica next = needsMaster && !others.isEmpty() ? others.get(0) : victim;
        history.add("crash all, elect " + next.id());
        for (StoreReplica replica : group.slaves()) {
            backUp(replica);
        }
        if (next.equals(victim)) {
            if (!needsMaster) {
                assertEquals(List.of(), inflict(damage, victim));
            }
            if (damage.item() == BrokerState.TIMER_CHECKPOINT) {
                group.allowRepeatedDeliveries();
            }
            group.startAll(victim);
        } else {
            group.stop(victim);
            group.startAll(next);
            joinDamaged(victim, damage);
        }
    }

    /** Only a replica without its epochs may ask the operator for a rebuild. */
    private void joinDamaged(StoreReplica replica, StoreDamage damage) throws Exception {
        boolean hidden = damage.hitsOldEntries(replica.folder());
        List<String> problems = inflict(damage, replica);
        if (problems.isEmpty()) {
            group.join(replica, true);
            problems = group.awaitLogOrProblem(replica).stream().toList();
        }
        if (hidden) {
            group.awaitEntryComparison(replica);
        } else if (!problems.isEmpty()) {
            assertTrue(
                    damage.item() == BrokerState.EPOCHS && problems.get(0).contains("rebuild-replica"),
                    problems.get(0));
            history.add("rebuild " + replica.id());
            group.stop(replica);
            UtilAll.deleteFile(replica.folder().toFile());
            group.join(replica, false);
        }
    }

    /** Returns the reasons for which the broker would not start. */
    private List<String> inflict(StoreDamage damage, StoreReplica replica) throws IOException {
        String part = damage.apply(
                replica.folder(), Optional.ofNullable(backups.get(replica)).map(StoreReplica::folder));
        history.add(damage.item() + " " + damage.fault() + " on " + replica.id() + ": " + part);
        return replica.repairFiles();
    }

    /** The master dies right after it has deleted a topic, or has acknowledged the first messages of the topic's next life. */
    private void failOver() throws Exception {
        if (group.slaves().isEmpty()) {
            return;
        }
        String topic = pick(TOPICS);
        send(topic);
        history.add("await fit");
        group.awaitFit();
        switch (random.nextInt(4)) {
            case 0 -> {
                history.add("delete " + topic + ", confirmed");
                group.delete(topic);
                group.confirmDeletions();
                send(topic);
            }
            case 1 -> {
                // Only its next message tells a slave that a queue was deleted.
                history.add("delete " + topic + ", unconfirmed");
                group.recreateUnnoticed(topic);
                for (int number = 0; number < LifecycleGroup.QUEUES_PER_TOPIC; number++) {
                    send(new QueueId(topic, number), 1 + random.nextInt(3));
                }
            }
            default -> send(pick(TOPICS));
        }
        StoreReplica next = pick(group.slaves());
        Optional<QueueId> unreplicated = Optional.of(
                        pick(List.of(pickQueue(topic), pickQueue(topic), StoreServices.TIMED, StoreServices.HALF)))
                .filter(any -> random.nextBoolean());
        history.add("failover to " + next.id()
                + unreplicated.map(queue -> ", losing a message of " + queue).orElse(""));
        away.add(group.failOver(next, unreplicated));
    }

    private QueueId pickQueue(String topic) {
        return new QueueId(topic, random.nextInt(LifecycleGroup.QUEUES_PER_TOPIC));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
