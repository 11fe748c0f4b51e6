package io.mqcontroller.it.scenario.security;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fixtures.MembersTool;
import io.mqcontroller.it.fixtures.Stranger;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.Product;
import io.mqcontroller.it.remoting.Answer;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests whom controllers without security settings serve. Each has a host of its own, and none trusts the test's. */
@NullMarked
@Tag("network")
class UntrustedHostIT {
    private static final String STRANGER = "192.0.2.200";

    private static final Set<String> LOOK_UPS =
            Set.of("hello", "cluster", "members", "group", "next_broker_id", "1004", "1005", "1006", "1012");

    /**
     * These get no rejection, and must change nothing: an application for an id that is taken, two reports whose sender reads no response,
     * and a response to no request.
     */
    private static final Set<String> WITHOUT_EFFECT = Set.of("apply_broker_id", "1013", "904", "starting", "relayed");

    private final Network network = Network.open();
    private final Path folder;
    private int commands;

    UntrustedHostIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void closeNetwork() {
        network.close();
    }

    @Test
    void ofAllRequestsAndRoutesOnlyLookUpsProbesAndStaticPagesAreServed() throws Exception {
        // Without a user, the console has no routes for actions.
        Map<String, String> keys =
                Map.of("initAuthenticationUser", "{\"username\":\"admin\",\"password\":\"of-the-admin\"}");
        try (ControllerCluster controllers = start(1, network.hostForEach(), keys)) {
            ControllerNode node = controllers.awaitLeader();
            try (ControllerClient broker = node.connect()) {
                Answer applied = broker.applyBrokerId(Broker.CLUSTER, TestCluster.GROUP, 1, Stranger.CHECK_CODE);
                assertEquals(0, applied.code(), applied.remark());
            }
            run(network.hub(), "ip", "addr", "add", STRANGER + "/32", "dev", "hub");
            run(network.hub(), "ip", "route", "add", node.host().address(), "dev", "hub", "src", STRANGER);

            String before = groups(node);
            assertTrue(before.contains(Stranger.ADDRESS), before);
            Set<String> served = new TreeSet<>();
            Stranger.rejections(node.address())
                    .forEach((request, rejection) -> rejection.ifPresentOrElse(
                            text -> assertTrue(
                                    request.equals("proof") || namesAddressAndRemedy(text), request + ": " + text),
                            () -> served.add(request)));
            assertEquals(
                    LOOK_UPS,
                    served.stream().filter(not(WITHOUT_EFFECT::contains)).collect(toSet()));
            assertEquals(before, groups(node));

            mqctl(node, "config", "set", "trustedHosts", STRANGER);
            String listing = request(node, "GET", "/no-such-page").body();
            mqctl(node, "config", "set", "trustedHosts", "192.0.2.201");
            List<String> routes =
                    List.of(listing.replaceAll("(?s).*\\[|].*", "").split(", "));
            assertTrue(routes.containsAll(List.of("/api/v1/places", "/api/v1/elect")), listing);
            assertEquals(
                    new TreeSet<>(Set.of("/api/v1/session", "/healthz", "/livez", "/metrics", "/readyz")),
                    servedRoutes(node, routes));
        }
    }

    /** Without the console's files and the manual, which are the same in every installation. */
    private static Set<String> servedRoutes(ControllerNode node, List<String> routes) throws Exception {
        Set<String> served = new TreeSet<>();
        for (String route : routes) {
            for (String method : List.of("GET", "POST")) {
                HttpResponse<String> response = request(node, method, route);
                if (response.statusCode() != 401 || !namesAddressAndRemedy(response.body())) {
                    served.add(route);
                }
            }
        }
        served.removeIf(route -> route.matches("/|/(docs|runbooks)/.*|/(?!api/).*\\.(js|css|svg|json|html)"));
        return served;
    }

    /** The replicated state, and who is alive. */
    private static String groups(ControllerNode node) throws IOException {
        return MembersTool.ask(
                        node.address(),
                        ClientFrame.newBuilder()
                                .setGroup(GroupRequest.newBuilder()
                                        .setGroup(GroupName.newBuilder()
                                                .setCluster(Broker.CLUSTER)
                                                .setBrokerName(TestCluster.GROUP))))
                .getGroup()
                .getGroup()
                .toString();
    }

    private static boolean namesAddressAndRemedy(String text) {
        return text.contains(STRANGER) && text.contains("mqctl ");
    }

    @Test
    void aMemberThatHasMissedTheArrivalOfTheLeaderFollowsIt() {
        try (ControllerCluster controllers = start(3, network.hostForEach(), ControllerCluster.LONG_TIMEOUTS)) {
            ControllerNode leader = controllers.awaitLeader();
            ControllerNode behind = controllers.followerOf(leader);
            network.unplug(behind.host());
            ControllerNode added = controllers.startJoining();
            await("the new controller runs", () -> added.httpStatus("/livez") == 200);
            mqctl(leader, "node", "add", added.id(), "--address", added.address(), "--wait");
            mqctl(leader, "node", "promote", added.id(), "--wait");
            mqctl(leader, "node", "transfer", added.id());
            await("it leads", added::saysItLeads);

            network.heal();

            await(
                    "the old member follows it",
                    () -> behind.metadata()
                            .filter(answer -> added.id().equals(answer.fields().get("controllerLeaderId")))
                            .isPresent());
        }
    }

    @Test
    void membersThatAreListedByTheirSecondAddressesFormACluster() {
        Placement aliases = name -> {
            Host host = network.host(name);
            String alias = "192.0.2.10" + name.substring(1);
            run(host, "ip", "addr", "add", alias + "/24", "dev", "eth0");
            return new Host(name, alias, host.entry());
        };
        try (ControllerCluster controllers = start(2, aliases, ControllerCluster.LONG_TIMEOUTS)) {
            for (ControllerNode node : controllers.nodes()) {
                assertFalse(node.process().tail(1_000).contains("event=peer_refused"), controllers::describe);
            }
        }
    }

    private ControllerCluster start(int size, Placement placement, Map<String, String> keys) {
        ControllerCluster controllers = new ControllerCluster(ControllerKind.OURS, size, placement, folder, keys);
        try {
            controllers.startAll();
            await("the controllers are ready", controllers::isReady);
            return controllers;
        } catch (RuntimeException e) {
            String state = controllers.describe();
            controllers.close();
            throw new AssertionError(state, e);
        }
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Patience.of(20)).until(condition);
    }

    private static HttpResponse<String> request(ControllerNode node, String method, String path)
            throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://" + node.host().at(node.httpPort()) + path))
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .timeout(Patience.of(10))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    /** On the controller's machine. */
    private void mqctl(ControllerNode node, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "HOME=" + folder,
                "MQCTL_ENDPOINTS=" + node.address(),
                Product.underTest().mqctl().toString()));
        command.addAll(List.of(arguments));
        run(node.host(), command.toArray(String[]::new));
    }

    private void run(Host host, String... command) {
        try (ManagedProcess process =
                ManagedProcess.start("command-" + ++commands, folder, host.command(List.of(command)), Map.of())) {
            assertEquals(0, process.awaitExit(60), () -> String.join(" ", command) + "\n" + process.tail(20));
        }
    }
}
