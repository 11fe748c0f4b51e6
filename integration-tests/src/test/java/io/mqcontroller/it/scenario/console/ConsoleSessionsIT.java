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
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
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
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WindowType;

/** Tests the end of the console's sessions in Chromium, over HTTPS, from another host than the controller's. */
@NullMarked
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
        browser.driver().get("about:blank");
        await("body", "", true);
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
            // The second sign-in replaces the cookie, so no later request names the first session.
            driver.switchTo().window(second);
            signIn("alice");

            browser.click("#sign-out");

            awaitSignInForm();
            driver.switchTo().window(first);
            awaitSignInForm();
        } finally {
            driver.switchTo().window(second).close();
            driver.switchTo().window(first);
        }
    }

    @Test
    void aFailedSignOutSaysSoAndCanBeRepeated() {
        signIn("alice");
        browser.setOffline(true);

        browser.click("#sign-out");

        await("#session-problem", "The sign-out failed", false);
        assertEquals("Sign out", browser.text("#session"));
        browser.setOffline(false);
        browser.click("#sign-out");
        awaitSignInForm();
    }

    @Test
    void anActionWithoutASessionAsksForASignIn() {
        signIn("alice");
        browser.evaluate("location.hash = '#/machines'");
        await("[data-action^=drain-machine]", "Drain", true);
        browser.click("[data-action^=drain-machine]");
        // The stream stays open, so only the response to the action can tell the page.
        browser.clearCookies();

        browser.click("dialog[open]:last-of-type button.main");

        awaitSignInForm();
        await("#entrance", "the action was not performed", false);
        signIn("alice");
        await("[data-action^=drain-machine]", "Drain", true);
    }

    @Test
    void anIdleSessionExpiresWhileItsStreamIsOpen() throws IOException {
        signIn("alice");

        clock.advance(Duration.ofMinutes(31));

        awaitSignInForm();
        await("#entrance", "Your session has ended", false);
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
    void anUntrustedHostIsToldItsAddressAndLosesTheStreamWithTheTrust(@TempDir Path folder) {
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
            await("#entrance", "your browser at " + own + ", which is not a trusted host", false);
            assertEquals("mqctl config set trustedHosts LIST," + own, browser.text("#entrance code"));
            chooseLanguage("zh");
            String chinese = browser.text("#entrance");
            chooseLanguage("en");
            assertTrue(chinese.contains("浏览器地址是 " + own), chinese);

            setTrustedHosts(folder, leader, own);
            browser.evaluate("location.reload()");
            await("#nodes", leader.address(), false);
            await("#link", "live", true);

            setTrustedHosts(folder, leader, "198.51.100.1");
            await("#entrance", "not a trusted host", false);
            assertEquals("", browser.evaluate("document.getElementById('nodes').textContent"));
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

    private void chooseLanguage(String language) {
        browser.evaluate("(() => { const choice = document.getElementById('language'); choice.value = '" + language
                + "'; choice.dispatchEvent(new Event('change')); })()");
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
        browser.evaluate("document.getElementById('name').value = '" + name + "'");
        browser.evaluate("document.getElementById('password').value = 'of-" + name + "'");
        browser.click("#entrance button.main");
        await("#link", "live", true);
        await("#sign-out", "Sign out", true);
        await("#canvas", GROUP, false);
    }

    /** The cluster's data must be gone, not hidden. */
    private void awaitSignInForm() {
        await("#entrance button.main", "Sign in", true);
        String page = (String) Objects.requireNonNull(browser.evaluate("document.documentElement.outerHTML"));
        assertFalse(page.contains(GROUP), page);
    }

    private void await(String selector, String expected, boolean whole) {
        Awaitility.await(selector + " shows \"" + expected + "\"")
                .atMost(Patience.of(20))
                .pollInterval(Duration.ofMillis(100))
                // A page that reloads fails the call that is under way.
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .until(() -> browser.text(selector), text -> whole ? text.equals(expected) : text.contains(expected));
    }
}
