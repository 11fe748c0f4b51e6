package io.mqcontroller.agent.services.resting;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.mqcontroller.agent.compat.PollingInternals;
import io.mqcontroller.agent.compat.PollingInternals.PollTimeouts;
import io.mqcontroller.agent.compat.QueueGrowth;
import io.mqcontroller.agent.jobs.Activity;
import io.mqcontroller.agent.services.BrokerScenario;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs RocketMQ's services, and watches their threads rest and wake. */
@NullMarked
@Tag("stores")
class RestingServicesTest extends BrokerScenario {
    @Test
    void theTimeoutsOfPopsBeginWithTheFirstPop() {
        RestingServices services = new RestingServices(broker);
        List<PollTimeouts> timeouts = PollingInternals.pollTimeouts(broker);
        List<Thread> threads = threadsStartedBy(services::start);
        try {
            assertEquals(timeouts.size(), threads.size());
            within("all rest").until(() -> threads.stream().allMatch(RestingServicesTest::rests));

            services.execute(
                    new EmbeddedChannel(new ChannelInboundHandlerAdapter())
                            .pipeline()
                            .firstContext(),
                    RemotingCommand.createRequestCommand(RequestCode.POP_MESSAGE, null));

            within("one polls")
                    .until(() ->
                            threads.stream().filter(RestingServicesTest::polls).count() == 1);
        } finally {
            services.stop();
            timeouts.forEach(each -> each.service().shutdown());
        }
    }

    @Test
    void thePopBufferRestsUntilItHasAnOffsetToCommit() throws ReflectiveOperationException {
        addMetrics();
        PollingInternals.replacePopBuffer(broker, new PopBuffer(broker));
        PopBufferMergeService popped = assertInstanceOf(
                PopBuffer.class, broker.getPopMessageProcessor().getPopBufferMergeService());
        popped.setDaemon(true);
        Thread thread = threadsStartedBy(popped::start).getFirst();
        try {
            within("it rests").until(() -> rests(thread));

            popped.addCkMock("g", "t", 0, 0, 1_000, System.currentTimeMillis(), 0, 7, "b");

            within("it commits").until(() -> broker.getConsumerOffsetManager().queryOffset("g", "t", 0) == 7);
            within("it rests again").until(() -> rests(thread));
        } finally {
            popped.shutdown();
        }
    }

    @Test
    void theFastFailurePausesUntilARequestCanHaveExpired() {
        FastFailure service = new FastFailure(broker);
        broker.getBrokerConfig().setWaitTimeMillsInSendQueue(700);
        assertEquals(700, service.pauseMs());

        broker.getPullThreadPoolQueue().add(() -> {});

        assertEquals(FastFailure.BUSY_PAUSE_MS, service.pauseMs());
    }

    @Test
    void aMessageEndsTheRestOfItsQueuesReader() {
        Activity activity = new Activity();
        QueueGrowth.announce(store, "t", 0, activity);
        Thread reader = Thread.ofPlatform().daemon().start(() -> activity.rest(() -> false));
        within("it rests").until(() -> rests(reader));

        // A starved reader can miss the second for which a note lasts.
        within("it is woken").until(() -> {
            append("t", Map.of());
            return !reader.isAlive();
        });
    }

    /** Other tests run in the same process, so the threads are told by the group that they inherit. */
    private static List<Thread> threadsStartedBy(Runnable start) {
        ThreadGroup group = new ThreadGroup("services");
        Thread starter = Thread.ofPlatform().group(group).start(start);
        within("they are started").until(() -> !starter.isAlive());
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> group.equals(thread.getThreadGroup())
                        && thread.getName().startsWith("Pop"))
                .toList();
    }

    private static boolean rests(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof Activity;
    }

    private static boolean polls(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("waitForRunning"));
    }
}
