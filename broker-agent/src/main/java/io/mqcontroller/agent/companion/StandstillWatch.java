package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.companion.KillDecision.Verdict;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.proto.controller.BrokerEnd;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Watches whether the broker stands still. If it is master then, and another replica could take its place, its write permit is
 * ended, and the controllers are told: they need not wait until its lease has run out.
 */
public final class StandstillWatch implements Runnable {
    private static final long ASK_AGAIN_MS = 20;
    private static final long MAX_PAUSE_MS = 1_000;

    private final Pulse pulse;
    private final ProcessHandle broker;
    private final Supplier<LastWill> will;
    private final ControllerLinks controllers;
    private final Consumer<LastWill> whenReplaced;
    private final Consumer<String> log;
    private final Standstill standstill;
    private volatile Optional<String> successorAtKill = Optional.empty();

    /**
     * @param will the newest one; null: none has come yet
     * @param whenReplaced is told of a master whose permit was ended
     */
    public StandstillWatch(
            Pulse pulse,
            ProcessHandle broker,
            Supplier<LastWill> will,
            ControllerLinks controllers,
            Consumer<LastWill> whenReplaced,
            Consumer<String> log) {
        this.pulse = pulse;
        this.broker = broker;
        this.will = will;
        this.controllers = controllers;
        this.whenReplaced = whenReplaced;
        this.log = log;
        standstill = new Standstill(
                () -> ThreadStates.isStopped(broker.pid()),
                () -> broker.info().totalCpuDuration().orElse(Duration.ZERO).toMillis(),
                () -> ThreadStates.waitsForCpu(broker.pid()));
    }

    /** The master for which the broker was killed; empty if it was not killed. */
    public Optional<String> successorAtKill() {
        return successorAtKill;
    }

    /** Until it is interrupted. */
    @Override
    public void run() {
        // A broker that exits before its companion has started leaves that to another parent, which must never be
        // killed.
        if (!pulse.isOfBroker(broker.pid())) {
            return;
        }
        long handledBeatMs = Pulse.RESTING;
        try {
            while (true) {
                LastWill now = will.get();
                long beatMs = pulse.lastBeatMs();
                // A broker that stays frozen after it was replaced is handled only once.
                if (standstill.look(Clock.monotonicMs(), beatMs)
                        && beatMs != handledBeatMs
                        && now != null
                        && now.masterEpoch() > 0) {
                    replace(now, beatMs);
                    handledBeatMs = beatMs;
                }
                Thread.sleep(Math.max(0, standstill.dueMs() - Clock.monotonicMs()));
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when the broker has resumed, or nothing is left to do. */
    private void replace(LastWill master, long beatMs) throws InterruptedException {
        long beganNanos = System.nanoTime();
        KillDecision decision = new KillDecision();
        Verdict verdict = Verdict.NO_SUCCESSOR;
        try (EndReport report = new EndReport(master, controllers)) {
            report(master, report, beatMs);
            // Before the first check for a stalled disk, which is slow, and can overlap with the election.
            report.awaitChange(ASK_AGAIN_MS);
            decision.foresee(report.successor().isEmpty() && report.isDispensable());
            if (pulse.lastBeatMs() == beatMs) {
                report(master, report, beatMs);
            }
            while (pulse.lastBeatMs() == beatMs) {
                Optional<String> successor = report.successor();
                Verdict before = verdict;
                verdict = decision.decide(
                        Clock.msSince(beganNanos),
                        successor.isPresent(),
                        report.isDispensable(),
                        () -> ThreadStates.waitsForDisk(broker.pid()));
                if (successor.isPresent() && before == Verdict.NO_SUCCESSOR) {
                    log.accept("master is " + successor.get() + " now, after " + Clock.msSince(beganNanos) + " ms");
                }
                if (successor.isPresent() && !master.killFrozen()) {
                    return;
                }
                if (verdict == Verdict.KILL && pulse.lastBeatMs() == beatMs) {
                    successorAtKill = successor;
                    kill();
                    return;
                }
                if (verdict != before && verdict != Verdict.KILL && successor.isPresent()) {
                    log.accept(verdict.text);
                }
                report(master, report, beatMs);
                report.awaitChange(Math.min(MAX_PAUSE_MS, ASK_AGAIN_MS + Clock.msSince(beganNanos) / 10));
            }
            log.accept("the broker has resumed");
        }
    }

    private void report(LastWill master, EndReport report, long beatMs) {
        if (pulse.revokedEpoch() >= master.masterEpoch()) {
            report.send(BrokerEnd.BROKER_HUNG, Clock.monotonicMs() - beatMs);
        } else if (report.isReplaceable() || report.successor().isPresent()) {
            pulse.revoke(master.masterEpoch());
            report.send(BrokerEnd.BROKER_HUNG, Clock.monotonicMs() - beatMs);
            log.accept("broker " + master.brokerId() + " of " + master.brokerName() + ", master under epoch "
                    + master.masterEpoch() + ", is hung; its write permit is revoked");
            whenReplaced.accept(master);
        } else {
            report.ask();
        }
    }

    /** The connections of the broker's clients end with it. Otherwise they would send to it until they refresh their routes. */
    private void kill() {
        if (broker.pid() == 1) {
            log.accept(AgentConfig.UNKILLABLE);
        } else {
            log.accept(Verdict.KILL.text);
            broker.destroyForcibly();
        }
    }
}
