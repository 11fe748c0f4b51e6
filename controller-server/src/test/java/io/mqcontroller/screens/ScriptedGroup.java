package io.mqcontroller.screens;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Runs the brokers of one group, and records what the test has done to them. It never reads that from a controller. */
final class ScriptedGroup {
    final ScriptedCluster cluster;
    final String name;
    final List<ScriptedBroker> brokers = new CopyOnWriteArrayList<>();
    final Set<Long> syncStateSet = new TreeSet<>();

    /** The codes of the problems that the test has caused, apart from those that they entail. */
    final Set<String> problems = new TreeSet<>();

    final Set<Long> drained = new TreeSet<>();

    /** The recorded master, which may be dead; 0: none. */
    long master;

    long lostMessages;
    boolean companionUnready;
    private final Random random;
    private final List<String> hosts = new ArrayList<>(ScriptedCluster.HOSTS);

    ScriptedGroup(ScriptedCluster cluster, String name, Random random) {
        this.cluster = cluster;
        this.name = name;
        this.random = random;
        Collections.shuffle(hosts, random);
    }

    /** Starts a healthy group of agents, each on another machine. */
    ScriptedGroup agents(int count, int minInSyncReplicas) {
        for (int id = 1; id <= count; id++) {
            brokers.add(agent(id, minInSyncReplicas));
        }
        return start();
    }

    ScriptedGroup unmodifiedBrokers(int count) {
        for (int id = 1; id <= count; id++) {
            brokers.add(new UnmodifiedBroker(this, id, hosts.get(id - 1), cluster.brokerPort()));
        }
        return start();
    }

    /** Starts only a learner, which can never be elected. */
    void learner() {
        ScriptedAgent learner = agent(1, 1);
        learner.report("learner: true");
        brokers.add(learner);
        learner.join();
        cluster.keepAlive(learner);
    }

    private ScriptedAgent agent(int id, int minInSyncReplicas) {
        return new ScriptedAgent(this, id, hosts.get(id - 1), cluster.brokerPort(), minInSyncReplicas);
    }

    private ScriptedGroup start() {
        master = 1;
        for (ScriptedBroker broker : brokers) {
            broker.join();
            if (broker.id == master) {
                broker.askForMaster();
            }
            cluster.keepAlive(broker);
            syncStateSet.add(broker.id);
            if (broker.id != master) {
                master().alterSyncStateSet(syncStateSet);
            }
        }
        return this;
    }

    ScriptedBroker master() {
        return brokers.get((int) master - 1);
    }

    /** The slaves, in a seeded order. */
    List<ScriptedBroker> slaves() {
        List<ScriptedBroker> slaves =
                brokers.stream().filter(broker -> broker.id != master).collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(slaves, random);
        return slaves;
    }

    ScriptedBroker anySlave() {
        return slaves().getFirst();
    }

    void masterReports(String fields) {
        report(master(), fields);
    }

    static void report(ScriptedBroker agent, String fields) {
        ((ScriptedAgent) agent).report(fields);
        agent.beat();
    }

    void evict(List<ScriptedBroker> slaves) {
        slaves.forEach(slave -> syncStateSet.remove(slave.id));
        master().alterSyncStateSet(syncStateSet);
    }

    void killAndEvict(ScriptedBroker slave) {
        slave.kill();
        evict(List.of(slave));
    }

    /** Kills the master of a group of three. The slave with the better priority succeeds it, and takes the other one into the set. */
    void failOver() {
        List<ScriptedBroker> slaves = slaves();
        report(slaves.getFirst(), "priority: -1");
        slaves.getLast().beat();
        master().kill();
        syncStateSet.remove(master);
        master = slaves.getFirst().id;
        master().alterSyncStateSet(syncStateSet);
    }

    /** Starts a second broker with a slave's identity, on the slave's neighbour. */
    void copySlave() {
        long id = anySlave().id;
        ScriptedAgent copy = new ScriptedAgent(this, id, hosts.get((int) id % hosts.size()), cluster.brokerPort(), 2);
        copy.actAsRejectedCopy();
        cluster.keepAlive(copy);
    }

    /** Lets both slaves report that they have truncated the same messages. */
    void loseMessages() {
        lostMessages = 1L + random.nextInt(900);
        problems.add("MESSAGES_LOST");
        for (ScriptedBroker slave : slaves()) {
            report(slave, """
                    status { truncations { truncations {
                      id: "20260102-03040%d-from-5000" truncated_at_wall_ms: 1767323045000 from_offset: 5000 first_epoch: 1 last_epoch: 1
                      messages: %d bytes: %d acknowledged: TRUNCATION_ACK_POSSIBLE
                    } } }
                    """.formatted(slave.id, lostMessages, 100 * lostMessages));
        }
    }

    void pauseElections() {
        cluster.operate("pause", name, "--for", "1h");
        problems.add("ELECTIONS_PAUSED");
    }

    /** May drain a live slave, and stop its companion. Neither is a problem. */
    void maybeAddRisks() {
        slaves().stream().filter(ScriptedBroker::isAlive).findFirst().ifPresent(slave -> {
            if (random.nextInt(4) == 0) {
                cluster.operate("drain", "--group", name, "--id", Long.toString(slave.id), "--allow-downtime");
                drained.add(slave.id);
            }
            // A learner never becomes master, so its companion does not matter.
            if (hasAgents() && !syncStateSet.isEmpty() && random.nextInt(3) == 0) {
                report(slave, "status { companion: COMPANION_DOWN }");
                companionUnready = true;
            }
        });
    }

    /** May add a pause and a loss, which can hide the problem of the replicas. */
    void maybeAddIncidents() {
        if (alive().contains(master) && random.nextBoolean()) {
            pauseElections();
        }
        if (hasAgents() && alive().size() == 3 && lostMessages == 0 && random.nextBoolean()) {
            loseMessages();
        }
    }

    boolean hasAgents() {
        return brokers.getFirst() instanceof ScriptedAgent;
    }

    Set<Long> alive() {
        return brokers.stream()
                .filter(ScriptedBroker::isAlive)
                .map(broker -> broker.id)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
