package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.SimulatedGroup;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that three controllers give the same console. They have no certificates, and users only in a file. The last test ends their
 * majority.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleFollowersIT {
    private static final String ALICE = "by alice from 127.0.0.1";

    private ControllerCluster controllers;
    private ControllerNode leader;
    private ControllerNode follower;
    private Browser browser;
    private ConsolePage page;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        Path users = Files.writeString(
                Files.createTempFile(folder, "users", ""), "alice operator of-alice\nbob reader of-bob\n");
        controllers = new ControllerCluster(ControllerKind.OURS, 3, folder, ControllerCluster.LONG_TIMEOUTS);
        controllers.configure("authenticationEnabled", "force");
        controllers.configure("authenticationUserFile", users.toString());
        controllers.configure(
                "innerClientAuthenticationCredentials",
                "{\"accessKey\":\"inner\",\"secretKey\":\"only-for-tests-0123456789\"}");
        // The simulated brokers have no credentials.
        controllers.configure("authenticationWhitelist", "904,1001,1002,1003,1005,1006,1011,1013");
        controllers.startAll();
        browser = Browser.open(folder, "about:blank");
        page = new ConsolePage(browser);
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        controllers.close();
    }

    @BeforeEach
    void findTheLeader() {
        controllers.startAll();
        Awaitility.await("the controllers are ready").atMost(Patience.of(60)).until(controllers::isReady);
        leader = controllers.awaitLeader();
        follower = controllers.followerOf(leader);
    }

    @AfterEach
    void leave() {
        assertEquals(List.of(), browser.complaints());
    }

    private void signInAt(ControllerNode node, String user) {
        browser.driver().get("about:blank");
        browser.clearCookies();
        browser.driver().get(ConsolePage.addressOf(node));
        page.signIn(user, "of-" + user);
        page.awaitLive();
    }

    private SimulatedGroup group(String name, String... machines) throws IOException {
        return new SimulatedGroup(controllers, name).start(List.of(machines), 30_000);
    }

    @Test
    @Order(1)
    void aFollowerKnowsLivenessAndShowsTheUserWithTheRole() throws IOException {
        try (SimulatedGroup group = group("known", "127.0.1.1", "127.0.1.2", "127.0.1.3")) {
            signInAt(follower, "bob");
            page.await("#user", "bob", "reader", "actions need the operator role");
            page.await("#canvas .state", "ok");
            group.broker(3).die();
            page.openGroup(SimulatedGroup.CLUSTER, group.name());
            page.await("#group .problem", "replica 3 is down");
            assertEquals("", page.visible("[data-action]"));

            signInAt(follower, "alice");
            page.awaitText("#user", "alice (operator)"::equals);
        }
    }

    @Test
    @Order(2)
    void aFollowerActsAndEveryControllerShowsTheSameAuthorsAndDurations() throws IOException {
        try (SimulatedGroup group = group("shared", "127.0.2.1", "127.0.2.2")) {
            signInAt(follower, "alice");
            // The failover comes first, because a later entry of the Raft log completes its durations.
            group.broker(1).die();
            group.awaitMaster(2);
            page.go("machines");
            // It is the group's last replica.
            page.begin("drain-machine-127.0.2.2");
            browser.click("#allow-downtime");
            page.confirm();
            page.perform("undrain-machine-127.0.2.2");
            page.openGroup(SimulatedGroup.CLUSTER, group.name());
            page.perform("pause-group");
            page.perform("resume-group");

            for (String kind :
                    List.of("replica_drained", "replica_undrained", "elections_paused", "elections_resumed")) {
                page.awaitText("#group-events [data-kind=" + kind + "]", event -> event.endsWith(ALICE));
            }
            page.await("#group-events .failover", "detection ", "election ", "connections");
            page.await("#group-events", "served a request: resume elections");
            List<String> events = events();

            signInAt(leader, "bob");
            awaitEvents(group, events);
            leader.process().kill();
            signInAt(controllers.awaitLeader(), "bob");
            awaitEvents(group, events);
        }
    }

    private List<String> events() {
        return List.of(page.visible("#group-events > li").split("\n", -1));
    }

    private void awaitEvents(SimulatedGroup group, List<String> lines) {
        page.openGroup(SimulatedGroup.CLUSTER, group.name());
        page.awaitValue(
                "the same events: " + lines,
                () -> String.join("\n", events()),
                shown -> shown.endsWith(String.join("\n", lines)));
    }

    @Test
    @Order(3)
    void aControllerWithoutAMajorityKnowsNothing() throws IOException {
        try (SimulatedGroup group = group("alone", "127.0.3.1", "127.0.3.2")) {
            // A replica outside the SyncStateSet once made this group look as if it only lagged.
            group.join(3);
            signInAt(follower, "alice");
            page.go("?find=alone");
            page.await("#canvas", "alone");

            controllers.nodes().stream()
                    .filter(node -> node != follower)
                    .forEach(node -> node.process().kill());
            group.broker(1).die();

            page.await("#headline", "unknown", "no failover is possible");
            page.awaitText("#canvas .state", "unknown"::equals);
            page.await("#canvas .addresses", "unknown; last recorded: 1");
            assertTrue(page.value("document.title").startsWith("unknown"));
            page.assertNothingLooksGood();

            page.openGroup(SimulatedGroup.CLUSTER, group.name());
            page.await(".roles", "unknown; last recorded: 1");
            page.await(".replica", "state unknown", "no leader");
            assertEquals("", page.visible("[data-action]:enabled"));
            page.assertNothingLooksGood();

            page.go("machine/127.0.3.1");
            page.await("#if-lost", "If 127.0.3.1 fails");
            page.await("#headline", "no failover is possible");
            page.assertNothingLooksGood();
        }
    }
}
