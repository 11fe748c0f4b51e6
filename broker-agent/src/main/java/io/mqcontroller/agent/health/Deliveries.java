package io.mqcontroller.agent.health;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.reports.HealthReport;
import io.mqcontroller.agent.core.reports.OverdueAges;
import io.mqcontroller.agent.health.decide.SendWindow;
import io.mqcontroller.agent.retention.HeldFiles;
import io.mqcontroller.agent.runtime.Clock;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.store.MessageStore;
import org.jspecify.annotations.NullMarked;

/** Measures whether acknowledged messages leave the broker again: its pulls, its overdue messages, and those that it gives up. */
@NullMarked
public final class Deliveries {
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
            overdue = Optional.of(new OverdueAges(
                    timed.overdueMs(nowWallMs),
                    delayed.overdueMs(nowWallMs),
                    popped.overdueMs(nowWallMs),
                    transactional.overdueMs(nowWallMs)));
        } else {
            overdue = Optional.empty();
            timed.follow(nowWallMs);
            delayed.follow(nowWallMs);
            popped.follow(nowWallMs);
            transactional.follow(nowWallMs);
        }
    }

    /** Does not block. For one thread. */
    HealthReport.Deliveries sample(int setEpoch, long nowMs) {
        pullWindow.observe(pulls.total(), setEpoch, nowMs);
        return new HealthReport.Deliveries(
                pullWindow.summary(pulls.lastFailure()),
                !PermName.isReadable(broker.getBrokerConfig().getBrokerPermission()),
                overdue,
                drops.recent(),
                held.get().map(files -> new HealthReport.Hold(files.cause(), files.bytes(), files.untilWallMs())));
    }
}
