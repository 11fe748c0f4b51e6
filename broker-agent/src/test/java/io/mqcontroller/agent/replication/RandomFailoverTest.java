package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.aged.AgedStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes three stores through failovers at any byte, with restarts and power cuts, and with replicas that miss some masters. A new master keeps
 * every message that it had whole, and who follows it gets the same log, epochs and queue. {@code -Dfailovers=200} tries so many
 * seeds, {@code -Dseed=…} from that one on.
 */
@Tag("stores")
class RandomFailoverTest extends StoreScenario {
    private static final int FAILOVERS = 6;
    private static final int MAX_LOST_BYTES = 600;

    private final List<StoreReplica> all = new ArrayList<>();
    /** Up to where each replica has whole messages. */
    private final Map<StoreReplica, Long> whole = new HashMap<>();

    private Random random;
    private StoreReplica master;
    private int epoch;
    private long syncedEnd;

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Integer.getInteger("failovers", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void replicasEndAlike(long seed) throws Exception {
        random = new Random(seed);
        AgedStore aged = StoreReplica.aged(seed);
        epoch = aged.lastEpoch();
        for (int id = 1; id <= 3; id++) {
            StoreReplica replica = new StoreReplica(folder.resolve(Integer.toString(id)), id, replicas);
            replica.beginWith(aged);
            all.add(replica.open());
        }
        master = all.get(0);
        master.lead(++epoch, Set.of(master.id()));
        master.write("first", Map.of("KEYS", "first"));
        syncedEnd = master.ranges().end();
        List<StoreReplica> slaves = join(others());
        for (int i = 0; i < FAILOVERS; i++) {
            breakOff(slaves);
            if (random.nextBoolean()) {
                restartOne();
            }
            elect(candidate());
            write();
            slaves = join(others().stream().filter(any -> random.nextInt(3) > 0).toList());
        }
        join(others());
    }

    private List<StoreReplica> others() {
        return all.stream().filter(replica -> replica != master).toList();
    }

    /** Writes a few messages, or none; the ends that the log has had meanwhile. */
    private NavigableSet<Long> write() {
        NavigableSet<Long> ends = new TreeSet<>(Set.of(master.ranges().end()));
        for (int i = random.nextInt(4); i > 0; i--) {
            int bytes = random.nextInt(4) == 0 ? 40_000 : 10;
            master.write("b".repeat(bytes), Map.of("KEYS", "%060d".formatted(epoch)));
            ends.add(master.ranges().end());
        }
        return ends;
    }

    /** Each slave gets a part of the master's last messages. */
    private void breakOff(List<StoreReplica> slaves) {
        NavigableSet<Long> ends = write();
        whole.put(master, ends.last());
        for (StoreReplica slave : slaves) {
            long until = random.nextLong(ends.first(), ends.last() + 1);
            long confirmed = List.of(ends.first(), random.nextLong(ends.first(), until + 1), until)
                    .get(random.nextInt(3));
            slave.copy(master, until, confirmed);
            whole.put(slave, ends.floor(until));
        }
    }

    private void restartOne() throws Exception {
        StoreReplica replica = all.get(random.nextInt(all.size()));
        if (random.nextInt(3) > 0) {
            replica.restart(random.nextBoolean());
        } else {
            long end = replica.ranges().end();
            replica.lose(Math.max(syncedEnd, end - random.nextInt(MAX_LOST_BYTES)), end);
            whole.put(replica, replica.ranges().surelyWholeUntil());
        }
    }

    /** Not one that has restarted with half of a message's properties: as master it keeps that message. */
    private StoreReplica candidate() {
        List<StoreReplica> fit = all.stream()
                .filter(replica ->
                        replica.ranges().surelyWholeUntil() == replica.ranges().end())
                .toList();
        return fit.get(random.nextInt(fit.size()));
    }

    private void elect(StoreReplica next) throws Exception {
        long begin = next.ranges().begin();
        byte[] had = next.ranges().read(begin, (int) (whole.get(next) - begin));
        master = next;
        master.lead(++epoch, Set.of(master.id()));
        assertArrayEquals(had, master.ranges().read(begin, had.length));
    }

    /** They copy all, and then nothing more by themselves. */
    private List<StoreReplica> join(List<StoreReplica> slaves) throws Exception {
        master.awaitAllReadable();
        for (StoreReplica slave : slaves) {
            slave.follow(master, epoch);
            slave.awaitAllOf(master);
            slave.assertSameAs(master);
            slave.awaitAllReadable();
            assertEquals(master.epochsWithMessages(), slave.epochsWithMessages());
            // The handshake tells the epoch of what is written next; a batch that is copied by hand does not.
            slave.disconnect();
            slave.follow(master, epoch);
            slave.awaitAllOf(master);
            slave.disconnect();
        }
        return slaves;
    }
}
