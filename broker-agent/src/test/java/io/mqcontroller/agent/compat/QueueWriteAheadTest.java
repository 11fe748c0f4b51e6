package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.lang.reflect.Field;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.store.logfile.DefaultMappedFile;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queue whose file takes no more entries. */
@Tag("stores")
class QueueWriteAheadTest extends StoreScenario {
    /** The next entry reaches into the second page of the file. */
    private static final int ENTRIES_IN_PAGE = 204;

    private final AtomicInteger attempts = new AtomicInteger();
    private StoreReplica master;

    /** Consumers of 5.3.3 skipped two messages in the campaign of seed 13016. */
    @Test
    void queueEndsWhereTheDiskFailed() throws Exception {
        leadWith(10);
        lastFile().getFileChannel().close();

        writeInVain();

        assertEquals(10, master.store().getMaxOffsetInQueue("t", 0));
    }

    @Test
    void queueIsWholeOnceAFullDiskHasRoomAgain() throws Exception {
        leadWith(ENTRIES_IN_PAGE);
        FileChannel closed = FileChannel.open(Path.of(lastFile().getFileName()));
        closed.close();
        FileChannel sound = replaceChannel(closed);

        writeInVain();
        replaceChannel(sound);

        master.awaitAllReadable();
    }

    private void leadWith(int messages) throws Exception {
        master = new StoreReplica(folder, 1, replicas);
        master.restart(false);
        master.store().getDispatcherList().addFirst(message -> attempts.incrementAndGet());
        master.lead(1, Set.of(1L));
        master.write("before", messages);
        master.awaitAllReadable();
    }

    /** Returns when the first attempt at an entry is over. */
    private void writeInVain() {
        attempts.set(0);
        master.write("after", 3);
        StoreReplica.within("the second attempt has begun").until(() -> attempts.get() >= 2);
    }

    private MappedFile lastFile() {
        return StoreInternals.filesOf(master.store().getConsumeQueue("t", 0))
                .orElseThrow()
                .getLastMappedFile();
    }

    private FileChannel replaceChannel(FileChannel channel) throws ReflectiveOperationException {
        FileChannel before = lastFile().getFileChannel();
        Field field = DefaultMappedFile.class.getDeclaredField("fileChannel");
        field.setAccessible(true);
        field.set(lastFile(), channel);
        return before;
    }
}
