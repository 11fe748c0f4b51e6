package io.mqcontroller.benchmark.datapath;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CpuTimeTest {
    private static final String FIELDS = " S 1 42 42 0 -1 4194368 900 0 5 0 120 30 7 9 20 0 150";

    @Test
    void addsUserAndSystemTimeWhateverTheNameContains() {
        assertEquals(new CpuTime(1_500_000, 0), CpuTime.parse("42 (pool (a) 1)" + FIELDS));
    }

    @Test
    void recognisesCompilerThreadsByTheirTruncatedName() {
        assertEquals(new CpuTime(1_500_000, 1_500_000), CpuTime.parse("43 (C2 CompilerThre)" + FIELDS));
    }
}
