package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.history.QueueType;
import io.mqcontroller.it.scenario.lifecycles.Step.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * The steps of one run, drawn from a seed. A run creates a topic of each type, goes through episodes with work on the topics between
 * their steps, and ends with each replica as master. No plan destroys the last copy of a message.
 *
 * @param replicas the size of the group at the start
 */
record LifecyclePlan(long seed, int replicas, List<Step> steps) {
    /** Broker starts take most of a run's time, so episodes are drawn until a run has this many. */
    private static final int BROKER_STARTS = 5;

    /** What happens to the replicas. Consecutive seeds begin with each episode in turn. */
    enum Episode {
        FAILOVER(1),
        SLAVE_OUTAGE(1),
        NEW_REPLICA(1),
        EMPTIED(1),
        RESTORED(1),
        CLONED(1),
        RESIZED(2),
        PARTIAL_LOG(2),
        BLACKOUT(2),
        RENAMED(3);

        private final int brokerStarts;

        Episode(int brokerStarts) {
            this.brokerStarts = brokerStarts;
        }
    }

    /** Such a group has no all-ack, and resends truncated messages automatically. Its disks survive. */
    static boolean isAsynchronous(long seed) {
        return Math.floorMod(seed, 7) == 4;
    }

    static LifecyclePlan draw(long seed) {
        return new Draft(seed).complete();
    }

    /** A plan while it is drawn, with the state that its steps so far lead to. */
    private static final class Draft {
        private final long seed;
        private final SplittableRandom random;
        private final List<Step> steps = new ArrayList<>();
        private final List<Topic> topics = new ArrayList<>();
        private final List<Topic> deleted = new ArrayList<>();
        private final Set<String> onceCompacted = new TreeSet<>();
        private int replicas;

        Draft(long seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
            replicas = Math.floorMod(seed, 3) == 0 ? 3 : 2;
        }

        LifecyclePlan complete() {
            int initialReplicas = replicas;
            Arrays.stream(QueueType.values()).forEach(type -> create(new Topic("t" + type.ordinal(), type)));
            addFor(Kind.SEND, topics);
            addFor(Kind.CONSUME, someTopics());
            if (isAsynchronous(seed)) {
                loseTails();
            } else {
                playEpisodes();
            }
            List.copyOf(deleted).forEach(this::recreate);
            for (int i = 1; i < replicas; i++) {
                add(Kind.SWITCH_OVER);
                addFor(Kind.SEND, topics);
                addFor(Kind.CONSUME, topics);
            }
            add(Kind.CHECK);
            return new LifecyclePlan(seed, initialReplicas, List.copyOf(steps));
        }

        private void playEpisodes() {
            Episode episode = Episode.values()[Math.floorMod(seed, Episode.values().length)];
            int startsLeft = BROKER_STARTS - replicas - episode.brokerStarts;
            play(episode);
            while (startsLeft > 0) {
                int affordable = startsLeft;
                episode = pick(Arrays.stream(Episode.values())
                        .filter(candidate -> candidate.brokerStarts <= affordable)
                        .toList());
                startsLeft -= episode.brokerStarts;
                play(episode);
            }
        }

        private void loseTails() {
            for (int starts = replicas; starts < BROKER_STARTS; starts++) {
                workOnTopics();
                add(Kind.CHECK);
                addFor(Kind.LOSE_TAIL, topics);
                addFor(Kind.SEND, someTopics());
                if (random.nextBoolean()) {
                    add(Kind.RESTART_CONTROLLER);
                }
                add(Kind.START, Kind.CHECK);
            }
        }

        private void play(Episode episode) {
            workOnTopics();
            switch (episode) {
                case FAILOVER -> outage(this::killMaster, Kind.START);
                case SLAVE_OUTAGE -> outage(() -> add(Kind.KILL_SLAVE), Kind.START);
                case NEW_REPLICA -> join(Kind.ADD);
                case EMPTIED ->
                    outage(this::killOne, pick(List.of(Kind.EMPTY_STORE, Kind.LOSE_COMMIT_LOG)), Kind.START);
                case RESTORED -> {
                    add(Kind.BACK_UP);
                    outage(this::killOne, Kind.RESTORE, Kind.START);
                }
                case CLONED -> add(Kind.CLONE);
                case RESIZED -> resize();
                case PARTIAL_LOG -> {
                    outage(this::killOne, Kind.EMPTY_STORE);
                    addFor(Kind.SEND, topics);
                    add(Kind.START_AT_LAST_FILE);
                }
                case BLACKOUT -> blackout();
                case RENAMED -> join(Kind.RENAME);
            }
            if (random.nextInt(3) == 0) {
                add(Kind.RESTART_CONTROLLER);
            }
            // Before the check, so that the replica takes over as soon as it is called electable.
            if (random.nextBoolean()) {
                add(Kind.SWITCH_OVER);
                addFor(Kind.SEND, someTopics());
            }
            add(Kind.CHECK);
        }

        private void outage(Runnable kill, Kind... afterwards) {
            kill.run();
            workOnTopics();
            add(afterwards);
        }

        private void killOne() {
            if (random.nextBoolean()) {
                killMaster();
            } else {
                add(Kind.KILL_SLAVE);
            }
        }

        /** Broker metadata is replicated asynchronously, so only messages are written between the check and the kill. */
        private void killMaster() {
            add(Kind.CHECK);
            addFor(Kind.SEND, someTopics());
            add(Kind.KILL_MASTER);
        }

        private void join(Kind newcomer) {
            if (replicas == 3 || random.nextBoolean()) {
                outage(this::killOne, Kind.REMOVE);
            } else {
                replicas++;
            }
            add(newcomer);
        }

        private void resize() {
            outage(this::killOne);
            if (random.nextInt(4) > 0) {
                add(Kind.EMPTY_STORE);
            }
            add(Kind.START_RESIZED);
        }

        private void blackout() {
            Kind loss = pick(List.of(Kind.EMPTY_STORE, Kind.LOSE_COMMIT_LOG, Kind.RESTORE));
            if (loss == Kind.RESTORE) {
                add(Kind.BACK_UP);
            }
            addFor(Kind.SEND, topics);
            add(Kind.CHECK, Kind.KILL_ALL, loss, Kind.START_FIRST, Kind.START);
        }

        /** The topics that the sends leave out go quiet. */
        private void workOnTopics() {
            if (random.nextBoolean()) {
                Topic topic = pick(topics);
                topics.remove(topic);
                deleted.add(topic);
                addFor(Kind.DELETE_TOPIC, List.of(topic));
            }
            if (!deleted.isEmpty() && (topics.size() <= 3 || random.nextInt(3) > 0)) {
                addFor(Kind.SEND, List.of(recreate(pick(deleted))));
            }
            if (random.nextBoolean()) {
                addFor(Kind.CONSUME, someTopics());
            }
            if (random.nextBoolean()) {
                add(Kind.EXPIRE);
            }
            addFor(Kind.SEND, someTopics());
            if (random.nextBoolean()) {
                addFor(Kind.RESET_OFFSET, someTopics());
            }
        }

        /** RocketMQ keeps the compaction log of a deleted topic, also without replication, so a name is compacted only once. */
        private Topic recreate(Topic old) {
            deleted.remove(old);
            List<QueueType> types = Arrays.stream(QueueType.values())
                    .filter(type -> type != QueueType.COMPACTED || !onceCompacted.contains(old.name()))
                    .toList();
            return create(
                    types.contains(old.type()) && random.nextBoolean() ? old : new Topic(old.name(), pick(types)));
        }

        private Topic create(Topic topic) {
            topics.add(topic);
            if (topic.type() == QueueType.COMPACTED) {
                onceCompacted.add(topic.name());
            }
            addFor(Kind.CREATE_TOPIC, List.of(topic));
            return topic;
        }

        private List<Topic> someTopics() {
            Topic certain = pick(topics);
            return topics.stream()
                    .filter(topic -> topic.equals(certain) || random.nextInt(3) == 0)
                    .toList();
        }

        private <T> T pick(List<T> values) {
            return values.get(random.nextInt(values.size()));
        }

        private void add(Kind... kinds) {
            Arrays.stream(kinds).forEach(kind -> addFor(kind, List.of()));
        }

        private void addFor(Kind kind, List<Topic> concerned) {
            steps.add(new Step(kind, List.copyOf(concerned), random.nextInt(1_000)));
        }
    }
}
