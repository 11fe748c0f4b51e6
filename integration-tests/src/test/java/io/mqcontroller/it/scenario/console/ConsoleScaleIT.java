package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.controller.ControllerClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the console with 10,000 groups, and prints the time from the start of a page's load to its list. */
class ConsoleScaleIT extends ConsoleScenario {
    private static final int GROUPS = 10_000;
    private static final int CLIENTS = 50;
    private static final int LOADS = 5;

    @Override
    void prepare(Path folder) {
        controllers.withJvmOptions("-Xmx256m -XX:+UseSerialGC");
    }

    @Test
    void theListDrawsOnlyTheRowsInView() throws Exception {
        browser.driver().get("about:blank");
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> registered : clients.invokeAll(IntStream.range(0, CLIENTS)
                    .<Callable<Integer>>mapToObj(first -> () -> register(first))
                    .toList())) {
                assertEquals(GROUPS / CLIENTS, registered.get());
            }
        }
        page.load(leader);
        page.await("#filters", "all 10,000");

        for (int i = 0; i < LOADS; i++) {
            browser.driver().get("about:blank");
            browser.driver().get(ConsolePage.addressOf(leader));
            System.out.println("ms from the load to the list: " + browser.evaluate("""
                    new Promise(function check(resolve) {
                      if (document.querySelector('#canvas .row')) resolve(Math.round(performance.now()));
                      else setTimeout(() => check(resolve), 5);
                    })"""));
        }

        assertEquals("true", page.value("document.querySelectorAll('#canvas .row').length < 50"));
        page.search("group-9999");
        page.await("#count", "1 found");
    }

    private int register(int first) throws IOException {
        int count = 0;
        try (ControllerClient broker = new ControllerClient(leader.address(), 60_000)) {
            for (int group = first; group < GROUPS; group += CLIENTS, count++) {
                for (int id = 1; id <= 2; id++) {
                    String address = machine(1 + (group + id) % 200) + ":" + (20_000 + group);
                    assertEquals(
                            0,
                            broker.applyBrokerId("C", "group-" + group, id, address + ";1")
                                    .code());
                    assertEquals(
                            0,
                            broker.register("C", "group-" + group, id, address).code());
                }
            }
        }
        return count;
    }
}
