package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a restart with a message of which only a part had reached the disk. */
@Tag("stores")
class TornTailTest extends StoreScenario {
    private StoreReplica master;
    private StoreReplica slave;
    private long begin;
    private long end;

    @BeforeEach
    void writeAMessageOfSeveralPages() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("before", 5);
        begin = master.ranges().end();
        master.write("b".repeat(2_000), Map.of("note", "n".repeat(10_000)));
        end = master.ranges().end();
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        slave.disconnect();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the last page, 12288, 16384, 0",
        "the last bytes, 12585, 16384, 0",
        "a sector of an earlier message, 4608, 5120, 3",
        "an unchecked body, 1024, 1536, 0"
    })
    void theMasterDropsItAndItsSlaveJoins(String part, long from, long until, int laterMessages) throws Exception {
        master.write("later", laterMessages);
        master.with(config -> config.setCheckCRCOnRecover(false)).lose(from, until);
        assertEquals(begin, master.ranges().end(), part);

        master.lead(2, Set.of(1L));
        master.write("new", 3);
        slave.follow(master, 2);

        slave.awaitAllOf(master);
        slave.assertSameAs(master);
        master.awaitAllReadable();
    }

    @Test
    void aSlaveReplicatesItAgainAndReportsNoLoss() throws Exception {
        slave.lose(4096, 8192);

        slave.follow(master, 1);

        slave.awaitAllOf(master);
        slave.assertSameAs(master);
        slave.awaitAllReadable();
        assertEquals(Optional.empty(), slave.replication().cutOff());
    }

    @Test
    void aSlaveThatStoppedGracefullyWithinThePropertiesDropsIt() throws Exception {
        master.write("next", Map.of("note", "n".repeat(100)));
        slave.copy(master, master.ranges().end() - 10, end);

        slave.restart(false);

        assertEquals(end, slave.ranges().end());
    }

    @Test
    void zerosThatAProducerSentAreKept() throws Exception {
        master.write("padded", Map.of("note", "n" + "\0".repeat(9_000)));
        long padded = master.ranges().end();

        master.restart(true);

        assertEquals(padded, master.ranges().end());
    }

    @Test
    void aFormerMasterSavesWhatItCannotRead() throws Exception {
        master.zeroFrom(begin + 200);
        slave.lead(2, Set.of(2L));

        master.follow(slave, 2);

        master.awaitAllOf(slave);
        master.assertSameAs(slave);
        try (Stream<Path> saved = Files.list(master.folder().resolve("cut-off"))) {
            assertEquals(
                    1,
                    saved.filter(path -> path.toString().endsWith("-overwritten-" + begin))
                            .count());
        }
    }

    /** An unmodified broker keeps it, as does an earlier agent. */
    @Test
    void aMasterThatKeepsItHasNoOtherHistory() throws Exception {
        master.zeroFrom(end - 41);
        master.write("new", 3);

        slave.follow(master, 1);

        slave.awaitAllOf(master);
        assertNotNull(slave.roles().followingWithCommonHistory());
    }
}
