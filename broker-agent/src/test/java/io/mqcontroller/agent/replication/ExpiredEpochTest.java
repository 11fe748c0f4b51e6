package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.runtime.PrintingListener;
import io.mqcontroller.agent.truncated.TruncationService;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.TruncationSummary;
import io.mqcontroller.shared.broker.StoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.common.UtilAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a former master that returns after the files of its epoch have expired on the other replicas. */
@Tag("stores")
class ExpiredEpochTest extends StoreScenario {
    private StoreReplica old;
    private StoreReplica next;

    @BeforeEach
    void replicateTheFirstEpoch() throws Exception {
        old = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        next = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        old.lead(1, Set.of(1L));
        old.write("common", 20);
        next.follow(old, 1);
        next.awaitAllOf(old);
    }

    @ParameterizedTest(name = "next epoch {0}, forgotten {1}, aged {2}, unreplicated {3}")
    @CsvSource({
        "5, false, false, 3, 3",
        "5, false, true, 0, 0",
        "5, true, true, 0, 0",
        "5, true, true, 3, 3",
        "2, true, false, 3, 3",
        "5, true, false, 3, 23"
    })
    void onlyWhatMayBeUnreplicatedIsReported(int epoch, boolean forgotten, boolean aged, int unreplicated, int reported)
            throws Exception {
        failOverAndExpire(epoch, unreplicated);
        if (forgotten) {
            EpochFile epochs =
                    new EpochFile(next.store().getMessageStoreConfig().getStorePathEpochFile());
            next.close();
            epochs.initCacheFromFile();
            epochs.truncatePrefixByOffset(StoreReplica.FILE_BYTES);
            next.open();
        }
        next.lead(6, Set.of(2L));
        if (aged) {
            Files.setLastModifiedTime(
                    folder.resolve("1/commitlog").resolve(UtilAll.offset2FileName(0)), FileTime.fromMillis(0));
        }

        assertEquals(reported, reportedAfterFollowing(next));
        assertEquals(reported > 0, Files.exists(folder.resolve("1/cut-off")));
    }

    /** A start can write to the last file, for example when it erases half a message. */
    @Test
    void expiredFilesAreNotKeptBecauseTheLastOneWasTouched() throws Exception {
        old.write("x".repeat(10_000), 15);
        next.awaitAllOf(old);
        next.lead(5, Set.of(2L));
        next.write("x".repeat(10_000), 15);
        next.awaitAllReadable();
        next.expireOpen(4);
        next.lead(6, Set.of(2L));
        for (int file = 0; file < 2; file++) {
            Files.setLastModifiedTime(
                    folder.resolve("1/commitlog")
                            .resolve(UtilAll.offset2FileName((long) file * StoreReplica.FILE_BYTES)),
                    FileTime.fromMillis(0));
        }

        assertEquals(0, reportedAfterFollowing(next));

        Path saved = StoreFiles.list(folder.resolve("1/cut-off"), any -> true).get(0);
        assertEquals(
                List.of(saved.resolve(UtilAll.offset2FileName(2L * StoreReplica.FILE_BYTES))),
                StoreFiles.list(saved, StoreFiles::isSegment));
    }

    @Test
    void aRebuiltReplicaKnowsTheExpiredEpochsToo() throws Exception {
        failOverAndExpire(5, 3);
        StoreReplica rebuilt = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        rebuilt.follow(next, 5);
        rebuilt.awaitAllOf(next);
        rebuilt.lead(6, Set.of(3L));

        assertEquals(3, reportedAfterFollowing(rebuilt));
    }

    private void failOverAndExpire(int epoch, int unreplicated) throws Exception {
        next.lead(epoch, Set.of(2L));
        old.write("unreplicated", unreplicated);
        next.write("x".repeat(10_000), 15);
        next.awaitAllReadable();
        next.expireOpen(2);
    }

    private long reportedAfterFollowing(StoreReplica master) throws Exception {
        old.follow(master, 6);
        old.awaitAllOf(master);
        old.assertSameAs(master);
        DurabilitySettings settings = DurabilitySettings.getDefaultInstance();
        try (TruncationService service = new TruncationService(new TruncationService.Host(
                folder.resolve("1/cut-off"),
                null,
                level -> 0,
                old.roles()::alignedEpoch,
                () -> settings,
                null,
                new PrintingListener()))) {
            service.start();
            StoreReplica.within("the tails are counted")
                    .until(() -> service.report().getCountedEpoch() == 6);
            return service.report().getTruncationsList().stream()
                    .mapToLong(TruncationSummary::getMessages)
                    .sum();
        }
    }
}
