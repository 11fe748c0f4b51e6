package io.mqcontroller.agent.companion;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.companion.LastWill.Login;
import io.mqcontroller.agent.companion.LastWill.Port;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.FakeController;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.ClientFrame.KindCase;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a process that never beats, for it is another program. */
@Tag("extended")
class StandstillWatchTest {
    private static final int EPOCH = 7;

    private final List<LastWill> replaced = new CopyOnWriteArrayList<>();
    private final ControllerLinks links = new ControllerLinks(login -> ControllerAccess.PLAIN);
    private FakeController controller;
    private Process broker;
    private Pulse pulse;
    private LastWill will;
    private Thread watch;

    @BeforeEach
    void begin() throws IOException {
        controller = new FakeController();
        controller.assess(List.of(1L));
        broker = new ProcessBuilder("sleep", "60").start();
        Path file = Pulse.newFile();
        pulse = Pulse.open(file);
        Files.delete(file);
        pulse.nameBroker(broker.pid());
        will = new LastWill(
                "c",
                "broker-a",
                1,
                EPOCH,
                List.of(controller.address()),
                new Login(false, Map.of(), Optional.empty()),
                List.of(),
                new Port("127.0.0.1", 0, "", 0),
                List.of(),
                true,
                List.of());
        watch = new Thread(new StandstillWatch(pulse, broker.toHandle(), () -> will, links, replaced::add, text -> {}));
    }

    @AfterEach
    void end() throws IOException, InterruptedException {
        watch.interrupt();
        watch.join();
        broker.destroyForcibly();
        links.close();
        controller.close();
    }

    private void awaitRequests(KindCase kind, int count) throws InterruptedException {
        for (int i = 0; i < 3_000 && controller.requests(kind).size() < count; i++) {
            Thread.sleep(10);
        }
        assertTrue(controller.requests(kind).size() >= count, "no request: " + kind);
    }

    @Test
    void aMasterThatCanBeReplacedLosesItsPermit() throws InterruptedException {
        controller.record(1, EPOCH, List.of(1L, 2L));
        watch.start();
        awaitRequests(KindCase.BROKER_ENDED, 1);
        assertEquals(EPOCH, pulse.revokedEpoch());
        assertEquals(1, replaced.size());
        BrokerEndedRequest told =
                controller.requests(KindCase.BROKER_ENDED).get(0).getBrokerEnded();
        assertEquals(1, told.getBrokerId());
        assertEquals(EPOCH, told.getMasterEpoch());
        assertEquals(BrokerEnd.BROKER_HUNG, told.getObserved());
        assertTrue(broker.isAlive(), "it was killed before there was another master");

        controller.record(2, EPOCH + 1, List.of(1L, 2L));
        assertTrue(broker.waitFor(30, TimeUnit.SECONDS), "it was not killed");
    }

    @Test
    void aBrokerThatIsProcessOneIsReportedAsUnkillableOnce() {
        ProcessHandle processOne = (ProcessHandle) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ProcessHandle.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "pid" -> 1L;
                    case "destroyForcibly" -> true;
                    default -> method.invoke(broker.toHandle(), arguments);
                });
        AtomicInteger polls = new AtomicInteger();
        List<String> logged = new CopyOnWriteArrayList<>();
        Supplier<LastWill> countedWill = () -> {
            polls.incrementAndGet();
            return will;
        };
        pulse.nameBroker(1);
        watch = new Thread(new StandstillWatch(pulse, processOne, countedWill, links, replaced::add, logged::add));
        controller.record(2, EPOCH + 1, List.of(1L, 2L));
        watch.start();

        await("the kill is due")
                .atMost(60, TimeUnit.SECONDS)
                .until(() -> logged.toString().contains("killFrozenBroker"));
        int lines = logged.size();
        int enough = polls.get() + 20;
        await("further polls").atMost(60, TimeUnit.SECONDS).until(() -> polls.get() > enough);

        assertEquals(lines, logged.size(), logged.toString());
        assertEquals(AgentConfig.UNKILLABLE, logged.get(lines - 1));
    }

    @Test
    void aParentThatIsNotTheBrokerIsLeftAlone() throws InterruptedException {
        pulse.nameBroker(ProcessHandle.current().pid());
        controller.record(2, EPOCH + 1, List.of(1L, 2L));

        watch.start();

        assertTrue(watch.join(Duration.ofMinutes(1)));
        assertTrue(broker.isAlive());
    }

    @Test
    void aMasterThatIsAloneKeepsIt() throws InterruptedException {
        controller.record(1, EPOCH, List.of(1L));
        watch.start();
        awaitRequests(KindCase.GROUP, 3);
        assertEquals(0, pulse.revokedEpoch());
        assertEquals(List.of(), controller.requests(KindCase.BROKER_ENDED));
        assertEquals(List.of(), replaced);
    }

    @Test
    void aReplacedMasterIsKilledOnlyWhenTheGroupAcceptsWritesWithoutIt() throws InterruptedException {
        controller.assess(List.of());
        controller.record(1, EPOCH, List.of(1L, 2L));
        watch.start();
        awaitRequests(KindCase.GROUP, 3);
        assertEquals(0, pulse.revokedEpoch(), "its replacement would stop the group");
        controller.record(2, EPOCH + 1, List.of(2L));
        awaitRequests(
                KindCase.BROKER_ENDED,
                controller.requests(KindCase.BROKER_ENDED).size() + 5);
        assertEquals(1, replaced.size());
        assertTrue(broker.isAlive());
        controller.assess(List.of(1L));
        assertTrue(broker.waitFor(30, TimeUnit.SECONDS), "it was not killed");
    }
}
