package io.mqcontroller.agent.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class BrokerAgentTest {
    private static final Runnable AT_ONCE = () -> {};

    @TempDir
    Path folder;

    private final Properties properties = new Properties();
    private final WritePermit permit = new WritePermit();
    private final InMemoryBroker broker = new InMemoryBroker(permit);
    private FakeController controller;
    private BrokerAgent agent;

    @BeforeEach
    void startController() throws IOException {
        controller = new FakeController();
    }

    @AfterEach
    void stop() throws IOException {
        agent.close();
        controller.close();
    }

    @Test
    void becomesMasterAndMayWrite() throws IOException {
        startAgent(controller.address());
        assertEquals(InMemoryBroker.Outcome.REFUSED, broker.write("too early", AT_ONCE));
        awaitWritable();
        assertEquals(new MasterRole(1, 1, new TreeSet<>(List.of(1L))), broker.role());
        assertEquals("c#b#1", Files.readString(folder.resolve("brokerIdentity")));
        assertEquals(AgentState.MASTER, agent.status().state());
        awaitThat(() -> broker.rule() == AckRule.WEAKER);
    }

    @Test
    void aPushToBeSlaveFencesAtOnce() throws IOException {
        startAgent(controller.address());
        awaitWritable();
        assertEquals(InMemoryBroker.Outcome.UNKNOWN, broker.write("waits for replicas", () -> {
            electOther();
            awaitThat(() -> broker.role() instanceof SlaveRole);
        }));
        assertEquals(InMemoryBroker.Outcome.REFUSED, broker.write("too late", AT_ONCE));
        assertEquals("10.0.0.2:10912", ((SlaveRole) broker.role()).masterHaAddress());
    }

    /** The controllers would replace it immediately. */
    @ParameterizedTest(name = "the probe ends after the promotion: {0}")
    @ValueSource(booleans = {false, true})
    void aNewMasterDoesNotReportWhatItFoundAsSlave(boolean late) throws IOException {
        startAgent(controller.address());
        awaitWritable();
        electOther();
        awaitThat(() -> broker.role() instanceof SlaveRole);
        AtomicInteger asSlave = new AtomicInteger();
        AtomicInteger asMaster = new AtomicInteger();
        broker.probeBy(() -> {
            if (broker.role() instanceof MasterRole) {
                asMaster.incrementAndGet();
                return Optional.empty();
            }
            asSlave.incrementAndGet();
            if (late) {
                awaitWritable();
            }
            return Optional.of("a queue is being rebuilt");
        });
        awaitThat(() -> late
                ? asSlave.get() > 0
                : !agent.unfit().isEmpty() && !lastHeartbeat().getUnfit().isEmpty());

        controller.electOther(1, 3);

        awaitThat(() -> asMaster.get() > 1 && lastHeartbeat().getRoleEpoch() == 3);
        assertEquals(
                List.of(""),
                controller.heartbeats().stream()
                        .filter(beat -> beat.getRoleEpoch() == 3)
                        .map(HeartbeatRequest::getUnfit)
                        .distinct()
                        .toList());
    }

    private HeartbeatRequest lastHeartbeat() {
        List<HeartbeatRequest> all = controller.heartbeats();
        return all.get(all.size() - 1);
    }

    @Test
    void aSwitchThatFailsIsTriedAgain() throws IOException {
        broker.failToSwitch(true);
        startAgent(controller.address());
        awaitThat(() -> controller.heartbeats().size() > 1);
        assertEquals(WritePermit.REFUSED, permit.enter());
        broker.failToSwitch(false);
        awaitWritable();
    }

    @Test
    void heartbeatsTellTheReleaseWithBoundedLength() throws IOException {
        broker.warnsOfItsRelease("x".repeat(100_000));
        startAgent(controller.address());
        awaitWritable();
        awaitThat(() -> !controller.heartbeats().isEmpty());
        assertEquals("5.5.1", controller.heartbeats().get(0).getStatus().getBrokerVersion());
        assertEquals("x".repeat(255), controller.heartbeats().get(0).getStatus().getBrokerVersionWarning());
    }

    @Test
    void aFollowerSaysWhoLeads() throws IOException {
        try (FakeController follower = new FakeController()) {
            follower.follow(controller.address());
            startAgent(follower.address());
            awaitWritable();
            assertEquals(1, follower.connectionsMade());
        }
    }

    /** The companion gets them, and only the leader listens to it. */
    @Test
    void theControllersAreThoseThatTheLeaderNames() throws IOException {
        try (FakeController follower = new FakeController()) {
            follower.follow(controller.address());
            startAgent(follower.address());
            awaitThat(() -> agent.controllers().equals(List.of(controller.address())));
        }
    }

    @Test
    void theControllersIncludeTheLeaderBeforeItHasListedThem() throws IOException {
        controller.withholdMembers();
        try (FakeController follower = new FakeController()) {
            follower.follow(controller.address());
            startAgent(follower.address());
            awaitThat(() -> agent.controllers().equals(List.of(follower.address(), controller.address())));
        }
    }

    @Test
    void aRestartedBrokerNeedsNoneOfItsSeeds() throws IOException {
        String seed;
        try (FakeController follower = new FakeController()) {
            seed = follower.address();
            follower.follow(controller.address());
            startAgent(seed);
            awaitThat(() -> Files.exists(folder.resolve("controllers")));
            agent.close();
        }
        startAgent(seed);
        awaitThat(() -> agent.status() != null && agent.status().controller().equals(controller.address()));
    }

    @Test
    void theNextControllerIsTriedWhenOneIsGone() throws IOException {
        String gone;
        try (FakeController closed = new FakeController()) {
            gone = closed.address();
        }
        startAgent(gone + ";" + controller.address());
        awaitWritable();
    }

    @Test
    void aControllerThatSaysNothingIsLeft() throws IOException {
        startAgent(controller.address());
        awaitWritable();
        int made = controller.connectionsMade();
        controller.answer(false);
        awaitThat(() -> controller.connectionsMade() > made);
        controller.answer(true);
        int heard = controller.heartbeats().size();
        awaitThat(() -> controller.heartbeats().size() > heard);
    }

    @Test
    void resigningGivesTheRoleBackAndEndsWriting() throws IOException {
        startAgent(controller.address());
        awaitWritable();
        agent.resign(3_000);
        assertEquals(WritePermit.REFUSED, permit.enter());
        assertTrue(controller.heartbeats().stream()
                .anyMatch(heartbeat -> heartbeat.getResigns() && heartbeat.getRole() != AgentRole.SLAVE));
    }

    @Test
    void aSlaveAnnouncesItsStopWithoutAnEpoch() throws IOException {
        startAgent(controller.address());
        awaitWritable();
        electOther();
        awaitThat(() -> agent.status().state() == AgentState.SLAVE);
        agent.resign(3_000);
        awaitThat(() -> controller.requests(ClientFrame.KindCase.BROKER_ENDED).stream()
                .map(ClientFrame::getBrokerEnded)
                .anyMatch(end -> end.getObserved() == BrokerEnd.BROKER_STOPS && end.getMasterEpoch() == 0));
    }

    @Test
    void anOperatorsProgramIsToldOfEachRole() throws IOException {
        Path told = folder.resolve("told");
        Path program = Files.writeString(folder.resolve("program"), "#!/bin/sh\necho \"$@\" >> " + told + "\n");
        assertTrue(program.toFile().setExecutable(true));
        properties.setProperty("roleChangeCommand", program + "  of c");
        startAgent(controller.address());
        awaitWritable();
        awaitThat(() -> Files.exists(told));
        electOther();
        awaitThat(() -> broker.role() instanceof SlaveRole);
        agent.resign(3_000);
        String expected = String.join(
                "\n",
                "of c master b 1 127.0.0.1:10911 127.0.0.1:10911",
                "of c slave b 2 127.0.0.1:10911 10.0.0.2:10911",
                "of c none b 0 127.0.0.1:10911 ",
                "");
        awaitThat(() -> Files.readString(told).equals(expected));
    }

    private void startAgent(String controllers) throws IOException {
        properties.setProperty("controllerAddr", controllers);
        properties.setProperty("brokerHeartbeatInterval", "100");
        properties.setProperty("masterLeaseMillis", "500");
        AgentConfig config = AgentConfig.of(
                new AgentConfig.Host("c", "b", "127.0.0.1:10911", "127.0.0.1:10912", folder.resolve("brokerIdentity")),
                properties);
        agent = new BrokerAgent(
                config,
                broker,
                permit,
                new Controllers(() -> controllers, false, folder),
                ControllerAccess.PLAIN,
                new PrintingListener());
        agent.start();
    }

    private void electOther() {
        try {
            controller.electOther(2, 2);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void awaitWritable() {
        awaitThat(() -> broker.write("now?", AT_ONCE) == InMemoryBroker.Outcome.ACKNOWLEDGED);
    }

    private static void awaitThat(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }
}
