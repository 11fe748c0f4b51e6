package io.mqcontroller.agent.compat;

import static io.mqcontroller.agent.compat.Requirement.ROCKETMQ;
import static io.mqcontroller.agent.compat.Requirement.constant;
import static io.mqcontroller.agent.compat.Requirement.leavesAgentCodesFree;
import static io.mqcontroller.agent.compat.Requirement.mentions;

import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.agent.compat.linkage.Linkage.Overridden;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.KeyBuilder;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.constant.HAProxyConstants;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.logfile.DefaultMappedFile;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.apache.rocketmq.store.timer.Slot;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Lists what the agent needs from RocketMQ. Ordinary calls need no row: {@link CompatibilityCheck} finds them in the agent's own
 * class files. This class loads nothing of RocketMQ; the compiler copies the constants that it names.
 */
public final class CompatibilityTable {
    /** The oldest supported release has no constant for this request. */
    public static final int RECALL_MESSAGE = 370;

    /** Nor for this one, which deletes several topics. */
    public static final int DELETE_TOPIC_LIST = 5002;

    public static final int DELETE_GROUP_LIST = 5003;
    public static final int UPDATE_GROUP_LIST = 225;

    /** The names of the light message queues of Lite topics begin with this. */
    static final String LITE_QUEUE_PREFIX = "%LMQ%$";

    static final String LOCK_LIFETIME_PROPERTY = "rocketmq.broker.rebalance.lockMaxLiveTime";

    private static final String STORE = "store/DefaultMessageStore";
    private static final String HA_SERVICE = "store/ha/autoswitch/AutoSwitchHAService";
    private static final String HA_CLIENT = "store/ha/autoswitch/AutoSwitchHAClient";
    private static final String HA_CONNECTION = "store/ha/autoswitch/AutoSwitchHAConnection";
    private static final String HA_RECEIVER = HA_CONNECTION + "$ReadSocketService";
    private static final String HA_SENDER = HA_CONNECTION + "$AbstractWriteSocketService";
    private static final String STORE_CONFIG = "store/config/MessageStoreConfig";
    private static final String COMPACTION_LOGS = "store/kv/CompactionStore";
    private static final String COMPACTION_LOG = "store/kv/CompactionLog";
    private static final String TIMER = "store/timer/TimerMessageStore";
    private static final String WHEEL = "store/timer/TimerWheel";
    private static final String QUEUE_OFFSET_TABLE = "store/queue/RocksDBConsumeQueueOffsetTable";
    private static final String BROKER = "broker/BrokerController";
    private static final String POP_BUFFER = "broker/processor/PopBufferMergeService";
    private static final String OFFSETS = "broker/offset/ConsumerOffsetManager";
    private static final String METRICS_THREAD = "broker/transaction/TransactionMetricsFlushService";
    private static final String POP_POLLING = "broker/longpolling/PopLongPollingService";
    private static final String LITE_POP_POLLING = "broker/longpolling/PopLiteLongPollingService";
    private static final String LITE_POP_PROCESSOR = "broker/processor/PopLiteMessageProcessor";
    private static final String FAST_FAILURE = "broker/latency/BrokerFastFailure";
    private static final String LEVELS = "broker/schedule/ScheduleMessageService";
    private static final String LEVEL_READ = LEVELS + "$DeliverDelayedMessageTimerTask";
    private static final String PROCESSOR = "remoting/netty/NettyRequestProcessor";
    private static final String LOCKS = "broker/client/rebalance/RebalanceLockManager";
    private static final String LITE_SUBSCRIPTIONS = "broker/lite/LiteSubscriptionRegistryImpl";
    private static final String LITE_SUBSCRIPTION = "common/lite/LiteSubscription";
    private static final String STRING = "Ljava/lang/String;";
    private static final String SERVER = "remoting/netty/NettyRemotingServer";
    private static final String COMMAND = "remoting/protocol/RemotingCommand";
    private static final String REQUESTS = "remoting/protocol/RequestCode";
    private static final String RESPONSES = "remoting/protocol/ResponseCode";
    private static final String SYSTEM_RESPONSES = "remoting/protocol/RemotingSysResponseCode";
    private static final String MESSAGE = "common/message/MessageDecoder";
    private static final String FLAGS = "common/sysflag/MessageSysFlag";
    private static final String PROPERTIES = "common/message/MessageConst";
    private static final String NAMES = "common/MixAll";
    private static final String CONCURRENT_MAP = "Ljava/util/concurrent/ConcurrentHashMap;";

    /** Lists the private and protected members that {@link StoreInternals} reaches by reflection. */
    enum Hidden {
        HA_SERVICE_OF_STORE(STORE, "haService", type("store/ha/HAService")),
        LOCK_FILE(STORE, "lockFile", "Ljava/io/RandomAccessFile;"),
        CLEANER_THREAD(STORE, "scheduledExecutorService", "Ljava/util/concurrent/ScheduledExecutorService;"),
        INDEX(STORE, "indexService", type("store/index/IndexService")),
        DISPATCHER(STORE, "reputMessageService", type(STORE + "$ReputMessageService")),
        DISPATCH_OFFSET(STORE + "$ReputMessageService", "reputFromOffset", "J"),
        DISPATCH(STORE + "$ReputMessageService", "doReput", "()V"),
        HAS_UNDISPATCHED(STORE + "$ReputMessageService", "isCommitLogAvailable", "()Z"),
        APPEND_LOCK("store/CommitLog", "putMessageLock", type("store/PutMessageLock")),
        TASK_CHANNEL("remoting/netty/RequestTask", "channel", "Lio/netty/channel/Channel;"),
        TASK_REQUEST("remoting/netty/RequestTask", "request", type("remoting/protocol/RemotingCommand")),
        THREAD_STOPPED("common/ServiceThread", "stopped", "Z"),
        THREAD("common/ServiceThread", "thread", "Ljava/lang/Thread;"),
        THREAD_STARTED("common/ServiceThread", "started", "Ljava/util/concurrent/atomic/AtomicBoolean;"),
        QUEUE_DATABASE(
                "store/queue/RocksDBConsumeQueueStore",
                "rocksDBStorage",
                type("store/rocksdb/ConsumeQueueRocksDBStorage"),
                Feature.QUEUES_IN_ROCKSDB),
        NATIVE_DATABASE(
                "common/config/AbstractRocksDBStorage", "db", "Lorg/rocksdb/RocksDB;", Feature.QUEUES_IN_ROCKSDB),
        QUEUE_ENDS_IN_WRITING(
                "store/queue/RocksDBConsumeQueueStore",
                "tempTopicQueueMaxOffsetMap",
                "Ljava/util/Map;",
                Feature.QUEUES_IN_ROCKSDB),
        QUEUE_OFFSETS(
                "store/queue/RocksDBConsumeQueueStore",
                "rocksDBConsumeQueueOffsetTable",
                type(QUEUE_OFFSET_TABLE),
                Feature.QUEUES_IN_ROCKSDB,
                Trait.QUEUE_ENDS_IN_CONCURRENT_MAP),
        QUEUE_ENDS(
                QUEUE_OFFSET_TABLE,
                "topicQueueMaxCqOffset",
                "Ljava/util/concurrent/ConcurrentMap;",
                Feature.QUEUES_IN_ROCKSDB,
                Trait.QUEUE_ENDS_IN_CONCURRENT_MAP),
        QUEUE_STORE(STORE, "consumeQueueStore", type("store/queue/ConsumeQueueStoreInterface")),
        QUEUE_COUNTERS(
                "store/queue/AbstractConsumeQueueStore",
                "queueOffsetOperator",
                type("store/queue/QueueOffsetOperator")),
        PREALLOCATED_FILES("store/AllocateMappedFileService", "requestTable", "Ljava/util/concurrent/ConcurrentMap;"),
        ALLOCATION_FAILS("store/AllocateMappedFileService", "hasException", "Z"),
        QUEUE_FILES("store/ConsumeQueue", "mappedFileQueue", type("store/MappedFileQueue")),

        CONNECTIONS("store/ha/DefaultHAService", "connectionList", "Ljava/util/List;"),
        EPOCH_FILE(HA_SERVICE, "epochCache", type("store/ha/autoswitch/EpochFileCache")),
        FLUSHER("store/CommitLog", "flushManager", type("store/FlushManager"), Feature.FLUSH_ON_DEMAND),

        CLIENT_BOOTSTRAP("remoting/netty/NettyRemotingClient", "bootstrap", "Lio/netty/bootstrap/Bootstrap;"),
        DELAY_LEVELS(BROKER, "scheduleMessageService", type("broker/schedule/ScheduleMessageService")),
        CONSUMER_OFFSETS(BROKER, "consumerOffsetManager", type(OFFSETS)),
        CHECKPOINT_OF_BROKER(BROKER, "timerCheckpoint", type("store/timer/TimerCheckpoint")),
        CHECKPOINT_OF_TIMER(TIMER, "timerCheckpoint", type("store/timer/TimerCheckpoint")),
        TIMER_WHEEL(TIMER, "timerWheel", "L" + ROCKETMQ + WHEEL + ";", Feature.BULK_WHEEL_FLUSH),
        WHEEL_SLOTS(WHEEL, "byteBuffer", "Ljava/nio/ByteBuffer;", Feature.BULK_WHEEL_FLUSH),
        WHEEL_FILE(WHEEL, "mappedByteBuffer", "Ljava/nio/MappedByteBuffer;", Feature.BULK_WHEEL_FLUSH),
        TIMER_WRITE_TIME(TIMER, "currWriteTimeMs", "J"),
        TIMER_WINDOW(TIMER, "timerRollWindowSlots", "I"),
        TIMER_READ_POSITION(TIMER, "currQueueOffset", "J"),
        TIMER_SCHEDULED_POSITION(TIMER, "commitQueueOffset", "J"),
        TIMER_DUE(TIMER, "dequeueGetQueue", "Ljava/util/concurrent/BlockingQueue;"),
        TIMER_BUFFERS(TIMER, "bufferLocal", "Ljava/lang/ThreadLocal;"),
        LEVEL_DELAYS(
                "broker/schedule/ScheduleMessageService",
                "delayLevelTable",
                "Ljava/util/concurrent/ConcurrentSkipListMap;"),
        TIMER_UNSCHEDULED(TIMER, "enqueuePutQueue", "Ljava/util/concurrent/BlockingQueue;"),
        REVIVAL_POSITION("broker/processor/PopReviveService", "reviveOffset", "J"),
        REVIVALS_IN_PROGRESS(
                "broker/processor/PopReviveService", "inflightReviveRequestMap", "Ljava/util/NavigableMap;"),
        BUFFERS_POPS(POP_BUFFER, "serving", "Z"),
        POPPED(POP_BUFFER, "buffer", CONCURRENT_MAP),
        POPPED_OFFSETS(POP_BUFFER, "commitOffsets", CONCURRENT_MAP),
        TRANSACTION_METRICS(
                BROKER,
                "transactionMetricsFlushService",
                type(METRICS_THREAD),
                Feature.IDLE_METRICS_THREAD,
                Trait.BUSY_TRANSACTION_METRICS),
        TRANSACTION_OUTCOMES(
                "broker/transaction/queue/TransactionalMessageServiceImpl",
                "transactionalOpBatchService",
                type("common/ServiceThread")),

        TIMER_READ(TIMER, "dequeuePutQueue", "Ljava/util/concurrent/BlockingQueue;", Feature.RESTING_SERVICES),
        LEVEL_THREADS(
                LEVELS,
                "deliverExecutorService",
                "Ljava/util/concurrent/ScheduledExecutorService;",
                Feature.RESTING_SERVICES),
        LEVEL_OF_READ(LEVEL_READ, "delayLevel", "I", Feature.RESTING_SERVICES),
        OFFSET_OF_READ(LEVEL_READ, "offset", "J", Feature.RESTING_SERVICES),
        POP_BUFFER_OF_PROCESSOR(
                "broker/processor/PopMessageProcessor",
                "popBufferMergeService",
                type(POP_BUFFER),
                Feature.RESTING_SERVICES),
        LITE_NOTICE_POLLING(
                "broker/processor/NotificationProcessor",
                "popLiteLongPollingService",
                type(LITE_POP_POLLING),
                Feature.RESTING_SERVICES,
                Trait.LITE_NOTIFICATIONS),
        WATCHED_QUEUES(FAST_FAILURE, "cleanExpiredRequestQueueList", "Ljava/util/List;", Feature.RESTING_SERVICES),
        REJECT_EXPIRED(FAST_FAILURE, "cleanExpiredRequest", "()V", Feature.RESTING_SERVICES),

        COMPACTION_STORE(STORE, "compactionStore", type(COMPACTION_LOGS), Feature.COMPACTION),
        COMPACTION_SERVICE(STORE, "compactionService", type("store/kv/CompactionService"), Feature.COMPACTION),
        COMPACTION_STORE_OF_SERVICE(
                "store/kv/CompactionService", "compactionStore", type(COMPACTION_LOGS), Feature.COMPACTION),
        COMPACTION_STATE(COMPACTION_LOG, "state", "Ljava/util/concurrent/atomic/AtomicReference;", Feature.COMPACTION),
        COMPACTION_WRITE_LOCK(COMPACTION_LOG, "putMessageLock", type("store/PutMessageLock"), Feature.COMPACTION),
        LOAD_COMPACTION_LOG(COMPACTION_LOG, "initLogAndCq", "(Z)V", Feature.COMPACTION),
        COMPACT(COMPACTION_LOG, "doCompaction", "()V", Feature.COMPACTION),

        REMOVE_OFFSETS(OFFSETS, "removeConsumerOffset", "(Ljava/lang/String;)V"),
        PENDING_RESETS(OFFSETS, "resetOffsetTable", "Ljava/util/concurrent/ConcurrentMap;"),
        PUT_TOPIC("broker/topic/TopicConfigManager", "putTopicConfig", operator("common/TopicConfig")),
        REMOVE_TOPIC(
                "broker/topic/TopicConfigManager",
                "removeTopicConfig",
                "(Ljava/lang/String;)Lorg/apache/rocketmq/common/TopicConfig;"),
        REMOVE_GROUP(
                "broker/subscription/SubscriptionGroupManager",
                "removeSubscriptionGroupConfig",
                "(Ljava/lang/String;)Lorg/apache/rocketmq/remoting/protocol/subscription/SubscriptionGroupConfig;"),
        PUT_GROUP(
                "broker/subscription/SubscriptionGroupManager",
                "putSubscriptionGroupConfig",
                operator("remoting/protocol/subscription/SubscriptionGroupConfig")),

        PRODUCERS("broker/client/ProducerManager", "groupChannelTable", Requirement.ANY_TYPE),
        REPLY_CHANNELS("broker/client/ProducerManager", "clientChannelTable", Requirement.ANY_TYPE),
        HELD_POPS(POP_POLLING, "pollingMap", Requirement.ANY_TYPE),
        WOKEN_POPS(POP_POLLING, "processor", type(PROCESSOR)),
        LITE_POPS(BROKER, "popLiteMessageProcessor", type(LITE_POP_PROCESSOR), Feature.LITE_TOPICS, Trait.LITE_TOPICS),
        LITE_POLLING(
                LITE_POP_PROCESSOR,
                "popLiteLongPollingService",
                type(LITE_POP_POLLING),
                Feature.LITE_TOPICS,
                Trait.LITE_TOPICS),
        HELD_LITE_POPS(LITE_POP_POLLING, "pollingMap", Requirement.ANY_TYPE, Feature.LITE_TOPICS, Trait.LITE_TOPICS),
        WOKEN_LITE_POPS(LITE_POP_POLLING, "processor", type(PROCESSOR), Feature.LITE_TOPICS, Trait.LITE_TOPICS),
        WAKE_LITE_POP(
                LITE_POP_POLLING,
                "wakeUp",
                "(" + type("broker/longpolling/PopRequest") + ")Z",
                Feature.LITE_TOPICS,
                Trait.LITE_TOPICS),
        QUEUE_LOCKS(LOCKS, "mqLockTable", "Ljava/util/concurrent/ConcurrentMap;"),
        LOCK_HOLDER(LOCKS + "$LockEntry", "clientId", STRING),
        LOCK_RENEWED(LOCKS + "$LockEntry", "lastUpdateTimestamp", "J"),
        LOCK_EXPIRED(LOCKS + "$LockEntry", "isExpired", "()Z"),
        FIFO_BATCHES(BROKER, "consumerOrderInfoManager", Requirement.ANY_TYPE),
        LITE_BATCHES(
                LITE_POP_PROCESSOR,
                "consumerOrderInfoManager",
                Requirement.ANY_TYPE,
                Feature.LITE_TOPICS,
                Trait.LITE_TOPICS),
        LITE_REGISTRY(
                BROKER,
                "liteSubscriptionRegistry",
                type("broker/lite/LiteSubscriptionRegistry"),
                Feature.LITE_TOPICS,
                Trait.LITE_TOPICS),
        LITE_CLIENTS(
                LITE_SUBSCRIPTIONS,
                "client2Subscription",
                "Ljava/util/concurrent/ConcurrentMap;",
                Feature.LITE_TOPICS,
                Trait.LITE_TOPICS),
        SUBSCRIBE_LITE(
                LITE_SUBSCRIPTIONS,
                "addCompleteSubscription",
                "(" + STRING.repeat(3) + "Ljava/util/Set;J)V",
                Feature.LITE_TOPICS,
                Trait.LITE_TOPICS),
        UNSUBSCRIBE_LITE(
                LITE_SUBSCRIPTIONS,
                "removeCompleteSubscription",
                "(" + STRING + ")V",
                Feature.LITE_TOPICS,
                Trait.LITE_TOPICS),
        LITE_GROUP(LITE_SUBSCRIPTION, "group", STRING, Feature.LITE_TOPICS, Trait.LITE_TOPICS),
        LITE_PARENT(LITE_SUBSCRIPTION, "topic", STRING, Feature.LITE_TOPICS, Trait.LITE_TOPICS),
        LITE_QUEUES(
                LITE_SUBSCRIPTION, "liteTopicSet lmqSet", "Ljava/util/Set;", Feature.LITE_TOPICS, Trait.LITE_TOPICS),
        CONFIGURATION("broker/BrokerController", "configuration", type("remoting/Configuration")),
        TLS_CONTEXT("remoting/netty/NettyRemotingAbstract", "sslContext", "Lio/netty/handler/ssl/SslContext;"),
        CODEC_THREADS(
                SERVER,
                "defaultEventExecutorGroup",
                "Lio/netty/util/concurrent/DefaultEventExecutorGroup;",
                Feature.HANDSHAKE_THREADS),
        SEND_RESULT(
                "broker/processor/SendMessageProcessor",
                "handlePutMessageResult",
                "(" + type("store/PutMessageResult") + type(COMMAND) + type(COMMAND) + type("common/message/MessageExt")
                        + type("remoting/protocol/header/SendMessageResponseHeader")
                        + type("broker/mqtrace/SendMessageContext") + "Lio/netty/channel/ChannelHandlerContext;IJ"
                        + type("remoting/protocol/statictopic/TopicQueueMappingContext")
                        + type("common/attribute/TopicMessageType") + ")" + type(COMMAND),
                Feature.SHORTCUTS),
        TLS_WATCHER(BROKER, "fileWatchService", type("srvutil/FileWatchService")),
        TLS_DETECTOR(SERVER, "tlsModeHandler", type(SERVER + "$TlsModeHandler"), Feature.TLS_ON_DEMAND),
        TLS_MODE(SERVER + "$TlsModeHandler", "tlsMode", type("remoting/common/TlsMode"), Feature.TLS_ON_DEMAND);

        final String owner;

        /** The names that releases give it, the earliest first. */
        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        final List<String> names;

        final String descriptor;
        final Feature feature;
        private final Optional<Trait> onlyWith;

        Hidden(String owner, String names, String descriptor) {
            this(owner, names, descriptor, Feature.GUARANTEES);
        }

        Hidden(String owner, String names, String descriptor, Feature feature) {
            this(owner, names, descriptor, feature, null);
        }

        Hidden(String owner, String names, String descriptor, Feature feature, Trait onlyWith) {
            this.owner = owner;
            this.names = List.of(names.split(" "));
            this.feature = feature;
            this.descriptor = descriptor;
            this.onlyWith = Optional.ofNullable(onlyWith);
        }

        static List<Hidden> neededIn(RocketMqRelease release) {
            return Arrays.stream(values())
                    .filter(hidden -> hidden.onlyWith.map(release::has).orElse(true))
                    .toList();
        }

        private static String type(String name) {
            return "L" + ROCKETMQ + name + ";";
        }

        private static String operator(String name) {
            return "(" + type(name) + ")" + type(name);
        }
    }

    /** The methods that the agent overrides or implements, in RocketMQ and in the Netty that it ships. */
    static final Set<Overridden> OVERRIDES = Stream.of(
                    overrides(
                            ROCKETMQ + BROKER,
                            "initializeMessageStore recoverAndInitService initializeRemotingServer registerMessageStoreHook",
                            "setRequestPipeline getPutMessageFutureExecutor changeSpecialServiceStatus",
                            "changeScheduleServiceStatus isScheduleServiceStart",
                            "getShouldStartTime peekMasterBroker getBroker2Client registerBrokerAll registerSingleTopicAll",
                            "registerProcessor getBrokerAddr doRegisterBrokerAll start startServiceWithoutCondition",
                            "shutdown shutdownBasicService"),
                    overrides(
                            ROCKETMQ + "broker/controller/ReplicasManager",
                            "start shutdown sendHeartbeatToController changeBrokerRole changeToMaster changeToSlave",
                            "isMasterState getMasterEpoch getMasterAddress getBrokerControllerId getSyncStateSet",
                            "getAvailableControllerAddresses"),
                    overrides(
                            ROCKETMQ + HA_SERVICE,
                            "init start shutdown changeToMaster changeToMasterWhenLastRoleIsMaster changeToSlave truncateInvalidMsg",
                            "setSyncStateSet getSyncStateSet getLocalSyncStateSet inSyncReplicasNums",
                            "getHAClient updateHaMasterAddress getRuntimeInfo setLocalBrokerId truncateEpochFilePrefix",
                            "removeConnection getConnectionList computeConfirmOffset"),
                    overrides(ROCKETMQ + "store/ha/GroupTransferService", "putRequest wakeup run getServiceName"),
                    overrides(ROCKETMQ + "store/ha/WaitNotifyObject", "wakeup wakeupAll"),
                    overrides(
                            ROCKETMQ + "store/ha/DefaultHAService$AcceptSocketService",
                            "beginAccept run createConnection getServiceName"),
                    overrides(
                            ROCKETMQ + "store/ha/HAConnection",
                            "start shutdown close getSocketChannel getCurrentState getClientAddress",
                            "getTransferredByteInSecond getTransferFromWhere getSlaveAckOffset"),
                    overrides(
                            ROCKETMQ + "store/ha/HAClient",
                            "start shutdown wakeup updateMasterAddress updateHaMasterAddress getMasterAddress",
                            "getHaMasterAddress getLastReadTimestamp getLastWriteTimestamp getCurrentState",
                            "changeCurrentState closeMaster getTransferredByteInSecond"),
                    overrides(ROCKETMQ + "common/ServiceThread", "wakeup getServiceName"),
                    overrides(ROCKETMQ + "store/FlushManager", "handleDiskFlush wakeUpFlush wakeUpCommit"),
                    overrides(
                            ROCKETMQ + "store/ha/autoswitch/EpochFileCache",
                            "appendEntry initCacheFromFile initCacheFromEntries truncateSuffixByEpoch truncateSuffixByOffset",
                            "truncatePrefixByOffset"),
                    overrides(
                            ROCKETMQ + STORE_CONFIG,
                            "getMaxMessageSize getTimerMaxDelaySec getTimerCongestNumEachSlot getMaxLmqConsumeQueueNum",
                            "getMinInSyncReplicas setMinInSyncReplicas setInSyncReplicas setAllAckInSyncStateSet",
                            "isAllAckInSyncStateSet isEnableBuildConsumeQueueConcurrently getFileReservedTime"
                                    + " setFileReservedTime getDeleteFileBatchMax getFlushConsumeQueueThoroughInterval"),
                    overrides(
                            ROCKETMQ + COMPACTION_LOGS,
                            "load doDispatch getMessage flush getCompactionLogPath getCompactionCqPath"),
                    overrides(ROCKETMQ + COMPACTION_LOG, "putEndMessage"),
                    overrides(ROCKETMQ + "store/PutMessageLock", "lock unlock"),
                    overrides(
                            ROCKETMQ + "store/queue/ConsumeQueueStore",
                            "destroy load recoverOffsetTable truncateDirty correctMinOffset putMessagePositionInfoWrapper"),
                    overrides(
                            ROCKETMQ + "store/ConsumeQueue",
                            "destroy getMaxOffsetInQueue getMinOffsetInQueue truncateDirtyLogicFiles"),
                    overrides(ROCKETMQ + "store/queue/QueueOffsetOperator", "remove"),
                    overrides(
                            ROCKETMQ + "broker/client/net/Broker2Client",
                            "checkProducerTransactionState notifyConsumerIdsChanged"),
                    overrides(ROCKETMQ + "broker/failover/EscapeBridge", "getMessageAsync"),
                    overrides(ROCKETMQ + "store/CommitLogDispatcher", "dispatch"),
                    overrides(ROCKETMQ + "store/hook/PutMessageHook", "hookName executeBeforePutMessage"),
                    overrides(ROCKETMQ + "broker/processor/SendMessageProcessor", "processRequest doResponse"),
                    overrides(ROCKETMQ + METRICS_THREAD, "run onWaitEnd"),
                    overrides(
                            ROCKETMQ + "broker/transaction/TransactionalMessageCheckService",
                            "start waitForRunning onWaitEnd"),
                    overrides(
                            ROCKETMQ + "broker/processor/PopReviveService",
                            "getReviveMessage setShouldRunPopRevive wakeup waitForRunning"),
                    overrides(ROCKETMQ + POP_BUFFER, "addCk addCkJustOffset addCkMock wakeup waitForRunning"),
                    overrides(ROCKETMQ + FAST_FAILURE, "start shutdown"),
                    overrides(ROCKETMQ + "broker/transaction/queue/TransactionalOpBatchService", "run onWaitEnd"),
                    overrides(ROCKETMQ + WHEEL, "flush getAllNum putSlot reviseSlot"),
                    overrides(ROCKETMQ + "store/timer/TimerMetrics", "persist"),
                    overrides(ROCKETMQ + "store/timer/TimerCheckpoint", "flush shutdown"),
                    overrides(
                            ROCKETMQ + "broker/schedule/ScheduleMessageService",
                            "encode start computeDeliverTimestamp"),
                    overrides(ROCKETMQ + OFFSETS, "encode"),
                    overrides(ROCKETMQ + "broker/offset/LmqConsumerOffsetManager", "encode"),
                    overrides(ROCKETMQ + "remoting/Configuration", "update persist getAllConfigsFormatString"),
                    overrides(ROCKETMQ + "logging/ch/qos/logback/classic/turbo/TurboFilter", "decide"),
                    overrides(
                            ROCKETMQ + "logging/ch/qos/logback/classic/spi/LoggerContextListener",
                            "isResetResistant onReset onStart onStop onLevelChange"),
                    overrides(ROCKETMQ + TIMER + "$TimerEnqueueGetService", "run wakeup"),
                    overrides(ROCKETMQ + TIMER + "$TimerDequeueWarmService", "run"),
                    overrides(ROCKETMQ + TIMER + "$TimerDequeueGetService", "run wakeup"),
                    overrides(
                            ROCKETMQ + TIMER + "$TimerEnqueuePutService",
                            "fetchAndPutTimerRequest putMessageToTimerWheel wakeup"),
                    overrides(ROCKETMQ + "remoting/netty/NettyRequestProcessor", "processRequest rejectRequest"),
                    overrides(ROCKETMQ + "broker/client/ProducerChangeListener", "handle"),
                    overrides(ROCKETMQ + "remoting/pipeline/RequestPipeline", "execute"),
                    overrides(
                            "io/netty/channel/ChannelInboundHandlerAdapter",
                            "channelRead channelWritabilityChanged exceptionCaught"),
                    overrides("io/netty/channel/ChannelOutboundHandlerAdapter", "write flush close"),
                    overrides("io/netty/resolver/AddressResolverGroup", "newResolver"),
                    overrides("io/netty/resolver/SimpleNameResolver", "doResolve doResolveAll"),
                    overrides(
                            "io/netty/handler/ssl/SslContext",
                            "isClient cipherSuites applicationProtocolNegotiator newEngine newHandler sessionContext"))
            .flatMap(overrides -> overrides)
            .collect(Collectors.toUnmodifiableSet());

    /** The services that {@code OwnWrites} recognises by their stack frames must still make these calls themselves. */
    private static final List<Requirement> STACK_FRAMES = List.of(
            mentions(TIMER, "the call of", "putMessage"),
            mentions(
                    "broker/schedule/ScheduleMessageService$DeliverDelayedMessageTimerTask",
                    "the call of",
                    "asyncPutMessage"),
            mentions(POP_BUFFER, "the call of", "putMessageToSpecificQueue"),
            mentions("broker/transaction/queue/TransactionalOpBatchService", "the call of", "batchSendOpMessage"),
            mentions("broker/processor/PopReviveService", "the call of", "putMessageToSpecificQueue"),
            mentions(
                    "broker/transaction/TransactionalMessageCheckService",
                    "the call of",
                    "getTransactionalMessageService"));

    private static final List<Requirement> CODES = List.of(
            leavesAgentCodesFree(REQUESTS),
            constant(REQUESTS, "RECALL_MESSAGE", RECALL_MESSAGE).onlyWith(Trait.RECALLS_MESSAGES),
            constant(REQUESTS, "SEND_MESSAGE", RequestCode.SEND_MESSAGE),
            constant(REQUESTS, "SEND_MESSAGE_V2", RequestCode.SEND_MESSAGE_V2),
            constant(REQUESTS, "SEND_BATCH_MESSAGE", RequestCode.SEND_BATCH_MESSAGE),
            constant(REQUESTS, "CONSUMER_SEND_MSG_BACK", RequestCode.CONSUMER_SEND_MSG_BACK),
            constant(REQUESTS, "END_TRANSACTION", RequestCode.END_TRANSACTION),
            constant(REQUESTS, "SEND_REPLY_MESSAGE", RequestCode.SEND_REPLY_MESSAGE),
            constant(REQUESTS, "SEND_REPLY_MESSAGE_V2", RequestCode.SEND_REPLY_MESSAGE_V2),
            constant(REQUESTS, "GET_CONSUMER_LIST_BY_GROUP", RequestCode.GET_CONSUMER_LIST_BY_GROUP),
            constant(REQUESTS, "HEART_BEAT", RequestCode.HEART_BEAT),
            constant(REQUESTS, "QUERY_ASSIGNMENT", RequestCode.QUERY_ASSIGNMENT),
            constant(REQUESTS, "PULL_MESSAGE", RequestCode.PULL_MESSAGE),
            constant(REQUESTS, "LITE_PULL_MESSAGE", RequestCode.LITE_PULL_MESSAGE),
            constant(REQUESTS, "POP_MESSAGE", RequestCode.POP_MESSAGE),
            constant(REQUESTS, "ACK_MESSAGE", RequestCode.ACK_MESSAGE),
            constant(REQUESTS, "BATCH_ACK_MESSAGE", RequestCode.BATCH_ACK_MESSAGE),
            constant(REQUESTS, "CHANGE_MESSAGE_INVISIBLETIME", RequestCode.CHANGE_MESSAGE_INVISIBLETIME),
            constant(REQUESTS, "NOTIFICATION", RequestCode.NOTIFICATION),
            constant(REQUESTS, "QUERY_CONSUMER_OFFSET", RequestCode.QUERY_CONSUMER_OFFSET),
            constant(REQUESTS, "UPDATE_CONSUMER_OFFSET", RequestCode.UPDATE_CONSUMER_OFFSET),
            constant(REQUESTS, "INVOKE_BROKER_TO_RESET_OFFSET", RequestCode.INVOKE_BROKER_TO_RESET_OFFSET),
            constant(REQUESTS, "CLONE_GROUP_OFFSET", RequestCode.CLONE_GROUP_OFFSET),
            constant(REQUESTS, "SEARCH_OFFSET_BY_TIMESTAMP", RequestCode.SEARCH_OFFSET_BY_TIMESTAMP),
            constant(REQUESTS, "GET_MAX_OFFSET", RequestCode.GET_MAX_OFFSET),
            constant(REQUESTS, "GET_MIN_OFFSET", RequestCode.GET_MIN_OFFSET),
            constant(REQUESTS, "LOCK_BATCH_MQ", RequestCode.LOCK_BATCH_MQ),
            constant(REQUESTS, "UNLOCK_BATCH_MQ", RequestCode.UNLOCK_BATCH_MQ),
            constant(REQUESTS, "GET_ALL_TOPIC_CONFIG", RequestCode.GET_ALL_TOPIC_CONFIG),
            constant(REQUESTS, "GET_ALL_DELAY_OFFSET", RequestCode.GET_ALL_DELAY_OFFSET),
            constant(REQUESTS, "GET_ALL_MESSAGE_REQUEST_MODE", RequestCode.GET_ALL_MESSAGE_REQUEST_MODE),
            constant(REQUESTS, "GET_TIMER_CHECK_POINT", RequestCode.GET_TIMER_CHECK_POINT),
            constant(REQUESTS, "GET_TIMER_METRICS", RequestCode.GET_TIMER_METRICS),
            constant(REQUESTS, "GET_ALL_CONSUMER_OFFSET", RequestCode.GET_ALL_CONSUMER_OFFSET),
            constant(REQUESTS, "GET_BROKER_CONFIG", RequestCode.GET_BROKER_CONFIG),
            constant(REQUESTS, "QUERY_CONSUME_QUEUE", RequestCode.QUERY_CONSUME_QUEUE),
            constant(REQUESTS, "DELETE_TOPIC_IN_BROKER", RequestCode.DELETE_TOPIC_IN_BROKER),
            constant(REQUESTS, "CLEAN_EXPIRED_CONSUMEQUEUE", RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE),
            constant(REQUESTS, "CLEAN_UNUSED_TOPIC", RequestCode.CLEAN_UNUSED_TOPIC),
            constant(REQUESTS, "DELETE_TOPIC_IN_BROKER_LIST", DELETE_TOPIC_LIST).onlyWith(Trait.DELETES_TOPIC_LISTS),
            constant(REQUESTS, "DELETE_SUBSCRIPTION_GROUP_LIST", DELETE_GROUP_LIST)
                    .onlyWith(Trait.DELETES_TOPIC_LISTS),
            constant(REQUESTS, "UPDATE_AND_CREATE_TOPIC", RequestCode.UPDATE_AND_CREATE_TOPIC),
            constant(REQUESTS, "UPDATE_AND_CREATE_TOPIC_LIST", RequestCode.UPDATE_AND_CREATE_TOPIC_LIST),
            constant(REQUESTS, "UPDATE_AND_CREATE_STATIC_TOPIC", RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC),
            constant(REQUESTS, "UPDATE_AND_CREATE_SUBSCRIPTIONGROUP", RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP),
            constant(REQUESTS, "DELETE_SUBSCRIPTIONGROUP", RequestCode.DELETE_SUBSCRIPTIONGROUP),
            constant(REQUESTS, "UPDATE_AND_GET_GROUP_FORBIDDEN", RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN),
            constant(REQUESTS, "AUTH_CREATE_USER", RequestCode.AUTH_CREATE_USER),
            constant(REQUESTS, "AUTH_UPDATE_USER", RequestCode.AUTH_UPDATE_USER),
            constant(REQUESTS, "AUTH_DELETE_USER", RequestCode.AUTH_DELETE_USER),
            constant(REQUESTS, "AUTH_CREATE_ACL", RequestCode.AUTH_CREATE_ACL),
            constant(REQUESTS, "AUTH_UPDATE_ACL", RequestCode.AUTH_UPDATE_ACL),
            constant(REQUESTS, "AUTH_DELETE_ACL", RequestCode.AUTH_DELETE_ACL),
            constant(REQUESTS, "SET_MESSAGE_REQUEST_MODE", RequestCode.SET_MESSAGE_REQUEST_MODE),
            constant(REQUESTS, "GET_ALL_SUBSCRIPTIONGROUP_CONFIG", RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG),
            constant(REQUESTS, "GET_ROUTEINFO_BY_TOPIC", RequestCode.GET_ROUTEINFO_BY_TOPIC),
            constant(REQUESTS, "REGISTER_BROKER", RequestCode.REGISTER_BROKER),
            constant(REQUESTS, "UNREGISTER_BROKER", RequestCode.UNREGISTER_BROKER),
            constant(REQUESTS, "REGISTER_TOPIC_IN_NAMESRV", RequestCode.REGISTER_TOPIC_IN_NAMESRV),
            constant(REQUESTS, "GET_BROKER_MEMBER_GROUP", RequestCode.GET_BROKER_MEMBER_GROUP),
            constant(REQUESTS, "GET_BROKER_CLUSTER_INFO", RequestCode.GET_BROKER_CLUSTER_INFO),
            constant(
                    "common/topic/TopicValidator",
                    "SYNC_BROKER_MEMBER_GROUP_PREFIX",
                    TopicValidator.SYNC_BROKER_MEMBER_GROUP_PREFIX),
            constant(REQUESTS, "GET_TOPIC_CONFIG", RequestCode.GET_TOPIC_CONFIG),
            constant(REQUESTS, "GET_BROKER_EPOCH_CACHE", RequestCode.GET_BROKER_EPOCH_CACHE),
            constant(REQUESTS, "EXCHANGE_BROKER_HA_INFO", RequestCode.EXCHANGE_BROKER_HA_INFO),
            constant(REQUESTS, "GET_BROKER_RUNTIME_INFO", RequestCode.GET_BROKER_RUNTIME_INFO),
            constant(REQUESTS, "VIEW_MESSAGE_BY_ID", RequestCode.VIEW_MESSAGE_BY_ID),
            constant(REQUESTS, "AUTH_LIST_USER", RequestCode.AUTH_LIST_USER),
            constant(REQUESTS, "AUTH_LIST_ACL", RequestCode.AUTH_LIST_ACL),
            constant(SYSTEM_RESPONSES, "SUCCESS", ResponseCode.SUCCESS),
            constant(SYSTEM_RESPONSES, "SYSTEM_ERROR", ResponseCode.SYSTEM_ERROR),
            constant(SYSTEM_RESPONSES, "SYSTEM_BUSY", ResponseCode.SYSTEM_BUSY),
            constant(SYSTEM_RESPONSES, "REQUEST_CODE_NOT_SUPPORTED", ResponseCode.REQUEST_CODE_NOT_SUPPORTED),
            constant(RESPONSES, "MESSAGE_ILLEGAL", ResponseCode.MESSAGE_ILLEGAL),
            constant(RESPONSES, "SUBSCRIPTION_GROUP_NOT_EXIST", ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST),
            constant(RESPONSES, "NO_PERMISSION", ResponseCode.NO_PERMISSION),
            constant(RESPONSES, "PULL_OFFSET_MOVED", ResponseCode.PULL_OFFSET_MOVED),
            constant(RESPONSES, "PULL_RETRY_IMMEDIATELY", ResponseCode.PULL_RETRY_IMMEDIATELY),
            constant(RESPONSES, "QUERY_NOT_FOUND", ResponseCode.QUERY_NOT_FOUND),
            constant(RESPONSES, "TOPIC_NOT_EXIST", ResponseCode.TOPIC_NOT_EXIST),
            constant(RESPONSES, "SERVICE_NOT_AVAILABLE", ResponseCode.SERVICE_NOT_AVAILABLE),
            constant(RESPONSES, "PULL_RETRY_IMMEDIATELY", ResponseCode.PULL_RETRY_IMMEDIATELY),
            constant(RESPONSES, "PULL_NOT_FOUND", ResponseCode.PULL_NOT_FOUND),
            constant(RESPONSES, "NO_MESSAGE", ResponseCode.NO_MESSAGE),
            constant(RESPONSES, "NOT_LEADER_FOR_QUEUE", ResponseCode.NOT_LEADER_FOR_QUEUE),
            constant(RESPONSES, "FILTER_DATA_NOT_EXIST", ResponseCode.FILTER_DATA_NOT_EXIST),
            constant(RESPONSES, "FILTER_DATA_NOT_LATEST", ResponseCode.FILTER_DATA_NOT_LATEST),
            constant(RESPONSES, "SUBSCRIPTION_PARSE_FAILED", ResponseCode.SUBSCRIPTION_PARSE_FAILED),
            constant(RESPONSES, "POLLING_FULL", ResponseCode.POLLING_FULL),
            constant(RESPONSES, "POLLING_TIMEOUT", ResponseCode.POLLING_TIMEOUT),
            constant(RESPONSES, "SUBSCRIPTION_NOT_EXIST", ResponseCode.SUBSCRIPTION_NOT_EXIST),
            constant(RESPONSES, "SUBSCRIPTION_NOT_LATEST", ResponseCode.SUBSCRIPTION_NOT_LATEST),
            constant(RESPONSES, "SLAVE_NOT_AVAILABLE", ResponseCode.SLAVE_NOT_AVAILABLE),
            constant(RESPONSES, "FLUSH_DISK_TIMEOUT", ResponseCode.FLUSH_DISK_TIMEOUT),
            constant(RESPONSES, "FLUSH_SLAVE_TIMEOUT", ResponseCode.FLUSH_SLAVE_TIMEOUT));

    /** The layouts of a message, a queue entry and the replication frames, and the files of a store. */
    private static final List<Requirement> LAYOUTS = List.of(
            constant(MESSAGE, "MESSAGE_MAGIC_CODE_POSITION", MessageDecoder.MESSAGE_MAGIC_CODE_POSITION),
            constant(MESSAGE, "MESSAGE_PHYSIC_OFFSET_POSITION", MessageDecoder.MESSAGE_PHYSIC_OFFSET_POSITION),
            constant(MESSAGE, "MESSAGE_MAGIC_CODE", MessageDecoder.MESSAGE_MAGIC_CODE),
            constant(MESSAGE, "MESSAGE_MAGIC_CODE_V2", MessageDecoder.MESSAGE_MAGIC_CODE_V2),
            constant(MESSAGE, "BLANK_MAGIC_CODE", MessageDecoder.BLANK_MAGIC_CODE),
            constant(FLAGS, "BORNHOST_V6_FLAG", MessageSysFlag.BORNHOST_V6_FLAG),
            constant(FLAGS, "STOREHOSTADDRESS_V6_FLAG", MessageSysFlag.STOREHOSTADDRESS_V6_FLAG),
            constant(FLAGS, "TRANSACTION_NOT_TYPE", MessageSysFlag.TRANSACTION_NOT_TYPE),
            constant(FLAGS, "TRANSACTION_COMMIT_TYPE", MessageSysFlag.TRANSACTION_COMMIT_TYPE),
            constant("store/ConsumeQueue", "CQ_STORE_UNIT_SIZE", ConsumeQueue.CQ_STORE_UNIT_SIZE),
            constant("store/ConsumeQueue", "MSG_TAG_OFFSET_INDEX", ConsumeQueue.MSG_TAG_OFFSET_INDEX),
            constant("store/queue/BatchConsumeQueue", "CQ_STORE_UNIT_SIZE", BatchConsumeQueue.CQ_STORE_UNIT_SIZE),
            constant("store/queue/BatchConsumeQueue", "MSG_BASE_OFFSET_INDEX", BatchConsumeQueue.MSG_BASE_OFFSET_INDEX),
            constant("store/queue/BatchConsumeQueue", "MSG_BATCH_SIZE_INDEX", BatchConsumeQueue.MSG_BATCH_SIZE_INDEX),
            constant(HA_CONNECTION, "HANDSHAKE_HEADER_SIZE", AutoSwitchHAConnection.HANDSHAKE_HEADER_SIZE),
            constant(HA_CONNECTION, "TRANSFER_HEADER_SIZE", AutoSwitchHAConnection.TRANSFER_HEADER_SIZE),
            constant(HA_CLIENT, "TRANSFER_HEADER_SIZE", AutoSwitchHAClient.TRANSFER_HEADER_SIZE),
            constant(HA_CLIENT, "HANDSHAKE_HEADER_SIZE", AutoSwitchHAClient.HANDSHAKE_HEADER_SIZE),
            constant(HA_CONNECTION, "EPOCH_ENTRY_SIZE", AutoSwitchHAConnection.EPOCH_ENTRY_SIZE),
            constant("store/logfile/DefaultMappedFile", "OS_PAGE_SIZE", DefaultMappedFile.OS_PAGE_SIZE),
            constant("store/timer/TimerLog", "UNIT_SIZE", TimerLog.UNIT_SIZE),
            constant("store/timer/Slot", "SIZE", (int) Slot.SIZE),
            constant(TIMER, "MAGIC_DEFAULT", TimerMessageStore.MAGIC_DEFAULT),
            constant(TIMER, "PUT_NEED_RETRY", TimerMessageStore.PUT_NEED_RETRY),
            constant(TIMER, "MAGIC_ROLL", TimerMessageStore.MAGIC_ROLL),
            constant(TIMER, "MAGIC_DELETE", TimerMessageStore.MAGIC_DELETE),
            mentions(STORE_CONFIG, "the file", "commitlog", "epochFileCheckpoint", "brokerIdentity"),
            mentions(
                    "store/config/StorePathConfigHelper",
                    "the file",
                    "consumequeue",
                    "checkpoint",
                    "lock",
                    "delayOffset.json"),
            mentions(
                    "broker/BrokerPathConfigHelper",
                    "the file",
                    "topics.json topicQueueMapping.json subscriptionGroup.json consumerOffset.json lmqConsumerOffset.json timercheck"
                            .split(" ")));

    /** Configuration keys, and other names that the agent compares or sends. */
    private static final List<Requirement> KEYS_AND_NAMES = List.of(
            mentions("common/BrokerConfig", "the key", "popConsumerKVServiceEnable")
                    .onlyWith(Trait.POP_PROGRESS_IN_ROCKSDB),
            mentions(STORE_CONFIG, "the key", "timerRocksDBEnable", "transRocksDBEnable")
                    .onlyWith(Trait.TIMERS_AND_TRANSACTIONS_IN_ROCKSDB),
            mentions(STORE_CONFIG, "the key", "rocksdbCQDoubleWriteEnable").onlyWith(Trait.QUEUES_WRITTEN_TWICE),
            mentions(
                    "broker/processor/AdminBrokerProcessor",
                    "the runtime value",
                    "brokerActive",
                    "dispatchBehindBytes"),
            mentions(STORE_CONFIG, "the key", "mappedFileSizeCommitLog", "haTransferBatchSize"),
            mentions(
                            "remoting/netty/NettyServerConfig",
                            "the key",
                            "serverNettyWorkerGroupEnable",
                            "serverSelectorThreads")
                    .onlyWith(Trait.OPTIONAL_CODEC_THREADS),
            mentions("common/BrokerConfig", "the key", "appendCkAsync").onlyWith(Trait.ASYNCHRONOUS_POP_CHECKPOINTS),
            mentions(STORE, "the runtime value", "commitLogMinOffset", "commitLogMaxOffset"),
            mentions(LOCKS, "the lifetime of locks", LOCK_LIFETIME_PROPERTY, "60000"),
            mentions("remoting/protocol/header/PullMessageResponseHeader", "the field", "maxOffset"),
            constant(NAMES, "TOOLS_CONSUMER_GROUP", MixAll.TOOLS_CONSUMER_GROUP),
            constant(NAMES, "CLIENT_INNER_PRODUCER_GROUP", MixAll.CLIENT_INNER_PRODUCER_GROUP),
            constant("common/constant/PermName", "INDEX_PERM_READ", PermName.INDEX_PERM_READ),
            constant(PROPERTIES, "PROPERTY_REAL_TOPIC", MessageConst.PROPERTY_REAL_TOPIC),
            constant(
                    PROPERTIES,
                    "PROPERTY_CHECK_IMMUNITY_TIME_IN_SECONDS",
                    MessageConst.PROPERTY_CHECK_IMMUNITY_TIME_IN_SECONDS),
            constant(PROPERTIES, "PROPERTY_PRODUCER_GROUP", MessageConst.PROPERTY_PRODUCER_GROUP),
            constant(PROPERTIES, "PROPERTY_TIMER_DEQUEUE_MS", MessageConst.PROPERTY_TIMER_DEQUEUE_MS),
            constant(PROPERTIES, "PROPERTY_TRANSACTION_CHECK_TIMES", MessageConst.PROPERTY_TRANSACTION_CHECK_TIMES),
            constant(
                    PROPERTIES,
                    "PROPERTY_TRANSACTION_PREPARED_QUEUE_OFFSET",
                    MessageConst.PROPERTY_TRANSACTION_PREPARED_QUEUE_OFFSET),
            constant(
                    PROPERTIES,
                    "PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX",
                    MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX),
            constant("common/PopAckConstants", "ACK_TAG", PopAckConstants.ACK_TAG),
            constant("common/PopAckConstants", "CK_TAG", PopAckConstants.CK_TAG),
            constant("common/PopAckConstants", "SPLIT", PopAckConstants.SPLIT),
            constant(
                    "broker/transaction/queue/TransactionalMessageUtil",
                    "OFFSET_SEPARATOR",
                    TransactionalMessageUtil.OFFSET_SEPARATOR),
            constant(
                    "broker/transaction/queue/TransactionalMessageUtil",
                    "REMOVE_TAG",
                    TransactionalMessageUtil.REMOVE_TAG),
            constant(PROPERTIES, "PROPERTY_MESSAGE_REPLY_TO_CLIENT", MessageConst.PROPERTY_MESSAGE_REPLY_TO_CLIENT),
            constant("common/topic/TopicValidator", "RMQ_SYS_BENCHMARK_TOPIC", TopicValidator.RMQ_SYS_BENCHMARK_TOPIC),
            constant("common/topic/TopicValidator", "RMQ_SYS_SCHEDULE_TOPIC", TopicValidator.RMQ_SYS_SCHEDULE_TOPIC),
            constant("common/constant/PermName", "INDEX_PERM_READ", PermName.INDEX_PERM_READ),
            constant(PROPERTIES, "PROPERTY_PRODUCER_GROUP", MessageConst.PROPERTY_PRODUCER_GROUP),
            constant("common/PopAckConstants", "CK_TAG", PopAckConstants.CK_TAG),
            constant(
                    "broker/transaction/queue/TransactionalMessageUtil",
                    "OFFSET_SEPARATOR",
                    TransactionalMessageUtil.OFFSET_SEPARATOR),
            constant(
                    "common/topic/TopicValidator",
                    "RMQ_SYS_TRANS_CHECK_MAX_TIME_TOPIC",
                    TopicValidator.RMQ_SYS_TRANS_CHECK_MAX_TIME_TOPIC),
            constant("common/constant/PermName", "PERM_READ", PermName.PERM_READ),
            constant("common/constant/PermName", "PERM_WRITE", PermName.PERM_WRITE),
            mentions(
                    PROPERTIES,
                    "the property",
                    "UNIQ_KEY",
                    "REAL_QID",
                    "DELAY",
                    "TIMER_OUT_MS",
                    "TIMER_DELIVER_MS",
                    "TIMER_DEQUEUE_MS",
                    "TIMER_ROLL_TIMES",
                    "TIMER_DEL_UNIQKEY",
                    "TRANSACTION_CHECK_TIMES",
                    "TRAN_PREPARED_QUEUE_OFFSET"),
            mentions(
                    "common/topic/TopicValidator",
                    "the topic",
                    "RMQ_SYS_TRANS_HALF_TOPIC",
                    "RMQ_SYS_TRANS_OP_HALF_TOPIC"),
            mentions(TIMER, "the topic", "rmq_sys_wheel_timer"),
            constant(TIMER, "PUT_OK", TimerMessageStore.PUT_OK),
            constant(PROPERTIES, "PROPERTY_REAL_QUEUE_ID", MessageConst.PROPERTY_REAL_QUEUE_ID),
            constant(PROPERTIES, "PROPERTY_TIMER_DELAY_SEC", MessageConst.PROPERTY_TIMER_DELAY_SEC),
            constant(PROPERTIES, "PROPERTY_TIMER_DELAY_MS", MessageConst.PROPERTY_TIMER_DELAY_MS),
            constant("common/PopAckConstants", "REVIVE_TOPIC", PopAckConstants.REVIVE_TOPIC),
            constant(TIMER, "TIMER_TOPIC", TimerMessageStore.TIMER_TOPIC),
            constant(TIMER, "TIMER_OUT_MS", TimerMessageStore.TIMER_OUT_MS),
            constant(TIMER, "TIMER_ENQUEUE_MS", TimerMessageStore.TIMER_ENQUEUE_MS),
            constant(TIMER, "TIMER_ROLL_TIMES", TimerMessageStore.TIMER_ROLL_TIMES),
            constant(TIMER, "TIMER_DELETE_UNIQUE_KEY", TimerMessageStore.TIMER_DELETE_UNIQUE_KEY),
            constant("common/PopAckConstants", "REVIVE_GROUP", PopAckConstants.REVIVE_GROUP),
            constant(NAMES, "ALL_ACK_IN_SYNC_STATE_SET", MixAll.ALL_ACK_IN_SYNC_STATE_SET),
            constant("common/KeyBuilder", "POP_ORDER_REVIVE_QUEUE", KeyBuilder.POP_ORDER_REVIVE_QUEUE),
            constant(NAMES, "MASTER_ID", MixAll.MASTER_ID),
            constant(NAMES, "RETRY_GROUP_TOPIC_PREFIX", MixAll.RETRY_GROUP_TOPIC_PREFIX),
            constant(NAMES, "DLQ_GROUP_TOPIC_PREFIX", MixAll.DLQ_GROUP_TOPIC_PREFIX),
            constant(PROPERTIES, "PROPERTY_INNER_MULTI_DISPATCH", MessageConst.PROPERTY_INNER_MULTI_DISPATCH),
            constant(PROPERTIES, "PROPERTY_INNER_MULTI_QUEUE_OFFSET", MessageConst.PROPERTY_INNER_MULTI_QUEUE_OFFSET),
            constant(OFFSETS, "TOPIC_GROUP_SEPARATOR", ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR),
            constant(
                    "common/constant/HAProxyConstants",
                    "PROXY_PROTOCOL_TLV_PREFIX",
                    HAProxyConstants.PROXY_PROTOCOL_TLV_PREFIX),
            constant(SERVER, "TLS_HANDLER_NAME", NettyRemotingServer.TLS_HANDLER_NAME),
            constant(
                    "remoting/protocol/RemotingCommand", "REMOTING_VERSION_KEY", RemotingCommand.REMOTING_VERSION_KEY));

    static final Map<Feature, List<Requirement>> ROWS = new EnumMap<>(Map.of(
            Feature.GUARANTEES,
                    Stream.of(STACK_FRAMES, CODES, LAYOUTS, KEYS_AND_NAMES)
                            .flatMap(List::stream)
                            .toList(),
            Feature.SHORTCUTS, List.of(mentions("common/constant/LoggerName", "the logger", "RocketmqAuthAudit")),
            Feature.COMPACTION, List.of(mentions(COMPACTION_LOG + "$State", "the state", "NORMAL")),
            Feature.LITE_TOPICS,
                    List.of(constant("common/lite/LiteUtil", "LITE_TOPIC_PREFIX", LITE_QUEUE_PREFIX)
                            .onlyWith(Trait.LITE_TOPICS))));

    /** The methods whose behaviour the agent assumes, whether or not it calls or overrides them. */
    static final List<Overridden> ASSUMED = Stream.of(
                    overrides(
                            ROCKETMQ + "store/CommitLog",
                            "asyncPutMessage asyncPutMessages handleDiskFlushAndHA handleHA recoverNormally",
                            "recoverAbnormally truncateDirtyFiles getConfirmOffset appendData"),
                    overrides(
                            ROCKETMQ + STORE, "load recover start shutdown asyncPutMessage doDispatch addScheduleTask"),
                    overrides(ROCKETMQ + STORE + "$CleanCommitLogService", "deleteExpiredFiles isSpaceToDelete"),
                    overrides(ROCKETMQ + "store/AllocateMappedFileService", "mmapOperation"),
                    overrides(ROCKETMQ + "store/ConsumeQueue", "recover putMessagePositionInfo"),
                    overrides(ROCKETMQ + COMPACTION_LOG, "compaction asyncPutMessage replaceFiles replaceCqFiles"),
                    overrides(ROCKETMQ + HA_SENDER, "run buildTransferHeaderBuffer transferToSlave"),
                    overrides(ROCKETMQ + HA_RECEIVER + "$HAServerReader", "processReadResult"),
                    overrides(ROCKETMQ + HA_CLIENT, "doTruncate transferFromMaster reportSlaveOffset"),
                    overrides(ROCKETMQ + HA_CLIENT + "$HAClientReader", "processReadResult"),
                    overrides(ROCKETMQ + TIMER, "recover enqueue dequeue getMessageByCommitOffset doPut doEnqueue"),
                    overrides(
                            ROCKETMQ + "broker/schedule/ScheduleMessageService$DeliverDelayedMessageTimerTask",
                            "executeOnTimeUp correctDeliverTimestamp syncDeliver"),
                    overrides(
                            ROCKETMQ + "broker/processor/PopReviveService", "run consumeReviveMessage mergeAndRevive"),
                    overrides(ROCKETMQ + POP_BUFFER, "run scan putCkToStore"),
                    overrides(ROCKETMQ + "broker/transaction/queue/TransactionalMessageServiceImpl", "check"),
                    overrides(
                            ROCKETMQ + "broker/processor/SendMessageProcessor",
                            "processRequest rejectRequest sendMessage sendBatchMessage handlePutMessageResult preSend"),
                    overrides(ROCKETMQ + "broker/processor/AbstractSendMessageProcessor", "buildMsgContext msgCheck"),
                    overrides(ROCKETMQ + BROKER, "initialRequestPipeline"),
                    overrides(ROCKETMQ + "auth/authentication/chain/DefaultAuthenticationHandler", "doAuthenticate"),
                    overrides(ROCKETMQ + "auth/authorization/provider/DefaultAuthorizationProvider", "newHandlerChain"),
                    overrides(ROCKETMQ + LOCKS, "tryLockBatch unlockBatch"))
            .flatMap(rows -> rows)
            .toList();

    private CompatibilityTable() {}

    /** @param methods their names, separated by spaces */
    private static Stream<Overridden> overrides(String type, String... methods) {
        return Arrays.stream(String.join(" ", methods).split(" ")).map(method -> new Overridden(type, method));
    }
}
