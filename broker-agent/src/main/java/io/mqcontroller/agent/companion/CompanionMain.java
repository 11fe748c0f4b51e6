package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.config.BrokerLogin;
import io.mqcontroller.agent.core.AddressPlacement;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.OutsideCommand;
import io.mqcontroller.agent.runtime.RoleChangeCommand;
import io.mqcontroller.agent.runtime.RoleChangeCommand.Change;
import io.mqcontroller.proto.controller.BrokerEnd;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The main class of the process beside a broker. Waits for the broker's exit, and reports it to the controllers. If the broker
 * was master, it forwards clients to the next master.
 */
public final class CompanionMain {
    /** The exit of a broker that was not master only explains an event, so its report does not outwait an election of the leader. */
    private static final long SLAVE_REPORT_MS = 2_000;

    private static final long REPORT_AGAIN_MS = 250;

    private CompanionMain() {}

    /** @param args the file that is there for as long as nobody else wants the port, and that of the broker's pulse */
    public static void main(String[] args) throws IOException, InterruptedException {
        ProcessHandle broker = ProcessHandle.current().parent().orElseThrow();
        Path processFile = Path.of(args[0]);
        Path memory = Path.of(args[1]);
        Pulse pulse = Pulse.open(memory);
        Files.delete(memory); // which both have open
        SuccessionWarmUp.run(pulse.calls());
        // Each lambda is linked at its first use, so these are made before the exit.
        BooleanSupplier brokerIsBack = () -> !Files.exists(processFile);
        Consumer<String> log = CompanionMain::say;
        // TLS takes half a second to set up.
        Map<LastWill.Login, ControllerAccess> access = new ConcurrentHashMap<>();
        ControllerLinks controllers = new ControllerLinks(access::get);
        AtomicReference<LastWill> newest = new AtomicReference<>();
        StandstillWatch hangs =
                new StandstillWatch(pulse, broker, newest::get, controllers, CompanionMain::tellRoleIsOver, log);
        Thread watch = start("standstill-watch", hangs);
        Runnable confirmReady = () -> {
            if (watch.isAlive()) {
                pulse.confirmReady(Clock.monotonicMs());
            }
        };
        Thread keepAlive = start("keep-alive", new ControllerKeepAlive(newest::get, controllers, confirmReady, log));
        NameServerTunnels tunnels = new NameServerTunnels(pulse, log);
        Optional<LastWill> will = LastWill.awaitLast(new DataInputStream(new BufferedInputStream(System.in)), each -> {
            tunnels.update(each.nameServers());
            access.computeIfAbsent(each.login(), login -> accessBy(each));
            newest.set(each);
        });
        if (will.isEmpty() || will.get().brokerId() == 0) {
            return;
        } else if (will.get().masterEpoch() == 0) {
            reportSlaveExit(will.get(), controllers);
            return;
        }
        BrokerEnd observed =
                hangs.successorAtKill().isPresent() ? BrokerEnd.BROKER_HUNG_AND_KILLED : BrokerEnd.BROKER_EXITED;
        LastWill.Port port = will.get().port();
        try (ClientPorts ports = new ClientPorts(new InetSocketAddress(port.host(), port.number()));
                EndReport report = new EndReport(will.get(), controllers)) {
            Succession succession = new Succession(will.get(), observed, report, ports, brokerIsBack, log);
            succession.begin();
            watch.interrupt();
            keepAlive.interrupt();
            tellRoleIsOver(will.get());
            succession.forward(pulse.calls(), hangs.successorAtKill());
        }
    }

    private static void reportSlaveExit(LastWill will, ControllerLinks controllers) throws InterruptedException {
        long exitNanos = System.nanoTime();
        try (EndReport report = new EndReport(will, controllers)) {
            do {
                report.send(BrokerEnd.BROKER_EXITED, Clock.msSince(exitNanos));
            } while (!report.awaitResponse(REPORT_AGAIN_MS) && Clock.msSince(exitNanos) < SLAVE_REPORT_MS);
        }
        say("broker " + will.brokerId() + " of " + will.brokerName() + " has exited; it was not master");
    }

    static Thread start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void tellRoleIsOver(LastWill will) {
        if (!will.roleChange().isEmpty()) {
            Change change = new Change("none", will.brokerName(), 0, will.port().address(), "");
            new Thread(() -> RoleChangeCommand.run(will.roleChange(), change, CompanionMain::say)).start();
        }
        if (!will.letGo().isEmpty()) {
            new Thread(() -> letGoSoon(will.letGo())).start();
        }
    }

    private static void letGoSoon(List<String> command) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(AddressPlacement.ANSWER_AWAITED_MS));
        OutsideCommand.run("masterAddress", command, CompanionMain::say);
    }

    private static ControllerAccess accessBy(LastWill will) {
        LastWill.Login login = will.login();
        login.tlsSettings().forEach(System::setProperty);
        return new ControllerAccess(
                login.tls() ? Optional.of(BrokerLogin.tls(will.cluster(), will.brokerName())) : Optional.empty(),
                login.user());
    }

    private static void say(String text) {
        System.out.println(Instant.now() + " " + text);
    }
}
