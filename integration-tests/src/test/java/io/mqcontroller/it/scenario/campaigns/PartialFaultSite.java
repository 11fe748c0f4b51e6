package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fault.WallClocks;
import io.mqcontroller.it.process.Placement;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/** Runs a secured cluster with the recommended settings, in which each broker has its own host, disk and clock. */
@NullMarked
record PartialFaultSite(Network network, Disks disks, WallClocks clocks, ReferenceCluster cluster)
        implements AutoCloseable {
    /** Shorter than the application's delays, so that every timed or popped message is stored again on its way. */
    private static final String TIMER_WINDOW_S = "3";

    /** @param withClocks false: the clocks cannot be set, and the brokers run faster */
    static PartialFaultSite prepare(boolean withClocks, boolean slavesActAsMaster) {
        Network network = Network.open();
        Disks disks = new Disks();
        WallClocks clocks = new WallClocks();
        Placement plain = network.hostForEach();
        Placement settable = withClocks ? clocks.on(plain) : plain;
        TestCluster.Builder builder = ShortTimers.brokers(ReferenceCluster.recommended())
                .controllers(1)
                .placement(name -> (name.startsWith("broker") ? settable : plain).hostOf(name))
                .brokerKey("timerRollWindowSlot", TIMER_WINDOW_S)
                .brokerKey("cleanResourceInterval", "1000")
                .brokerKey("enableSlaveActingMaster", Boolean.toString(slavesActAsMaster))
                .brokerKey("enableRemoteEscape", Boolean.toString(slavesActAsMaster));
        // The cluster starts afterwards, so that a failed start leaves no disk or network to the next seed.
        return new PartialFaultSite(network, disks, clocks, ReferenceCluster.startSecured(builder, unstarted -> {}));
    }

    void start() {
        brokers().forEach(broker -> disks.mountAt(broker.store()));
        cluster.servers().heal();
    }

    List<Broker> brokers() {
        return cluster.servers().brokers();
    }

    /** The master in half of the cases. */
    Broker anyBroker(SplittableRandom random) {
        return random.nextBoolean()
                ? cluster.servers().master()
                : cluster.slaves().get(random.nextInt(2));
    }

    int controllerPort() {
        String address = cluster.servers().controllers().nodes().get(0).address();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    void note(Broker broker, Object detail) {
        System.out.printf(
                "CAMPAIGN strikes %s %s: %s%n",
                broker == cluster.servers().master() ? "the master" : "the slave",
                broker.host().name(),
                detail);
    }

    void awaitProblem(String code) {
        cluster.servers()
                .await(
                        "the group's problem is " + code,
                        60,
                        () -> cluster.mqctl(
                                "group", "describe", cluster.servers().groupName(), "-o", "json"),
                        report -> report.contains(code));
    }

    void moveMasterToOrFrom(Broker broker) {
        cluster.servers().awaitAllInSync();
        String group = cluster.servers().groupName();
        if (broker == cluster.servers().master()) {
            long next = cluster.slaves().get(0).id().orElseThrow();
            cluster.mqctl("group", "switchover", group, "--to=" + next);
        } else {
            // A switchover rejects a slave whose clock is wrong.
            cluster.mqctl("group", "elect", group, "--to=" + broker.id().orElseThrow(), "--yes");
        }
    }

    @Override
    public void close() {
        brokers().forEach(Broker::close);
        disks.close();
        cluster.close();
        clocks.close();
        network.close();
    }
}
