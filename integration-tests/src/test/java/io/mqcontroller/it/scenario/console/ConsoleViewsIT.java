package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.mqcontroller.it.broker.SimulatedGroup;
import io.mqcontroller.it.controller.ControllerClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests what the console shows of groups, in both languages and on small screens. */
class ConsoleViewsIT extends ConsoleScenario {
    @Test
    void namesThatLookLikeMarkupAreTextAndNothingElse() throws IOException {
        String cluster = "\"><script>document.body.dataset.hacked = 1</script>";
        String name = "<img src=x onerror='document.body.dataset.hacked = 2'>";
        try (ControllerClient broker = controllers.connectToLeader()) {
            assertEquals(
                    0, broker.applyBrokerId(cluster, name, 1, "127.0.0.1:1;1").code());
            try {
                assertEquals(0, broker.register(cluster, name, 1, "127.0.0.1:1").code());
                assertEquals(0, broker.elect(cluster, name, 1, false).code());
                page.await("#canvas .row", name, cluster);
                page.await("#events a", name);
                browser.click("#events a");
                page.signInWithPassword();
                page.begin("drain-1");
                assertEquals("Drain replica 1 of " + name + " (127.0.0.1:1)?", browser.text("dialog[open] h3"));
                browser.type(Keys.ESCAPE);
                page.awaitScript("document.activeElement.dataset.action", "drain-1");
                browser.type(Keys.ESCAPE);
                assertEquals("", page.visible("#detail"));
                assertNull(browser.evaluate("document.body.dataset.hacked"));
                assertEquals("0 1", page.value("`${document.images.length} ${document.scripts.length}`"));
            } finally {
                remove(cluster, name);
            }
        }
    }

    @Test
    void anAddressLeadsToItsViewAndTheKeyboardLeadsBack() throws IOException {
        group("orders", 1, 2);
        page.await("#canvas", "orders");
        page.search("orders" + Keys.ENTER);
        page.await(".band .master", "master");
        browser.type(Keys.ESCAPE);
        assertEquals("grid", page.value("document.activeElement.id"));
        page.search("no such group" + Keys.ENTER);
        assertEquals("", page.visible("#detail"), "nothing was found, so nothing opens");

        page.go("machine/" + machine(1));
        page.await("#if-lost", "If " + machine(1) + " fails");
        page.go("nothing");
        page.await("#lost:not([hidden])", "#/nothing");
        page.go("");
        page.awaitText("#lost:not([hidden])", String::isEmpty);
    }

    @Test
    void rolesNameTheMastersMachine() throws IOException {
        SimulatedGroup group = group("roles", 1, 2);
        open(group);
        page.await(".roles dd", "1 · " + group.broker(1).address() + ", epoch 1");
    }

    @Test
    void aSearchShowsTheSlaveThatMatchedAndEntersTheAddressWhileTyping() throws IOException {
        group("other", 1, 2);
        String slave = group("wanted", 3, 4).broker(2).address();
        page.await("#canvas", "wanted", "other");

        page.search(slave);

        page.await("#canvas .row mark", "replica 2 · " + slave);
        assertFalse(browser.text("#canvas").contains("other"));
        page.awaitScript("decodeURIComponent(location.hash)", "#/?find=" + slave);
        assertEquals("search", page.value("document.activeElement.id"));
    }

    @Test
    void anAddressInFullWidthCharactersIsFound() throws IOException {
        group("other", 1, 2);
        String slave = group("wanted", 3, 4).broker(2).address();
        page.await("#canvas", "wanted", "other");

        page.search(slave.replace(':', '：').replace('.', '。').replace('7', '７'));

        page.awaitText("#canvas", rows -> rows.contains("wanted") && !rows.contains("other"));
    }

    @Test
    void longNamesWithTheSameBeginningShowWhereTheyDiffer() throws IOException {
        String beginning = "payments-settlement-production-east-china-availability-zone-";
        group(beginning + "alpha-replicated-broker-group", 1);
        group(beginning + "omega-replicated-broker-group", 1);
        page.await("#canvas", "alpha", "omega");
        for (int width : new int[] {1280, 360}) {
            browser.resize(width, 720, width == 360);
            // A character is visible if the browser finds it at its own position.
            page.awaitScript("""
                    [...document.querySelectorAll('#canvas .row > :nth-child(2)')].map((cell) => {
                      cell.scrollIntoView();
                      const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT);
                      let seen = '';
                      for (let text = texts.nextNode(); text; text = texts.nextNode()) {
                        for (let i = 0; i < text.length; i++) {
                          const range = new Range();
                          range.setStart(text, i);
                          range.setEnd(text, i + 1);
                          const { x, y, width, height } = range.getBoundingClientRect();
                          if (document.elementFromPoint(x + width / 2, y + height / 2) === text.parentNode) seen += text.data[i];
                        }
                      }
                      return seen.match(/alpha|omega/);
                    }).join()""", "alpha,omega");
        }
    }

    @Test
    void addressesAreWholeOnALaptop() throws IOException {
        group("laptop", 1, 2);
        page.await("#canvas", "laptop");
        page.awaitNotClipped("html, #nodes .address, .addresses > *");
        page.awaitScript(
                "new Set([...document.querySelectorAll('.row')].map((row) => Math.round(row.children[5].getBoundingClientRect().right))).size",
                "1");
    }

    @Test
    void aLossStaysInTheHeadlineUntilItIsDismissed() throws IOException {
        SimulatedGroup group = group("lossy", 1, 2);
        SimulatedGroup worse = group("worse", 3);
        worse.broker(1).die();
        group.broker(1).report(1, 9_216);
        group.broker(2).report(1, 1_024);
        open(group);
        page.await("#group", "9,216", "1,024");
        browser.type(Keys.ESCAPE);
        group.broker(1).die();
        // The estimate waits for the new master's first heartbeat under its epoch.
        group.broker(2).report(group.awaitMaster(2).masterEpoch(), 1_024);
        String lost = "lossy lost messages that may have been acknowledged";
        page.await("#headline", "accepts no writes: worse", lost);
        browser.click("#headline a[href$='/lossy']");
        page.await(".losses", "at least 8.0 KiB that replica 1 had");
        page.await("#group-events", "messages lost: ");
        page.await(".problem", "mqctl group truncated dismiss");
        browser.resize(360, 740, true);
        page.awaitNotClipped("html, .page, .copyable pre");

        mqctl("group", "truncated", "dismiss", group.name(), "--yes");

        page.awaitText("#headline", text -> !text.contains(lost));
        page.await(".losses", "Dismissed by an operator");
        page.choose("zh");
        page.await("#group-events", "（8.0 KiB），这些消息可能已确认", "忽略副本 1 的丢失记录");
    }

    @Test
    void thePageOfAPausedGroupSaysEverythingOnce() throws IOException {
        SimulatedGroup group = group("paused", 1, 2, 3);
        mqctl("pause", group.name());
        group.broker(3).die();
        open(group);
        page.await("#group", "would not fail over: automatic elections are paused until", "replica 3 is down");
        String shown = page.visible("#headline, #group > :is(.problem, .warning)");
        for (String once : List.of("are paused", "mqctl group describe", "fail over")) {
            assertEquals(2, shown.split(once, -1).length, once + " in " + shown);
        }
    }

    @Test
    void theTwoAnswersAndTheRisksAreShown() throws IOException {
        SimulatedGroup group = group("crowded", 1, 1);
        group("spread", 2, 3);
        open(group);
        page.await(".survives thead", "Keeps messages", "Keeps accepting writes");
        // Unmodified brokers report no settings.
        page.awaitText("[data-key=crash] [data-question=messages]", answer -> answer.startsWith("unknown"));
        page.awaitText("[data-key=lost_machine] [data-question=writes]", answer -> answer.startsWith("no"));
        page.await("#group [data-key=SHARED_MACHINE]", machine(1));

        page.go("");
        page.await("#risks summary", "of risk");
        browser.click("#risks [data-key=SHARED_MACHINE] a");
        page.awaitText("#canvas", rows -> rows.contains("crowded") && !rows.contains("spread"));
    }

    /** Every host of this cluster is trusted, so the test adds a waiting one to the response. */
    @Test
    void aHostThatWaitsForAdmissionIsShownWithItsCommand() {
        page.alterState("""
                data.summary = { problems: { code: 'NO_GROUPS' }, risks: [], waiting: [
                  { cluster: 'C', group: 'g', host: '192.0.2.9', since: '2030-01-01T00:00:00Z', command: 'mqctl group admit C/g 192.0.2.9' }] };""");
        page.await("#headline", "1 host waits for admission");
        browser.click("#headline summary");
        page.await("#headline", "192.0.2.9 has asked to join g", "mqctl group admit C/g 192.0.2.9");
    }

    @Test
    void inChineseTheControllersMessagesAreChinese() throws IOException {
        SimulatedGroup group = group("zh", 1, 1);
        page.choose("zh");
        browser.click("#sign-in");
        page.submitSignIn("", "wrong");
        page.await("dialog [role=alert]", "密码错误");
        page.awaitValue(
                "the throttle admits the right password",
                () -> {
                    if (page.visible("dialog button.main:enabled").equals("登录")) {
                        page.submitSignIn("", ConsolePage.PASSWORD);
                    }
                    return browser.text("#sign-out");
                },
                "退出登录"::equals);
        open(group);
        page.await("#group", "多个副本运行在");
        assertNoEnglishSentence();
        page.perform("drain-2");
        page.await("#notice", "已排空 1 个副本");

        group.broker(2).die();
        page.await("#group", "没有副本能接管");
        assertNoEnglishSentence();
        group.broker(1).die();
        page.await("#group", "没有 Master，无法写入", "重新启动失联的 Broker");
        page.await("#headline", "无法写入");
        page.await("#group-events", "连接已断开");
        assertNoEnglishSentence();

        page.go("machine/" + machine(1));
        page.await("#if-lost", "1 个组将无法写入");
        assertNoEnglishSentence();
    }

    private void assertNoEnglishSentence() {
        String shown = page.visible("#headline, main").replaceAll("mqctl .*", "");
        assertEquals(shown, shown.replaceAll("[a-z]{2,} [a-z]{2,} [a-z]{2,}", "ENGLISH"));
    }

    @Test
    void replicasWithTheSameSettingsShareAColumn() {
        assertEquals("Replicas|1, 3|2 same|1|1 warn|other|true|false", browser.evaluate("""
                import('/console/js/settings.js').then(({ settingsOf }) => {
                  const replicas = [1, 2, 3].map((id) => ({ id, durability: { same: 1, other: id !== 2 } }));
                  return [...settingsOf([...replicas, { id: 4 }]).querySelectorAll('tr')]
                    .map((row) => [...row.classList, ...[...row.cells].map((cell) => cell.textContent)].join('|')).join(' ');
                })"""));
    }

    @Test
    void theRoleHistoryIsDrawnToScale() {
        assertEquals(4L, browser.evaluate("""
                import('/console/js/history.js').then(({ historyOf }) => {
                  const events = [60, 20, 10].map((ago) => ({ event: 'master_changed', time: new Date(Date.now() - ago * 1000).toISOString(),
                    masterBefore: null, syncStateSetBefore: [], master: 1, syncStateSet: [1], masterEpoch: 1 }));
                  const band = document.body.appendChild(historyOf(events, { replicas: [] }));
                  const [first, second] = [...band.querySelectorAll('td.role')].map((cell) => cell.offsetWidth);
                  return Math.round(first / second);
                })"""));
    }
}
