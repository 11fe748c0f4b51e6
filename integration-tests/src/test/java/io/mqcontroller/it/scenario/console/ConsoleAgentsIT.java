package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.QueueClient;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.operator.OperatorCommand;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests the console with three real brokers that run the agent with its defaults. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleAgentsIT extends ClusterScenario {
    private static final int LOST = 25;

    private Browser browser;
    private ConsolePage page;

    ConsoleAgentsIT() {
        super(TestCluster.of("console")
                .longTimeouts()
                .brokers(3)
                .agents(3)
                .brokerKey("haMaxTimeSlaveNotCatchup", "3000")
                .controllerKey("consolePasswordFile", ConsolePage.PASSWORD_FILE.toString()));
    }

    @BeforeAll
    void openAFollowersConsole() throws IOException {
        browser = Browser.open(cluster.folder(), "about:blank");
        page = new ConsolePage(browser);
        page.load(cluster.controllers().followerOf(cluster.controllers().awaitLeader()));
        page.signInWithPassword();
    }

    @AfterAll
    void closeTheBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void openTheGroup() {
        page.openGroup(Broker.CLUSTER, TestCluster.GROUP);
        page.awaitText("#detail .state", "ok"::equals);
    }

    @AfterEach
    void thePageHasNoErrors() {
        assertEquals(List.of(), browser.complaints());
    }

    private List<Broker> slaves() {
        Broker master = cluster.master();
        return cluster.brokers().stream().filter(broker -> broker != master).toList();
    }

    private static long idOf(Broker broker) {
        return broker.id().orElseThrow();
    }

    @Test
    @Order(1)
    void theNoticeOfASwitchoverGoesWithItsMasterAndTheFailoverLosesNothing() {
        Broker successor = slaves().getFirst();
        page.await(".settings", "flushDiskType\tSYNC_FLUSH");
        page.awaitText("[data-key=power_cut] [data-question=messages]", answer -> answer.startsWith("yes"));
        page.perform("switch-over-" + idOf(successor));
        page.await("#notice", "Done: ");
        page.await(
                "#group-events [data-kind=master_changed]",
                "was replaced; " + successor.address() + " is master",
                "by 127.0.0.1");
        cluster.awaitAllInSync();

        successor.process().kill();

        page.await("#group-events .failover", successor.address() + " failed; ");
        page.await("#headline", TestCluster.GROUP);
        assertEquals("", browser.text("#notice"));
        page.await("#group-events .failover", "detection ", "election ", "writes paused ");
        page.await("#group-events .failover .loss.ok", "lost");
    }

    @Test
    @Order(2)
    void aCompanionThatHasExitedIsARisk() throws IOException {
        String risk = "#group [data-key=COMPANION_NOT_READY]";
        page.awaitText(risk, String::isEmpty);
        try (ConsoleScreenshots screenshots = ConsoleScreenshots.ifWanted(browser, cluster.controllers())) {
            screenshots.take();
        }
        Broker slave = slaves().getFirst();
        ProcessHandle companion =
                slave.process().handle().children().findFirst().orElseThrow();

        companion.destroyForcibly();

        page.await(risk, "companion", Long.toString(idOf(slave)));
    }

    @Test
    @Order(3)
    void messagesThatTwoReplicasHadAreLostOnce() throws IOException {
        Broker master = cluster.master();
        Broker outdated = slaves().getFirst();
        Broker other = slaves().getLast();
        QueueClient client = new QueueClient(cluster.folder(), master.address());
        client.createTopic("orders", List.of());
        outdated.process().kill();
        cluster.awaitGroup("the slave has left", 60, view -> !view.inSync().contains(idOf(outdated)));
        client.send("orders", IntStream.range(0, LOST).mapToObj(i -> "m" + i).toList(), 100, List.of());
        other.process().kill();
        master.process().kill();
        outdated.start();
        cluster.awaitGroup(
                "only the outdated replica runs", 120, view -> view.alive().equals(Set.of(idOf(outdated))));
        OperatorCommand.Result elected = new OperatorCommand(
                        cluster.folder(), cluster.controllers().addresses())
                .run("group", "elect", TestCluster.GROUP, "--unclean", "--yes");
        assertEquals(0, elected.exitCode(), elected::toString);

        cluster.heal();

        String saved = " truncated and saved " + LOST + " messages";
        page.await(".losses", "replica " + idOf(master) + saved, "replica " + idOf(other) + saved);
        page.await("#headline", "lost " + LOST + " messages");
    }
}
