package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.HostLookup;
import io.mqcontroller.proto.controller.BrokerEnd;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Reports a master's exit to the controllers, and forwards its clients to the successor. One thread. */
@NullMarked
final class Succession {
    private static final long TURN_MS = 20;
    /** The new master may be replaced as well. */
    private static final long LOOK_AGAIN_MS = 1_000;

    /** For how long clients may connect without a successor. They wait 3 s for a response. */
    private static final long ELECTION_MS = 2_500;

    private static final long ELECTION_TURN_MS = 2;

    /** For how long the exit is reported at least, and every {@link #TURN_MS}. */
    private static final long URGENT_MS = 10_000;

    private final long beganNanos = System.nanoTime();
    private final LastWill will;
    private final BrokerEnd observed;
    private final EndReport report;
    private final ClientPorts ports;
    private final BooleanSupplier brokerIsBack;
    private final Consumer<String> log;

    Succession(
            LastWill will,
            BrokerEnd observed,
            EndReport report,
            ClientPorts ports,
            BooleanSupplier brokerIsBack,
            Consumer<String> log) {
        this.will = will;
        this.observed = observed;
        this.report = report;
        this.ports = ports;
        this.brokerIsBack = brokerIsBack;
        this.log = log;
    }

    /** Does what cannot wait: every send fails for as long as the port is closed, and the election waits for the report. */
    void begin() {
        boolean forwards = will.port().relayMs() > 0 && !brokerIsBack.getAsBoolean();
        if (forwards) {
            ports.take();
        }
        report.send(observed, elapsedMs());
        // The kernel closes the broker's files one after the other, so the ports may outlast the pipe by a moment.
        if (forwards && !Wait.until(ports::take, TURN_MS)) {
            log.accept("clients are forwarded as soon as port " + will.port().number()
                    + " is free, and likewise the VIP port");
        }
        log.accept("broker " + will.brokerId() + " of " + will.brokerName() + ", master under epoch "
                + will.masterEpoch() + ", has ended");
    }

    /**
     * Returns when no client needs the forwarding any more.
     *
     * @param known the successor until a controller responds
     */
    void forward(OpenCalls calls, Optional<String> known) throws IOException, InterruptedException {
        boolean handedOver = false;
        long relayMs = will.port().relayMs();
        long reportedNanos = beganNanos;
        Optional<String> master = Optional.empty();
        while (elapsedMs() < Math.max(relayMs, master.isEmpty() ? URGENT_MS : 0)) {
            if (brokerIsBack.getAsBoolean()) {
                log.accept("the broker is back, and wants its port");
                ports.drain(relayMs - elapsedMs());
                return;
            }
            Optional<String> now = report.isAnswered() ? report.successor() : known;
            if (now.isPresent() && !now.equals(master)) {
                ports.forwardTo(HostLookup.resolve(now.get()).get(0));
                ports.work(ELECTION_TURN_MS); // first, because the clients wait
                log.accept("master is " + now.get() + " now, after " + elapsedMs() + " ms");
            }
            master = now;
            if (!handedOver && report.successor().isPresent()) {
                handedOver = true;
                // Beside this thread, which carries the first sends now.
                CompanionMain.start("lost-calls", () -> handOver(calls.lostAt(Clock.monotonicMs())));
            }
            // A client that waits in vain has no time left for another group.
            boolean successorLikely = elapsedMs() < ELECTION_MS && !report.isNeeded();
            if (relayMs > 0 && (master.isPresent() || successorLikely)) {
                ports.take();
            } else {
                ports.close();
            }
            boolean urgent = master.isEmpty() && elapsedMs() < URGENT_MS;
            if (Clock.msSince(reportedNanos) >= (urgent ? TURN_MS : LOOK_AGAIN_MS)) {
                reportedNanos = System.nanoTime();
                report.send(observed, elapsedMs());
            }
            ports.work(master.isEmpty() && successorLikely ? ELECTION_TURN_MS : TURN_MS);
        }
        ports.drain(0);
        log.accept(
                master.isEmpty()
                        ? "no controller has named another master"
                        : "clients have found the new master by now");
    }

    private void handOver(List<LostCall> calls) {
        report.handOver(calls);
        log.accept("calls that were open at the exit, and that the new master answers: " + calls.size());
    }

    private long elapsedMs() {
        return Clock.msSince(beganNanos);
    }
}
