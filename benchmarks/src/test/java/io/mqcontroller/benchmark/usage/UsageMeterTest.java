package io.mqcontroller.benchmark.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class UsageMeterTest {
    @Test
    void addsUserAndSystemTimeWhateverTheNameContains() {
        assertEquals(
                1_500_000,
                UsageMeter.cpuMicros("42 (pool (a) 1) S 1 42 42 0 -1 4194368 900 0 5 0 120 30 7 9 20 0 150"));
    }

    @Test
    void recognisesCompilerThreadsByTheirTruncatedName() {
        assertTrue(UsageMeter.isCompiler("Name:\tC2 CompilerThre\nUmask:\t0022\n"));
        assertFalse(UsageMeter.isCompiler("Name:\tmain\nUmask:\t0022\n"));
    }

    @Test
    void aPreemptionIsNoWakeUp() {
        assertEquals(7, UsageMeter.wakeUps("Name:\ta\nvoluntary_ctxt_switches:\t7\nnonvoluntary_ctxt_switches:\t90\n"));
    }

    @Test
    void systemCallsAreUnknownUnlessPerfCountedThem() {
        assertEquals(OptionalLong.of(29), UsageMeter.systemCalls(List.of("29,,raw_syscalls:sys_enter,13,100.00,,")));
        assertEquals(
                OptionalLong.of(0),
                UsageMeter.systemCalls(List.of("<not counted>,,raw_syscalls:sys_enter,0,100.00,,")));
        assertEquals(
                OptionalLong.empty(),
                UsageMeter.systemCalls(List.of("<not supported>,,raw_syscalls:sys_enter,0,100.00,,")));
    }

    /** The shell makes at least one system call for each line. */
    @Test
    void countsOnlyFromItsStart() throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "while read -r line; do echo $line; done").start();
        try {
            echo(shell, 500);
            try (UsageMeter meter = UsageMeter.startWithSystemCalls(List.of(shell.toHandle()))) {
                echo(shell, 20);
                Usage usage = meter.stop();
                assertTrue(usage.wakeUps() < 200, usage::toString);
                usage.systemCalls().ifPresent(calls -> assertTrue(calls >= 20 && calls < 500, usage::toString));
            }
        } finally {
            shell.destroy();
        }
    }

    private static void echo(Process shell, int lines) throws IOException {
        for (int i = 0; i < lines; i++) {
            shell.outputWriter().write("a\n");
            shell.outputWriter().flush();
            assertEquals("a", shell.inputReader().readLine());
        }
    }
}
