package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.config.BrokerLogin;
import io.mqcontroller.agent.core.AddressPlacement;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.HostLookup;
import io.mqcontroller.agent.runtime.OutsideCommand;
import io.mqcontroller.agent.runtime.RoleChangeCommand;
import io.mqcontroller.agent.runtime.RoleChangeCommand.Change;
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

/**
 * The main class of the process beside a broker. Waits for the broker's end; if that one was master, it tells the controllers, and
 * passes clients on to the next master.
 */
public final class CompanionMain {
    private static final long TURN_MS = 20;
    /** The new master may be replaced as well. */
    private static final long LOOK_AGAIN_MS = 1_000;

    /** For how long clients may connect without a successor. They wait 3 s for a response. */
    private static final long ELECTION_MS = 2_500;

    private static final long ELECTION_TURN_MS = 2;
    private static final long BIND_AGAIN_NANOS = 100_000;

    /** For how long the exit is reported at least, and every {@link #TURN_MS}. */
    private static final long URGENT_MS = 10_000;

    private CompanionMain() {}

    /** @param args the file that is there for as long as nobody else wants the port, and that of the broker's pulse */
    public static void main(String[] args) throws IOException, InterruptedException {
        EndReport.prepare();
        ClientPorts.prepare();
        // TLS takes half a second to set up.
        Map<LastWill.Login, ControllerAccess> access = new ConcurrentHashMap<>();
        ControllerLinks controllers = new ControllerLinks(access::get);
        AtomicReference<LastWill> newest = new AtomicReference<>();
        Path processFile = Path.of(args[0]);
        Path memory = Path.of(args[1]);
        Pulse pulse = Pulse.open(memory);
        Files.delete(memory); // which both have open
        ProcessHandle broker = ProcessHandle.current().parent().orElseThrow();
        StandstillWatch hangs = new StandstillWatch(
                pulse, broker, newest::get, controllers, CompanionMain::tellRoleIsOver, CompanionMain::say);
        Thread watch = start("standstill-watch", hangs);
        Thread keepAlive = start("keep-alive", new ControllerKeepAlive(newest::get, controllers, CompanionMain::say));
        NameServerTunnels tunnels = new NameServerTunnels(pulse, CompanionMain::say);
        Optional<LastWill> will = LastWill.awaitLast(new DataInputStream(new BufferedInputStream(System.in)), each -> {
            tunnels.update(each.nameServers());
            access.computeIfAbsent(each.login(), login -> accessBy(each));
            newest.set(each);
        });
        if (will.isEmpty() || will.get().masterEpoch() == 0) {
            return;
        }
        LastWill.Port port = will.get().port();
        try (ClientPorts ports = new ClientPorts(new InetSocketAddress(port.host(), port.number()))) {
            // Before anything else: every send fails for as long as the port is closed.
            if (port.relayMs() > 0 && Files.exists(processFile) && !takeSoon(ports)) {
                say("clients are forwarded as soon as port " + port.number() + " is free, and likewise the VIP port");
            }
            watch.interrupt();
            keepAlive.interrupt();
            carryOut(will.get(), controllers, processFile, ports, pulse.calls(), hangs.successorAtKill());
        }
    }

    /** The kernel closes the broker's files one after the other, so the ports may outlast the pipe by a moment. */
    private static boolean takeSoon(ClientPorts ports) {
        long beganNanos = System.nanoTime();
        while (Clock.msSince(beganNanos) < TURN_MS) {
            if (ports.take()) {
                return true;
            }
            LockSupport.parkNanos(BIND_AGAIN_NANOS);
        }
        return false;
    }

    private static Thread start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void carryOut(
            LastWill will,
            ControllerLinks controllers,
            Path processFile,
            ClientPorts ports,
            OpenCalls calls,
            Optional<String> known)
            throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        boolean handedOver = false;
        long relayMs = will.port().relayMs();
        Optional<String> master = Optional.empty();
        try (EndReport report = new EndReport(will, controllers)) {
            report.send(Clock.msSince(beganNanos)); // first, for the election waits for it
            say("broker " + will.brokerId() + " of " + will.brokerName() + ", master under epoch " + will.masterEpoch()
                    + ", has ended");
            tellRoleIsOver(will);
            long reportedNanos = beganNanos;
            while (Clock.msSince(beganNanos) < Math.max(relayMs, master.isEmpty() ? URGENT_MS : 0)) {
                if (!Files.exists(processFile)) {
                    say("the broker is back, and wants its port");
                    ports.drain(relayMs - Clock.msSince(beganNanos));
                    return;
                }
                Optional<String> now = report.isAnswered() ? report.successor() : known;
                if (now.isPresent() && !now.equals(master)) {
                    ports.forwardTo(HostLookup.resolve(now.get()).get(0));
                    ports.work(ELECTION_TURN_MS); // first, because the first log line of a kind is slow
                    say("master is " + now.get() + " now, after " + Clock.msSince(beganNanos) + " ms");
                }
                master = now;
                if (!handedOver && report.successor().isPresent()) {
                    handedOver = true;
                    // Beside this thread, which carries the first sends now.
                    start("lost-calls", () -> handOver(calls.lostAt(Clock.monotonicMs()), report));
                }
                // A client that waits in vain has no time left for another group.
                boolean successorLikely = Clock.msSince(beganNanos) < ELECTION_MS && !report.isNeeded();
                if (relayMs > 0 && (master.isPresent() || successorLikely)) {
                    ports.take();
                } else {
                    ports.close();
                }
                boolean urgent = master.isEmpty() && Clock.msSince(beganNanos) < URGENT_MS;
                if (Clock.msSince(reportedNanos) >= (urgent ? TURN_MS : LOOK_AGAIN_MS)) {
                    reportedNanos = System.nanoTime();
                    report.send(Clock.msSince(beganNanos));
                }
                ports.work(master.isEmpty() && successorLikely ? ELECTION_TURN_MS : TURN_MS);
            }
            ports.drain(0);
        }
        say(master.isEmpty() ? "no controller has named another master" : "clients have found the new master by now");
    }

    private static void handOver(List<LostCall> calls, EndReport report) {
        report.handOver(calls);
        say("calls that were open at the exit, and that the new master answers: " + calls.size());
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
