package io.mqcontroller.agent.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.retention.DiskSpace.Excess;
import java.util.HashMap;
import java.util.Map;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a disk is short, and how many files that costs. A disk has 1,000 bytes, and a file has 10. */
class DiskSpaceTest {
    private static final String QUEUES = "/store/consumequeue";

    private final MessageStoreConfig config = new MessageStoreConfig();
    private final Map<String, Long> used = new HashMap<>();
    private final DiskSpace disks = new DiskSpace(config, directory -> {
        long bytes = used.getOrDefault(directory, 0L);
        return new DiskSpace.Usage(bytes, 1_000 - bytes);
    });
    private final DeletionPace pace = new DeletionPace(10);

    @BeforeEach
    void placeStore() {
        config.setStorePathRootDir("/store");
        config.setStorePathCommitLog("/a");
    }

    @Test
    void theLimitStaysBelowTheUsageAtWhichRocketMqRejectsSendsAndAtThatAtWhichItResumes() {
        used.put("/a", 870L);
        assertEquals(20, disks.excess().logBytes());
        config.setDiskSpaceWarningLevelRatio(99);
        config.setDiskSpaceCleanForciblyRatio(99);
        assertEquals(20, disks.excess().logBytes(), "RocketMQ ignores higher values");
        config.setDiskSpaceWarningLevelRatio(70);
        assertEquals(220, disks.excess().logBytes());
        config.setDiskSpaceCleanForciblyRatio(50);
        assertEquals(370, disks.excess().logBytes());
    }

    @Test
    void theLogHasRoomWhileAWritableDirectoryHas() {
        config.setStorePathCommitLog("/a,/b");
        used.putAll(Map.of("/a", 890L, "/b", 500L));
        assertFalse(disks.isLow());

        config.setReadOnlyCommitLogStorePaths("/b");
        assertEquals(40, disks.excess().logBytes());
    }

    @Test
    void theDiskOfTheQueuesCountsToo() {
        used.put(QUEUES, 810L);
        assertTrue(disks.isLow());
        assertFalse(disks.excess().exists());
        used.put(QUEUES, 860L);
        assertTrue(disks.excess().exists());
    }

    @Test
    void aFileSystemThatFreesSpaceLateLosesNoFurtherFile() {
        Excess unchanged = new Excess(25, 25, 875);
        assertEquals(3, deletions(unchanged, 0, 0));
        assertEquals(0, deletions(unchanged, 0, 1_000));
        assertEquals(0, deletions(new Excess(-5, -5, 845), 0, 2_000));

        assertEquals(1, deletions(new Excess(1, 1, 851), 6, 3_000), "what has shown is not counted twice");
    }

    @Test
    void aDeletionThatFreesNothingIsFollowedByAnother() {
        Excess unchanged = new Excess(5, 5, 855);
        assertEquals(1, deletions(unchanged, 0, 0));
        assertEquals(1, deletions(unchanged, 0, DeletionPace.SHOWS_WITHIN_MS));
    }

    @Test
    void aShortDiskOfTheQueuesWaitsForTheirCleanerButKeepsUpWithTheLog() {
        Excess queues = new Excess(-500, 30, 350);
        assertEquals(1, deletions(queues, 0, 0));
        assertEquals(0, deletions(queues, 9, 1_000));
        assertEquals(1, deletions(queues, 10, 2_000));
        assertEquals(1, deletions(queues, 10, 2_000 + DeletionPace.SHOWS_WITHIN_MS));
    }

    private int deletions(Excess excess, long logEnd, long nowMs) {
        int count = 0;
        for (; count < 100 && pace.needsDeletion(excess, logEnd, nowMs); count++) {
            pace.onDeletion(logEnd, nowMs);
        }
        return count;
    }
}
