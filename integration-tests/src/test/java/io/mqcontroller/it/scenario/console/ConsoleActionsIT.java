package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.SimulatedGroup;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.remoting.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the console's actions on unmodified brokers. */
class ConsoleActionsIT extends ConsoleScenario {
    @Override
    void prepare(Path folder) throws IOException {
        Path certificates = folder.resolve("certificates");
        String configuration =
                controllers.writeConfiguration(controllers.nodes().getFirst()).toString();
        OperatorCommand.Result made = new OperatorCommand(folder, "")
                .run("cert", "create", "-c", configuration, "--out", certificates.toString());
        assertEquals(0, made.exitCode(), made.toString());
        controllers.configure(
                "tls.config.file",
                certificates.resolve("controller-n0/tls.properties").toString());
        Browser.trust(folder, certificates.resolve("ca/cert.pem"));
    }

    @BeforeEach
    void signIn() {
        page.signInWithPassword();
    }

    @Test
    void aDrainSaysThatUnmodifiedMastersStay() throws IOException {
        SimulatedGroup group = group("staying", 1, 2);
        page.go("machines");

        String question = page.begin("drain-machine-" + machine(1));

        assertTrue(question.contains("1 master will stay on this machine") && question.contains("staying: "), question);
        assertFalse(question.contains("will be switched over"), question);
        assertEquals("Cancel", browser.text(":focus"), "Enter alone does no harm");
        browser.type(Keys.ENTER);
        page.awaitScript("document.activeElement.dataset.action", "drain-machine-" + machine(1));
        page.perform("drain-machine-" + machine(1));
        page.await("#notice", "Done");
        page.choose("zh");
        assertTrue(browser.text("#notice").endsWith("已排空 1 个副本；1 个 Master 保持不变。"), browser.text("#notice"));
        assertEquals(OptionalLong.of(1), group.view().master());
    }

    @Test
    void aSecondDrainSaysWhatWouldBreakAndNeedsTheOverride() throws IOException {
        SimulatedGroup group = group("pair", 1, 2);
        String row = "[data-key='machine " + machine(1) + "']";
        page.go("machines");
        page.await(row + " [data-stop]", "yes");
        page.perform("drain-machine-" + machine(2));
        page.awaitText(row + " [data-stop]", "no"::equals);
        browser.click(row + " a");
        page.await("#may-stop", "may not stop now", "pair would not accept writes");

        String question = page.begin("drain-machine-" + machine(1));
        assertTrue(question.contains("already drained: " + group.broker(2).address()), question);
        browser.click("dialog[open] button.main");
        page.awaitScript("document.activeElement.id", "allow-downtime");
        browser.click("#allow-downtime");
        page.confirm();

        page.awaitText(row + " [data-count=drained]", "1"::equals);
        page.choose("zh");
        page.await("#may-stop", "现在不能停机", "pair 将无法写入：将没有可以接管的同步副本。");
    }

    @Test
    void aPartlyDrainedMachineIsUndrained() throws IOException {
        group("other", 1, 2);
        open(group("drained", 1, 2));
        page.perform("drain-2");
        page.go("machines");
        String drained = "[data-key='machine " + machine(2) + "'] [data-count=drained]";
        page.awaitText(drained, "1"::equals);

        page.perform("undrain-machine-" + machine(2));

        page.awaitText(drained, "0"::equals);
    }

    @Test
    void aFirstMasterIsElectedByHand() throws IOException {
        SimulatedGroup group = emptyGroup("first");
        group.join(1).beatTo(leader.address());
        group.awaitAlive(1L);
        open(group);

        page.perform("elect-1");

        page.await(".roles", ", epoch 1");
        page.await("#group-events", "served a request: elect 1");
        assertEquals(OptionalLong.of(1), group.view().master());
    }

    @Test
    void aGroupIsPausedAndResumed() throws IOException {
        SimulatedGroup group = group("paused", 1, 2);
        open(group);
        page.begin("pause-group");
        browser.type(Keys.TAB + "<b>new \"switch\"</b>");
        page.confirm();
        group.broker(1).die();
        page.go("");
        page.await("#headline", "Automatic elections of paused are paused");
        page.await("#canvas", "elections are paused");
        open(group);
        page.await(".problem b", "no live master", "<b>new \"switch\"</b>");
        page.choose("zh");
        page.await("#group-events", "该组，至 ", "：<b>new \"switch\"</b>", "已处理请求：暂停自动选主");
        page.choose("en");

        page.perform("resume-group");

        group.awaitMaster(2);
        page.await("#group-events", "automatic elections resumed for this group");
    }

    @Test
    void allGroupsArePausedAndResumed() throws IOException {
        group("any", 1, 2);
        page.perform("pause-all");
        page.await("#headline", "Automatic elections of all groups are paused until");
        page.perform("resume-all");
        page.await("#headline .ok", "ok");
    }

    @Test
    void aDeadMasterThatIsReplacedByHandHasFailed() throws IOException {
        SimulatedGroup group = group("manual", 1, 2);
        mqctl("pause", group.name());
        group.broker(1).die();
        open(group);

        page.perform("elect-2");

        page.await(
                "#group-events .failover",
                group.broker(1).address() + " failed; " + group.broker(2).address() + " is master");
        assertFalse(browser.text("#group-events").contains("was replaced"));
    }

    @Test
    void aDisabledButtonGivesItsReasonOnAPhone() throws IOException {
        SimulatedGroup group = group("disabled", 1, 2);
        browser.resize(360, 740, true);
        open(group);
        assertTrue(reasonOf("switch-over-2").contains("agent"));

        group.broker(2).die();
        group.broker(1).die();

        assertFalse(reasonOf("elect-group").isBlank());
        assertFalse(reasonOf("elect-1").isBlank());
    }

    private String reasonOf(String action) {
        String button = "[data-action=" + action + "]:disabled";
        page.awaitText(button, label -> !label.isEmpty());
        return page.visible(
                "#" + page.value("document.querySelector('" + button + "').getAttribute('aria-describedby')"));
    }

    @Test
    void fortyMachinesAreUsableOnAPhone() throws IOException {
        for (int first = 1; first < 40; first += 4) {
            group("on-" + first, first, first + 1, first + 2, first + 3);
        }
        browser.resize(360, 740, true);
        page.go("machines");
        String row = "[data-key='machine " + machine(30) + "']";
        page.await("#machine-rows", machine(30), machine(40));
        browser.evaluate("document.querySelector(" + Json.quote(row) + ").scrollIntoView({ block: 'end' })");

        browser.click(row + " a");
        page.await("#if-lost", "If " + machine(30) + " fails");
        page.awaitInView("#if-lost");
        page.perform("drain-machine-" + machine(30));

        page.await("#notice", "Done");
        page.awaitInView("#notice");
        page.awaitText(row + " [data-count=drained]", "1"::equals);
        page.awaitInView(row + " [data-count=drained]");
        page.awaitInView(row + " [data-action^=undrain]");
        page.awaitNotClipped("html, #machines, .page, #machines td");
    }

    @Test
    void anActionAfterTheSessionHasEndedAsksForASignIn() throws IOException {
        open(group("late", 1, 2));
        page.begin("drain-2");
        browser.clearCookies();

        browser.click("dialog[open] button.main");

        page.await("dialog[open]", "the action was not performed");
        page.signIn("", ConsolePage.PASSWORD);
        page.await("[data-action=drain-2]", "Drain");
    }

    @Test
    void overHttpsTheCookieIsSecureAndHiddenFromScripts() throws IOException {
        browser.clearCookies();
        browser.driver().get(ConsolePage.addressOf(leader).replace("http:", "https:"));
        page.signInWithPassword();
        assertEquals("", browser.evaluate("document.cookie"));
        assertEquals(
                List.of(true, true),
                browser.driver().manage().getCookies().stream()
                        .flatMap(cookie -> Stream.of(cookie.isSecure(), cookie.isHttpOnly()))
                        .toList());
        SimulatedGroup group = group("secure", 1);
        open(group);
        page.begin("drain-1");
        browser.click("#allow-downtime");
        page.confirm();
        page.await("#group-events", group.broker(1).address() + " drained");
    }
}
