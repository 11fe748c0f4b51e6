package io.mqcontroller.controller.history;

import io.mqcontroller.controller.liveness.Absence;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.Observation;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out what the leader has observed of a replica, from its liveness and from its agent's reports. */
public final class Observations {
    private static final Map<Observed, Observation> WITHOUT_VALUES = Stream.of(Observed.values())
            .collect(Collectors.toUnmodifiableMap(
                    code -> code,
                    code -> Observation.newBuilder()
                            .setCode(code.name())
                            .setText(code.template())
                            .build()));

    private final LoopClock clock;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;

    public Observations(LoopClock clock, ReplicaLiveness liveness, AgentStatuses agents) {
        this.clock = clock;
        this.liveness = liveness;
        this.agents = agents;
    }

    static Observation of(Observed code) {
        return Objects.requireNonNull(WITHOUT_VALUES.get(code));
    }

    /** @param ms counts only if the code's text has a duration */
    static Observation of(Observed code, long ms) {
        return code.template().contains("{ms}")
                ? of(code).toBuilder()
                        .putValues("ms", Long.toString(ms))
                        .setText(code.template().replace("{ms}", ms / 1_000 + "." + ms % 1_000 / 100 + " s"))
                        .build()
                : of(code);
    }

    public static Observation of(Absence absence) {
        return of(absence.cause(), absence.silentMs());
    }

    Optional<Observation> whyDown(ReplicaKey key) {
        return liveness.whyDown(key).map(Observations::of);
    }

    /** Why the replica's agent reports it as unfit. A replica that has just started is unfit for a moment, which is no news. */
    Optional<Observation> whyUnfit(ReplicaKey key) {
        return agents.unfit(key)
                .filter(unfit -> unfit.code() != Unfitness.Code.JUST_STARTED)
                .map(unfit -> of(key, unfit));
    }

    private Observation of(ReplicaKey key, Unfitness unfit) {
        Observed code = Observed.UNFIT;
        if (unfit.code() == Unfitness.Code.STORE_HUNG) {
            code = Observed.DISK_STALLED;
        } else if (unfit.code() == Unfitness.Code.STORE_FAILING && statusOf(key).getDiskNearlyFull()) {
            code = Observed.DISK_FULL;
        }
        return of(code).toBuilder()
                .putValues("reason", unfit.code().name())
                .putValues("detail", unfit.text())
                .setText(code.template().replace("{detail}", unfit.text()))
                .build();
    }

    private AgentStatus statusOf(ReplicaKey key) {
        return agents.of(key).orElse(AgentStatus.getDefaultInstance());
    }

    /** What happened to the master that an election replaces; empty if nothing did, or the group has none. */
    Optional<Observation> whyReplaced(BrokerGroup group, ElectionReason reason) {
        return group.masterReplica().flatMap(master -> {
            ReplicaKey key = new ReplicaKey(group.key(), master.id());
            if (reason == ElectionReason.MASTER_RESTARTED) {
                return Optional.of(of(master.mark().hasRestarted() ? Observed.RESTARTED : Observed.LOST_ROLE));
            }
            return whyDown(key)
                    .or(() -> liveness.reportedEnd(key).map(Observations::of))
                    .or(() -> whileAlive(key, reason));
        });
    }

    private Optional<Observation> whileAlive(ReplicaKey master, ElectionReason reason) {
        AgentStatus status = statusOf(master);
        Optional<Unfitness> unfit = agents.unfit(master)
                .or(() -> AgentStatuses.isLogDamaged(status)
                        ? Unfitness.Code.LOG_CORRUPT.because(
                                status.getLogComparison().getDamage())
                        : Optional.empty());
        if (unfit.isPresent()) {
            return Optional.of(of(master, unfit.get()));
        } else if (reason == ElectionReason.MASTER_UNFIT) {
            return Optional.of(
                    liveness.fitnessOf(master.group(), master.id()) == Fitness.UNFIT
                            ? of(Observed.DISK_SLOW, status.getHealth().getSyncWaitMs())
                            : of(Observed.STRANDED));
        }
        return reason == ElectionReason.MASTER_RESIGNED ? Optional.of(of(Observed.RESIGNED)) : Optional.empty();
    }

    /**
     * Explains why a master drops slaves from its SyncStateSet; empty if they only lag. The master often notices a failure before the
     * leader does, so a slave that is about to count as dead is down here.
     */
    public Optional<Event> ofShrink(BrokerGroup before, SyncStateSet next) {
        Optional<Observation> found = Optional.empty();
        for (BrokerId id : before.syncStateSet().members()) {
            if (!next.contains(id)) {
                ReplicaKey key = new ReplicaKey(before.key(), id);
                Optional<Absence> absence = liveness.whySuspected(key, clock.nowMs());
                if (absence.isPresent()) {
                    return Optional.of(EventCause.SLAVE_DOWN
                            .setOn(Event.newBuilder())
                            .setObserved(of(absence.get()))
                            .build());
                }
                found = found.or(() -> whyUnfit(key))
                        .or(() -> agents.asSlave(before, id)
                                .filter(slave -> !slave.getConnected())
                                .map(_ -> of(Observed.DISCONNECTED)));
            }
        }
        return found.map(observed -> Event.newBuilder().setObserved(observed).build());
    }
}
