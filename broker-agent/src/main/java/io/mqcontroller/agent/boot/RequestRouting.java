package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.clients.Dispatcher;
import io.mqcontroller.agent.clients.consumers.ReplyChannels;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.PermittedSendProcessor;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.clients.retries.RepeatedSend;
import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.log.LogRangeProcessor;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.log.LogStateProcessor;
import io.mqcontroller.agent.log.comparison.DamageReports;
import io.mqcontroller.agent.metadata.tables.BrokerTables;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.ParkedRequests;
import io.mqcontroller.agent.peers.PeerQuestionProcessor;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.truncated.resend.ResendProcessor;
import io.mqcontroller.agent.truncated.resend.ResendReceiver;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** Registers the dispatcher, and the processors of the requests between agents, on both client ports of a broker. */
record RequestRouting(BrokerController broker, BrokerTables tables) {
    private static final int MAX_WAITING_LOG_READS = 64;

    /** Puts the dispatcher before RocketMQ's processors of all requests in its table. */
    void serveClients(Dispatcher dispatcher) {
        warnOfUnknownRequests();
        NettyRequestProcessor sends = new PermittedSendProcessor(broker, dispatcher::onStored);
        for (RemotingServer port : ports()) {
            ExecutorService sendPool =
                    stockAt(port, RequestCode.SEND_MESSAGE_V2).getObject2();
            // A send-back blocks its thread until it is replicated. In the pool of sends, RocketMQ would reject it
            // after 200 ms.
            ExecutorService sendBackPool =
                    stockAt(port, RequestCode.END_TRANSACTION).getObject2();
            for (RequestKind kind : RequestKind.values()) {
                for (int code : RequestCodes.of(kind)) {
                    Pair<NettyRequestProcessor, ExecutorService> stock = stockAt(port, code);
                    Dispatcher.Entry entry = dispatcher.entry(
                            kind,
                            kind.isSend() ? sends : stock.getObject1(),
                            kind == RequestKind.SEND_BACK ? sendBackPool : stock.getObject2());
                    port.registerProcessor(code, entry, entry.arrivals());
                }
            }
            Dispatcher.Entry repeated = dispatcher.entry(RequestKind.SEND, sends, sendPool);
            port.registerProcessor(RepeatedSend.CODE, repeated, repeated.arrivals());
        }
        ClientInternals.wrapWokenPolls(
                broker,
                stock -> dispatcher.beforeWoken(RequestKind.POP, stock),
                stock -> dispatcher.beforeWoken(RequestKind.POP_NOTICE, stock));
        broker.getProducerManager().appendProducerChangeListener(new ReplyChannels(broker.getProducerManager()));
    }

    private static Pair<NettyRequestProcessor, ExecutorService> stockAt(RemotingServer port, int code) {
        return Objects.requireNonNullElse(port.getProcessorPair(code), port.getDefaultProcessorPair());
    }

    /** A release that is newer than the agent may serve requests that the dispatcher does not know. */
    private void warnOfUnknownRequests() {
        List<Integer> known = RequestCodes.where(kind -> true);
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
            port.registerProcessor(AgentRequest.DAMAGE_REPORT.code(), group.guard(damageReports), logReader);
            port.registerProcessor(
                    AgentRequest.QUEUE_STATES.code(), group.guard(parked.around(queues, queueReader)), queueReader);
            port.registerProcessor(AgentRequest.QUEUE_ENTRIES.code(), group.guard(queues), queueReader);

            port.registerProcessor(AgentRequest.LOG_STATE.code(), group.guard(logState), null);
        }
    }

    void serveResends(Dispatcher dispatcher) {
        GroupIdentity group = GroupIdentity.of(broker.getBrokerConfig());
        NettyRequestProcessor resends = new ResendProcessor(new ResendReceiver(broker));
        ExecutorService thread = new TaskQueue(JobKind.SERVE_RESENDS, MAX_WAITING_LOG_READS);
        Dispatcher.Entry check = dispatcher.entry(RequestKind.RESEND_CHECK, resends, thread);
        Dispatcher.Entry store = dispatcher.entry(RequestKind.RESEND, resends, thread);
        for (RemotingServer port : ports()) {
            port.registerProcessor(AgentRequest.RESEND_CHECK.code(), group.guard(check), check.arrivals());
            port.registerProcessor(AgentRequest.RESEND_STORE.code(), group.guard(store), store.arrivals());
        }
    }

    private List<RemotingServer> ports() {
        return List.of(broker.getRemotingServer(), broker.getFastRemotingServer());
    }
}
