package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WindowType;

/** Tests the end of the console's sessions in Chromium, over HTTPS, from another host than the controller's. */
@Tag("network")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleSessionsIT {
    private static final String GROUP = "orders-7";
    private static final String ALICE = "alice operator of-alice\n";
    private static final String BOB = "bob reader of-bob\n";

    private Network network;
    private SessionClock clock;
    private Path tls;
    private ControllerCluster controllers;
    private ControllerNode node;
    private Browser browser;
    private ConsolePage page;
    private Path users;
    private String address;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        network = Network.open();
        clock = new SessionClock(folder);
        controllers = new ControllerCluster(
                        ControllerKind.OURS, 1, network.hostForEach(), folder, ControllerCluster.LONG_TIMEOUTS)
                .withJvmOptions("-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 " + clock.jvmOption());
        node = controllers.nodes().getFirst();
        tls = folder.resolve("tls");
        String configuration = controllers.writeConfiguration(node).toString();
        OperatorCommand.Result made =
                new OperatorCommand(folder, "").run("cert", "create", "-c", configuration, "--out", tls.toString());
        assertEquals(0, made.exitCode(), made.toString());
        users = folder.resolve("users");
        writeUsers(ALICE + BOB);
        controllers.configure(
                "tls.config.file", tls.resolve("controller-n0/tls.properties").toString());
        controllers.configure("authenticationEnabled", "force");
        controllers.configure("authenticationUserFile", users.toString());
        // The test's client finds the leader and registers a replica without credentials.
        controllers.configure("authenticationWhitelist", "1003,1005,1013");
        controllers.startAll();
        controllers.awaitLeader();
        try (ControllerClient broker = controllers.connectToLeader()) {
            String replica = network.hub().at(1);
            assertEquals(0, broker.applyBrokerId("C", GROUP, 1, replica + ";1").code());
            assertEquals(0, broker.register("C", GROUP, 1, replica).code());
        }
        address = "https://" + node.host().at(node.httpPort()) + "/";
        Browser.trust(folder, tls.resolve("ca/cert.pem"));
        browser = Browser.open(folder, "about:blank");
        page = new ConsolePage(browser);
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable opened : new AutoCloseable[] {browser, controllers, network}) {
            if (opened != null) {
                opened.close();
            }
        }
    }

    @BeforeEach
    void openWithoutASession() {
        browser.clearCookies();
        browser.driver().get(address);
        awaitSignInForm();
    }

    @AfterEach
    void leave() {
        browser.setOffline(false);
        browser.block();
        browser.driver().get("about:blank");
        assertEquals(List.of(), browser.complaints());
    }

    @Test
    void signingOutClearsEveryTab() {
        WebDriver driver = browser.driver();
        String first = driver.getWindowHandle();
        String second = driver.switchTo().newWindow(WindowType.TAB).getWindowHandle();
        try {
            driver.get(address);
            awaitSignInForm();
            driver.switchTo().window(first);
            signIn("alice");
            // The sign-in reaches the other tab too.
            driver.switchTo().window(second);
            page.await("#canvas", GROUP);
            page.go("machines");
            page.begin("drain-machine-" + network.hub().address());
            driver.switchTo().window(first);

            browser.click("#sign-out");

            awaitSignInForm();
            driver.switchTo().window(second);
            awaitSignInForm();
        } finally {
            driver.switchTo().window(second).close();
            driver.switchTo().window(first);
        }
    }

    @Test
    void aSignOutWithoutANetworkDropsTheDataSaysSoAndIsCompletedLater() {
        signIn("alice");
        browser.setOffline(true);

        browser.click("#sign-out");

        page.await("#session-problem", "The sign-out is not complete");
        assertNoData();
        // Only the reloaded page can reach the controller with its sign-out.
        browser.block("*/api/v1/session");
        browser.setOffline(false);
        browser.driver().navigate().refresh();
        page.await("#session-problem", "The sign-out is not complete");
        assertNoData();
        browser.block();
        awaitSignInForm();
    }

    @Test
    void anActionWithoutASessionAsksForASignIn() {
        signIn("alice");
        page.go("machines");
        page.begin("drain-machine-" + network.hub().address());
        // The silent replica blocks the drain for as long as the leader presumes that it is alive.
        browser.evaluate("document.querySelector('#allow-downtime')?.click()");
        // Without polls, only the response to the action can tell the page.
        browser.block("*/api/v1/state*");
        page.await("#stale", "No update since");
        browser.clearCookies();

        page.confirm();

        browser.block();
        awaitSignInForm();
        page.await("#entrance", "the action was not performed");
        page.signIn("alice", "of-alice");
        page.await("[data-action^=drain-machine]", "Drain");
    }

    @Test
    void aRestartOfTheControllerEndsTheSession() {
        signIn("alice");

        node.process().terminate(30);
        controllers.start(node);

        awaitSignInForm();
        assertEquals("Sign in", page.visible("button, #stale, #overview"));
        signIn("alice");
    }

    @Test
    void anIdleSessionExpiresWhileItsPagePolls() throws IOException {
        signIn("alice");

        clock.advance(Duration.ofMinutes(31));

        awaitSignInForm();
        page.await("#entrance", "Your session has ended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", BOB + "#!revoked bob\n", "a line with an error\n"})
    void aSessionEndsWithItsUser(String replacement) throws IOException {
        signIn("bob");
        try {
            writeUsers(ALICE + replacement);

            awaitSignInForm();
        } finally {
            writeUsers(ALICE + BOB);
            Awaitility.await("bob is a user again")
                    .atMost(Patience.of(20))
                    .until(this::lastUsers, line -> line.contains("bob"));
        }
    }

    @Test
    void anUntrustedHostIsToldItsAddressAndLosesTheDataWithTheTrust(@TempDir Path folder) {
        try (ControllerCluster byDefault = new ControllerCluster(
                ControllerKind.OURS, 1, network.hostForEach(), folder, ControllerCluster.LONG_TIMEOUTS)) {
            byDefault.configure(
                    "tls.config.file",
                    tls.resolve("controller-n0/tls.properties").toString());
            byDefault.configure("trustedHosts", "198.51.100.1");
            byDefault.startAll();
            ControllerNode leader = byDefault.awaitLeader();
            String own = network.hub().address();
            browser.driver().get("https://" + leader.host().at(leader.httpPort()) + "/");
            page.await("#entrance", "your browser at " + own + ", which is not a trusted host");
            assertEquals("mqctl config set trustedHosts LIST," + own, browser.text("#entrance code"));
            page.choose("zh");
            String chinese = browser.text("#entrance");
            page.choose("en");
            assertTrue(chinese.contains("浏览器地址是 " + own), chinese);

            setTrustedHosts(folder, leader, own);
            browser.evaluate("location.reload()");
            page.await("#nodes", leader.address());
            page.await("#link", "live");

            setTrustedHosts(folder, leader, "198.51.100.1");
            page.await("#entrance", "not a trusted host");
            assertFalse(page.value("document.documentElement.outerHTML").contains(leader.address()));
        }
    }

    private void setTrustedHosts(Path folder, ControllerNode leader, String hosts) {
        Path admin = tls.resolve("operator-admin");
        OperatorCommand.Result set = new OperatorCommand(folder, leader.address())
                .run(
                        "--cert=" + admin.resolve("cert.pem"),
                        "--key=" + admin.resolve("key.pem"),
                        "config",
                        "set",
                        "trustedHosts",
                        hosts);
        assertEquals(0, set.exitCode(), set.toString());
    }

    private String lastUsers() throws IOException {
        try (Stream<String> log = Files.lines(users.resolveSibling("controller-n0.log"))) {
            return log.filter(line -> line.contains("event=users_taken")).reduce("", (earlier, later) -> later);
        }
    }

    private void writeUsers(String lines) throws IOException {
        Path next = Files.writeString(Files.createTempFile(users.getParent(), "users", ""), lines);
        Files.move(next, users, StandardCopyOption.ATOMIC_MOVE);
    }

    private void signIn(String name) {
        page.signIn(name, "of-" + name);
        page.await("#canvas", GROUP);
    }

    /** The cluster's data must be gone, not hidden. */
    private void awaitSignInForm() {
        page.await("#entrance button.main", "Sign in");
        assertNoData();
    }

    private void assertNoData() {
        String markup = page.value("document.documentElement.outerHTML");
        assertFalse(markup.contains(GROUP) || markup.contains("alice") || markup.contains(node.address()), markup);
    }
}
