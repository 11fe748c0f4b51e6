package io.mqcontroller.agent.health;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.health.decide.SendWindow;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.proto.controller.HeldFiles;
import io.mqcontroller.proto.controller.OverdueAges;
import io.mqcontroller.proto.controller.PullCounts;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.shared.broker.Measurements;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.store.MessageStore;
import org.jspecify.annotations.NullMarked;

/** Measures whether acknowledged messages leave the broker again: its pulls, its overdue messages, and those that it gives up. */
@NullMarked
public final class Deliveries {
    /** Pop revival, the slowest service, works in rounds of up to 15 s. The report must reach an operator well within a minute. */
    private static final long OVERDUE_FROM_MS = 30_000;

    private final BrokerController broker;
    private final Supplier<Optional<HeldFiles>> held;
    private final PullCounter pulls = new PullCounter();
    private final SendWindow pullWindow = SendWindow.ofPulls();
    private final DropCounter drops = new DropCounter(Clock::monotonicMs);
    private final ServiceWatch timed;
    private final ServiceWatch delayed;
    private final ServiceWatch popped;
    private final ServiceWatch transactional;
    private volatile Optional<OverdueAges> overdue = Optional.empty();

    /** @param held must not block */
    public Deliveries(BrokerController broker, Supplier<Optional<HeldFiles>> held) {
        this.broker = broker;
        this.held = held;
        MessageStore store = StoreInternals.innermost(broker.getMessageStore());
        timed = new TimerWatch(broker, store);
        delayed = new DelayWatch(broker, store, drops);
        popped = new RevivalWatch(broker, store, drops);
        transactional = new TransactionWatch(broker, store, drops);
    }

    public PullCounter pulls() {
        return pulls;
    }

    public DropCounter drops() {
        return drops;
    }

    /** Reads the services' queues, so it blocks as long as the disk does. For one thread at a time. */
    void scan(boolean master, long nowWallMs) {
        if (master) {
            overdue = Optional.of(OverdueAges.newBuilder()
                    .setTimedMs(ageOf(timed, nowWallMs))
                    .setDelayedMs(ageOf(delayed, nowWallMs))
                    .setPoppedMs(ageOf(popped, nowWallMs))
                    .setTransactionalMs(ageOf(transactional, nowWallMs))
                    .build());
        } else {
            overdue = Optional.empty();
            timed.follow(nowWallMs);
            delayed.follow(nowWallMs);
            popped.follow(nowWallMs);
            transactional.follow(nowWallMs);
        }
    }

    /** Whole seconds keep heartbeats alike. */
    private static long ageOf(ServiceWatch service, long nowWallMs) {
        return Math.max(0, service.overdueMs(nowWallMs)) / 1_000 * 1_000;
    }

    /** Begins a report with the fields about deliveries. Does not block. For one thread. */
    ReplicaHealth.Builder sample(int setEpoch, long nowMs) {
        pullWindow.observe(pulls.total(), setEpoch, nowMs);
        SendCounts recent = pullWindow.recent();
        ReplicaHealth.Builder health = ReplicaHealth.newBuilder()
                .setRecentPulls(PullCounts.newBuilder()
                        .setServed(recent.getAcknowledged())
                        .setRejected(recent.getRejected())
                        .setInvalid(recent.getInvalid()))
                .setPullsFail(pullWindow.isFailing())
                .setPullFailure(pullWindow.ifRelevant(pulls.lastFailure()))
                .setWriteOnly(!PermName.isReadable(broker.getBrokerConfig().getBrokerPermission()));
        overdue.ifPresent(ages -> health.setOverdue(ages)
                .setDeliveriesOverdue(Measurements.mostOverdue(ages).getValue() >= OVERDUE_FROM_MS));
        drops.recent().ifPresent(health::setDropped);
        held.get().ifPresent(health::setRetentionHold);
        return health;
    }
}
