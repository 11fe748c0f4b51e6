package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.log.LogTail.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link CommonPrefix} on logs of messages of random sizes in files of 100,000 bytes, which part at a random
 * message.
 */
@Tag("extended")
class CommonPrefixTest {
    private static final long FILE = 100_000;

    private final TreeMap<Long, Long> sizes = new TreeMap<>();
    private long end;

    private void write(Random random, int messages, int maxSize) {
        for (int i = 0; i < messages; i++) {
            long size = 10L + random.nextInt(maxSize);
            long left = FILE - end % FILE;
            if (size + 8 > left) {
                sizes.put(end, Reader.END_OF_FILE);
                end += left;
            }
            sizes.put(end, size);
            end += size;
        }
    }

    private long common(long from, long until, long parted, List<Long> asked) throws Exception {
        CommonPrefix prefix =
                new CommonPrefix(offset -> sizes.getOrDefault(offset, Reader.UNREADABLE), FILE, offset -> {
                    asked.add(offset);
                    // The empty rest of a file is the same wherever messages of the same size were written.
                    return sizes.containsKey(offset) && (offset < parted || sizes.get(offset) == Reader.END_OF_FILE);
                });
        return prefix.end(from, until);
    }

    @Test
    void theFirstMessageThatDiffersIsFoundWithFewQuestions() throws Exception {
        for (int seed = 0; seed < 300; seed++) {
            sizes.clear();
            end = 0;
            Random random = new Random(seed);
            write(random, 1 + random.nextInt(20_000), 1 + random.nextInt(300));
            List<Long> offsets = new ArrayList<>(sizes.keySet());
            offsets.removeIf(offset -> sizes.get(offset) == Reader.END_OF_FILE);
            long parted = offsets.get(random.nextInt(offsets.size()));
            List<Long> asked = new ArrayList<>();
            assertEquals(parted, common(0, end, parted, asked), "seed " + seed);
            assertTrue(asked.size() < 60, "seed " + seed + ": " + asked.size() + " questions");
        }
    }

    @Test
    void logsThatAreWhollyTheSameCostOneQuestionAFileAndOneMore() throws Exception {
        write(new Random(1), 50, 100);
        List<Long> asked = new ArrayList<>();
        assertEquals(end, common(0, end, Long.MAX_VALUE, asked));
        assertEquals(2, asked.size());
    }

    @Test
    void nothingIsCommonWhenTheFirstMessageDiffers() throws Exception {
        write(new Random(2), 50, 100);
        assertEquals(0, common(0, end, 0, new ArrayList<>()));
    }

    @Test
    void whatCannotBeReadIsNotCommon() throws Exception {
        write(new Random(3), 50, 100);
        List<Long> offsets = new ArrayList<>(sizes.keySet());
        long damaged = offsets.get(30);
        sizes.remove(damaged);
        assertEquals(damaged, common(0, end, Long.MAX_VALUE, new ArrayList<>()));
    }
}
