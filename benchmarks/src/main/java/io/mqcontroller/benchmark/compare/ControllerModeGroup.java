package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.remoting.Answer;
import io.mqcontroller.it.remoting.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Adapts a group in controller mode, under our controllers or Apache's. */
record ControllerModeGroup(ReferenceCluster cluster) implements ReplicaGroup {
    private static final Duration STUCK_AFTER = Duration.ofSeconds(20);

    @Override
    public Path folder() {
        return cluster.servers().folder();
    }

    @Override
    public String nameServer() {
        return cluster.servers().nameServers();
    }

    @Override
    public List<Broker> brokers() {
        return cluster.servers().brokers();
    }

    @Override
    public List<String> clientOptions() {
        return cluster.adminClientOptions();
    }

    @Override
    public Optional<ControllerCluster> controllers() {
        return Optional.of(cluster.servers().controllers());
    }

    @Override
    public void prepare() {
        cluster.servers().heal();
        if (hasAgents()) {
            // Loading mqctl takes seconds of CPU time, which would count against the first switchover.
            cluster.mqctl("group", "list");
        }
    }

    @Override
    public Broker awaitMaster() {
        TestCluster servers = cluster.servers();
        return servers.await("the group has a master", 60, servers::findMaster, Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public Broker awaitHealthy() {
        if (hasAgents()) {
            restartKilledBrokersUntilAllAreBack();
        } else {
            restartStuckSlavesUntil(brokers().size());
        }
        return cluster.servers()
                .broker(cluster.servers().awaitAllInSync().master().orElseThrow());
    }

    /** A companion kills a master that a saturated machine has stalled. In production, a service manager restarts it. */
    private void restartKilledBrokersUntilAllAreBack() {
        int all = brokers().size();
        cluster.servers().awaitGroup("all replicas are back", 120, view -> {
            for (Broker broker : brokers()) {
                if (!broker.isRunning()) {
                    System.out.println("restarting " + broker.process().name() + ", which has exited without an event");
                    broker.start();
                }
            }
            return view.alive().size() == all && view.inSync().size() == all;
        });
    }

    /** An unmodified slave that registers before its new master does can keep replicating from the former master, and never rejoin. */
    private void restartStuckSlavesUntil(int members) {
        Map<Long, Long> outsideSinceNanos = new HashMap<>();
        cluster.servers().awaitGroup("the SyncStateSet has " + members + " members", 180, view -> {
            List<Long> outside =
                    view.outOfSync().stream().filter(view.alive()::contains).toList();
            outsideSinceNanos.keySet().retainAll(outside);
            long nowNanos = System.nanoTime();
            for (long id : outside) {
                if (nowNanos - outsideSinceNanos.computeIfAbsent(id, first -> nowNanos) > STUCK_AFTER.toNanos()) {
                    Broker slave = cluster.servers().broker(id);
                    System.out.println("restarting " + slave.process().name() + ", which does not rejoin");
                    slave.process().kill();
                    slave.start();
                    outsideSinceNanos.remove(id);
                }
            }
            return view.inSync().size() >= members;
        });
    }

    private boolean hasAgents() {
        return brokers().get(0).kind() != BrokerKind.UNMODIFIED;
    }

    @Override
    public void awaitContinuesWithout(Broker broker) {
        cluster.awaitContinuesWithout(broker);
        if (!hasAgents()) {
            restartStuckSlavesUntil(brokers().size() - 1);
        }
    }

    @Override
    public void switchOver(Broker master, Broker successor) throws IOException {
        long id = successor.id().orElseThrow();
        TestCluster servers = cluster.servers();
        if (hasAgents()) {
            try {
                cluster.mqctl("group", "switchover", servers.groupName(), "--to", Long.toString(id));
            } catch (AssertionError rejected) {
                throw new IOException("the controllers did not switch over to replica " + id, rejected);
            }
            return;
        }
        // The request of mqadmin electMaster.
        try (ControllerClient leader = servers.controllers().connectToLeader()) {
            Answer response = leader.elect(Broker.CLUSTER, servers.groupName(), id, true);
            if (response.code() != 0) {
                throw new IOException("the controller did not elect replica " + id + ": " + response);
            }
        }
    }

    @Override
    public OptionalLong reportedPauseMs() {
        OptionalLong latest = OptionalLong.empty();
        if (hasAgents()
                && Json.parseObject(cluster.mqctl("events", "-o", "json")).get("events") instanceof List<?> events) {
            for (Object event : events) {
                if (event instanceof Map<?, ?> fields && "master_changed".equals(fields.get("event"))) {
                    latest = fields.get("writesPausedMs") instanceof Number ms
                            ? OptionalLong.of(ms.longValue())
                            : OptionalLong.empty();
                }
            }
        }
        return latest;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
