package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.aged.Trait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.UtilAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Brings two or three replicas with old logs under controllers in random order, with kills in between. The logs end
 * anywhere, part anywhere and have lost some of their oldest files: nothing is lost that the longest log had, and all
 * logs end alike. {@code -Dupgrades=200} tries so many seeds, {@code -Dseed=N} starts at N.
 */
@Tag("stores")
class RandomUpgradeTest {
    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Integer.getInteger("upgrades", 5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingIsLostThatTheLongestLogHad(long seed) throws Exception {
        Path folder = Files.createTempDirectory("upgrade-" + seed + "-");
        Map<String, StoreReplica> replicas = new HashMap<>();
        try {
            upgrade(new Random(seed), StoreReplica.aged(seed).without(Trait.MANY_EPOCHS), folder, replicas);
        } finally {
            replicas.values().parallelStream().forEach(StoreReplica::close);
            UtilAll.deleteFile(folder.toFile());
        }
    }

    private static void upgrade(Random random, AgedStore aged, Path folder, Map<String, StoreReplica> others)
            throws Exception {
        List<StoreReplica> replicas = writeOldLogs(random, aged, folder, others);
        StoreReplica master = Collections.max(
                replicas, Comparator.comparingLong(replica -> replica.ranges().end()));
        long begin = master.ranges().begin();
        byte[] had = master.ranges().read(begin, (int) (master.ranges().end() - begin));

        master.lead(1, Set.of(master.id()));
        Collections.shuffle(replicas, random);
        for (StoreReplica slave : replicas) {
            if (slave != master) {
                slave.follow(master, 1);
                master.write("meanwhile", random.nextInt(200));
                if (random.nextInt(3) == 0) {
                    slave.close();
                    slave.open();
                    slave.follow(master, 1);
                }
                slave.awaitAllOf(master);
            }
        }
        master.write("after", 50);
        for (StoreReplica slave : replicas) {
            if (slave != master) {
                slave.awaitAllOf(master);
                slave.assertSameAs(master);
            }
        }
        assertArrayEquals(had, master.ranges().read(begin, had.length));
    }

    /**
     * All have a common beginning; behind it each has nothing, a part of what another one has, or messages of its own.
     */
    private static List<StoreReplica> writeOldLogs(
            Random random, AgedStore aged, Path folder, Map<String, StoreReplica> others) throws Exception {
        List<StoreReplica> replicas = new ArrayList<>();
        StoreReplica first = new StoreReplica(folder.resolve("1"), 1, others);
        first.beginWith(aged);
        first.open().write("common", random.nextInt(1_500));
        first.close();
        replicas.add(first);
        for (int id = 2; id <= 2 + random.nextInt(2); id++) {
            StoreReplica copied = replicas.get(random.nextInt(replicas.size()));
            if (random.nextBoolean()) {
                copied.open().write("of " + copied.id(), random.nextInt(400));
                copied.close();
            }
            StoreReplica replica = new StoreReplica(folder.resolve(Integer.toString(id)), id, others);
            replica.copyOf(copied);
            replicas.add(replica);
        }
        for (StoreReplica replica : replicas) {
            replica.open().write("own of " + replica.id(), random.nextBoolean() ? random.nextInt(600) : 0);
            int files = (int) ((replica.ranges().end() - replica.ranges().begin()) / StoreReplica.FILE_BYTES);
            if (files > 0 && random.nextBoolean()) {
                replica.close();
                replica.expire(random.nextInt(files + 1));
                replica.open();
            }
        }
        return replicas;
    }
}
