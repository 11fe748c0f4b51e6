package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.rocketmq.authentication.CredentialsQuestion;
import io.mqcontroller.agent.rocketmq.comparison.DamageReports;
import io.mqcontroller.agent.rocketmq.compat.ClientInternals;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.consumers.ConsumerRewind;
import io.mqcontroller.agent.rocketmq.fencing.AnswerGate;
import io.mqcontroller.agent.rocketmq.fencing.ConfirmedWrites;
import io.mqcontroller.agent.rocketmq.fencing.PermittedProcessor;
import io.mqcontroller.agent.rocketmq.fencing.PermittedSendProcessor;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.forwarding.AdmittingExecutor;
import io.mqcontroller.agent.rocketmq.forwarding.ClientForwarding;
import io.mqcontroller.agent.rocketmq.forwarding.ConfirmationHook;
import io.mqcontroller.agent.rocketmq.forwarding.DistinctConsumers;
import io.mqcontroller.agent.rocketmq.forwarding.EarlyReplies;
import io.mqcontroller.agent.rocketmq.forwarding.RepeatedChanges;
import io.mqcontroller.agent.rocketmq.forwarding.RepeatedSend;
import io.mqcontroller.agent.rocketmq.forwarding.ReplyChannels;
import io.mqcontroller.agent.rocketmq.forwarding.RequestAdmission;
import io.mqcontroller.agent.rocketmq.forwarding.RequestKind;
import io.mqcontroller.agent.rocketmq.forwarding.RequestRouter;
import io.mqcontroller.agent.rocketmq.health.PullCounter;
import io.mqcontroller.agent.rocketmq.log.LogRangeProcessor;
import io.mqcontroller.agent.rocketmq.log.LogRanges;
import io.mqcontroller.agent.rocketmq.log.LogStateProcessor;
import io.mqcontroller.agent.rocketmq.logging.BrokerLog;
import io.mqcontroller.agent.rocketmq.order.ConsumerClaims;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.rocketmq.peers.ParkedRequests;
import io.mqcontroller.agent.rocketmq.peers.PeerQuestionProcessor;
import io.mqcontroller.agent.rocketmq.queues.ReplicatedQueues;
import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.resend.ResendProcessor;
import io.mqcontroller.agent.rocketmq.resend.ResendReceiver;
import io.mqcontroller.agent.rocketmq.tables.BrokerTables;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.tables.PendingChange;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** Registers the agent's request processors on both client ports of a broker. */
record RequestRouting(BrokerController broker, BrokerTables tables) {
    private static final int MAX_WAITING_LOG_READS = 64;
    private static final int MAX_WAITING_AT_STOP = 65_535;

    /** Puts the router before RocketMQ's processors. */
    void routeClientRequests(
            WritesInProgress writes,
            RequestRouter router,
            RequestAdmission admission,
            ConsumerClaims claims,
            ConsumerRewind rewind) {
        replace(ConsumerRewind.requestCodes(), (stock, threads) -> rewind.before(stock));
        warnOfUnknownRequests();
        AnswerGate gate = new AnswerGate(writes);
        RepeatedChanges repeated = new RepeatedChanges(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        PermittedSendProcessor sends =
                new PermittedSendProcessor(broker, writes, gate, router.writeHolder(), admission::onProcessed);
        sends.registerSendMessageHook(broker.getSendMessageHookList());
        sends.registerConsumeMessageHook(broker.getConsumeMessageHookList());
        for (RequestKind kind : RequestKind.values()) {
            replace(kind.codes(), (local, threads) -> switch (kind) {
                case SEND -> sends;
                case OTHER_WRITE -> new PermittedProcessor(local, writes, gate, router.writeHolder());
                case PULL, POP, ORDERED_POP, ACK, CLAIM -> router.before(kind, claims.confirming(kind, local));
                case ACCESS_CHANGE -> router.before(kind, repeated.around(local));
                case ADMIN -> local;
                default -> router.before(kind, local);
            });
        }
        ClientInternals.wrapWokenPolls(
                broker,
                local -> router.beforeWoken(RequestKind.POP, local),
                local -> router.beforeWoken(RequestKind.POP_NOTICE, local));
        ports().forEach(port -> port.registerRPCHook(new DistinctConsumers(broker.getConsumerManager())));
        broker.getProducerManager().appendProducerChangeListener(new ReplyChannels(broker.getProducerManager()));
    }

    /** A release that is newer than the agent may serve requests that the router does not know. */
    private void warnOfUnknownRequests() {
        List<Integer> known = RequestKind.codesOf(kind -> true);
        for (Field constant : RequestCode.class.getFields()) {
            try {
                if (constant.get(null) instanceof Integer code
                        && !known.contains(code)
                        && broker.getRemotingServer().getProcessorPair(code) != null) {
                    new BrokerLog()
                            .warn(
                                    "the request " + constant.getName() + " (" + code
                                            + ") is unknown to the agent, and is neither held nor"
                                            + " forwarded when the master changes; upgrade the agent before clients use it",
                                    null);
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Must precede {@link #holdEarlyReplies}, which moves a reply to another thread. */
    void failUnconfirmedWrites() {
        replace(RequestKind.OTHER_WRITE.codes(), (local, threads) -> ConfirmedWrites.around(local));
    }

    void holdEarlyReplies(ClientForwarding forwarding) {
        replace(
                EarlyReplies.CODES,
                (local, threads) -> new EarlyReplies(
                        local,
                        threads,
                        client -> broker.getProducerManager().findChannel(client) != null,
                        forwarding::expectsClients,
                        reply -> forwarding.admission().deadlineOf(RequestKind.OTHER_WRITE, reply),
                        Clock::monotonicMs));
    }

    /** Must precede {@link #admit}, because the admission hands requests to these executors. */
    void countPulls(PullCounter pulls) {
        register(
                RequestKind.codesOf(Set.of(RequestKind.PULL, RequestKind.POP, RequestKind.ORDERED_POP)::contains),
                served -> new Pair<>(served.getObject1(), pulls.around(served.getObject2())));
    }

    /** Needs the processors of all writes to be registered. */
    void admit(RequestAdmission admission) {
        // A send-back blocks its thread until it is replicated. In the pool of sends, RocketMQ would reject it after
        // 200 ms.
        runOn(
                List.of(RequestCode.CONSUMER_SEND_MSG_BACK),
                broker.getRemotingServer()
                        .getProcessorPair(RequestCode.END_TRANSACTION)
                        .getObject2());
        for (RequestKind kind : RequestKind.values()) {
            if (kind.appends() || kind.isAnsweredByDeadline()) {
                admit(admission, kind, kind.codes());
            }
        }
        admit(admission, RequestKind.ADMIN, List.of(AgentRequest.RESEND_STORE.code()));
        for (RemotingServer port : ports()) {
            Pair<NettyRequestProcessor, ExecutorService> sends = port.getProcessorPair(RequestCode.SEND_MESSAGE_V2);
            port.registerProcessor(RepeatedSend.CODE, sends.getObject1(), sends.getObject2());
        }
    }

    /** Must follow {@link #admit}, which can hold a pop. */
    void recordPolls(ClientForwarding forwarding) {
        for (RequestKind kind : RequestKind.values()) {
            if (kind.isPoll()) {
                register(
                        kind.codes(),
                        served ->
                                new Pair<>(served.getObject1(), forwarding.recordingPolls(kind, served.getObject2())));
            }
        }
    }

    private void admit(RequestAdmission admission, RequestKind kind, List<Integer> codes) {
        register(
                codes,
                served -> new Pair<>(
                        admission.before(served.getObject1()),
                        new AdmittingExecutor(admission, kind, served.getObject2())));
    }

    /** Moves the routed requests to a queue that outlives the store, with which RocketMQ stops its own threads. */
    void outliveStore() {
        runOn(
                RequestKind.codesOf(kind -> kind != RequestKind.ADMIN),
                new TaskQueue(JobKind.FORWARD_AT_STOP, MAX_WAITING_AT_STOP));
    }

    private void replace(
            Collection<Integer> codes,
            BiFunction<NettyRequestProcessor, ExecutorService, NettyRequestProcessor> processor) {
        register(
                codes,
                served -> new Pair<>(processor.apply(served.getObject1(), served.getObject2()), served.getObject2()));
    }

    private void runOn(Collection<Integer> codes, ExecutorService threads) {
        register(
                codes,
                served -> new Pair<>(
                        served.getObject1(), AdmittingExecutor.replaceThreads(served.getObject2(), threads)));
    }

    private void register(
            Collection<Integer> codes, UnaryOperator<Pair<NettyRequestProcessor, ExecutorService>> change) {
        for (RemotingServer port : ports()) {
            for (int code : codes) {
                Pair<NettyRequestProcessor, ExecutorService> served = change.apply(
                        Objects.requireNonNullElse(port.getProcessorPair(code), port.getDefaultProcessorPair()));
                port.registerProcessor(code, served.getObject1(), served.getObject2());
            }
        }
    }

    void serveAgentRequests(BrokerAgent agent, DamageReports damageReports, CredentialsQuestion credentials) {
        // One range at a time, so that clients keep the disk.
        ExecutorService logReader = new TaskQueue(JobKind.SERVE_LOG, MAX_WAITING_LOG_READS);
        GroupIdentity group = GroupIdentity.of(broker.getBrokerConfig());
        // Its own queue, because a switchover waits for these responses.
        ExecutorService queueReader = new TaskQueue(JobKind.SERVE_QUEUES, MAX_WAITING_LOG_READS);
        ReplicatedQueues queues = ReplicatedQueues.of(StoreInternals.innermost(broker.getMessageStore()));
        LogRanges log = new LogRanges(StoreInternals.innermost(broker.getMessageStore()));
        ConfirmedHaService replication =
                (ConfirmedHaService) broker.getMessageStore().getHaService();
        ParkedRequests parked = tables.parkedRequests();
        NettyRequestProcessor logState = parked.around(
                new LogStateProcessor(tables::leads, log, replication::getEpochEntries, replication.tlsMode()),
                logReader,
                (request, response) -> LogStateProcessor.isForAlignment(request));
        for (RemotingServer port : ports()) {
            port.registerProcessor(
                    AgentRequest.LEASE_QUESTION.code(), new PeerQuestionProcessor(agent::askedByPeer), null);
            port.registerProcessor(AgentRequest.LOG_RANGE.code(), group.guard(new LogRangeProcessor(log)), logReader);
            port.registerProcessor(AgentRequest.AUTHENTICATES.code(), group.guard(credentials), null);
            tables.serveAt(port);
            port.registerRPCHook(new ConfirmationHook(
                    tables.slaves(), new ChangedState(broker, tables, queues, replication), PendingChange.WITHIN_MS));
            port.registerProcessor(AgentRequest.DAMAGE_REPORT.code(), group.guard(damageReports), logReader);
            port.registerProcessor(
                    AgentRequest.QUEUE_STATES.code(), group.guard(parked.around(queues, queueReader)), queueReader);
            port.registerProcessor(AgentRequest.QUEUE_ENTRIES.code(), group.guard(queues), queueReader);

            port.registerProcessor(AgentRequest.LOG_STATE.code(), group.guard(logState), null);
        }
    }

    /** A resend is not forwarded: its sender learns of the next master itself. */
    void serveResends(WritesInProgress writes) {
        NettyRequestProcessor resends = GroupIdentity.of(broker.getBrokerConfig())
                .guard(new PermittedProcessor(
                        new ResendProcessor(new ResendReceiver(broker)),
                        writes,
                        new AnswerGate(writes),
                        (ctx, request) -> false));
        ExecutorService thread = new TaskQueue(JobKind.SERVE_RESENDS, MAX_WAITING_LOG_READS);
        for (RemotingServer port : ports()) {
            port.registerProcessor(AgentRequest.RESEND_CHECK.code(), resends, thread);
            port.registerProcessor(AgentRequest.RESEND_STORE.code(), resends, thread);
        }
    }

    private List<RemotingServer> ports() {
        return List.of(broker.getRemotingServer(), broker.getFastRemotingServer());
    }
}
