package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.companion.KillDecision.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class KillDecisionTest {
    private static final boolean DISPENSABLE = true;
    private static final boolean NEEDED = false;

    private final KillDecision decision = new KillDecision();

    @Test
    void aForeseenFailoverDoesNotWaitForTheNewMastersSlave() {
        assertEquals(Verdict.NO_SUCCESSOR, decision.decide(0, false, DISPENSABLE, () -> false));
        assertEquals(Verdict.KILL, decision.decide(20, true, NEEDED, () -> false));
    }

    @Test
    void aBrokerIsSparedForAsLongAsTheGroupNeedsIt() {
        decision.decide(0, false, NEEDED, () -> false);

        assertEquals(Verdict.NEEDED, decision.decide(60_000, true, NEEDED, () -> false));
        assertEquals(Verdict.KILL, decision.decide(61_000, true, DISPENSABLE, () -> false));
    }

    @Test
    void aBrokerIsSparedDuringADiskStallAndWhileItResumes() {
        decision.decide(0, false, DISPENSABLE, () -> true);

        assertEquals(Verdict.DISK_STALL, decision.decide(20_000, true, DISPENSABLE, () -> true));
        assertEquals(Verdict.DISK_STALL, decision.decide(21_000, true, DISPENSABLE, () -> false));
        assertEquals(Verdict.KILL, decision.decide(21_000 + KillDecision.RESUME_MS, true, DISPENSABLE, () -> false));
    }

    @Test
    void theKillDoesNotWaitForTheCheckOfTheThreads() {
        AtomicInteger checks = new AtomicInteger();
        BooleanSupplier waitsForDisk = () -> checks.incrementAndGet() < 0;
        decision.decide(0, false, DISPENSABLE, waitsForDisk);
        assertEquals(1, checks.get(), "checked during the election");
        assertEquals(Verdict.KILL, decision.decide(100, true, DISPENSABLE, waitsForDisk));
        assertEquals(1, checks.get());
    }

    @Test
    void aThreadWaitsForTheDiskByItsStateAndNotByItsName(@TempDir Path process) throws IOException {
        Path stat = Files.createDirectories(process.resolve("task/7")).resolve("stat");

        Files.writeString(stat, "7 (a) D b) T 1 7");
        assertFalse(ThreadStates.waitsForDisk(process));
        Files.writeString(stat, "7 (SendMessageThre) D 1 7");
        assertTrue(ThreadStates.waitsForDisk(process));
        assertFalse(ThreadStates.waitsForDisk(process.resolve("gone")));
    }

    @Test
    void aProcessWaitsForTheCpuIfAnyThreadIsRunnable(@TempDir Path process) throws IOException {
        Files.writeString(process.resolve("stat"), "6 (java) S 1 6");
        Path stat = Files.createDirectories(process.resolve("task/7")).resolve("stat");

        Files.writeString(stat, "7 (VM Thread) S 1 6");
        assertFalse(ThreadStates.waitsForCpu(process));
        Files.writeString(stat, "7 (VM Thread) R 1 6");
        assertTrue(ThreadStates.waitsForCpu(process));
    }
}
