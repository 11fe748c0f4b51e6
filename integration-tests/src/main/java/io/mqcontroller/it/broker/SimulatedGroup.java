package io.mqcontroller.it.broker;

import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.remoting.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A group of simulated brokers with a name of its own, registered as real brokers register. */
public final class SimulatedGroup implements AutoCloseable {
    public static final String CLUSTER = "C";

    private static final String LOCAL = "127.0.0.1";
    private static final AtomicInteger GROUPS = new AtomicInteger();

    private final ControllerCluster controllers;
    private final String name;
    private final ControllerClient client;
    private final SortedMap<Long, SimulatedBroker> brokers = new TreeMap<>();

    public SimulatedGroup(ControllerCluster controllers) throws IOException {
        this(controllers, "g" + GROUPS.incrementAndGet());
    }

    public SimulatedGroup(ControllerCluster controllers, String name) throws IOException {
        this.name = name;
        this.controllers = controllers;
        client = controllers.connectToLeader();
    }

    /** So many replicas, all alive on connections of their own, replica 1 master, all in the SyncStateSet. */
    public static SimulatedGroup healthy(ControllerCluster controllers, int replicas) throws IOException {
        return healthy(controllers, replicas, 10_000);
    }

    public static SimulatedGroup healthy(ControllerCluster controllers, int replicas, long timeoutMs)
            throws IOException {
        return new SimulatedGroup(controllers).start(Collections.nCopies(replicas, LOCAL), timeoutMs);
    }

    /** Makes this new group healthy, with one replica on each of these loopback addresses. */
    public SimulatedGroup start(List<String> hosts, long timeoutMs) throws IOException {
        for (int id = 1; id <= hosts.size(); id++) {
            join(id, hosts.get(id - 1))
                    .timingOutAfter(timeoutMs)
                    .beatTo(controllers.awaitLeader().address());
            awaitAlive((long) id);
            if (id == 1) {
                expect(0, client.elect(CLUSTER, name, 1, false));
            }
        }
        if (hosts.size() > 1) {
            GroupView view = view();
            expect(0, client.alter(name, 1, view.masterEpoch(), brokers.keySet(), view.setEpoch()));
        }
        return this;
    }

    /** Takes an id for a new replica and registers it; no heartbeat yet. */
    public SimulatedBroker join(long id) throws IOException {
        return join(id, LOCAL);
    }

    private SimulatedBroker join(long id, String host) throws IOException {
        SimulatedBroker broker = new SimulatedBroker(CLUSTER, name, id, host);
        brokers.put(id, broker);
        expect(0, client.applyBrokerId(CLUSTER, name, id, broker.address() + ";1"));
        expect(0, client.register(CLUSTER, name, id, broker.address()));
        return broker;
    }

    public String name() {
        return name;
    }

    public ControllerClient client() {
        return client;
    }

    public SimulatedBroker broker(long id) {
        return brokers.get(id);
    }

    /** The group as it is now. */
    public GroupView view() {
        return find().orElseThrow(
                        () -> new AssertionError("group " + name + " is not known\n" + controllers.describe()));
    }

    public GroupView await(String what, Predicate<GroupView> condition) {
        try {
            return Awaitility.await(what)
                    .atMost(Patience.of(30))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(20))
                    .until(this::find, view -> view.filter(condition).isPresent())
                    .orElseThrow();
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("not within 30 s: " + what + "\n" + find() + "\n" + controllers.describe(), e);
        }
    }

    public GroupView awaitAlive(Long... ids) {
        return await("alive " + List.of(ids), view -> view.alive().containsAll(new TreeSet<>(List.of(ids))));
    }

    public GroupView awaitMaster(long id) {
        return await("master " + id, view -> view.isMaster(id));
    }

    /** Fails with the state of the controllers unless the answer has this code. */
    public Answer expect(int code, Answer answer) {
        if (answer.code() != code) {
            throw new AssertionError(
                    "expected code " + code + ", got " + answer + "\n" + find() + "\n" + controllers.describe());
        }
        return answer;
    }

    private Optional<GroupView> find() {
        try {
            return client.group(name);
        } catch (IOException e) {
            throw new AssertionError("the leader does not answer\n" + controllers.describe(), e);
        }
    }

    @Override
    public void close() {
        client.close();
        brokers.values().forEach(SimulatedBroker::close);
    }
}
