package io.mqcontroller.agent.retention;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.services.BrokerScenario;
import io.mqcontroller.agent.services.ServicePositions;
import io.mqcontroller.proto.controller.HeldFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the jobs of {@link Retention} and RocketMQ's deletion by hand, on a real store. Each file takes 2% of a modelled disk. */
abstract class RetentionScenario extends BrokerScenario implements Retention.Replica, Retention.Losses {
    private static final int FILES_PER_DISK = 50;

    /** The timer has stood still since then. */
    final long overdueSinceMs = System.currentTimeMillis() / 1_000 * 1_000 - TimeUnit.DAYS.toMillis(4);

    final List<String> dropped = new CopyOnWriteArrayList<>();
    TimerMessageStore timer;
    ServicePositions positions;
    Retention retention;
    long fileBytes;

    boolean master = true;
    boolean hasOffsets = true;
    OptionalLong masterLogBegin = OptionalLong.empty();

    private long otherDataBytes;

    RetentionScenario(String... brokerKeys) {
        super(brokerKeys);
    }

    @BeforeEach
    void startServices() throws IOException {
        store.getMessageStoreConfig().setTimerFlushIntervalMs(60_000);
        store.getMessageStoreConfig().setFlushIntervalCommitLog(50);
        fileBytes = store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        timer = new TimerMessageStore(
                store,
                store.getMessageStoreConfig(),
                new TimerCheckpoint(),
                new TimerMetrics(folder.resolve("timermetrics").toString()),
                null);
        timer.getTimerCheckpoint().setLastReadTimeMs(overdueSinceMs);
        assertTrue(timer.load());
        broker.setTimerMessageStore(timer);
        assertTrue(broker.getScheduleMessageService().load());
        positions = new ServicePositions(broker, store);
        positions.onDrop(dropped::add);
        retention = retentionOf(store, positions);
        positions.onLoaded();
        timer.start();
    }

    @AfterEach
    void stopTimer() {
        timer.shutdown();
    }

    Retention retentionOf(DefaultMessageStore loaded, ServicePositions services) {
        Retention made = new Retention(broker, loaded, services.pending(), this, directory -> {
            long used = otherDataBytes + logBytes();
            return new DiskSpace.Usage(used, FILES_PER_DISK * fileBytes - used);
        });
        made.reportTo(this);
        return made;
    }

    @Override
    public boolean isMaster() {
        return master;
    }

    @Override
    public boolean hasOffsets() {
        return hasOffsets;
    }

    @Override
    public OptionalLong masterLogBegin() {
        return masterLogBegin;
    }

    @Override
    public void add(long count, String what) {
        if (count > 0) {
            dropped.add(count + ": " + what);
        }
    }

    @Override
    public void addUnconsumed(Map<String, Long> byConsumerGroup, String cause) {
        dropped.add(new TreeMap<>(byConsumerGroup) + " " + cause);
    }

    void fillDiskTo(int percent) {
        otherDataBytes = FILES_PER_DISK * fileBytes * percent / 100 - logBytes();
    }

    private long logBytes() {
        return store.getMaxPhyOffset() - Math.max(0, store.getMinPhyOffset());
    }

    String heldFor() {
        return retention.heldFiles().map(HeldFiles::getCause).orElse("");
    }

    /** Writes until the log has so many full files, and lets them expire. */
    void fillAndAge(int files) {
        fillUntil(files * fileBytes);
        IntStream.range(0, files).forEach(file -> age(file, 73));
        // The timer looks four times a second.
        StoreReplica.within("the timer has seen the log").until(() -> {
            long from = positions.pending().oldest(0).timely().logPosition();
            return from >= files * fileBytes || hasPendingMessages();
        });
    }

    private boolean hasPendingMessages() {
        return store.getMaxOffsetInQueue(TimerMessageStore.TIMER_TOPIC, 0) > 0
                || store.getMaxOffsetInQueue("SCHEDULE_TOPIC_XXXX", 0) > 0;
    }

    void age(int file, int hours) {
        assertTrue(store.getCommitLog()
                .getMappedFileQueue()
                .getMappedFiles()
                .get(file)
                .getFile()
                .setLastModified(System.currentTimeMillis() - TimeUnit.HOURS.toMillis(hours)));
    }

    void fillUntil(long logPosition) {
        while (store.getMaxPhyOffset() <= logPosition) {
            assertTrue(store.putMessage(StoreReplica.message("x".repeat(2_000), Map.of()))
                    .isOk());
        }
        awaitDispatch();
        // RocketMQ skips the deletion of a file that it is flushing. One that expires in practice was flushed long ago.
        long lastFile = store.getMaxPhyOffset() / fileBytes * fileBytes;
        StoreReplica.within("the full files are flushed").until(() -> store.getFlushedWhere() >= lastFile);
    }

    /** Runs each job and RocketMQ's deletion, then reports what they have deleted. Returns where the log begins. */
    long expire() {
        search();
        retention.reclaimSpace();
        long logBegin = clean();
        search();
        return logBegin;
    }

    void search() {
        try {
            retention.findUnconsumed();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        retention.findPending();
    }

    /** Runs one round of RocketMQ's deletion, and returns where the log begins. */
    long clean() {
        MessageStoreConfig config = store.getMessageStoreConfig();
        store.getCommitLog()
                .deleteExpiredFile(
                        TimeUnit.HOURS.toMillis(config.getFileReservedTime()),
                        0,
                        Long.MAX_VALUE,
                        false,
                        config.getDeleteFileBatchMax());
        return store.getMinPhyOffset();
    }
}
