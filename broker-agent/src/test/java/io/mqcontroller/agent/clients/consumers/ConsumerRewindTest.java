package io.mqcontroller.agent.clients.consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.PullMessageResponseHeader;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumeType;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests consumers that have read up to offset 30 of a queue that ends at 10 on the new master. */
@Tag("stores")
@NullMarked
class ConsumerRewindTest extends StoreScenario {
    private final AtomicLong nanos = new AtomicLong();
    private ChannelHandlerContext client = connect();
    private StoreReplica master;
    private BrokerController broker;
    private ConsumerRewind rewind;

    @BeforeEach
    void open() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        master.write("replicated", 10);
        master.lead(2, Set.of(1L));
        broker = UnstartedBroker.in(folder.resolve("tables"));
        broker.setMessageStore(master.store());
        broker.getTopicConfigManager().getTopicConfigTable().put("t", new TopicConfig("t", 1, 1));
        rewind = new ConsumerRewind(broker, nanos::get);
    }

    @AfterEach
    void stop() {
        UnstartedBroker.stop(broker);
    }

    @ParameterizedTest(name = "after {0} new messages")
    @ValueSource(ints = {5, 100})
    void aPushConsumerContinuesWithTheFirstNewMessage(int written) throws Exception {
        promoteAndWrite(written);

        assertEquals(10, commit(30));
        assertRedirected(ResponseCode.PULL_OFFSET_MOVED, pull(30, 30));
        assertRedirected(ResponseCode.PULL_OFFSET_MOVED, pull(30, 30));
        // With unprocessed messages in its buffer.
        assertRedirected(ResponseCode.PULL_RETRY_IMMEDIATELY, pull(30, 7));
        assertServed(pull(10, 10));
        assertServed(pull(15, 10));
        assertEquals(15, commit(15));
    }

    @Test
    void aLitePullConsumersStaleCommitIsIgnoredAlthoughItHasPrefetchedFurther() throws Exception {
        promoteAndWrite(100);

        assertRedirected(ResponseCode.PULL_RETRY_IMMEDIATELY, pull(30, 0));
        assertServed(pull(10, 0));
        assertEquals(10, commit(25));
        assertServed(pull(110, 0));
        assertEquals(10, commit(30));
        assertEquals(20, commit(20));
        assertEquals(30, commit(30));
    }

    @ParameterizedTest(name = "after its heartbeat: {0}")
    @ValueSource(booleans = {true, false})
    void aLateConsumerIsMovedBackAlthoughAnotherHasPulledFromItsQueue(boolean registered) throws Exception {
        promoteAndWrite(100);
        heartbeat("early");
        assertServed(pull(10, 10));

        client = connect();
        if (registered) {
            heartbeat("late");
        }

        assertEquals(10, commit(30));
        assertRedirected(ResponseCode.PULL_OFFSET_MOVED, pull(30, 30));
    }

    @Test
    void aValidPositionFollowsItsConsumerOnly() throws Exception {
        promoteAndWrite(100);
        ChannelHandlerContext first = client;
        assertServed(pull(10, 10));

        client = connect();
        heartbeat("late");
        assertRedirected(ResponseCode.PULL_OFFSET_MOVED, pull(30, 30));

        client = first;
        heartbeat("early");
        assertServed(pull(20, 20));

        client = connect();
        heartbeat("early");
        assertServed(pull(40, 40));
    }

    @Test
    void theConnectionsOfAProxyShareAPosition() throws Exception {
        promoteAndWrite(100);
        assertServed(pull(10, 10));

        client = connect();

        assertServed(pull(20, 20));
    }

    @Test
    void replicatedOffsetsBeyondTheEndAreMovedBack() {
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        offsets.commitOffset("", "ahead", "t", 0, 30);
        offsets.commitOffset("", "behind", "t", 0, 4);

        promoteAndWrite(100);

        assertEquals(10, offsets.queryOffset("ahead", "t", 0));
        assertEquals(4, offsets.queryOffset("behind", "t", 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"seek", "reset", "much later", "all-ack"})
    void aChosenPositionIsLeftAlone(String how) throws Exception {
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(how.equals("all-ack"));
        succeedUnder(3);
        promoteAndWrite(100);
        if (how.equals("seek")) {
            serve(RequestCode.GET_MAX_OFFSET, Map.of());
        } else if (how.equals("reset")) {
            broker.getConsumerOffsetManager().commitOffset("", "g", "t", 0, 30);
        } else if (how.equals("much later")) {
            nanos.set(TimeUnit.HOURS.toNanos(1));
        }

        assertServed(pull(30, 0));
        assertEquals(40, commit(40));
    }

    @Test
    void allAckIsNotTrustedInAPromotionThatFollowsTheStart() {
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        broker.getConsumerOffsetManager().commitOffset("", "ahead", "t", 0, 30);
        promoteAndWrite(100);
        assertEquals(10, broker.getConsumerOffsetManager().queryOffset("ahead", "t", 0));
    }

    private static ChannelHandlerContext connect() {
        return new EmbeddedChannel(DefaultChannelId.newInstance(), new ChannelInboundHandlerAdapter())
                .pipeline()
                .firstContext();
    }

    private void heartbeat(String clientId) {
        broker.getConsumerManager()
                .registerConsumerWithoutSub(
                        "g",
                        new ClientChannelInfo(client.channel(), clientId, LanguageCode.JAVA, 0),
                        ConsumeType.CONSUME_PASSIVELY,
                        MessageModel.CLUSTERING,
                        ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET,
                        false);
    }

    @Test
    void allAckDoesNotCoverAMasterWhoseLogThisReplicaNeverReached() throws Exception {
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        succeedUnder(4);
        promoteAndWrite(100);

        assertRedirected(ResponseCode.PULL_OFFSET_MOVED, pull(30, 30));
    }

    /** The log has reached epoch 2. */
    private void succeedUnder(int epoch) throws Exception {
        rewind.beforeFollow(new SlaveRole(1, epoch - 1, 2, "master:10911", ""));
        rewind.beforeLead();
        master.lead(epoch, Set.of(1L));
    }

    private void promoteAndWrite(int messages) {
        rewind.lead();
        master.write("new", messages);
        master.awaitAllReadable();
    }

    private RemotingCommand pull(long offset, long commit) throws Exception {
        return serve(
                RequestCode.PULL_MESSAGE,
                Map.of(
                        "queueOffset",
                        offset,
                        "commitOffset",
                        commit,
                        "sysFlag",
                        PullSysFlag.buildSysFlag(commit > 0, true, true, false)));
    }

    private long commit(long offset) throws Exception {
        return Long.parseLong(serve(RequestCode.UPDATE_CONSUMER_OFFSET, Map.of("commitOffset", offset))
                .getExtFields()
                .getOrDefault("commitOffset", ""));
    }

    /** Returns the redirection, or else the request as RocketMQ would get it. */
    private RemotingCommand serve(int code, Map<String, Number> fields) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        Map.of("topic", "t", "queueId", "0", "consumerGroup", "g").forEach(request::addExtField);
        fields.forEach((name, value) -> request.addExtField(name, value.toString()));
        if (code == RequestCode.UPDATE_CONSUMER_OFFSET) {
            request.markOnewayRPC();
        }
        return new RewindCheck(rewind, broker)
                .redirectOf(client.channel(), request)
                .orElse(request);
    }

    private static void assertServed(RemotingCommand result) {
        assertFalse(result.isResponseType(), result::toString);
    }

    private static void assertRedirected(int code, RemotingCommand response) {
        assertEquals(code, response.getCode());
        assertEquals(10, ((PullMessageResponseHeader) response.readCustomHeader()).getNextBeginOffset());
    }
}
