package io.mqcontroller.it.scenario.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.Prometheus;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.scenario.deployment.Deployment.Layout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Follows RocketMQ's deployment document, which distributes no secret and names no trusted host. The test, its clients and Prometheus run
 * on a machine that no file names. Between them, the cases combine both layouts with both kinds of broker.
 */
@Tag("network")
@Tag("exclusive")
class DeploymentDocumentIT {
    private static final String TOPIC = "orders";

    @ParameterizedTest
    @CsvSource({"STANDALONE, UNMODIFIED", "IN_NAME_SERVER, WITH_AGENT"})
    void aNewClusterFailsOverAndCanBeOperated(Layout layout, BrokerKind kind) throws IOException {
        try (Deployment site = new Deployment(layout)) {
            site.startServers();
            for (Broker broker : site.brokers()) {
                site.startControlled(broker, kind);
            }
            awaitBothInSync(site);
            createTopic(site);

            Broker first = awaitBothInSync(site);
            assertNothingLost(site, sendThroughFailover(site, first));
            site.startControlled(first, kind);
            awaitBothInSync(site);

            String leader = site.awaitLeader();
            String id = Long.toString(first.id().orElseThrow());
            mqadmin(site, "ControllerLeaderId", "getControllerMetaData", "-a", leader);
            mqadmin(site, "enableElectUncleanMaster += +false", "getControllerConfig", "-a", leader);
            mqadmin(
                    site,
                    "success",
                    "updateControllerConfig",
                    "-a",
                    leader,
                    "-k",
                    "notifyBrokerRoleChanged",
                    "-v",
                    "true");
            mqadmin(
                    site,
                    "MasterEpoch",
                    "electMaster",
                    "-a",
                    leader,
                    "-c",
                    Broker.CLUSTER,
                    "-bn",
                    Deployment.GROUP,
                    "-b",
                    id);
            mqadmin(site, "MasterAddr\\s+" + first.address(), "getSyncStateSet", "-a", leader, "-b", Deployment.GROUP);

            try (Prometheus prometheus = Prometheus.scrape(
                    site.folder(), site.metricsTargets(), Checkout.root().resolve("conf/prometheus/rules.yml"))) {
                site.await("Prometheus is ready", prometheus::isReady);
                site.await(
                        "Prometheus scrapes all controllers",
                        () -> prometheus.query("up == 1").size() == 3);
                site.await(
                        "it sees that no master is missing",
                        () -> !prometheus
                                .query("mqcontroller_masters_missing == 0")
                                .isEmpty());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"STANDALONE, WITH_AGENT", "IN_NAME_SERVER, UNMODIFIED"})
    void aMasterAndItsSlaveAreUpgradedInPlace(Layout layout, BrokerKind kind) throws IOException {
        try (Deployment site = new Deployment(layout)) {
            Broker master = site.brokers().getFirst();
            Broker slave = site.brokers().getLast();
            site.startServers();
            site.startPlain(master, 0, "SYNC_MASTER");
            site.await("the master has started", master::hasBooted);
            site.startPlain(slave, 1, "SLAVE");
            site.await("the slave has started", slave::hasBooted);
            createTopic(site);
            List<Send> sends = new ArrayList<>();
            try (Load producer = producer(site, "before")) {
                awaitMore(site, producer);
                producer.stop();
                sends.addAll(producer.sends());
            }

            mqadmin(site, "success", "updateBrokerConfig", "-b", master.address(), "-k", "brokerPermission", "-v", "4");
            slave.process().terminate(60);
            master.process().terminate(60);
            site.startControlled(master, kind);
            assertEquals(master, site.awaitMaster("the old master is elected", view -> true));
            site.startControlled(slave, kind);

            sends.addAll(sendThroughFailover(site, awaitBothInSync(site)));
            assertNothingLost(site, sends);
        }
    }

    private static Broker awaitBothInSync(Deployment site) {
        return site.awaitMaster(
                "both replicas are in sync",
                view -> view.inSync().size() == 2 && view.alive().size() == 2);
    }

    private static void createTopic(Deployment site) {
        for (Broker broker : site.brokers()) {
            mqadmin(site, "success", "updateTopic", "-b", broker.address(), "-t", TOPIC);
        }
    }

    private static List<Send> sendThroughFailover(Deployment site, Broker master) {
        try (Load producer = producer(site, "after")) {
            awaitMore(site, producer);
            master.process().kill();
            site.awaitMaster(
                    "the slave is elected", view -> !view.isMaster(master.id().orElseThrow()));
            awaitMore(site, producer);
            producer.stop();
            return producer.sends();
        }
    }

    private static Load producer(Deployment site, String keyPrefix) {
        return Load.start(
                TestTopic.of(site.folder(), site.nameServers(), TOPIC),
                Client.producer(50, 1_000).with("keys", keyPrefix));
    }

    private static void awaitMore(Deployment site, Load producer) {
        int enough = producer.acknowledged() + 50;
        site.await("more messages are acknowledged", () -> producer.acknowledged() >= enough);
    }

    private static void assertNothingLost(Deployment site, List<Send> sends) {
        List<Stored> stored =
                TestTopic.of(site.folder(), site.nameServers(), TOPIC).read();
        assertEquals(List.of(), new Checker(new History().addSends(sends).setTopics(List.of(stored))).lost());
    }

    /** Repeats a command until it prints what is expected, because a broker that has just started may respond too late for it. */
    private static void mqadmin(Deployment site, String expected, String command, String... options) {
        Pattern pattern = Pattern.compile(expected);
        site.await(
                "mqadmin " + command + " prints /" + expected + "/",
                () -> site.mqadmin().run(command, options),
                output -> pattern.matcher(output).find());
    }
}
