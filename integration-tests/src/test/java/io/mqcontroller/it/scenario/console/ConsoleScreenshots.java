package io.mqcontroller.it.scenario.console;

import io.mqcontroller.it.broker.SimulatedGroup;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** The pictures of the console in the documentation: taken with {@code -Dit.screenshots=true}, among some more groups. */
final class ConsoleScreenshots implements AutoCloseable {
    private static final int MORE_GROUPS = 24;

    private final Browser browser;
    private final List<SimulatedGroup> groups = new ArrayList<>();
    private final boolean wanted = Boolean.getBoolean("it.screenshots");

    private ConsoleScreenshots(Browser browser) {
        this.browser = browser;
    }

    static ConsoleScreenshots ifWanted(Browser browser, ControllerCluster controllers) throws IOException {
        ConsoleScreenshots screenshots = new ConsoleScreenshots(browser);
        for (int i = 0; screenshots.wanted && i < MORE_GROUPS; i++) {
            SimulatedGroup group = new SimulatedGroup(controllers, "orders-%02d".formatted(i + 1))
                    .start(
                            IntStream.range(i, i + 3)
                                    .mapToObj(host -> ConsoleScenario.machine(1 + host % 6))
                                    .toList(),
                            30_000);
            screenshots.groups.add(group);
            if (i % 5 == 2) {
                group.broker(3).die();
            }
        }
        return screenshots;
    }

    /** Of the group that is open, the list, and the list on a phone. */
    void take() {
        if (!wanted) {
            return;
        }
        Path folder = Checkout.root().resolve("docs/console");
        browser.evaluate("document.activeElement.blur()");
        show(1400, 860, false, "dark");
        browser.screenshot(folder.resolve("dark.png"));
        browser.evaluate("location.hash = '#/'");
        show(1400, 860, false, "light");
        browser.evaluate("document.activeElement.blur()");
        browser.screenshot(folder.resolve("light.png"));
        browser.screenshot(folder.resolveSibling("images/console.png"));
        show(390, 844, true, "light");
        browser.evaluate("scrollTo(0, 0)");
        browser.screenshot(folder.resolve("phone.png"));
        browser.evaluate("history.back()");
        Awaitility.await("the group is open again")
                .atMost(Patience.of(30))
                .until(() -> !browser.text("#detail:not([hidden]) .survives").isEmpty());
    }

    /** Returns when the page has drawn itself for it. */
    private void show(int width, int height, boolean phone, String colours) {
        browser.preferColours(colours);
        browser.resize(width, height, phone);
        Awaitility.await("the page has the size")
                .atMost(Patience.of(30))
                .until(() -> Boolean.TRUE.equals(browser.evaluate(
                        "new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() =>"
                                + " drawn(innerWidth === "
                                + width + "))))")));
    }

    @Override
    public void close() {
        groups.forEach(SimulatedGroup::close);
    }
}
