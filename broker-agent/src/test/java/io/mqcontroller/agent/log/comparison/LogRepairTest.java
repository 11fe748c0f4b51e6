package io.mqcontroller.agent.log.comparison;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.log.comparison.decide.RepairDecision;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRepairTest {
    @TempDir
    private Path temporary;

    private final List<byte[]> saved = new ArrayList<>();
    private LogOnDisk master;
    private LogOnDisk slave;
    private KnownChecksums known;

    @BeforeEach
    void open() throws Exception {
        master = new LogOnDisk(temporary.resolve("master"));
        slave = new LogOnDisk(temporary.resolve("slave"));
        known = new KnownChecksums(temporary.resolve("known"), LogOnDisk.FILE_BYTES);
    }

    private List<ByteRange> differences() throws Exception {
        return new LogDiff(slave, master, LogOnDisk.FILE_BYTES, known).in(slave.whole());
    }

    private LogRepair repair() {
        return new LogRepair(
                slave,
                slave.files,
                known,
                range -> saved.add(slave.read(range.from(), (int) (range.to() - range.from()))));
    }

    private RepairDecision judge(ByteRange range) throws Exception {
        return repair().judge(range, master);
    }

    private boolean copyAgain(ByteRange range) throws Exception {
        return repair().copyAgain(range, List.of(master));
    }

    private void assertEqualFiles() throws Exception {
        for (int i = 0; i < 4; i++) {
            assertArrayEquals(Files.readAllBytes(master.file(i)), Files.readAllBytes(slave.file(i)), "file " + i);
        }
        assertEquals(List.of(), differences());
        assertArrayEquals(
                master.read(0, 4 * LogOnDisk.FILE_BYTES), slave.read(0, 4 * LogOnDisk.FILE_BYTES), "as mapped");
    }

    @Test
    void tornPropertiesOfTheMasterDoNotOverwriteIntactOnes() throws Exception {
        int end = ByteBuffer.wrap(master.read(0, Integer.BYTES)).getInt();
        master.damage(end - 4, new byte[4]);

        assertEquals(RepairDecision.MASTER_IS_DAMAGED, judge(differences().get(0)));
    }

    @Test
    void equalLogsDoNotDiffer() throws Exception {
        assertEqualFiles();
    }

    @Test
    void changedBytesAreFoundAndCopiedAgainUnderTheEyesOfRocketMq() throws Exception {
        FileTime old = FileTime.fromMillis(1_600_000_000_000L);
        slave.damage(9_000, (byte) 1, (byte) 2, (byte) 3);
        slave.damage(2 * LogOnDisk.FILE_BYTES + 5_000, (byte) 1);
        Files.setLastModifiedTime(slave.file(0), old);
        List<ByteRange> found = differences();
        assertEquals(
                List.of(
                        new ByteRange(8_192, 12_288),
                        new ByteRange(2 * LogOnDisk.FILE_BYTES + 4_096, 2 * LogOnDisk.FILE_BYTES + 8_192)),
                found);
        for (ByteRange range : found) {
            assertEquals(RepairDecision.COPY_FROM_MASTER, judge(range));
            assertTrue(copyAgain(range));
        }
        assertEqualFiles();
        assertEquals(old, Files.getLastModifiedTime(slave.file(0)), "by which RocketMQ deletes old files");
    }

    @Test
    void aFileThatIsMissingBetweenOthersIsFoundAndAdded() throws Exception {
        Files.delete(slave.file(1));
        slave = new LogOnDisk(slave.folder);
        ByteRange missing = new ByteRange(LogOnDisk.FILE_BYTES, 2 * LogOnDisk.FILE_BYTES);
        assertEquals(List.of(missing), slave.files.missing());
        assertEquals(List.of(missing), differences());
        assertEquals(RepairDecision.COPY_FROM_MASTER, judge(missing));
        assertTrue(copyAgain(missing));
        assertEquals(List.of(), slave.files.missing());
        assertEqualFiles();
        try (var files = Files.list(slave.folder)) {
            assertEquals(4, files.count(), "nothing else is left there");
        }
    }

    @Test
    void aFirstFileThatHasLostItsMessagesIsCopiedAgain() throws Exception {
        slave.damage(0, new byte[LogOnDisk.FILE_BYTES]);

        for (ByteRange range : differences()) {
            assertEquals(RepairDecision.COPY_FROM_MASTER, judge(range));
            assertTrue(copyAgain(range));
        }

        assertEqualFiles();
    }

    @Test
    void whoseMessagesFailTheirChecksumsIsTheDamagedOne() throws Exception {
        master.damage(9_000, (byte) 1, (byte) 2, (byte) 3);
        ByteRange range = differences().get(0);
        assertEquals(RepairDecision.MASTER_IS_DAMAGED, judge(range));
        assertFalse(copyAgain(range), "nothing damaged is copied");
        slave.damage(9_000, (byte) 4, (byte) 5, (byte) 6);
        assertEquals(RepairDecision.COPY_FROM_OTHERS, judge(range));
    }

    @Test
    void whereTheMasterIsDamagedAsWellAnotherReplicaHelps() throws Exception {
        LogOnDisk other = new LogOnDisk(temporary.resolve("other"));
        byte[] right = other.read(8_192, 4_096);
        master.damage(9_000, (byte) 1, (byte) 2, (byte) 3);
        slave.damage(9_000, (byte) 4, (byte) 5, (byte) 6);
        ByteRange range = differences().get(0);
        assertTrue(repair().copyAgain(range, List.of(master, other)));
        assertArrayEquals(right, slave.read(8_192, 4_096));
    }

    @Test
    void whatIsOverwrittenIsSavedFirstOrNotOverwritten() throws Exception {
        master.damage(placeOfKey(), (byte) 'X');
        ByteRange range = differences().get(0);
        byte[] right = slave.read(range.from(), (int) (range.to() - range.from()));
        LogRepair withFullDisk = new LogRepair(slave, slave.files, known, any -> {
            throw new IOException("no space left");
        });

        assertThrows(IOException.class, () -> withFullDisk.copyAgain(range, List.of(master)));
        assertTrue(copyAgain(range));

        assertEquals(1, saved.size());
        assertArrayEquals(right, saved.get(0));
    }

    /** Of a key, which RocketMQ's checksum does not cover. */
    private long placeOfKey() {
        return new String(master.read(0, 4_096), StandardCharsets.ISO_8859_1).indexOf("KEYS");
    }

    @Test
    void onceTheLogsWereEqualEveryChangeIsSeenToBeOne() throws Exception {
        assertEquals(List.of(), differences());
        master.damage(placeOfKey(), (byte) 'X');
        assertEquals(RepairDecision.MASTER_IS_DAMAGED, judge(differences().get(0)));
        known.forgetBefore(LogOnDisk.FILE_BYTES);
        assertEquals(
                RepairDecision.COPY_FROM_MASTER, judge(differences().get(0)), "nothing tells which one has changed");
    }

    @Test
    void damageThatNoChecksumCoversIsTheSlaves() throws Exception {
        slave.damage(placeOfKey(), (byte) 'X');
        ByteRange range = differences().get(0);
        assertEquals(RepairDecision.COPY_FROM_MASTER, judge(range));
        assertTrue(copyAgain(range));
        assertEqualFiles();
    }

    /** Messages of one size lie at the same positions in any log. */
    @Test
    void anotherIntactMessageOfTheSameSizeIsNotOverwritten() throws Exception {
        MessageExt other = MessageDecoder.decode(ByteBuffer.wrap(slave.read(0, 4_096)));
        other.getBody()[0]++;
        other.setBodyCRC(UtilAll.crc32(other.getBody()));
        slave.damage(0, MessageDecoder.encode(other, false));

        assertEquals(RepairDecision.OTHER_MESSAGES, judge(differences().get(0)));
    }

    @Test
    void aDamagedHeaderIsFoundAsWell() throws Exception {
        slave.damage(0, (byte) 7);
        assertEquals(RepairDecision.COPY_FROM_MASTER, judge(differences().get(0)));
        slave.damage(0, new byte[LogOnDisk.FILE_BYTES]);
        assertEquals(List.of(new ByteRange(0, LogOnDisk.FILE_BYTES)), differences());
        assertTrue(copyAgain(differences().get(0)));
        assertEqualFiles();
    }
}
