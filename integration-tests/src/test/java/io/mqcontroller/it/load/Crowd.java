package io.mqcontroller.it.load;

import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.remoting.Answer;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * Many groups of two brokers, as controllers see them: from each broker a connection to each controller with a heartbeat a second, and
 * the questions and changes of the SyncStateSets that they have for the leader. None of them ever dies.
 */
public final class Crowd implements AutoCloseable {
    private static final String CLUSTER = "crowd";
    private static final SortedSet<Long> BOTH = new TreeSet<>(Set.of(1L, 2L));
    private static final long BEAT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_MS = 10_000;
    /** An unmodified broker asks for its role as often. */
    private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** A slave leaves the SyncStateSet, and comes back, at every so many questions. */
    private static final int QUESTIONS_A_CHANGE = 10;

    private final ControllerCluster controllers;
    private final List<String> names;
    private final ControllerClient leader;
    private final Queue<Heart> hearts = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger beats = new AtomicInteger();
    private final Thread heartbeats = new Thread(this::beat, "crowd-heartbeats");
    private final Thread requests = new Thread(this::ask, "crowd-requests");
    private volatile boolean ended;

    private record Heart(String group, long id, RemotingClient connection) {
        void beat() throws IOException {
            connection.sendOneway(
                    ControllerClient.HEARTBEAT,
                    ControllerClient.withLog(
                            ControllerClient.heartbeatFields(CLUSTER, group, id, addressOf(group, id), TIMEOUT_MS),
                            1,
                            100));
        }
    }

    private Crowd(ControllerCluster controllers, int groups) throws IOException {
        this.controllers = controllers;
        names = IntStream.range(0, groups).mapToObj(i -> "crowd-" + i).toList();
        leader = controllers.connectToLeader();
    }

    /** Returns when every group has a master and both brokers in its SyncStateSet. */
    public static Crowd start(ControllerCluster controllers, int groups) throws IOException {
        Crowd crowd = new Crowd(controllers, groups);
        try {
            crowd.gather();
            return crowd;
        } catch (Throwable e) {
            crowd.close();
            throw e;
        }
    }

    private void gather() throws IOException {
        for (String group : names) {
            for (long id : BOTH) {
                expectDone(leader.applyBrokerId(CLUSTER, group, id, addressOf(group, id) + ";1"));
                expectDone(leader.register(CLUSTER, group, id, addressOf(group, id)));
            }
        }
        // At once: a controller closes connections that stay silent until the last one is made.
        heartbeats.start();
        for (String group : names) {
            for (long id : BOTH) {
                for (ControllerNode controller : controllers.nodes()) {
                    hearts.add(new Heart(group, id, new RemotingClient(controller.address())));
                }
            }
        }
        awaitGroups("all are alive", view -> view.alive().equals(BOTH));
        for (String group : names) {
            // Refused where the controllers have elected somebody by themselves.
            leader.elect(CLUSTER, group, 1, false);
        }
        for (Map.Entry<String, GroupView> group : awaitGroups(
                        "all have a master", view -> view.master().isPresent())
                .entrySet()) {
            change(group.getKey(), group.getValue(), BOTH);
        }
        requests.start();
    }

    /** Of loopback too, and nobody's: where a broker would be told its role. */
    private static String addressOf(String group, long id) {
        int number = Integer.parseInt(group.substring(group.indexOf('-') + 1));
        return "127." + (10 + id) + "." + number / 250 + "." + (1 + number % 250) + ":1";
    }

    private SortedMap<String, GroupView> awaitGroups(String what, Predicate<GroupView> condition) {
        return Awaitility.await(what)
                .atMost(Patience.of(60))
                .until(
                        this::groups,
                        all -> all.size() == names.size()
                                && all.values().stream().allMatch(condition));
    }

    public List<String> names() {
        return names;
    }

    /** All groups, as the leader shows them. */
    public SortedMap<String, GroupView> groups() throws IOException {
        try (ControllerClient client =
                new ControllerClient(controllers.awaitLeader().address())) {
            return client.groups(names);
        }
    }

    /** Waits until every broker has sent so many more heartbeats. */
    public void awaitBeats(int count) {
        int enough = beats.get() + count;
        Awaitility.await(count + " more heartbeats of all")
                .atMost(Patience.of(60 + 2L * count))
                .until(() -> beats.get() >= enough);
    }

    /** Ends the questions and changes, and tells what went wrong since the beginning. */
    public List<String> finish() throws InterruptedException {
        ended = true;
        requests.join();
        return List.copyOf(failures);
    }

    private void beat() {
        long due = System.nanoTime();
        while (!heartbeats.isInterrupted()) {
            for (Heart heart : hearts) {
                try {
                    heart.beat();
                } catch (IOException closed) {
                    failures.add("a heartbeat of " + heart.group() + ": " + closed);
                }
            }
            beats.incrementAndGet();
            due += BEAT_NANOS;
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private void ask() {
        long startNanos = System.nanoTime();
        for (long question = 0; !ended; question++) {
            String group = names.get((int) (question % names.size()));
            try {
                for (int broker = 0; broker < BOTH.size(); broker++) {
                    expectDone(leader.replicaInfo(group));
                }
                if (question % QUESTIONS_A_CHANGE == 0) {
                    GroupView view = leader.group(group).orElseThrow();
                    change(group, view, Set.of(view.master().orElseThrow()));
                    change(group, leader.group(group).orElseThrow(), BOTH);
                }
            } catch (IOException | RuntimeException | AssertionError e) {
                failures.add("a question of " + group + ": " + e);
            }
            long due = startNanos + (question + 1) * ASK_NANOS / names.size();
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private void change(String group, GroupView view, Set<Long> members) throws IOException {
        if (!view.inSync().equals(members)) {
            expectDone(leader.alter(group, view.master().orElseThrow(), view.masterEpoch(), members, view.setEpoch()));
        }
    }

    private static void expectDone(Answer answer) {
        if (answer.code() != 0) {
            throw new AssertionError(answer.toString());
        }
    }

    @Override
    public void close() {
        ended = true;
        heartbeats.interrupt();
        hearts.forEach(heart -> heart.connection().close());
        leader.close();
    }
}
