package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.BitFlip;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.raft.process.Strace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Everything that a campaign does to a cluster. */
enum IncidentKind {
    LEADER_KILLED(Lane.CONTROLLERS, (cluster, incident) -> {
        ControllerNode leader = cluster.leader();
        leader.process().kill();
        return () -> cluster.controllers().start(leader);
    }),
    LEADER_ENDED(Lane.CONTROLLERS, (cluster, incident) -> {
        ControllerNode leader = cluster.leader();
        leader.process().askToEnd();
        return () -> {
            leader.process().awaitExit(60);
            cluster.controllers().start(leader);
        };
    }),
    LEADER_FROZEN(Lane.CONTROLLERS, (cluster, incident) -> {
        ControllerNode leader = cluster.leader();
        leader.process().freeze();
        return () -> leader.process().thaw();
    }),
    LEADER_WITH_SLOW_DISK(Lane.CONTROLLERS, (cluster, incident) -> {
        return Strace.attach(cluster.leader().process().pid(), "delay_enter=500ms:when=1+")::close;
    }),
    LEADER_WITHOUT_POWER(Lane.CONTROLLERS, (cluster, incident) -> {
        ControllerNode leader = cluster.leader();
        cluster.disks().cutPower(leader.storePath(), List.of(leader.process().handle()));
        return () -> {
            cluster.disks().restorePower(leader.storePath());
            cluster.controllers().start(leader);
        };
    }),
    LEADER_WITH_FULL_DISK(Lane.CONTROLLERS, (cluster, incident) -> {
        ControllerNode leader = cluster.leader();
        cluster.disks().fill(leader.storePath());
        return () -> cluster.disks().makeRoom(leader.storePath());
    }),
    FOLLOWER_WITH_FLIPPED_BIT(Lane.CONTROLLERS, (cluster, incident) -> {
        // With two damaged stores of three nobody may lead.
        cluster.awaitControllersWhole();
        ControllerNode follower = cluster.follower();
        follower.process().kill();
        if (cluster.controllers().kind().isOurs()) {
            BitFlip.inTheLargest(follower.storePath().resolve("raft"), ".log");
        }
        return () -> cluster.controllers().start(follower);
    }),
    FOLLOWER_REPLACED(Lane.CONTROLLERS, (cluster, incident) -> {
        cluster.replace(cluster.follower());
        return () -> {};
    }),
    /** And back: the others are of the older release all the time. */
    FOLLOWER_UPGRADED(Lane.CONTROLLERS, (cluster, incident) -> {
        ControllerNode follower = cluster.follower();
        cluster.restartAs(cluster.newRelease(), follower);
        return () -> cluster.restartAs(cluster.oldRelease(), follower);
    }),
    CERTIFICATES_RENEWED(Lane.CONTROLLERS, (cluster, incident) -> {
        cluster.renewCertificates();
        return () -> {};
    }),
    ALL_CONTROLLERS_KILLED(Lane.CONTROLLERS, (cluster, incident) -> {
        cluster.controllers().killAll();
        return cluster.controllers()::startAll;
    }),

    LEADER_CUT_FROM_CONTROLLERS(Lane.NETWORK, (cluster, incident) -> {
        ControllerNode leader = cluster.leader();
        cluster.network().cut(leader.host(), cluster.otherControllerHosts(leader));
        return cluster.network()::heal;
    }),
    LEADER_DEAF(Lane.NETWORK, (cluster, incident) -> {
        ControllerNode leader = cluster.leader();
        cluster.otherControllerHosts(leader).forEach(other -> cluster.network().cutOneWay(other, leader.host()));
        return cluster.network()::heal;
    }),
    LEADER_UNPLUGGED(Lane.NETWORK, (cluster, incident) -> {
        cluster.network().unplug(cluster.leader().host());
        return cluster.network()::heal;
    }),
    MASTER_UNPLUGGED(Lane.NETWORK, (cluster, incident) -> {
        cluster.network().unplug(cluster.master(incident.group()).host());
        return cluster.network()::heal;
    }),
    MASTER_CUT_FROM_CONTROLLERS(Lane.NETWORK, (cluster, incident) -> {
        cluster.network().cut(cluster.master(incident.group()).host(), cluster.controllerHosts());
        return cluster.network()::heal;
    }),
    /** One half by a broken line, the other by a firewall that forgets connections: replication begins anew at once. */
    MASTER_CUT_FROM_SLAVES(Lane.NETWORK, (cluster, incident) -> {
        Broker master = cluster.master(incident.group());
        boolean brokenLine = incident.beginMs() % 2 == 1;
        for (Broker slave : cluster.otherBrokers(incident.group(), master)) {
            if (brokenLine) {
                cluster.network().cut(master.host(), slave.host());
            } else {
                cluster.network().endConnections(master.host(), slave.host());
            }
        }
        return cluster.network()::heal;
    }),
    MASTER_DEAF_TO_CONTROLLERS(Lane.NETWORK, (cluster, incident) -> {
        Broker master = cluster.master(incident.group());
        cluster.controllerHosts().forEach(host -> cluster.network().cutOneWay(host, master.host()));
        return cluster.network()::heal;
    }),
    PACKETS_LOST(Lane.NETWORK, (cluster, incident) -> {
        cluster.network().lose(20, cluster.leader().host());
        cluster.network().lose(20, cluster.master(incident.group()).host());
        return cluster.network()::heal;
    }),

    MASTER_KILLED(Lane.BROKERS, (cluster, incident) -> {
        return happens(Fault.KILLED, cluster.master(incident.group()));
    }),
    MASTER_ENDED(Lane.BROKERS, (cluster, incident) -> {
        return happens(Fault.ENDED, cluster.master(incident.group()));
    }),
    MASTER_FROZEN(Lane.BROKERS, (cluster, incident) -> {
        return happens(Fault.FROZEN, cluster.master(incident.group()));
    }),
    /** With the agent, in two cases of three, it loses what it had not synced. */
    SLAVE_KILLED(Lane.BROKERS, (cluster, incident) -> {
        Broker slave = cluster.slave(incident.group());
        boolean keepsPower = slave.kind() == BrokerKind.UNMODIFIED
                || incident.beginMs() % 3 == 0
                // While no controller says who is master, it may be this one.
                || cluster.dependsOnPowerOfMaster(incident.group());
        return keepsPower ? happens(Fault.KILLED, slave) : losesPowerOrDisk(cluster, slave, incident);
    }),
    SLAVE_FROZEN(Lane.BROKERS, (cluster, incident) -> {
        return happens(Fault.FROZEN, cluster.slave(incident.group()));
    }),
    MASTER_WITHOUT_POWER(Lane.BROKERS, (cluster, incident) -> {
        Broker master = cluster.master(incident.group());
        if (master.kind() == BrokerKind.UNMODIFIED) {
            throw new IllegalStateException("without the agent it may have no identity afterwards");
        }
        if (cluster.dependsOnPowerOfMaster(incident.group())) {
            throw new IllegalStateException("it is alone in its SyncStateSet, and acknowledges before it syncs");
        }
        return losesPowerOrDisk(cluster, master, incident);
    }),
    /** An operator starts it anew when there is room: what hangs in RocketMQ then hangs for good. */
    MASTER_WITH_FULL_DISK(Lane.BROKERS, (cluster, incident) -> {
        if (cluster.keepsTornMessages(incident.group())) {
            throw new IllegalStateException("brokers without the agent may not recover from it");
        }
        Broker master = cluster.master(incident.group());
        cluster.disks().fill(master.store());
        return () -> {
            cluster.disks().makeRoom(master.store());
            master.process().kill();
            master.start();
        };
    }),
    /** Its disk was replaced: it comes back as a new replica. */
    SLAVE_EMPTIED(Lane.BROKERS, (cluster, incident) -> {
        Broker slave = cluster.slave(incident.group());
        slave.close();
        if (!cluster.doesWithout(incident.group(), slave)) {
            slave.start();
            throw new IllegalStateException("nobody else is master");
        }
        Folders.empty(slave.store());
        return slave::start;
    }),
    /** Where that may cost no message, they lose their power. */
    ALL_BROKERS_KILLED(Lane.BROKERS, (cluster, incident) -> {
        List<Broker> all = cluster.brokers(incident.group());
        if (cluster.survivesAnyPowerCut(incident.group())) {
            List<Runnable> restarts = all.stream()
                    .map(broker -> losesPower(cluster.disks(), broker))
                    .toList();
            return () -> restarts.forEach(Runnable::run);
        }
        all.forEach(broker -> broker.process().kill());
        return () -> all.forEach(Broker::start);
    }),
    /** The master goes on first, so that it is elected again, under a new epoch, while its slaves are still connected. */
    ALL_BROKERS_FROZEN(Lane.BROKERS, (cluster, incident) -> {
        Broker master = cluster.master(incident.group());
        List<Broker> slaves = cluster.otherBrokers(incident.group(), master);
        slaves.forEach(Fault.FROZEN::strike);
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(2));
        Fault.FROZEN.strike(master);
        return () -> {
            Fault.FROZEN.heal(master);
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(2));
            slaves.forEach(Fault.FROZEN::heal);
        };
    }),
    MASTER_UPGRADED(Lane.BROKERS, (cluster, incident) -> {
        Broker master = cluster.master(incident.group());
        cluster.restartAs(cluster.newRelease(), master);
        return () -> cluster.restartAs(cluster.oldRelease(), master);
    }),
    SWITCH_OVER(Lane.BROKERS, (cluster, incident) -> {
        String group = cluster.groupName(incident.group());
        cluster.slave(incident.group())
                .id()
                .ifPresent(id -> cluster.operate("group", "switchover", group, "--to", Long.toString(id)));
        return () -> {};
    }),
    MACHINE_DRAINED(Lane.BROKERS, (cluster, incident) -> {
        String machine = cluster.master(incident.group()).host().address();
        // The campaign stops no drained machine on purpose, and wants drains beside other faults too.
        cluster.operate("drain", "--machine", machine, "--allow-downtime");
        return () -> cluster.mqctl("undrain", "--machine", machine);
    }),

    LEADER_CLOCK_AHEAD(Lane.CLOCKS, (cluster, incident) -> {
        return cluster.setClock(cluster.leader().host(), Duration.ofHours(1));
    }),
    LEADER_CLOCK_BEHIND(Lane.CLOCKS, (cluster, incident) -> {
        return cluster.setClock(cluster.leader().host(), Duration.ofDays(-1));
    }),
    MASTER_CLOCK_AHEAD(Lane.CLOCKS, (cluster, incident) -> {
        return cluster.setClock(cluster.master(incident.group()).host(), Duration.ofHours(1));
    }),
    MASTER_CLOCK_BEHIND(Lane.CLOCKS, (cluster, incident) -> {
        return cluster.setClock(cluster.master(incident.group()).host(), Duration.ofDays(-1));
    }),
    SLAVE_CLOCK_AHEAD(Lane.CLOCKS, (cluster, incident) -> {
        return cluster.setClock(cluster.slave(incident.group()).host(), Duration.ofHours(1));
    }),
    SLAVE_CLOCK_BEHIND(Lane.CLOCKS, (cluster, incident) -> {
        return cluster.setClock(cluster.slave(incident.group()).host(), Duration.ofDays(-1));
    }),

    LEADER_DELAYED(Lane.DELAYS, (cluster, incident) -> {
        return cluster.delay(cluster.leader().host());
    }),
    MASTER_DELAYED(Lane.DELAYS, (cluster, incident) -> {
        return cluster.delay(cluster.master(incident.group()).host());
    }),
    SLAVE_DELAYED(Lane.DELAYS, (cluster, incident) -> {
        return cluster.delay(cluster.slave(incident.group()).host());
    }),
    /** Below the size of most pending messages, and of a pop's checkpoint. */
    SIZE_LIMIT_LOWERED(Lane.LIMITS, (cluster, incident) -> cluster.setKey("maxMessageSize", 10, 4 << 20)),
    /** Below a pop's invisible time. */
    DELAY_LIMIT_LOWERED(Lane.LIMITS, (cluster, incident) -> cluster.setKey("timerMaxDelaySec", 1, 3 * 24 * 3_600));

    /** Parts of a cluster to which one thing is done at a time. */
    enum Lane {
        CONTROLLERS,
        NETWORK,
        BROKERS,
        CLOCKS,
        DELAYS,
        LIMITS
    }

    /** How it strikes; the result undoes it. */
    @FunctionalInterface
    private interface Strike {
        Runnable at(CampaignCluster cluster, Incident incident) throws IOException;
    }

    private final Lane lane;
    private final Strike strike;

    IncidentKind(Lane lane, Strike strike) {
        this.lane = lane;
        this.strike = strike;
    }

    Lane lane() {
        return lane;
    }

    /** Strikes; the result undoes it. */
    Runnable strike(CampaignCluster cluster, Incident incident) throws IOException {
        return strike.at(cluster, incident);
    }

    private static Runnable happens(Fault fault, Broker broker) {
        fault.strike(broker);
        return () -> fault.heal(broker);
    }

    /** In one half only its disk does, and it runs on until that is mended: what it writes into mapped memory is skipped. */
    private static Runnable losesPowerOrDisk(CampaignCluster cluster, Broker broker, Incident incident) {
        if (incident.beginMs() % 2 == 0
                || cluster.dependsOnDiskOfMaster(incident.group())
                || cluster.keepsTornMessages(incident.group())) {
            return losesPower(cluster.disks(), broker);
        }
        List<ProcessHandle> processes = broker.processes();
        cluster.disks().fail(broker.store());
        return () -> {
            Disks.kill(processes);
            getsPower(cluster.disks(), broker);
        };
    }

    private static Runnable losesPower(Disks disks, Broker broker) {
        disks.cutPower(broker.store(), broker.processes());
        return () -> getsPower(disks, broker);
    }

    private static void getsPower(Disks disks, Broker broker) {
        disks.restorePower(broker.store());
        broker.start();
    }
}
