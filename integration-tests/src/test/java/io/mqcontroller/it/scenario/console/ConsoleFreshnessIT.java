package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.SimulatedGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WindowType;

/** Tests that the console follows the cluster, and never shows old data as good. */
class ConsoleFreshnessIT extends ConsoleScenario {
    private static final String ICON = "document.querySelector('link[rel=icon]').getAttribute('href')";

    @Test
    void aSelectionSurvivesUpdatesAndStopsNone() throws IOException {
        SimulatedGroup group = group("selected", 1, 2);
        open(group);
        page.await("#detail .state", "ok");
        browser.evaluate("""
                (() => {
                  const address = document.createTreeWalker(document.querySelector('.replica h3'), NodeFilter.SHOW_TEXT).nextNode();
                  getSelection().setBaseAndExtent(address, '1 · '.length, address, address.length);
                })()""");

        group.broker(2).die();
        group.broker(1).die();

        page.await("#group .problem", "accepts no writes");
        assertEquals("", page.visible("#detail .state.ok, #headline .ok"));
        assertEquals(group.broker(1).address(), page.value("getSelection().toString()"));
    }

    @Test
    void theMachineOfADeadGroupPromisesNoWrites() throws IOException {
        SimulatedGroup group = group("dead", 1, 2);
        group.broker(2).die();
        group.broker(1).die();

        page.go("machine/" + machine(1));

        page.await("#if-lost", "1 group would accept no writes", "dead");
        assertEquals("", page.visible("#if-lost [data-question=writes] .ok"));
        page.awaitScript("document.title.startsWith('1 without a master') && " + ICON, "/console/icon-bad.svg");
    }

    @Test
    void aDisconnectedPageShowsNothingAsGood() throws IOException {
        SimulatedGroup group = group("fine", 1, 2);
        page.signInWithPassword();
        for (String view : List.of("", "group/C/" + group.name(), "machine/" + machine(2))) {
            page.go(view);
            page.await("#headline .ok", "ok");
            page.awaitText("main:not([hidden]) .ok", good -> !good.isEmpty());

            browser.setOffline(true);

            page.await("#stale", "No update since");
            page.assertNothingLooksGood();
            assertEquals("", page.visible("[data-action]:enabled"));
            assertTrue(page.value("document.title").startsWith("unknown"));
            assertEquals("/console/icon-unknown.svg", page.value(ICON));
            assertEquals(
                    "stale",
                    page.value(
                            "document.elementFromPoint(innerWidth / 2, document.getElementById('stale').offsetTop + 5).id"),
                    "nothing covers the warning");
            browser.setOffline(false);
        }
    }

    @Test
    void aPageWhoseControllerHangsSaysSinceWhenAndComesBack() throws IOException {
        group("fine", 1, 2);
        page.await("#canvas .state", "ok");
        leader.process().freeze();
        try {
            page.await("#stale", "No update since");
            page.assertNothingLooksGood();
        } finally {
            leader.process().thaw();
        }
        page.awaitLive();
        assertEquals("", browser.text("#stale"));
    }

    @Test
    void oldDataInAPromptResponseIsNotLive() throws IOException {
        group("fine", 1, 2);
        page.await("#canvas .state", "ok");

        page.alterState("data.ageMs = 60_000;");

        page.await("#stale", "No update since");
        page.assertNothingLooksGood();
    }

    @Test
    void aSuspendedTabIsNotLiveWhenItReturns() throws IOException {
        SimulatedGroup group = group("suspended", 1);
        WebDriver driver = browser.driver();
        String first = driver.getWindowHandle();
        driver.switchTo().newWindow(WindowType.TAB);
        try {
            page.load(leader);
            page.await("#canvas .state", "one replica");
            browser.evaluate(
                    "document.addEventListener('resume', () => { window.onReturn = document.querySelector('#canvas .state').textContent; })");
            browser.setFrozen(true);
            group.broker(1).die();

            browser.setFrozen(false);

            page.awaitScript("window.onReturn", "unknown");
            page.await("#headline", "accepts no writes");
        } finally {
            driver.close();
            driver.switchTo().window(first);
        }
    }

    @Test
    void nineTabsOnOneControllerAllFollowTheCluster() throws IOException {
        SimulatedGroup group = group("tabs", 1, 2);
        WebDriver driver = browser.driver();
        String first = driver.getWindowHandle();
        List<String> more = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                more.add(driver.switchTo().newWindow(WindowType.TAB).getWindowHandle());
                page.load(leader);
                open(group);
            }

            group.broker(2).die();

            for (String tab : driver.getWindowHandles()) {
                driver.switchTo().window(tab);
                page.await("#headline", "no replica that could take over");
            }
        } finally {
            more.forEach(tab -> driver.switchTo().window(tab).close());
            driver.switchTo().window(first);
        }
    }
}
