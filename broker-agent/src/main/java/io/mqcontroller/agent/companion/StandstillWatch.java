package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.companion.LastWill.Login;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ControllerAccess;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Watches whether the broker stands still. If it is master then, and another replica could take its place, its write permit is
 * ended, and the controllers are told: they need not wait until its lease has run out.
 */
public final class StandstillWatch implements Runnable {
    private static final long ASK_AGAIN_MS = 20;

    private final Pulse pulse;
    private final ProcessHandle broker;
    private final Supplier<LastWill> will;
    private final Function<Login, ControllerAccess> access;
    private final Consumer<LastWill> whenReplaced;
    private final Consumer<String> log;
    private final Standstill standstill;

    /**
     * @param will the newest one; null: none has come yet
     * @param whenReplaced is told of a master whose permit was ended
     */
    public StandstillWatch(
            Pulse pulse,
            ProcessHandle broker,
            Supplier<LastWill> will,
            Function<Login, ControllerAccess> access,
            Consumer<LastWill> whenReplaced,
            Consumer<String> log) {
        this.pulse = pulse;
        this.broker = broker;
        this.will = will;
        this.access = access;
        this.whenReplaced = whenReplaced;
        this.log = log;
        standstill = new Standstill(
                () -> broker.info().totalCpuDuration().orElse(Duration.ZERO).toMillis());
    }

    /** Until it is interrupted. */
    @Override
    public void run() {
        long originNanos = System.nanoTime();
        long handledBeats = -1;
        try {
            while (true) {
                Thread.sleep(Standstill.LOOK_MS);
                LastWill now = will.get();
                long beats = pulse.beats();
                // A broker that stays frozen after it was replaced is handled only once.
                if (standstill.look(Clock.msSince(originNanos), beats)
                        && beats != handledBeats
                        && now != null
                        && now.masterEpoch() > 0) {
                    replace(now);
                    handledBeats = beats;
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when there is another master, or the broker goes on. */
    private void replace(LastWill master) throws InterruptedException {
        long beats = pulse.beats();
        long beganNanos = System.nanoTime();
        try (EndReport report = new EndReport(master, access.apply(master.login()))) {
            while (pulse.beats() == beats && report.successor().isEmpty()) {
                if (pulse.revokedEpoch() < master.masterEpoch() && report.isReplaceable()) {
                    pulse.revoke(master.masterEpoch());
                    log.accept("broker " + master.brokerId() + " of " + master.brokerName() + ", master under epoch "
                            + master.masterEpoch() + ", is hung; its write permit is revoked");
                    whenReplaced.accept(master);
                }
                if (pulse.revokedEpoch() < master.masterEpoch()) {
                    report.ask();
                } else {
                    report.send();
                }
                Thread.sleep(ASK_AGAIN_MS + Clock.msSince(beganNanos) / 10);
            }
            log.accept(report.successor()
                    .map(address -> "master is " + address + " now, after " + Clock.msSince(beganNanos) + " ms")
                    .orElse("the broker has resumed"));
            if (master.killFrozen() && pulse.beats() == beats) {
                kill();
            }
        }
    }

    /** The connections of the broker's clients end with it. Otherwise they would send to it until they refresh their routes. */
    private void kill() {
        if (broker.pid() == 1) {
            log.accept(AgentConfig.UNKILLABLE);
        } else {
            log.accept("killing the broker, because killFrozenBroker is true");
            broker.destroyForcibly();
        }
    }
}
