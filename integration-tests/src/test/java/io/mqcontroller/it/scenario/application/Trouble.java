package io.mqcontroller.it.scenario.application;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.ProcessLimits;
import io.mqcontroller.it.fault.SmallDisk;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;

/** Lists troubles that need no failover. Each strikes all groups alike. */
@NullMarked
enum Trouble {
    NO_DESCRIPTORS,
    BUSY_CPU,
    FULL_DISK_FOR_LOG_FILES,
    DEAD_NAME_SERVER,
    HUNG_NAME_SERVER,
    DEAD_CONTROLLERS,
    HUNG_SLAVE,
    NO_THREADS;

    /** @param groups share their controllers and their name server */
    record Site(List<TestCluster> groups, List<SmallDisk> logDisks) {
        List<Broker> brokers() {
            return groups.stream().flatMap(group -> group.brokers().stream()).toList();
        }
    }

    /** @param repairs gets what ends the trouble */
    void strike(Site site, Deque<AutoCloseable> repairs) throws IOException {
        TestCluster first = site.groups().get(0);
        switch (this) {
            case NO_DESCRIPTORS -> {
                for (Broker broker : site.brokers()) {
                    repairs.push(ProcessLimits.leakConnections(
                            broker.process().pid(),
                            new InetSocketAddress(broker.host().address(), broker.port())));
                }
            }
            case NO_THREADS -> {
                for (Broker broker : site.brokers()) {
                    repairs.push(ProcessLimits.forbidThreads(broker.process().pid()));
                }
            }
            case BUSY_CPU -> repairs.push(occupyProcessors()::shutdownNow);
            case FULL_DISK_FOR_LOG_FILES ->
                site.logDisks().forEach(disk -> {
                    disk.fill();
                    repairs.push(disk::makeRoom);
                });
            case DEAD_NAME_SERVER -> {
                first.nameServer().process().kill();
                repairs.push(() ->
                        first.nameServer().restartAs(first.brokers().get(0).release()));
            }
            case HUNG_NAME_SERVER -> {
                first.nameServer().process().freeze();
                repairs.push(first.nameServer().process()::thaw);
            }
            case DEAD_CONTROLLERS -> {
                first.controllers().killAll();
                repairs.push(first.controllers()::startAll);
            }
            case HUNG_SLAVE -> {
                List<Broker> masters =
                        site.groups().stream().map(TestCluster::master).toList();
                site.brokers().stream()
                        .filter(broker -> !masters.contains(broker))
                        .forEach(slave -> {
                            slave.process().freeze();
                            repairs.push(slave.process()::thaw);
                        });
            }
        }
    }

    private static ExecutorService occupyProcessors() {
        ExecutorService threads = Executors.newCachedThreadPool();
        for (int i = 0; i < 4 * Runtime.getRuntime().availableProcessors(); i++) {
            threads.execute(() -> {
                while (!Thread.currentThread().isInterrupted()) {
                    Thread.onSpinWait();
                }
            });
        }
        return threads;
    }
}
