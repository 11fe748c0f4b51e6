package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.SimulatedGroup;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.remoting.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.Keys;

/** The console in a real browser, with controllers that lead brokers only by name. A late test changes the leader. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
    private static final Path PASSWORD_FILE =
            Checkout.root().resolve("integration-tests/src/test/resources/console-password");

    private static final String FOCUSED = "document.activeElement.dataset.action";
    private static final String DETAIL_HIDDEN = "document.getElementById('detail').hidden";

    private ControllerCluster controllers;
    private ControllerNode leader;
    private Browser browser;
    private OperatorCommand mqctl;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        controllers = new ControllerCluster(ControllerKind.OURS, 3, folder, ControllerCluster.LONG_TIMEOUTS);
        controllers.configure("consolePasswordFile", PASSWORD_FILE.toString());
        Path certificates = makeCertificates(folder);
        controllers.configure(
                "tls.config.file",
                certificates.resolve("controller-n0/tls.properties").toString());
        Browser.trust(folder, certificates.resolve("ca/cert.pem"));
        controllers.startAll();
        leader = controllers.awaitLeader();
        mqctl = new OperatorCommand(folder, leader.address());
        browser = Browser.open(folder, "http://" + leader.host().at(leader.httpPort()) + "/");
        await("the page is live", () -> browser.text("#link"), "live"::equals);
    }

    /** All controllers are on one machine here, so one certificate does for all. */
    private Path makeCertificates(Path folder) {
        Path certificates = folder.resolve("certificates");
        String any = controllers.writeConfiguration(controllers.nodes().get(0)).toString();
        OperatorCommand.Result made =
                new OperatorCommand(folder, "").run("cert", "create", "-c", any, "--out", certificates.toString());
        assertEquals(0, made.exitCode(), made.toString());
        return certificates;
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        controllers.close();
    }

    @AfterEach
    void thePageHadNothingToComplainOf() {
        assertEquals(List.of(), browser.complaints());
    }

    @Test
    @Order(1)
    void namesThatLookLikeMarkupAreTextAndNothingElse() throws IOException {
        String cluster = "\"><script>document.body.dataset.hacked = 1</script>";
        String name = "<img src=x onerror='document.body.dataset.hacked = 2'>";
        try (ControllerClient broker = controllers.connectToLeader()) {
            assertEquals(
                    0, broker.applyBrokerId(cluster, name, 1, "127.0.0.1:1;1").code());
            assertEquals(0, broker.register(cluster, name, 1, "127.0.0.1:1").code());
            assertEquals(0, broker.elect(cluster, name, 1, false).code());
        }
        await("the group is shown", () -> browser.text("#canvas .row"), row -> row.contains(name + " " + cluster));
        await("and its election", () -> browser.text("#events"), events -> events.contains(name));
        browser.click("#events a");
        signIn();
        await("what may be done", () -> browser.text("[data-action=drain-1]"), "Drain"::equals);
        pressEnterOn("[data-action=drain-1]");
        assertEquals("Drain broker 1 of " + name + "?", browser.text("dialog[open] h3"));
        browser.type(Keys.ESCAPE);
        await("the focus comes back", () -> browser.evaluate(FOCUSED), "drain-1"::equals);
        browser.type(Keys.ESCAPE);
        assertEquals(true, browser.evaluate(DETAIL_HIDDEN));
        assertNull(browser.evaluate("document.body.dataset.hacked"));
        assertEquals(0L, browser.evaluate("document.images.length"));
        assertEquals(1L, browser.evaluate("document.scripts.length"));
    }

    private void pressEnterOn(String selector) {
        browser.evaluate("document.querySelector(" + Json.quote(selector) + ").focus()");
        browser.type(Keys.ENTER);
    }

    private void signIn() {
        browser.click("#sign-in");
        browser.type("only for tests");
        browser.click("dialog[open] button.main");
        await("signed in", () -> browser.text("#sign-out"), "Sign out"::equals);
    }

    @Test
    @Order(2)
    void aMachineIsDrainedAndTheTimelineSaysWhoAskedForIt() throws IOException {
        try (SimulatedGroup group = SimulatedGroup.healthy(controllers, 2)) {
            await("the group is shown", () -> browser.text("#canvas"), rows -> rows.contains(group.name()));
            pressEnterOn("#show-machines");
            // The question is made once, of what the page knows by then.
            await(
                    "the machine is there, with a master and all three replicas",
                    () -> browser.text("#machine-rows"),
                    rows -> rows.matches("(?s)127\\.0\\.0\\.1\\s+[12]\\s+3\\s.*"));
            pressEnterOn("[data-action='drain-machine-127.0.0.1']");
            await(
                    "what may happen is said",
                    () -> browser.text("dialog[open]:last-of-type"),
                    text -> text.contains("No replica on another machine can take over")
                            && text.contains(group.name()));
            assertEquals("Cancel", browser.text(":focus"), "Enter alone does no harm");
            browser.type(Keys.ENTER);
            await("the focus comes back", () -> browser.evaluate(FOCUSED), "drain-machine-127.0.0.1"::equals);
            browser.type(Keys.ENTER);
            browser.click("dialog[open]:last-of-type button.main");
            await("it is done", () -> browser.text("#machines-said"), said -> said.contains("3 replicas are drained"));
            browser.click("#close-machines");
            assertEquals("show-machines", browser.evaluate("document.activeElement.id"));
            await(
                    "the timeline",
                    () -> browser.text("#events"),
                    events -> events.contains(leader.id() + " served a request: drain machine 127.0.0.1")
                            && events.contains("operator request from 127.0.0.1:")
                            && events.contains(group.broker(2).address() + " drained"));
            group.broker(1).die();
            group.broker(2).die();
            findAndOpen(group.name());
            await("why nobody is elected", () -> browser.text(".trouble"), text -> text.startsWith("Reason: "));
            await(
                    "nobody can be elected by hand either",
                    () -> browser.text("[data-action=elect][disabled]"),
                    "Elect a master"::equals);
            browser.type(Keys.ESCAPE);
            assertEquals("grid", browser.evaluate("document.activeElement.id"));
            browser.type("/");
            browser.type("no such group");
            browser.type(Keys.ENTER);
            assertEquals(true, browser.evaluate(DETAIL_HIDDEN), "nothing was found, so nothing opens");
        }
    }

    private void findAndOpen(String name) {
        browser.type("/");
        browser.type(name);
        await("the group is found", () -> browser.text("#canvas .row"), row -> row.contains(name));
        browser.type(Keys.ENTER);
    }

    @Test
    @Order(3)
    void aFirstMasterIsElectedByHandWhereNobodyAskedToBeIt() throws IOException {
        try (SimulatedGroup group = new SimulatedGroup(controllers)) {
            group.join(1).beatTo(leader.address());
            group.awaitAlive(1L);
            findAndOpen(group.name());
            await("it can be elected", () -> browser.text("[data-action=elect-1]:not([disabled])"), "Elect"::equals);
            pressEnterOn("[data-action=elect-1]");
            assertEquals("Elect broker 1 of " + group.name() + "?", browser.text("dialog[open] h3"));
            browser.click("dialog[open] button.main");
            await("it is master", () -> browser.text("#detail"), text -> text.contains("1, epoch 1"));
            await(
                    "the timeline",
                    () -> browser.text("#group-events"),
                    events -> events.contains("served a request: elect 1"));
            assertEquals(OptionalLong.of(1), group.view().master());
            browser.type(Keys.ESCAPE);
        }
    }

    @Test
    @Order(4)
    void anAddressLeadsToTheSameViewInTheChosenLanguage() throws IOException {
        try (SimulatedGroup group = SimulatedGroup.healthy(controllers, 2)) {
            open(group);
            await("since when it has had its master", () -> browser.text(".band .master"), "master"::equals);
            choose("zh");
            assertEquals("实时", browser.text("#link"));
            choose("en");
            assertEquals("live", browser.text("#link"));
            browser.evaluate("location.hash = '#/machine/127.0.0.1'");
            await(
                    "what would follow if it died",
                    () -> browser.text("#if-lost"),
                    text -> text.startsWith("If 127.0.0.1 fails") && text.contains(group.name()));
            browser.evaluate("location.hash = '#/nothing'");
            await("there is no such view", () -> browser.text("#lost"), text -> text.contains("#/nothing"));
            browser.evaluate("location.hash = '#/'");
            await("the list", () -> browser.evaluate("String(document.getElementById('lost').hidden)"), "true"::equals);
        }
    }

    /** The groups of the earlier tests have no master, which is the worse problem. */
    @Test
    @Order(5)
    void aLossStaysInTheHeadlineUntilItIsDismissed() throws IOException {
        try (SimulatedGroup group = SimulatedGroup.healthy(controllers, 2)) {
            group.broker(1).report(1, 9_216);
            group.broker(2).report(1, 1_024);
            open(group);
            await(
                    "both offsets are known",
                    () -> browser.text("#group"),
                    text -> text.contains("9,216") && text.contains("1,024"));
            browser.type(Keys.ESCAPE);
            group.broker(1).die();
            // The estimate waits for the new master's first heartbeat under its epoch.
            group.broker(2).report(group.awaitMaster(2).masterEpoch(), 1_024);
            String lost = group.name() + " lost messages that may have been acknowledged";
            await("the headline", () -> browser.text("#headline"), text -> text.contains(lost));
            browser.click("#headline a[href$='/" + group.name() + "']");
            await(
                    "the estimate",
                    () -> browser.text(".losses"),
                    text -> text.contains("at least 8.0 KiB that replica 1 had"));
            await("the event", () -> browser.text("#group-events"), text -> text.contains("messages lost: "));
            await("the remedy", () -> browser.text(".problem"), text -> text.contains("mqctl group truncated dismiss"));
            assertTrue(
                    browser.text("[data-failure=CRASH]").startsWith("unknown"),
                    "unmodified brokers report no settings");
            browser.resize(360, 740, true);
            assertNotClipped("html, #group, .copyable pre");

            run("group", "truncated", "dismiss", group.name(), "--yes");
            await("the headline is gone", () -> browser.text("#headline"), text -> !text.contains(lost));
            await(
                    "the loss is closed",
                    () -> browser.text(".losses"),
                    text -> text.contains("Dismissed by an operator"));
            awaitInChinese("比副本 1 少了至少 8.0 KiB 的消息，这些消息可能已确认", "忽略副本 1 的丢失记录");
            browser.type(Keys.ESCAPE);
        }
    }

    @Test
    @Order(6)
    void addressesAreWholeOnALaptop() {
        browser.resize(1280, 720, false);
        await("the list is drawn", () -> browser.text("#canvas"), rows -> !rows.isEmpty());
        assertNotClipped("html, #nodes .address");
        assertEquals(
                1L,
                browser.evaluate("new Set([...document.querySelectorAll('.row')]"
                        + ".map((row) => Math.round(row.children[5].getBoundingClientRect().right))).size"),
                "each column is under its heading");
    }

    @Test
    @Order(7)
    void aPauseIsShownAndExplainsAMissingMaster() throws IOException {
        try (SimulatedGroup group = SimulatedGroup.healthy(controllers, 2)) {
            run("pause", group.name(), "--for", "3d", "--reason", "<b>new \"switch\"</b>");
            String paused = "Automatic elections of " + group.name() + " are paused";
            await("the headline", () -> browser.text("#headline"), text -> text.contains(paused));
            group.broker(1).die();
            await("the row", () -> browser.text("#canvas"), rows -> rows.contains("elections are paused"));
            open(group);
            await("the reason", () -> browser.text(".problem b"), text -> text.endsWith(": <b>new \"switch\"</b>."));
            awaitInChinese("该组，至 ", "：<b>new \"switch\"</b>", "已处理请求：暂停自动选主");
            run("resume", group.name());
            await("the pause is gone", () -> browser.text("#headline"), text -> !text.contains(paused));
            await(
                    "the event",
                    () -> browser.text("#group-events"),
                    text -> text.contains("automatic elections resumed"));
            browser.type(Keys.ESCAPE);
        }
    }

    @Test
    @Order(7)
    void thePageOfAPausedGroupSaysEverythingOnce() throws IOException {
        try (SimulatedGroup group = SimulatedGroup.healthy(controllers, 3)) {
            run("pause", group.name());
            group.broker(3).die();
            open(group);
            await(
                    "both problems",
                    () -> browser.text("#group"),
                    text -> text.contains("would not fail over: automatic elections are paused until")
                            && text.contains("replica 3 is down"));
            String page = browser.text("#headline") + browser.text("#group");
            for (String once : List.of("are paused", "mqctl group describe", "fail over")) {
                assertEquals(2, page.split(once, -1).length, once + " in " + page);
            }
            run("resume", group.name());
            browser.type(Keys.ESCAPE);
        }
    }

    private void awaitInChinese(String... parts) {
        choose("zh");
        try {
            await(
                    "the events in Chinese",
                    () -> browser.text("#group-events"),
                    text -> Stream.of(parts).allMatch(text::contains));
        } finally {
            choose("en");
        }
    }

    @Test
    @Order(0)
    void replicasWithTheSameSettingsShareAColumn() {
        assertEquals("Replicas|1, 3|2 same|1|1 warn|other|true|false", browser.evaluate("""
                        import('/console/js/settings.js').then(({ settingsOf }) => {
                          const replicas = [1, 2, 3].map((id) => ({ id, settings: { same: 1, other: id !== 2 } }));
                          return [...settingsOf([...replicas, { id: 4 }]).querySelectorAll('tr')]
                            .map((row) => [...row.classList, ...[...row.cells].map((cell) => cell.textContent)].join('|')).join(' ');
                        })"""));
    }

    @Test
    @Order(0)
    void theRoleHistoryIsDrawnToScale() {
        assertEquals(4L, browser.evaluate("""
                        import('/console/js/history.js').then(({ historyOf }) => {
                          const events = [60, 20, 10].map((ago) => ({
                            kind: 'master_changed', at: Date.now() - ago * 1000, masterBefore: null, setBefore: [], master: 1, set: [1], masterEpoch: 1 }));
                          const band = document.body.appendChild(historyOf(events, { replicas: [] }));
                          const [first, second] = [...band.querySelectorAll('td.role')].map((cell) => cell.offsetWidth);
                          band.remove();
                          return Math.round(first / second);
                        })"""));
    }

    /** The simulated brokers have no agent, so the page's modules get the leader's findings directly. */
    @Test
    @Order(0)
    void rowsAndMachinesFollowTheLeadersAssessment() {
        browser.evaluate("""
                void Promise.all([import('/console/js/model.js'), import('/console/js/places.js')]).then(([{ Model }, { ifLost }]) => {
                  const group = (name, problem, slave) => ({ name, problem, master: 1, syncStateSet: [1, 2], replicas: [
                    { id: 1, address: 'a:1', alive: true }, { id: 2, address: 'b:1', alive: true, ...slave }] });
                  const model = new Model();
                  model.load({ groups: [
                    group('healthy'),
                    group('fenced', { code: 'MASTER_NOT_CONFIRMED', state: 'rejects' }),
                    group('copied', { code: 'IDENTITY_CONFLICT', state: 'degraded' }),
                    group('unfit', { code: 'NO_OTHER_IN_SYNC', state: 'risk' }, { noFailover: true }),
                    group('pair', { code: 'TOO_FEW_AFTER_FAILOVER', state: 'risk' }, { minInSyncReplicas: 2 })] });
                  const stopped = ifLost(model.groups, ({ id }) => id === 1).stopped.map(({ name }) => name);
                  globalThis.assessed = `${[...model.groups.values()].map(({ state }) => state)} ${stopped}`;
                })""");
        await(
                "the states, and the groups that need their master",
                () -> browser.evaluate("String(globalThis.assessed)"),
                "ok,rejects,degraded,risk,risk unfit,pair"::equals);
    }

    private void open(SimulatedGroup group) {
        browser.evaluate("location.hash = '#/group/' + " + Json.quote(SimulatedGroup.CLUSTER + "/" + group.name()));
        await("the group is open", () -> browser.text("#detail-title"), title -> title.startsWith(group.name()));
    }

    private void run(String... arguments) {
        OperatorCommand.Result result = mqctl.run(arguments);
        assertEquals(0, result.exitCode(), result.toString());
    }

    private void assertNotClipped(String selector) {
        await(
                "nothing is clipped",
                () -> browser.evaluate("[...document.querySelectorAll(" + Json.quote(selector) + ")]"
                        + ".filter((box) => box.scrollWidth > box.clientWidth).map((box) => box.innerText).join()"),
                String::isEmpty);
    }

    private void choose(String language) {
        browser.evaluate("(() => { const choice = document.getElementById('language'); choice.value = '" + language
                + "'; choice.dispatchEvent(new Event('change')); })()");
    }

    /** With the issuer known to the browser, there is nothing to click away. */
    @Test
    @Order(8)
    void overHttpsTheSameIsDoneAndTheSignInCanNotBeRead() throws IOException {
        browser.driver().get("https://" + leader.host().at(leader.httpPort()) + "/");
        await(
                "the page is live",
                () -> browser.evaluate("location.protocol + document.querySelector('#link')?.innerText"),
                "https:live"::equals);
        // A browser sends what it got over http to https, too.
        browser.click("#sign-out");
        await("signed out", () -> browser.text("#sign-in"), "Sign in"::equals);
        signIn();
        assertEquals("", browser.evaluate("document.cookie"));
        assertEquals(
                List.of(true, true),
                browser.driver().manage().getCookies().stream()
                        .filter(Cookie::isSecure)
                        .flatMap(cookie -> Stream.of(cookie.isSecure(), cookie.isHttpOnly()))
                        .toList());
        try (SimulatedGroup group = SimulatedGroup.healthy(controllers, 1)) {
            findAndOpen(group.name());
            browser.click("[data-action=drain-1]");
            browser.click("dialog[open] button.main");
            await("the timeline", () -> browser.text("#group-events"), events -> events.contains("127.0.0.1 drained"));
            browser.type(Keys.ESCAPE);
        }
    }

    @Test
    @Order(9)
    void aPageThatHearsNothingSaysSinceWhenAndComesBack() {
        leader.process().freeze();
        try {
            // Nothing tells the browser that the other side stands still. Its clock is moved on, not to wait so long.
            browser.evaluate("(() => { const now = Date.now; Date.now = () => now() + 10_000; })()");
            await("it says so", () -> browser.text("#stale"), text -> text.startsWith("No connection since "));
            assertEquals("disconnected", browser.text("#link"));
        } finally {
            leader.process().thaw();
        }
        await("it is live again", () -> browser.text("#link"), "live"::equals);
        assertEquals("", browser.text("#stale"));
    }

    @Test
    @Order(10)
    void aSecuredConsoleShowsOnlyTheSignInFormUntilThereIsASession(@TempDir Path folder) {
        try (ControllerCluster secured =
                new ControllerCluster(ControllerKind.OURS, 1, folder, ControllerCluster.LONG_TIMEOUTS)) {
            secured.configure("consolePasswordFile", PASSWORD_FILE.toString());
            secured.configure("authenticationEnabled", "true");
            secured.configure(
                    "innerClientAuthenticationCredentials",
                    "{\"accessKey\":\"inner\",\"secretKey\":\"only-for-tests-0123456789\"}");
            ControllerNode node = secured.nodes().get(0);
            secured.startAll();
            Awaitility.await("the controller is ready").atMost(Patience.of(60)).until(secured::isReady);
            browser.driver().get("http://" + node.host().at(node.httpPort()) + "/");
            signInAtTheEntrance();
            // A restart ends every session.
            node.process().terminate(30);
            secured.start(node);
            signInAtTheEntrance();
        }
    }

    private void signInAtTheEntrance() {
        await("the form", () -> browser.text("#entrance"), text -> text.contains("Sign in to see this cluster"));
        assertEquals(
                "Sign in",
                browser.evaluate("[...document.querySelectorAll('button, #stale, #overview')]"
                        + ".filter((part) => part.checkVisibility()).map((part) => part.innerText).join()"));
        browser.evaluate("document.getElementById('password').focus()");
        browser.type("only for tests");
        browser.type(Keys.ENTER);
        await("the page is live", () -> browser.text("#link"), "live"::equals);
    }

    private static void await(String what, Supplier<Object> value, Predicate<String> condition) {
        Object[] last = new Object[1];
        try {
            Awaitility.await(what)
                    .atMost(Patience.of(60))
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> {
                        last[0] = value.get();
                        return last[0] instanceof String text && condition.test(text);
                    });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(what + ": not within 60 s, but " + Json.quote(String.valueOf(last[0])), e);
        }
    }
}
