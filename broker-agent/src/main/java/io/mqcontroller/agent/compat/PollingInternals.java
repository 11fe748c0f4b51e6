package io.mqcontroller.agent.compat;

import static io.mqcontroller.agent.compat.HiddenAccess.get;
import static io.mqcontroller.agent.compat.HiddenAccess.set;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.agent.jobs.OwnThread;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.latency.BrokerFastFailure;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.NullMarked;

/** Reaches the hidden members through which RocketMQ's polling services are made to rest. Needs {@link Feature#RESTING_SERVICES}. */
@NullMarked
public final class PollingInternals {
    private PollingInternals() {}

    /**
     * Describes one of the services that end long polls at their timeouts.
     *
     * @param request the name of the request whose polls it holds
     */
    public record PollTimeouts(String request, ServiceThread service, BooleanSupplier holdsPolls) {
        private static PollTimeouts of(String request, Object service, Hidden held) {
            Map<?, ?> polls = (Map<?, ?>) ClientInternals.asMap(get(held, service));
            return new PollTimeouts(request, (ServiceThread) service, () -> !polls.isEmpty());
        }
    }

    /** Sees the delivery of each delay level. */
    public interface LevelGate {
        /** Called on a thread that serves only this level meanwhile, before the level is read from this queue offset on. */
        void beforeRead(int level, long queueOffset);

        void onShutdown();
    }

    public static List<PollTimeouts> pollTimeouts(BrokerController broker) {
        List<PollTimeouts> all = new ArrayList<>();
        all.add(PollTimeouts.of(
                "POP_MESSAGE", broker.getPopMessageProcessor().getPopLongPollingService(), Hidden.HELD_POPS));
        all.add(PollTimeouts.of(
                "NOTIFICATION", broker.getNotificationProcessor().getPopLongPollingService(), Hidden.HELD_POPS));
        ClientInternals.litePolling(broker).ifPresent(lite -> {
            all.add(PollTimeouts.of("POP_LITE_MESSAGE", lite, Hidden.HELD_LITE_POPS));
            if (RocketMqRelease.running().has(Trait.LITE_NOTIFICATIONS)) {
                Object notices = get(Hidden.LITE_NOTICE_POLLING, broker.getNotificationProcessor());
                all.add(PollTimeouts.of("NOTIFICATION", notices, Hidden.HELD_LITE_POPS));
            }
        });
        return all;
    }

    /** Starts a service, whose thread first runs this task. RocketMQ's own start then does nothing. */
    public static void startAfter(ServiceThread service, Runnable prelude) {
        Thread thread = OwnThread.SERVICE.newThread(() -> {
            prelude.run();
            service.run();
        });
        thread.setName(service.getServiceName());
        thread.setDaemon(service.isDaemon());
        StoreInternals.runOn(service, thread);
    }

    /** Must precede the broker's start. */
    public static void replacePopBuffer(BrokerController broker, PopBufferMergeService popped) {
        set(Hidden.POP_BUFFER_OF_PROCESSOR, broker.getPopMessageProcessor(), popped);
    }

    public static boolean isEmpty(PopBufferMergeService popped) {
        return ((Map<?, ?>) get(Hidden.POPPED, popped)).isEmpty() && popped.getOffsetTotalSize() == 0;
    }

    /** @param read takes the due messages that were read, for the threads that store their copies */
    public static void replaceReadQueue(TimerMessageStore timer, BlockingQueue<TimerRequest> read) {
        set(Hidden.TIMER_READ, timer, read);
    }

    /** The queues of requests that the service watches, each with the milliseconds for which a request may wait in it. */
    @SuppressWarnings("unchecked") // The generic type of the field.
    public static List<Pair<BlockingQueue<Runnable>, Supplier<Long>>> queuesOf(BrokerFastFailure service) {
        return (List<Pair<BlockingQueue<Runnable>, Supplier<Long>>>) get(Hidden.WATCHED_QUEUES, service);
    }

    public static void rejectExpiredRequests(BrokerFastFailure service) {
        HiddenAccess.call(Hidden.REJECT_EXPIRED, service);
    }

    /** Applies from each level's second read on. To be called after each start of the service, which makes a new pool. */
    public static void gateLevels(ScheduleMessageService service, LevelGate gate) {
        Object pool = get(Hidden.LEVEL_THREADS, service);
        Class<?>[] type = {ScheduledExecutorService.class};
        Object gated = Proxy.newProxyInstance(gate.getClass().getClassLoader(), type, (_, method, arguments) -> {
            if (method.getName().equals("schedule") && arguments[0] instanceof Runnable read) {
                int level = (int) get(Hidden.LEVEL_OF_READ, read);
                long queueOffset = (long) get(Hidden.OFFSET_OF_READ, read);
                arguments[0] = (Runnable) () -> {
                    gate.beforeRead(level, queueOffset);
                    read.run();
                };
            } else if (method.getName().startsWith("shutdown")) {
                gate.onShutdown();
            }
            try {
                return method.invoke(pool, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        set(Hidden.LEVEL_THREADS, service, gated);
    }
}
