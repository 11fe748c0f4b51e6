package io.mqcontroller.agent.rocketmq.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.WriteAdmission;
import io.mqcontroller.agent.spi.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.latency.BrokerFastFailure;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.thread.FutureTaskExtThreadPoolExecutor;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the writes that reach a new master which needs one slave. */
@NullMarked
class AdmittingProcessorTest {
    private static final String TOO_FEW = "in-sync replicas not enough: 1 of minInSyncReplicas=2; nothing was stored";

    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);
    private final EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private CommitRule rule = new CommitRule(1, Set.of(1L), 1, 2);
    private long nowMs;
    private final HeldWrites held =
            new HeldWrites(() -> writes.mayBegin() && rule.hasMinimum(), () -> nowMs, tasks::add);

    @BeforeEach
    void promote() {
        held.onPromotion();
    }

    @Test
    void sendsWaitForTheLeaseAndASlaveAndKeepTheirOrder() throws Exception {
        send("first");
        leadWith(1L);
        send("second");
        leadWith(1L, 2L);
        nowMs += WriteAdmission.HOLD_MS;
        send("third");
        assertEquals(List.of(), responses());

        runTasks();
        send("fourth");
        assertEquals(List.of("first", "second", "third", "fourth"), responses());
    }

    @Test
    void theLimitCountsFromTheLossOfTheLastSlave() throws Exception {
        leadWith(1L, 2L);
        nowMs += 60_000;
        leadWith(1L);
        nowMs += WriteAdmission.HOLD_MS - 1;
        leadWith(1L);
        send("held");
        assertEquals(List.of(), responses());

        nowMs++;
        runTasks();
        send("not held");
        assertEquals(List.of(TOO_FEW, TOO_FEW), responses());
    }

    @Test
    void sendsWaitForAnExpiredLeaseOnlyAtTheStartOfTheOutage() throws Exception {
        leadWith(1L, 2L);
        nowMs += 60_000;
        send("before");
        permit.revoke();
        send("held");
        assertEquals(List.of("before"), responses());
        nowMs += WriteAdmission.HOLD_MS;
        runTasks();
        send("not held");
        assertEquals(List.of("before", "held", "not held"), responses());
    }

    @Test
    void aSwitchoverIsNoExpiredLease() throws Exception {
        leadWith(1L, 2L);
        send("before");
        permit.pause();
        held.onDemotion();
        send("forwarded");
        assertEquals(List.of("before", "forwarded"), responses());
    }

    @Test
    void theQueueIsBoundedInBytes() throws Exception {
        request(RequestCode.SEND_MESSAGE, "fits", HeldWrites.MAX_BYTES / 2);
        request(RequestCode.SEND_MESSAGE, "does not fit", HeldWrites.MAX_BYTES / 2);
        assertEquals(
                ResponseCode.SERVICE_NOT_AVAILABLE,
                client.<RemotingCommand>readOutbound().getCode());
        leadWith(1L, 2L);
        runTasks();

        leadWith(1L);
        request(RequestCode.SEND_MESSAGE, "fits again", HeldWrites.MAX_BYTES / 2);
        assertEquals(List.of("fits"), responses());
    }

    @Test
    void neitherABlockingRequestNorAFailureStopsTheSendsBehindIt() throws Exception {
        request(RequestCode.ACK_MESSAGE, "ack", 0);
        send("malformed");
        send("send");
        leadWith(1L, 2L);
        runTasks();
        assertEquals(List.of("java.lang.IllegalArgumentException", "send", "ack"), responses());
    }

    @Test
    void aDemotionPassesTheWritesOnToBeForwarded() throws Exception {
        send("forwarded");
        held.onDemotion();
        runTasks();
        assertEquals(List.of("forwarded"), responses());
    }

    @Test
    void aCommitNeedsOnlyThePermit() throws Exception {
        request(RequestCode.END_TRANSACTION, "before the lease", 0);
        leadWith(1L);
        request(RequestCode.END_TRANSACTION, "after it", 0);
        nowMs += WriteAdmission.HOLD_MS;
        runTasks();
        assertEquals(List.of("after it", "before the lease"), responses());
    }

    @Test
    void sendsBypassRocketMqsPoolOnlyWhileTheyMayBeHeld() throws Exception {
        ExecutorService rejecting = Executors.newCachedThreadPool();
        rejecting.shutdown();
        SendThreads threads = new SendThreads(rejecting, held, () -> true, new BrokerConfig());
        leadWith(1L, 2L);
        threads.submit(() -> {}).get();
        nowMs += WriteAdmission.HOLD_MS;
        assertThrows(RejectedExecutionException.class, () -> threads.submit(() -> {}));
        threads.shutdown();
    }

    @Test
    void aNewMasterLetsSendsQueueAsLongAsItWouldHoldThem() throws Exception {
        BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
        ExecutorService pool = new FutureTaskExtThreadPoolExecutor(
                1, 1, 1, TimeUnit.MINUTES, queue, Thread::new, new ThreadPoolExecutor.AbortPolicy());
        CountDownLatch busy = new CountDownLatch(1);
        pool.execute(new FutureTask<>(() -> busy.await(60, TimeUnit.SECONDS)));
        BrokerConfig config = new BrokerConfig();
        SendThreads threads = new SendThreads(pool, held, () -> true, config);
        leadWith(1L, 2L);
        nowMs += 2 * WriteAdmission.HOLD_MS;
        List<String> served = new CopyOnWriteArrayList<>();

        threads.submit(task(() -> served.add("overdue")));
        nowMs += WriteAdmission.HOLD_MS;
        Future<?> inTime = threads.submit(task(() -> served.add("in time")));
        assertNull(BrokerFastFailure.castRunnable(queue.peek()), "RocketMQ would reject it after 200 ms");
        busy.countDown();
        inTime.get();

        assertEquals(List.of("in time"), served);
        assertEquals(
                ResponseCode.SYSTEM_BUSY, client.<RemotingCommand>readOutbound().getCode());
        config.setWaitTimeMillsInSendQueue(5_000);
        assertNotNull(
                BrokerFastFailure.castRunnable((Runnable) threads.submit(task(() -> {}))), "a longer limit stays");
        config.setWaitTimeMillsInSendQueue(200);
        nowMs += HeldWrites.WARM_UP_MS;
        assertNotNull(BrokerFastFailure.castRunnable((Runnable) threads.submit(task(() -> {}))));
        pool.shutdown();
    }

    private RequestTask task(Runnable send) {
        return new RequestTask(send, client, RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null));
    }

    private void leadWith(Long... members) {
        permit.grantWithoutEnd(1);
        rule = new CommitRule(1, Set.of(members), members.length, 2);
        held.onSyncStateSet(rule.hasMinimum());
    }

    private void send(String name) throws Exception {
        request(RequestCode.SEND_MESSAGE_V2, name, 0);
    }

    private void request(int code, String name, long bytes) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setRemark(name);
        request.setBody(new byte[Math.toIntExact(bytes)]);
        RemotingCommand response = new AdmittingProcessor(new Echo(), tasks::add, held, writes, () -> rule)
                .processRequest(client.pipeline().firstContext(), request);
        if (response != null) {
            client.writeOutbound(response);
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private List<String> responses() {
        return client.outboundMessages().stream()
                .map(response -> ((RemotingCommand) response).getRemark())
                .toList();
    }

    private static final class Echo implements NettyRequestProcessor {
        @Override
        public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
            if (request.getRemark().equals("malformed")) {
                throw new IllegalArgumentException();
            }
            return RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, request.getRemark());
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }
}
