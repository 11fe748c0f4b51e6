package io.mqcontroller.agent.services.transactions;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.compat.TransactionThreads;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.runtime.Clock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.TransactionalMessageCheckService;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the passes over the {@link HalfMessages} when the {@link CheckSchedule} says so. RocketMQ's own thread waits for a whole interval
 * after each promotion, and makes a last pass when it is stopped.
 *
 * <p>It keeps RocketMQ's {@code run}, by whose stack frame the broker's own writes are recognised.
 */
@NullMarked
public final class TransactionCheck extends TransactionalMessageCheckService {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long POLL_MS = 100;

    /** After that, a pass may ask again about a transaction that has just ended. */
    private static final long OUTCOMES_WITHIN_MS = 1_000;

    private final BrokerController broker;
    private final BooleanSupplier servicesRun;
    private final LongSupplier nowMs;
    private final LongSupplier wallMs;

    /** Both belong to the thread of one time as master. */
    private CheckSchedule schedule;

    private HalfMessages halves;

    TransactionCheck(BrokerController broker, BooleanSupplier servicesRun, LongSupplier nowMs, LongSupplier wallMs) {
        super(broker);
        this.broker = broker;
        this.servicesRun = servicesRun;
        this.nowMs = nowMs;
        this.wallMs = wallMs;
        schedule = new CheckSchedule(nowMs.getAsLong());
        halves = new HalfMessages(broker, wallMs);
    }

    /** To be called when the broker is initialized. A plug-in's transaction service keeps its own check. */
    public static void replaceIn(BrokerController broker, BooleanSupplier servicesRun) {
        if (broker.getTransactionalMessageService().getClass() == TransactionalMessageServiceImpl.class) {
            broker.setTransactionalMessageCheckService(
                    new TransactionCheck(broker, servicesRun, Clock::monotonicMs, System::currentTimeMillis));
        }
    }

    @Override
    public void start() {
        schedule = new CheckSchedule(nowMs.getAsLong());
        halves = new HalfMessages(broker, wallMs);
        super.start();
    }

    @Override
    protected void waitForRunning(long intervalMs) {
        super.waitForRunning(Math.min(intervalMs, POLL_MS));
    }

    @Override
    protected void onWaitEnd() {
        long intervalMs = broker.getBrokerConfig().getTransactionCheckInterval();
        if (!isMaster() || !schedule.isDue(nowMs.getAsLong(), intervalMs, this::isRegistered)) {
            return;
        }
        schedule.beginPass(nowMs.getAsLong(), intervalMs);
        try {
            awaitOutcomes();
            halves.check(group -> schedule.onCheck(nowMs.getAsLong(), group, isRegistered(group)), this::isMaster);
        } catch (RuntimeException | Error e) {
            // The end of the role fails a waiting write with an error. No failure may end the thread.
            if (isMaster()) {
                LOG.warn("agent: the check of transactions failed, and is repeated after its interval", e);
            }
        }
        schedule.endPass(nowMs.getAsLong());
    }

    private boolean isMaster() {
        return !isStopped() && servicesRun.getAsBoolean();
    }

    private boolean isRegistered(String producerGroup) {
        return broker.getProducerManager().groupOnline(producerGroup);
    }

    /** RocketMQ buffers outcomes for 3 s. A check of such a transaction would deliver its message again. */
    private void awaitOutcomes() {
        await(() -> TransactionThreads.flushOutcomes(broker));
        DefaultMessageStore store = StoreInternals.innermost(broker.getMessageStore());
        long end = store.getMaxPhyOffset();
        await(() -> store.getReputFromOffset() >= end);
    }

    private void await(BooleanSupplier condition) {
        Wait.until(() -> condition.getAsBoolean() || !isMaster(), OUTCOMES_WITHIN_MS);
    }
}
