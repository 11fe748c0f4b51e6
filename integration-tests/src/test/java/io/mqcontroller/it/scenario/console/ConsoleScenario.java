package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.SimulatedGroup;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Shares one controller with a console password, and one browser. Each test begins signed out on a new page, without groups. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ConsoleScenario {
    private final List<SimulatedGroup> groups = new ArrayList<>();
    private OperatorCommand mqctl;
    ControllerCluster controllers;
    ControllerNode leader;
    Browser browser;
    ConsolePage page;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        controllers = new ControllerCluster(ControllerKind.OURS, 1, folder, ControllerCluster.LONG_TIMEOUTS);
        controllers.configure("consolePasswordFile", ConsolePage.PASSWORD_FILE.toString());
        prepare(folder);
        controllers.startAll();
        browser = Browser.open(folder, "about:blank");
        page = new ConsolePage(browser);
        leader = controllers.awaitLeader();
        mqctl = new OperatorCommand(folder, leader.address());
    }

    /** Runs before the controller and the browser start. */
    void prepare(Path folder) throws IOException {}

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        controllers.close();
    }

    @BeforeEach
    void load() {
        browser.resize(1280, 720, false);
        page.load(leader);
    }

    @AfterEach
    void leave() throws IOException {
        browser.setOffline(false);
        browser.evaluate("localStorage.clear()");
        browser.driver().get("about:blank");
        browser.clearCookies();
        groups.forEach(SimulatedGroup::close);
        for (SimulatedGroup group : groups) {
            remove(SimulatedGroup.CLUSTER, group.name());
        }
        groups.clear();
        assertEquals(List.of(), browser.complaints());
    }

    void remove(String cluster, String group) throws IOException {
        try (ControllerClient client = controllers.connectToLeader()) {
            Awaitility.await("the leader removes the group, once its master is dead")
                    .atMost(Patience.of(30))
                    .until(() -> client.clean(cluster, group, null, true).code() == 0);
        }
    }

    static String machine(int number) {
        return "127.0.1." + number;
    }

    /** Starts a healthy group of unmodified brokers on these machines. The first has the master. */
    SimulatedGroup group(String name, int... machines) throws IOException {
        return emptyGroup(name)
                .start(IntStream.of(machines).mapToObj(ConsoleScenario::machine).toList(), 30_000);
    }

    SimulatedGroup emptyGroup(String name) throws IOException {
        groups.add(new SimulatedGroup(controllers, name));
        return groups.getLast();
    }

    void open(SimulatedGroup group) {
        page.openGroup(SimulatedGroup.CLUSTER, group.name());
    }

    void mqctl(String... arguments) {
        OperatorCommand.Result result = mqctl.run(arguments);
        assertEquals(0, result.exitCode(), result.toString());
    }
}
