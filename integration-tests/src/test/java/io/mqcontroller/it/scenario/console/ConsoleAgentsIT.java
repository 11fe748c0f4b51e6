package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** What operators see of three controllers and a group with agents, in a real browser. */
class ConsoleAgentsIT extends ClusterScenario {
    private static final Path CONSOLE_PASSWORD_FILE =
            Checkout.root().resolve("integration-tests/src/test/resources/console-password");

    ConsoleAgentsIT() {
        super(TestCluster.of("console")
                .longTimeouts()
                .agents(2)
                .asynchronous()
                .brokerKey("haMaxTimeSlaveNotCatchup", "3000")
                .controllerKey("consolePasswordFile", CONSOLE_PASSWORD_FILE.toString()));
    }

    @Test
    void theConsoleShowsAFailoverWithoutReloading() throws IOException {
        cluster.awaitAllInSync();
        ControllerNode leader = cluster.controllers().awaitLeader();
        Broker master = cluster.master();
        long before = master.id().getAsLong();
        try (Browser browser = Browser.open(cluster.folder(), pageOf(leader));
                ConsoleScreenshots screenshots = ConsoleScreenshots.ifWanted(browser, cluster.controllers())) {
            cluster.await("the page shows the group", 60, () -> rowOf(browser), row -> row.startsWith("ok " + before));
            browser.evaluate("document.body.dataset.opened = 'once'");

            master.process().kill();
            GroupView after = cluster.awaitGroup(
                    "another master", 60, view -> view.master().isPresent() && !view.isMaster(before));
            long elected = after.master().getAsLong();
            cluster.await("the page shows it", 60, () -> rowOf(browser), row -> row.contains(" " + elected + " · "));
            cluster.await(
                    "and how it came",
                    60,
                    () -> browser.text("#events"),
                    events -> events.matches("(?s).*\\d failed; [\\d.:]+ is master.*"));
            cluster.await(
                    "and how long it took",
                    60,
                    () -> browser.text("#events"),
                    events -> events.matches("(?s).*detection \\d.*election \\d.*writes paused \\d.*"));
            cluster.heal();
            cluster.await("all is well again", 60, () -> rowOf(browser), row -> row.startsWith("ok " + elected));
            assertEquals("once", browser.evaluate("document.body.dataset.opened"), "the page was loaded again");

            browser.type("/");
            browser.type(TestCluster.GROUP);
            browser.type(Keys.ENTER);
            cluster.await(
                    "the keyboard finds and opens the group",
                    60,
                    () -> browser.text("#detail"),
                    detail -> detail.contains("LAST HEARTBEAT") || detail.contains("Last heartbeat"));
            cluster.await(
                    "the page says what the group would survive, and why",
                    60,
                    () -> browser.text("[data-failure=POWER_CUT]") + browser.text(".settings"),
                    text -> text.startsWith("no ")
                            && text.contains("set flushDiskType = SYNC_FLUSH")
                            && text.contains("flushDiskType\tASYNC_FLUSH"));
            browser.click("#sign-in");
            browser.type("only for tests");
            browser.click("dialog button.main");
            String switchOver = "[data-action=switch-over-" + before + "]:not([disabled])";
            cluster.await(
                    "who is signed in may switch over",
                    60,
                    () -> !browser.text(switchOver).isEmpty());
            screenshots.take();
            browser.click(switchOver);
            browser.click("dialog button.main");
            cluster.await(
                    "it is done",
                    60,
                    () -> browser.text("#group-events"),
                    events -> events.matches("(?s).*\\d was replaced; [\\d.:]+ is master.*"));
            // The page shows the election before the new master accepts writes, which ends the switchover.
            cluster.await(
                    "the dialog has closed",
                    60,
                    () -> browser.text("dialog[open]").isEmpty());
            browser.type(Keys.ESCAPE);
            assertEquals("grid", browser.evaluate("document.activeElement.id"));
            assertEquals(List.of(), browser.complaints());

            ControllerNode follower = cluster.controllers().nodes().stream()
                    .filter(node -> node != leader)
                    .findFirst()
                    .orElseThrow();
            browser.driver().get(pageOf(follower));
            cluster.await(
                    "a follower says who leads",
                    60,
                    () -> browser.text("#banner"),
                    banner -> banner.startsWith(leader.id() + " is the leader. This controller, " + follower.id()));
            cluster.await(
                    "and links to its page",
                    60,
                    () -> browser.evaluate("document.querySelector('#banner a')?.href"),
                    pageOf(leader)::equals);
        }
    }

    private static String pageOf(ControllerNode node) {
        return "http://" + node.host().at(node.httpPort()) + "/";
    }

    /** The group's state, the id of its master and so on, as they stand in the list. */
    private static String rowOf(Browser browser) {
        return (String) browser.evaluate("[...document.querySelectorAll('#canvas .row')]"
                + ".filter((row) => row.children[1].innerText.startsWith('" + TestCluster.GROUP + "'))"
                + ".map((row) => row.children[0].innerText + ' ' + row.children[2].innerText).join()");
    }
}
