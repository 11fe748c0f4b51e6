package io.mqcontroller.agent.clients.retries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.Confirmations;
import io.mqcontroller.agent.clients.Dispatcher;
import io.mqcontroller.agent.clients.admission.AdmissionSettings;
import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.agent.core.ProducerTimeouts;
import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.peers.ProxyHeader;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.replication.StoreReplica;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AttributeKey;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.metrics.BrokerMetricsManager;
import org.apache.rocketmq.broker.processor.SendMessageProcessor;
import org.apache.rocketmq.broker.transaction.TransactionMetrics;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageBridge;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.HAProxyConstants;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.netty.AttributeKeys;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.SendMessageResponseHeader;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which sends join a stored copy, with RocketMQ's send processor and a real store. */
@Tag("stores")
@NullMarked
class JoinHookTest extends RoutingFixture {
    private static final long SEARCHED_BYTES = 200_000;

    private final AtomicLong born = new AtomicLong(1_000);
    private volatile int clientPort = 2;
    private StoreReplica master;
    private DefaultMessageStore store;
    private BrokerController broker;
    private SendMessageProcessor stock;

    @BeforeEach
    void startMaster(@TempDir Path folder) throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, new HashMap<>()).open();
        master.lead(1, Set.of(1L));
        store = master.store();
        store.getMessageStoreConfig().setAllAckInSyncStateSet(true);
        store.getMessageStoreConfig().setSlaveTimeout(1);
        broker = UnstartedBroker.in(folder.resolve("broker"), "brokerIP1=127.0.0.1", "asyncSendEnable=false");
        broker.setMessageStore(store);
        broker.setStoreHost(new InetSocketAddress("127.0.0.1", 1));
        broker.getTopicConfigManager().getTopicConfigTable().put("t", new TopicConfig("t"));
        broker.getTopicConfigManager().getTopicConfigTable().put("u", new TopicConfig("u"));
        broker.getScheduleMessageService().parseDelayLevel();
        // Older releases have no setter.
        Field metrics = BrokerController.class.getDeclaredField("brokerMetricsManager");
        metrics.setAccessible(true);
        metrics.set(broker, new BrokerMetricsManager(broker));
        broker.setTransactionalMessageService(
                new TransactionalMessageServiceImpl(new TransactionalMessageBridge(broker, store)));
        broker.getTransactionalMessageService()
                .setTransactionMetrics(
                        new TransactionMetrics(folder.resolve("metrics").toString()) {
                            @Override
                            public long addAndGet(String topic, int value) {
                                // Without asyncSendEnable, 5.3.3 also counts ordinary messages here, and fails on their
                                // missing topic.
                                return 0;
                            }
                        });
        broker.registerMessageStoreHook();
        store.getPutMessageHookList()
                .addAll(
                        0,
                        List.of(
                                new LoopbackClient(),
                                new JoinHook(new CopySearch(store, SEARCHED_BYTES), Dispatcher::currentSend)));
        stock = new SendMessageProcessor(broker) {
            @Override
            protected void doResponse(ChannelHandlerContext ctx, RemotingCommand request, RemotingCommand response) {
                // The processor also returns this response.
            }
        };
        permit.grantWithoutEnd(1);
    }

    @AfterEach
    void stopMaster() {
        UnstartedBroker.stop(broker);
        master.close();
    }

    @ParameterizedTest
    @CsvSource({"0, 17", "1, 17", "0, 1"})
    void aClientsSendIsStoredAlthoughAFailedOneHadItsId(int queue, int delayLevel) throws Exception {
        fail(send("t", 0, "body", "DELAY\1" + 17));
        replicate(true);

        assertIsStored(send("t", queue, "body", "DELAY\1" + delayLevel));
    }

    @ParameterizedTest
    @ValueSource(strings = {"user\1x", "DELAY\1" + "3", "TIMER_DELAY_SEC\1" + "0", "TRAN_MSG\1true\2PGROUP\1g"})
    void aRepeatedSendWaitsForItsCopy(String property) throws Exception {
        master.write("earlier", 3);
        long offset = store.getMaxPhyOffset();
        RemotingCommand send = send("t", 1, "body", property);
        fail(send);
        long end = store.getMaxPhyOffset();
        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(repeated(send)), "the slave still lacks the copy");

        replicate(true);
        SendMessageResponseHeader joined = acknowledged(repeated(send));
        assertEquals(end, store.getMaxPhyOffset());
        assertEquals(offset, MessageDecoder.decodeMessageId(joined.getMsgId()).getOffset());
        assertEquals(store.lookMessageByOffset(offset).getQueueOffset(), joined.getQueueOffset());
        assertEquals(1, joined.getQueueId());
    }

    /** The fields are the topic, the queue, the flag and the properties. */
    @ParameterizedTest
    @CsvSource({
        "b, u",
        "e, 1",
        "h, 1",
        "i, UNIQ_KEY=A;TAGS=a;DELAY=1",
        "i, UNIQ_KEY=A;TAGS=a;TIMER_DELAY_SEC=1",
        "i, UNIQ_KEY=A;TAGS=a",
        "i, UNIQ_KEY=A;DELAY=17",
        "i, UNIQ_KEY=A;TAGS=b;DELAY=17"
    })
    void aRepeatedSendJoinsNoOtherRequestWithItsIdAndTime(String field, String value) throws Exception {
        RemotingCommand stored = send("t", 0, "body", "TAGS\1a\2DELAY\1" + 17);
        acknowledged(stored);
        RemotingCommand other = repeated(stored);
        other.addExtField(field, value.replace('=', '\1').replace(';', '\2'));

        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(other));
    }

    @Test
    void aRepeatedSendJoinsNoOtherBodyAndNoOtherConnection() throws Exception {
        RemotingCommand stored = send();
        acknowledged(stored);
        RemotingCommand other = repeated(stored);
        other.setBody(new byte[] {1});
        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(other));

        clientPort = 3;
        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(repeated(stored)));
    }

    /** The forwarder repeats a send at the killed master's address until it learns of the next one. */
    @ParameterizedTest
    @CsvSource({"2, true", "4, false"})
    void behindACompanionARepeatedSendJoinsOnlyTheCopyOfTheClientThatItNames(String namedPort, boolean joins)
            throws Exception {
        RemotingCommand stored = send();
        acknowledged(stored);
        long end = store.getMaxPhyOffset();

        connectThroughCompanion(namedPort);

        assertEquals(joins ? ResponseCode.SUCCESS : ResponseCode.SYSTEM_ERROR, codeFor(repeated(stored)));
        assertEquals(end, store.getMaxPhyOffset());
    }

    @Test
    void behindACompanionARepeatedSendAlsoJoinsTheCopyFromItsOwnConnection() throws Exception {
        connectThroughCompanion("2");
        RemotingCommand stored = send();
        acknowledged(stored);
        long end = store.getMaxPhyOffset();

        assertEquals(ResponseCode.SUCCESS, codeFor(repeated(stored)));
        assertEquals(end, store.getMaxPhyOffset());
    }

    private void connectThroughCompanion(String namedPort) {
        clientPort = 3;
        client = newClient();
        String peer = HAProxyConstants.PROXY_PROTOCOL_TLV_PREFIX + Integer.toHexString(ProxyHeader.PEER_TLV);
        client.channel().attr(AttributeKey.<String>valueOf(peer)).set("unknown");
        client.channel().attr(AttributeKeys.PROXY_PROTOCOL_ADDR).set("127.0.0.1");
        client.channel().attr(AttributeKeys.PROXY_PROTOCOL_PORT).set(namedPort);
    }

    @Test
    void aRepeatedSendJoinsItsCopyWhereverTheForwardersLogEnded() throws Exception {
        master.write("earlier", 3);
        long withinAMessage = store.getMaxPhyOffset() - 5;
        master.write("x".repeat(10_000), 10);
        master.lead(2, Set.of(1L));
        RemotingCommand send = send();
        String id = acknowledged(send).getMsgId();
        master.lead(3, Set.of(1L));
        master.write("later", 3);
        long end = store.getMaxPhyOffset();

        for (LogTip before : List.of(new LogTip(1, 0), new LogTip(1, withinAMessage), new LogTip(1, end + 1_000))) {
            assertEquals(id, acknowledged(RepeatedSend.of(send, before)).getMsgId());
        }
        assertEquals(end, store.getMaxPhyOffset());
        assertIsStored(RepeatedSend.of(send(), new LogTip(1, 0)));
    }

    @Test
    void aRepeatedSendIsNotStoredUnlessTheSearchHasCoveredItsAttempt() throws Exception {
        master.write("x".repeat(10_000), 25);
        long end = store.getMaxPhyOffset();

        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(RepeatedSend.of(send(), new LogTip(1, 0))));
        assertEquals(end, store.getMaxPhyOffset());
    }

    @Test
    void aBatchJoinsOnlyAWholeCopy() throws Exception {
        RemotingCommand whole = batch(1, "a", "b");
        String ids = acknowledged(whole).getMsgId();
        acknowledged(batch(2, "c"));
        long end = store.getMaxPhyOffset();

        RemotingCommand toOtherQueue = repeated(whole);
        toOtherQueue.addExtField("e", "1");
        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(toOtherQueue));
        assertEquals(ids, acknowledged(RepeatedSend.of(whole, new LogTip(1, 0))).getMsgId());
        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(RepeatedSend.of(batch(2, "c", "d"), new LogTip(1, 0))));
        assertEquals(end, store.getMaxPhyOffset());
    }

    @Test
    void aRepetitionCanOnlyBeASend() {
        RemotingCommand other = RepeatedSend.of(request(RequestCode.UPDATE_AND_CREATE_TOPIC), new LogTip(1, 0));

        assertThrows(RejectedExecutionException.class, () -> arrive(other));
    }

    private static RemotingCommand repeated(RemotingCommand send) {
        return RepeatedSend.of(send, new LogTip(1, 0));
    }

    private void fail(RemotingCommand send) throws Exception {
        replicate(false);
        assertEquals(ResponseCode.SYSTEM_ERROR, codeFor(send));
    }

    private void replicate(boolean confirmed) {
        ((ConfirmedHaService) store.getHaService()).setSyncStateSet(confirmed ? Set.of(1L) : Set.of(1L, 2L));
    }

    private void assertIsStored(RemotingCommand send) throws Exception {
        long end = store.getMaxPhyOffset();
        assertTrue(MessageDecoder.decodeMessageId(acknowledged(send).getMsgId()).getOffset() >= end);
    }

    private SendMessageResponseHeader acknowledged(RemotingCommand send) throws Exception {
        arrive(send);
        RemotingCommand response = next(responses);
        assertEquals(ResponseCode.SUCCESS, response.getCode(), response.getRemark());
        return (SendMessageResponseHeader) response.readCustomHeader();
    }

    private RemotingCommand send() {
        return send("t", 0, "body", "user\1x");
    }

    private RemotingCommand send(String topic, int queue, String body, String property) {
        RemotingCommand send = request(RequestCode.SEND_MESSAGE_V2);
        Map.of("a", "g", "b", topic, "c", "TBW102", "d", "4", "e", "" + queue, "f", "0", "h", "0")
                .forEach(send::addExtField);
        send.addExtField("g", Long.toString(born.incrementAndGet()));
        send.addExtField("i", "UNIQ_KEY\1A\2WAIT\1true\2" + property);
        send.setBody(body.getBytes(StandardCharsets.UTF_8));
        return send;
    }

    private RemotingCommand batch(long bornWallMs, String... bodies) {
        RemotingCommand batch = send();
        batch.setCode(RequestCode.SEND_BATCH_MESSAGE);
        batch.addExtField("m", "true");
        batch.addExtField("g", Long.toString(bornWallMs));
        batch.setBody(MessageDecoder.encodeMessages(Stream.of(bodies)
                .map(body -> new Message("t", "tag", body, body.getBytes(StandardCharsets.UTF_8)))
                .toList()));
        return batch;
    }

    @Override
    public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        try {
            RemotingCommand response = stock.processRequest(ctx, request);
            return super.processRequest(ctx, request) == null ? null : response;
        } catch (RemotingCommandException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public AdmissionSettings admissionSettings() {
        return new AdmissionSettings(config, storeConfig, true, ProducerTimeouts.NONE);
    }

    @Override
    public CompletableFuture<Boolean> confirm(OptionalLong logEnd) {
        // Awaited here, because an embedded channel is for one thread.
        return CompletableFuture.completedFuture(
                new Confirmations(store).of(logEnd).join());
    }

    /** An embedded channel has no IP address. */
    private final class LoopbackClient implements PutMessageHook {
        @Override
        public String hookName() {
            return "loopback client";
        }

        @Override
        public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
            message.setBornHost(new InetSocketAddress("127.0.0.1", clientPort));
            return null;
        }
    }
}
