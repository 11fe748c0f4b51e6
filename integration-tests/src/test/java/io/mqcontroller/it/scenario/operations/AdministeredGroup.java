package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Runs the {@link AdminScript} against a group of two brokers, and then takes the group through a registration and a switchover. */
@NullMarked
final class AdministeredGroup {
    private static final String MARKER = "it-marker";
    private static final int DELETE_ROUTE = 216;

    private final TestCluster cluster;
    private final AdminSession admin;
    private final Broker master;
    private final Broker slave;
    private final List<String> failures = new ArrayList<>();

    /** @param failures of commands that printed an error, or lacked their effect */
    record Outcome(List<String> failures, AdminFacts afterRegistration, AdminFacts afterSwitchover) {}

    private AdministeredGroup(TestCluster cluster, AdminSession admin) {
        this.cluster = cluster;
        this.admin = admin;
        master = awaitRoutedMaster();
        slave = cluster.brokers().get(1 - cluster.brokers().indexOf(master));
    }

    static Outcome run(AdminScript script, boolean withAgent) throws IOException {
        try (TestCluster cluster = TestCluster.of(withAgent ? "effects-agent" : "effects-unmodified")
                        .version(Checkout.NEWEST_RELEASE)
                        .controllers(1)
                        .agents(withAgent ? 2 : 0)
                        .longTimeouts()
                        .explicitDurability(1)
                        .brokerKey("timerWheelEnable", "true")
                        .brokerKey(
                                "authenticationMetadataProvider",
                                "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider")
                        .brokerKey(
                                "authorizationMetadataProvider",
                                "org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider")
                        .start();
                AdminSession admin = new AdminSession(
                        Checkout.NEWEST_RELEASE,
                        cluster.folder(),
                        cluster.nameServer().address())) {
            return new AdministeredGroup(cluster, admin).follow(script);
        }
    }

    private Outcome follow(AdminScript script) throws IOException {
        admin.run("updateTopic", "-b", master.address(), "-t", MARKER);
        for (AdminScript.Step step : script.steps()) {
            execute(step);
        }
        // An unmodified slave copies the tables periodically, and the request modes after the others.
        admin.run("setConsumeMode", "-b", master.address(), "-t", MARKER, "-g", MARKER, "-m", "POP");
        awaitRegistration(master);
        awaitFact(slave, "modes/" + MARKER + "/" + MARKER + "/mode", "POP", 60);
        AdminFacts afterRegistration = facts(master);

        String id = Long.toString(slave.id().orElseThrow());
        cluster.await(
                "the slave is elected",
                60,
                () -> admin.run(
                        "electMaster",
                        "-a",
                        cluster.controllers().addresses(),
                        "-c",
                        Broker.CLUSTER,
                        "-bn",
                        TestCluster.GROUP,
                        "-b",
                        id),
                output -> cluster.findMaster().equals(Optional.of(slave)));
        assertEquals(slave, awaitRoutedMaster());
        awaitRegistration(slave);
        cluster.awaitAllInSync();
        return new Outcome(failures, afterRegistration, facts(slave));
    }

    private void execute(AdminScript.Step step) throws IOException {
        List<String> options = new ArrayList<>();
        for (String option : step.options()) {
            options.add(
                    option.startsWith("[")
                            ? Files.writeString(cluster.folder().resolve("list.json"), option)
                                    .toString()
                            : option.replace("$CLUSTER", Broker.CLUSTER)
                                    .replace("$GROUP", TestCluster.GROUP)
                                    .replace("$MASTER", master.address())
                                    .replace("$SLAVE", slave.address()));
        }
        String output = admin.run(step.command(), options.toArray(String[]::new));
        if (output.contains("Exception") || output.contains("usage:")) {
            failures.add(step + " printed " + output.replaceAll("\n\tat .*", ""));
            return;
        }
        for (Map.Entry<String, String> effect : step.effects().entrySet()) {
            try {
                awaitFact(master, effect.getKey(), effect.getValue(), 10);
            } catch (AssertionError e) {
                failures.add(step + ": expected " + effect + ", but found "
                        + facts(master).get(effect.getKey()));
            }
        }
    }

    private Broker awaitRoutedMaster() {
        cluster.await("the name server lists both brokers in their roles", 60, () -> {
            String route = admin.run("topicRoute", "-t", TestCluster.GROUP).replaceAll("[\"\\s]", "");
            return route.contains("0:" + cluster.master().address())
                    && cluster.brokers().stream().map(Broker::address).allMatch(route::contains);
        });
        return cluster.master();
    }

    /** Only the periodic registration brings back a route that the name server has lost. */
    private void awaitRegistration(Broker from) throws IOException {
        try (RemotingClient nameServer = new RemotingClient(cluster.nameServer().address())) {
            assertEquals(
                    0,
                    nameServer
                            .call(DELETE_ROUTE, Map.of("topic", MARKER), "", 30_000)
                            .code());
        }
        awaitFact(from, "routes/" + MARKER + "/0/perm", "6", 60);
    }

    private void awaitFact(Broker broker, String key, String value, int withinSeconds) {
        cluster.await(key + " is " + value, withinSeconds, () -> facts(broker).get(key), value::equals);
    }

    private AdminFacts facts(Broker broker) throws IOException {
        return new AdminFacts(broker, cluster.nameServer().address());
    }
}
