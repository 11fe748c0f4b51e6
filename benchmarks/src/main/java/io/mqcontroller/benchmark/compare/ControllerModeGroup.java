package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.remoting.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Adapts a group in controller mode, under our controllers or Apache's. */
record ControllerModeGroup(ReferenceCluster cluster) implements ReplicaGroup {
    @Override
    public Path folder() {
        return cluster.servers().folder();
    }

    @Override
    public String nameServer() {
        return cluster.servers().nameServer().address();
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
    public void prepare() {
        if (cluster.servers().controllers().kind().isOurs()) {
            // Loading mqctl takes seconds of CPU time, which would count against the first switchover.
            cluster.mqctl("group", "list");
        }
    }

    @Override
    public Broker awaitHealthy() {
        return cluster.servers()
                .broker(cluster.servers().awaitAllInSync().master().orElseThrow());
    }

    @Override
    public void awaitContinuesWithout(Broker broker) {
        cluster.awaitContinuesWithout(broker);
    }

    @Override
    public void switchOver(Broker master) throws IOException {
        TestCluster servers = cluster.servers();
        if (servers.controllers().kind().isOurs()) {
            cluster.mqctl("group", "switchover", servers.groupName());
            return;
        }
        // The request of mqadmin electMaster.
        try (ControllerClient leader = servers.controllers().connectToLeader()) {
            long successor = allBut(master).get(0).id().orElseThrow();
            Answer response = leader.elect(Broker.CLUSTER, servers.groupName(), successor, true);
            if (response.code() != 0) {
                throw new IOException("the controller did not elect replica " + successor + ": " + response);
            }
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
