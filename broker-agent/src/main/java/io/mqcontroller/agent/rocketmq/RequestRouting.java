package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.rocketmq.admission.CredentialsQuestion;
import io.mqcontroller.agent.rocketmq.comparison.DamageReports;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.fencing.AdmittingProcessor;
import io.mqcontroller.agent.rocketmq.fencing.AnswerGate;
import io.mqcontroller.agent.rocketmq.fencing.HeldWrites;
import io.mqcontroller.agent.rocketmq.fencing.PermittedProcessor;
import io.mqcontroller.agent.rocketmq.fencing.PermittedSendProcessor;
import io.mqcontroller.agent.rocketmq.fencing.SendThreads;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.forwarding.ClientForwarding;
import io.mqcontroller.agent.rocketmq.forwarding.ClientRequests;
import io.mqcontroller.agent.rocketmq.forwarding.DistinctConsumers;
import io.mqcontroller.agent.rocketmq.forwarding.OffsetRequestProcessor;
import io.mqcontroller.agent.rocketmq.forwarding.PopRequestProcessor;
import io.mqcontroller.agent.rocketmq.forwarding.ReadRequestProcessor;
import io.mqcontroller.agent.rocketmq.forwarding.Staleness;
import io.mqcontroller.agent.rocketmq.forwarding.StartingPointProcessor;
import io.mqcontroller.agent.rocketmq.log.LogRangeProcessor;
import io.mqcontroller.agent.rocketmq.log.LogRanges;
import io.mqcontroller.agent.rocketmq.log.LogStateProcessor;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.rocketmq.peers.PeerQuestionProcessor;
import io.mqcontroller.agent.rocketmq.queues.QueueDeletionHook;
import io.mqcontroller.agent.rocketmq.queues.ReplicatedQueues;
import io.mqcontroller.agent.rocketmq.resend.ResendProcessor;
import io.mqcontroller.agent.rocketmq.resend.ResendReceiver;
import io.mqcontroller.agent.rocketmq.tables.BrokerTables;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;

/** Registers the agent's request processors on both client ports of a broker. */
record RequestRouting(BrokerController broker, BrokerTables tables) {
    private static final int MAX_WAITING_LOG_READS = 64;

    /** Writes need the permit, and consumers a broker that is not stale. */
    void guardClientRequests(WritesInProgress writes, ClientForwarding held, Staleness staleness) {
        AnswerGate gate = new AnswerGate(writes);
        PermittedSendProcessor sends = new PermittedSendProcessor(broker, writes, gate, held);
        sends.registerSendMessageHook(broker.getSendMessageHookList());
        sends.registerConsumeMessageHook(broker.getConsumeMessageHookList());
        for (RemotingServer port : ports()) {
            port.registerRPCHook(new DistinctConsumers());
            ClientRequests.take(
                    port,
                    sends,
                    stock -> new PermittedProcessor(stock, writes, gate, held),
                    stock -> new OffsetRequestProcessor(
                            stock,
                            writes,
                            held,
                            held.offsetQueries(),
                            tables::master,
                            staleness::ofOffsets,
                            held.forwarder()),
                    stock -> new PopRequestProcessor(stock, writes, held, tables::master, held.forwarder()),
                    stock -> new ReadRequestProcessor(stock, staleness::ofRole),
                    stock -> new StartingPointProcessor(stock, held.offsetQueries()));
        }
    }

    /** Needs the processors of all writes to be registered. */
    void admitWrites(HeldWrites held, WritesInProgress writes, Supplier<CommitRule> rule) {
        int[] codes = IntStream.concat(ClientRequests.writeCodes(), IntStream.of(AgentRequest.RESEND_STORE.code()))
                .toArray();
        ExecutorService sends = new SendThreads(broker.getSendMessageExecutor(), held);
        for (RemotingServer port : ports()) {
            for (int code : codes) {
                Pair<NettyRequestProcessor, ExecutorService> served = port.getProcessorPair(code);
                if (served != null) {
                    ExecutorService threads = AdmittingProcessor.SENDS.contains(code) ? sends : served.getObject2();
                    port.registerProcessor(
                            code, new AdmittingProcessor(served.getObject1(), threads, held, writes, rule), threads);
                }
            }
        }
    }

    void serveAgentRequests(BrokerAgent agent, DamageReports damageReports, CredentialsQuestion credentials) {
        // One range at a time, so that clients keep the disk.
        ExecutorService logReader = reader("mqagent-log-reader");
        GroupIdentity group = GroupIdentity.of(broker.getBrokerConfig());
        // Its own thread, because a switchover waits for these responses.
        ExecutorService queueReader = reader("mqagent-queue-reader");
        ReplicatedQueues queues = ReplicatedQueues.of(StoreInternals.innermost(broker.getMessageStore()));
        LogRanges log = new LogRanges(StoreInternals.innermost(broker.getMessageStore()));
        for (RemotingServer port : ports()) {
            port.registerProcessor(
                    AgentRequest.LEASE_QUESTION.code(), new PeerQuestionProcessor(agent::askedByPeer), null);
            port.registerProcessor(AgentRequest.LOG_RANGE.code(), group.guard(new LogRangeProcessor(log)), logReader);
            port.registerProcessor(AgentRequest.AUTHENTICATES.code(), group.guard(credentials), null);
            tables.serveAt(port);
            port.registerProcessor(AgentRequest.DAMAGE_REPORT.code(), group.guard(damageReports), logReader);
            port.registerProcessor(AgentRequest.QUEUE_STATES.code(), group.guard(queues), queueReader);
            port.registerProcessor(AgentRequest.QUEUE_ENTRIES.code(), group.guard(queues), queueReader);
            port.registerRPCHook(new QueueDeletionHook(queues));

            port.registerProcessor(
                    AgentRequest.LOG_STATE.code(),
                    group.guard(new LogStateProcessor(broker::isSpecialServiceRunning, log)),
                    null);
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
        ExecutorService thread = reader("mqagent-resend");
        for (RemotingServer port : ports()) {
            port.registerProcessor(AgentRequest.RESEND_CHECK.code(), resends, thread);
            port.registerProcessor(AgentRequest.RESEND_STORE.code(), resends, thread);
        }
    }

    private List<RemotingServer> ports() {
        return List.of(broker.getRemotingServer(), broker.getFastRemotingServer());
    }

    private static ExecutorService reader(String name) {
        return new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING_LOG_READS), BrokerAgent.daemons(name));
    }
}
