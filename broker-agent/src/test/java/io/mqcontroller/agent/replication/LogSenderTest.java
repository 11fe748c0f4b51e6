package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.peers.tls.Link;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Set;
import org.apache.rocketmq.store.logfile.DefaultMappedFile;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("stores")
class LogSenderTest extends StoreScenario {
    /** The connection's thread can take one more step after that of an appending thread has failed. */
    @Test
    void stepsThatFindNoEpochLeaveNoFileHeld() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("message", 1);
        EpochFile noEpochs = new EpochFile(folder.resolve("no-epochs").toString());

        try (Link link = new Link(SocketChannel.open(), 1)) {
            LogSender sender = new LogSender(master.store(), noEpochs, link, false);
            assertThrows(IOException.class, sender::step);
            assertThrows(IOException.class, sender::step);
            sender.release();
        }

        DefaultMappedFile file = (DefaultMappedFile)
                master.store().getCommitLog().getMappedFileQueue().getFirstMappedFile();
        within("only the store holds the file").until(() -> file.getRefCount() == 1);
    }
}
