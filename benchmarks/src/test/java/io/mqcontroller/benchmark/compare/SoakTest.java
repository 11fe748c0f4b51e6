package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.benchmark.compare.Soak.Changes;
import io.mqcontroller.it.controller.GroupView;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SoakTest {
    @Test
    void countsAnEvictionOnceWhetherOrNotTheSlaveIsBack() {
        assertEquals(new Changes(0, 0), Changes.between(view(1, 3), view(1, 3)));
        assertEquals(new Changes(0, 1), Changes.between(view(1, 3), view(1, 4)));
        assertEquals(new Changes(0, 1), Changes.between(view(1, 3), view(1, 5)));
    }

    @Test
    void countsElectionsThatHaveRestoredTheFirstMaster() {
        assertEquals(2, Changes.between(view(1, 3), view(3, 7)).elections());
    }

    private static GroupView view(int masterEpoch, int setEpoch) {
        return new GroupView(
                OptionalLong.of(1), masterEpoch, setEpoch, new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), Map.of());
    }
}
