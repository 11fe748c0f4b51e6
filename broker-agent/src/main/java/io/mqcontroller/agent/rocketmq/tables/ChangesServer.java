package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.tables.ChangesReply;
import io.mqcontroller.agent.tables.ChangesRequest;
import io.mqcontroller.agent.tables.OffsetChanges;
import io.mqcontroller.agent.tables.SlaveRoster;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.DataVersion;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Answers the requests of slaves for changes of the master's offsets. An answer waits for as long as the slave says, so
 * that each slave asks all the time, and can be told at once that the role is about to be given away.
 */
final class ChangesServer implements NettyRequestProcessor {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    /** Longest wait of an answer: with the way to the slave and back less than a second. */
    private static final long MAX_WAIT_MS = 900;

    private static final int MAX_PAGE_BYTES = 1 << 20;
    private static final int MAX_GONE = 10_000;
    /** Comparing a million offsets takes some 50 ms: with tables of that size it is done less often. */
    private static final int REST = 10;

    /**
     * How long after its last request a slave counts as one that does not ask: another release may have taken its
     * place.
     */
    private static final long ASKS_WITHIN_MS = 10_000;

    private static final long NO_HAND_OVER = 0;

    private final BrokerController broker;
    private final BooleanSupplier leads;
    private final OffsetChanges offsets;
    private final SlaveRoster slaves;
    private final ScheduledExecutorService thread;
    private final Map<Long, Question> newest = new ConcurrentHashMap<>();
    private volatile long handOver = NO_HAND_OVER;
    private volatile long tookMs;

    private record Question(
            ChannelHandlerContext ctx,
            RemotingCommand request,
            ChangesRequest asked,
            long atNanos,
            AtomicBoolean answered) {}

    /** @param thread on which tables are compared and answers made */
    ChangesServer(
            BrokerController broker,
            OffsetTable table,
            SlaveRoster slaves,
            BooleanSupplier leads,
            ScheduledExecutorService thread) {
        this.broker = broker;
        this.leads = leads;
        this.thread = thread;
        offsets =
                new OffsetChanges(table::read, () -> ThreadLocalRandom.current().nextLong(), MAX_PAGE_BYTES, MAX_GONE);
        this.slaves = slaves;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        ChangesRequest asked = ChangesRequest.parse(request.getBody() == null ? new byte[0] : request.getBody());
        String mistake = mistake(asked);
        if (!mistake.isEmpty()) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, mistake);
        }
        if (request.getExtFields() == null || !request.getExtFields().containsKey(MasterClient.FOLLOWS_ENTRIES)) {
            slaves.onOlderAgent(asked.brokerId());
        }
        take(new Question(ctx, request, asked, System.nanoTime(), new AtomicBoolean()));
        return null;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    /** Older agents copy a whole table when its version differs from theirs. */
    private static String text(DataVersion version) {
        return version.getStateVersion() + "/" + version.getTimestamp() + "/" + version.getCounter();
    }

    private String mistake(ChangesRequest asked) {
        String cluster = broker.getBrokerConfig().getBrokerClusterName();
        String name = broker.getBrokerConfig().getBrokerName();
        if (!cluster.equals(asked.cluster()) || !name.equals(asked.brokerName())) {
            return "this is group " + name + " of " + cluster + ", not " + asked.brokerName() + " of "
                    + asked.cluster();
        }
        return leads.getAsBoolean() ? "" : "this broker is not master";
    }

    private synchronized void take(Question question) {
        newest.put(question.asked().brokerId(), question);
        boolean isUrgent = question.asked().handOver() != handOver;
        boolean waits = question.asked().waitMs() > 0 && !isUrgent;
        long waitMs = Math.min(MAX_WAIT_MS, Math.max(question.asked().waitMs(), REST * tookMs));
        thread.schedule(() -> answer(question), waits ? waitMs : 0, TimeUnit.MILLISECONDS);
    }

    /** From now on {@link #has} tells which slaves have all tables as they are in this moment. */
    synchronized void handOver() {
        long drawn = handOver;
        while (drawn == handOver || drawn == NO_HAND_OVER) {
            drawn = ThreadLocalRandom.current().nextLong();
        }
        handOver = drawn;
        List.copyOf(newest.values()).forEach(question -> thread.execute(() -> answer(question)));
    }

    /** Whether this slave has all tables as they were at the last {@link #handOver}, or never asks for them. */
    boolean has(long brokerId) {
        Question last = newest.get(brokerId);
        return handOver == NO_HAND_OVER
                || last == null
                || last.asked().handOver() == handOver
                || System.nanoTime() - last.atNanos() > TimeUnit.MILLISECONDS.toNanos(ASKS_WITHIN_MS);
    }

    /** Answers a request, once, be it that its time is up or that a hand-over has begun. On the thread. */
    private void answer(Question question) {
        if (!question.answered().compareAndSet(false, true)) {
            return;
        }
        RemotingCommand response;
        try {
            response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            // In this order: changes that come after the number was read are still in the answer that carries it.
            long number = handOver;
            long beganNanos = System.nanoTime();
            OffsetChanges.Page changed = offsets.since(question.asked().known());
            tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            response.setBody(new ChangesReply(
                            changed,
                            text(broker.getTopicConfigManager().getDataVersion()),
                            text(broker.getSubscriptionGroupManager().getDataVersion()),
                            number)
                    .toBytes());
            MasterProgress.of(broker).addTo(response);
        } catch (RuntimeException e) {
            LOG.warn(
                    "agent: cannot compare the broker metadata for replica "
                            + question.asked().brokerId(),
                    e);
            response = RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.toString());
        }
        response.setOpaque(question.request().getOpaque());
        response.markResponseType();
        question.ctx().writeAndFlush(response);
    }
}
