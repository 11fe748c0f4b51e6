package io.mqcontroller.shared.broker;

import static io.mqcontroller.shared.broker.BrokerState.Kind.DERIVED;
import static io.mqcontroller.shared.broker.BrokerState.Kind.HANDED_OVER;
import static io.mqcontroller.shared.broker.BrokerState.Kind.LOCAL;
import static io.mqcontroller.shared.broker.BrokerState.Kind.REESTABLISHED;
import static io.mqcontroller.shared.broker.BrokerState.Kind.REPLICATED;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Lists everything that a broker remembers: each file of its store, and each class of RocketMQ that keeps a table in memory. The
 * {@link Kind} says what happens to an item, and the item's comment names the exceptions. Tests fail on state that is not listed.
 */
@NullMarked
public enum BrokerState {
    /** A truncation saves the tail in {@link #TRUNCATED_MESSAGES}. */
    COMMIT_LOG(REPLICATED, "commitlog", ""),
    EPOCHS(REPLICATED, "epochFileCheckpoint", ""),
    /** A truncation moves their positions back. */
    DELETIONS(REPLICATED, "deletions", ""),
    /** These outlive the commit log from which they were built. */
    COMPACTION_LOGS(REPLICATED, "compaction", "CompactionPositionMgr"),
    TOPICS(REPLICATED, "config/topics.json config/topics", "TopicConfigManager"),
    STATIC_TOPICS(REPLICATED, "config/topicQueueMapping.json", "TopicQueueMappingManager"),
    /** In memory only. A promotion renews them. */
    QUEUE_LOCKS(REPLICATED, "", "RebalanceLockManager"),
    /** A slave keeps it in memory only. */
    FIFO_STATE(REPLICATED, "config/consumerOrderInfo.json", "ConsumerOrderInfoManager QueueLevelConsumerManager"),
    /** In memory only. */
    LITE_SUBSCRIPTIONS(REPLICATED, "", "LiteSubscriptionRegistryImpl SubscriberWrapper LiteEventDispatcher"),
    /** With their retry policies and read bans. */
    GROUPS(REPLICATED, "config/subscriptionGroup.json config/subscriptionGroups", "SubscriptionGroupManager"),
    /** With pending resets, and the positions of the transaction check and of pop revival. A truncation moves those back. */
    CONSUMER_OFFSETS(
            REPLICATED,
            "config/consumerOffset.json config/lmqConsumerOffset.json config/consumerOffsets",
            "ConsumerOffsetManager PopReviveService"),
    /** The stamps and deletions of these tables' entries, and the changes that their files still lack. */
    TABLE_JOURNALS(
            REPLICATED,
            "config/topics.journal config/topicQueueMapping.journal config/subscriptionGroup.journal"
                    + " config/forbidden.journal config/messageRequestMode.journal config/users.journal config/acls.journal",
            ""),
    /** Holds topics, groups and consumer offsets in some configurations. */
    METADATA_DATABASE(REPLICATED, "config/rdb config/metadata", ""),
    USERS(REPLICATED, "config/users", ""),
    ACLS(REPLICATED, "config/acls", ""),
    REQUEST_MODES(REPLICATED, "config/messageRequestMode.json", "MessageRequestModeManager"),
    /** A truncation moves them back. */
    DELAY_OFFSETS(REPLICATED, "config/delayOffset.json", "ScheduleMessageService"),
    /** A truncation moves it back. */
    TIMER_CHECKPOINT(REPLICATED, "config/timercheck", ""),
    TIMER_METRICS(REPLICATED, "config/timermetrics", "TimerMetrics"),

    /** The end of a queue whose messages have all expired comes from the master. */
    CONSUME_QUEUES(DERIVED, "consumequeue batchconsumequeue consumequeue_rocksdb", "AbstractLiteLifecycleManager"),
    /** Without these bitmaps, a filter is evaluated on the message. */
    FILTER_BITMAPS(DERIVED, "consumequeue_ext", ""),
    /** Serves only queries by key. It is not truncated, and is completed in the background after a crash. */
    KEY_INDEX(DERIVED, "index", ""),
    TIMER_LOG(DERIVED, "timerlog", ""),
    TIMER_WHEEL(DERIVED, "timerwheel", ""),

    TRANSACTION_OUTCOMES(HANDED_OVER, "", "TransactionalMessageServiceImpl"),
    POP_BUFFER(HANDED_OVER, "", "PopBufferMergeService"),

    CLIENTS(
            REESTABLISHED,
            "",
            "ProducerManager ConsumerManager ConsumerGroupInfo ClientManageProcessor DefaultConsumerIdsChangeListener"),
    CONSUMER_FILTERS(REESTABLISHED, "config/consumerFilter.json", "ConsumerFilterManager"),
    LONG_POLLS(REESTABLISHED, "", "PullRequestHoldService PopLongPollingService PopLiteLongPollingService"),
    /** Clients of a proxy fall back to the group's consumer offset. */
    BROADCAST_OFFSETS(REESTABLISHED, "", "BroadcastOffsetManager BroadcastOffsetStore"),

    /** A rebuild keeps it. */
    IDENTITY(LOCAL, "brokerIdentity", ""),
    /** A rebuild keeps them, because {@code controllerAddr} may name only machines that are gone. */
    CONTROLLERS(LOCAL, "controllers", ""),
    /** A copy of what the controllers hold. A rebuild keeps it, so that the replica starts with them even without controllers. */
    CENTRAL_SETTINGS(LOCAL, "centralSettings", ""),
    /** With {@code checkpoint-parts}, the list of the store's volumes, and {@code checkpoint-progress}, earlier positions of its services. */
    RECOVERY_CHECKPOINT(LOCAL, "checkpoint", ""),
    PROCESS_FILES(LOCAL, "abort lock companion agent-probe", ""),
    /** Saved tails, and the stores that rebuilds have set aside. A rebuild keeps them. */
    TRUNCATED_MESSAGES(LOCAL, "cut-off set-aside", ""),
    ACK_WATERMARK(LOCAL, "ackWatermark", ""),
    LOG_COMPARISON(LOCAL, "logChecksums logComparison", ""),
    /** A truncation writes it again. With {@code queueCheckpoint-compared}, the position of the comparison of all entries. */
    QUEUE_CHECKPOINT(LOCAL, "queueCheckpoint", ""),
    QUEUE_REBUILD(LOCAL, "queueRebuild", ""),
    /** {@code mqadmin} changes these on one broker at a time. */
    RUNTIME_SETTINGS(LOCAL, "config/broker.properties", "ColdDataCgCtrService"),
    STATISTICS(
            LOCAL,
            "config/transactionMetrics",
            "TransactionMetrics PopInflightMessageCounter LiteConsumerLagCalculator BrokerMetricsManager"),
    CACHES_AND_MUTEXES(
            LOCAL,
            "",
            "BrokerController ReplicasManager TopicRouteInfoManager QueryAssignmentProcessor TransactionalMessageBridge"
                    + " PopMessageProcessor PopConsumerLockService ConsumerOrderInfoLockManager"
                    + " QueueLevelConsumerOrderInfoLockManager"),
    /** Timers, transactions and pops in RocksDB. The broker warns at startup if one of these features is on. */
    UNREPLICATED_PROGRESS(LOCAL, "rocksdbstore kvStore", "PopConsumerService PopConsumerCache");

    /** Says where a replica gets an item from. */
    public enum Kind {
        /**
         * From the master. After a truncation, a rebuild or a crash, a slave is unfit until it has the master's version. A promotion
         * keeps the item.
         */
        REPLICATED,
        /**
         * From the commit log. The item is truncated with the log, built again after a rebuild, checked against its source after a
         * crash, and completed before a promotion.
         */
        DERIVED,
        /**
         * From the old master, which writes this buffer to the commit log at a planned role change. Only a master has one. A crash
         * loses it, which repeats messages.
         */
        HANDED_OVER,
        /** From the clients' next requests, whatever has happened. */
        REESTABLISHED,
        /** From nowhere: it describes this replica. Truncations and promotions keep it, a crash keeps its files, and a rebuild resets it. */
        LOCAL
    }

    private final Kind kind;
    private final String paths;
    private final String classes;

    BrokerState(Kind kind, String paths, String classes) {
        this.kind = kind;
        this.paths = paths;
        this.classes = classes;
    }

    /** The item to which a file belongs, by its default path in the store. Backups and drafts belong to their original. */
    public static Optional<BrokerState> ofFile(Path relative) {
        String name = relative + "/";
        return Arrays.stream(values())
                .filter(item -> item.paths().stream()
                        .anyMatch(path -> name.startsWith(path) && "/.-".indexOf(name.charAt(path.length())) >= 0))
                .findFirst();
    }

    public Kind kind() {
        return kind;
    }

    /** Its files and directories, relative to the store. A store has only those of its release and configuration. */
    public List<String> paths() {
        return split(paths);
    }

    /** The simple names of RocketMQ's classes that keep it in memory. They stand for their subclasses and nested classes too. */
    public List<String> classes() {
        return split(classes);
    }

    private static List<String> split(String names) {
        return names.isEmpty() ? List.of() : List.of(names.split(" "));
    }
}
