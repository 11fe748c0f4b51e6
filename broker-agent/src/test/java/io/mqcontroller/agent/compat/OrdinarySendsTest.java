package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.metrics.BrokerMetricsManager;
import org.apache.rocketmq.broker.mqtrace.SendMessageHook;
import org.apache.rocketmq.broker.processor.SendMessageProcessor;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.TopicFilterType;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.stats.Stats;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.apache.rocketmq.remoting.protocol.statictopic.TopicQueueMappingDetail;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.AppendMessageStatus;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Compares the messages, responses and statistics of {@link OrdinarySends} with those of the release on the class path. */
@Tag("stores")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class OrdinarySendsTest {
    private static final String ID = "UNIQ_KEY\1AC11\2";

    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final ChannelHandlerContext ctx = channel.pipeline().firstContext();
    private final List<String> stored = new ArrayList<>();
    private PutMessageStatus status = PutMessageStatus.PUT_OK;
    private BrokerController broker;
    private SendMessageProcessor stock;

    @BeforeAll
    void makeBroker(@TempDir Path directory) {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(directory.toString());
        broker = new BrokerController(new BrokerConfig(), new NettyServerConfig(), new NettyClientConfig(), config) {
            private BrokerMetricsManager metrics;

            @Override
            public BrokerMetricsManager getBrokerMetricsManager() {
                metrics = metrics == null ? new BrokerMetricsManager(this) : metrics;
                return metrics;
            }

            @Override
            public ExecutorService getPutMessageFutureExecutor() {
                return ImmediateEventExecutor.INSTANCE;
            }
        };
        broker.setMessageStore((MessageStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {MessageStore.class},
                (store, method, arguments) -> switch (method.getName()) {
                    case "now" -> System.currentTimeMillis();
                    case "asyncPutMessage" -> put((MessageExtBrokerInner) arguments[0]);
                    default -> null;
                }));
        stock = new SendMessageProcessor(broker);
        for (String name : List.of("orders", "%RETRY%g", "no good", "x".repeat(128), "tags", "compact", "static")) {
            broker.getTopicConfigManager().getTopicConfigTable().put(name, new TopicConfig(name, 4, 4));
        }
        broker.getTopicConfigManager().selectTopicConfig("tags").setTopicFilterType(TopicFilterType.MULTI_TAG);
        broker.getTopicConfigManager()
                .selectTopicConfig("compact")
                .setAttributes(Map.of("cleanup.policy", "COMPACTION"));
        broker.getTopicQueueMappingManager().getTopicQueueMappingTable().put("static", new TopicQueueMappingDetail());
    }

    @AfterAll
    void stopBroker() {
        UnstartedBroker.stop(broker);
    }

    private CompletableFuture<PutMessageResult> put(MessageExtBrokerInner message) {
        stored.add(message + " " + message.getPropertiesString() + " " + message.getTagsCode());
        return CompletableFuture.completedFuture(new PutMessageResult(
                status, new AppendMessageResult(AppendMessageStatus.PUT_OK, 900, 120, "7F01", 5, 17, 0)));
    }

    @Test
    void anOrdinarySendHasTheSameEffectsAsInRocketMq() throws Exception {
        String all = ID + "WAIT\1false\2TAGS\1a\2KEYS\1k l\2PGROUP\1p\2TRACE_CONTEXT\1t\2__BORNHOST\1h\2"
                + "BORN_TIMESTAMP\0013\2colour\1红\2empty\1\2";
        for (PutMessageStatus each : PutMessageStatus.values()) {
            status = each;
            for (Map<String, String> fields :
                    List.of(Map.<String, String>of(), Map.of("i", all, "e", "3", "f", "769", "h", "9", "j", "2"))) {
                long[] before = statistics();
                assertNull(stock.processRequest(ctx, send(fields)));
                List<Object> expected = effectsSince(before);
                for (boolean exportsMetrics : List.of(false, true)) {
                    before = statistics();
                    assertTrue(maybeStore(send(fields), exportsMetrics));
                    assertEquals(expected, effectsSince(before), each + " " + fields);
                }
            }
        }
        status = PutMessageStatus.PUT_OK;
    }

    @Test
    void onlyABinaryHeaderGetsABinaryResponse() {
        for (SerializeType type : SerializeType.values()) {
            RemotingCommand send = send(Map.of());
            send.setSerializeTypeCurrentRPC(type);
            assertTrue(maybeStore(send, false));
            assertEquals(type, channel.<RemotingCommand>readOutbound().getSerializeTypeCurrentRPC());
        }
        stored.clear();
    }

    @Test
    void everyOtherSendIsLeftToRocketMq() {
        for (String topic : List.of(
                "unknown",
                "%RETRY%g",
                "no good",
                "x".repeat(128),
                "tags",
                "compact",
                "static",
                "SCHEDULE_TOPIC_XXXX")) {
            assertFalse(maybeStore(send(Map.of("b", topic)), false), topic);
        }
        for (String property : List.of("TRAN_MSG", "DELAY", "TIMER_DELIVER_MS", "POP_CK", "__SHARDINGKEY")) {
            assertFalse(maybeStore(send(Map.of("i", ID + property + "\1true\2")), false), property);
        }
        for (Map<String, String> fields : List.of(
                Map.of("e", "-1"),
                Map.of("e", "4"),
                Map.of("g", "soon"),
                Map.of("d", "some"),
                Map.of("l", "some"),
                Map.of("m", "true"),
                Map.of("i", ""))) {
            assertFalse(maybeStore(send(fields), false), fields.toString());
        }
        RemotingCommand batch = send(Map.of());
        batch.setCode(RequestCode.SEND_BATCH_MESSAGE);
        assertFalse(maybeStore(batch, false));
        assertEquals(List.of(), stored);
    }

    @Test
    void theBrokersSettingsAndHooksApplyImmediately() {
        BrokerConfig config = broker.getBrokerConfig();
        assertLeftWhile(() -> config.setAsyncSendEnable(false), () -> config.setAsyncSendEnable(true));
        assertLeftWhile(
                () -> config.setBrokerPermission(PermName.PERM_READ),
                () -> config.setBrokerPermission(PermName.PERM_READ | PermName.PERM_WRITE));
        assertLeftWhile(
                () -> config.setStartAcceptSendRequestTimeStamp(Long.MAX_VALUE),
                () -> config.setStartAcceptSendRequestTimeStamp(0));
        SendMessageHook hook = (SendMessageHook) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SendMessageHook.class}, (_, _, _) -> null);
        assertLeftWhile(
                () -> stock.registerSendMessageHook(List.of(hook)), () -> stock.registerSendMessageHook(List.of()));
    }

    private void assertLeftWhile(Runnable change, Runnable undo) {
        change.run();
        boolean taken = maybeStore(send(Map.of()), false);
        undo.run();
        assertFalse(taken);
    }

    private boolean maybeStore(RemotingCommand send, boolean exportsMetrics) {
        return new OrdinarySends(broker, stock, exportsMetrics).maybeStore(ctx, send, channel::writeOutbound);
    }

    private static RemotingCommand send(Map<String, String> changed) {
        RemotingCommand send = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        send.setExtFields(new HashMap<>(Map.of(
                "a", "shop", "b", "orders", "c", "TBW102", "d", "4", "e", "0", "f", "0", "g", "77", "h", "0", "i",
                ID)));
        send.getExtFields().putAll(changed);
        send.setOpaque(41);
        send.setBody(new byte[] {1, 2, 3});
        return send;
    }

    private long[] statistics() {
        return List.of(
                        List.of(Stats.TOPIC_PUT_NUMS, "orders"),
                        List.of(Stats.TOPIC_PUT_SIZE, "orders"),
                        List.of(Stats.BROKER_PUT_NUMS, broker.getBrokerConfig().getBrokerClusterName()))
                .stream()
                .map(key -> broker.getBrokerStatsManager().getStatsItem(key.get(0), key.get(1)))
                .mapToLong(item -> item == null ? 0 : item.getValue().sum())
                .toArray();
    }

    /** The stored message, the response as its client decodes it, and the growth of the statistics. */
    private List<Object> effectsSince(long[] before) throws Exception {
        long[] growth = statistics();
        Arrays.setAll(growth, i -> growth[i] - before[i]);
        ByteBuf frame = Unpooled.buffer();
        channel.<RemotingCommand>readOutbound().fastEncodeHeader(frame);
        RemotingCommand response = RemotingCommand.decode(frame.skipBytes(Integer.BYTES));
        assertNull(channel.readOutbound());
        return List.of(
                stored.removeFirst(),
                // One remark has the present usage of the disk.
                response.getCode() + " " + response.getOpaque() + " "
                        + String.valueOf(response.getRemark()).replaceAll("\\[CL:.*]", ""),
                response.getExtFields(),
                Arrays.toString(growth));
    }
}
