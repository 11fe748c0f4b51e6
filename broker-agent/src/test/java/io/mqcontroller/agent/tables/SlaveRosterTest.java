package io.mqcontroller.agent.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SlaveRosterTest {
    private long nowMs;
    private final SlaveRoster roster = new SlaveRoster(() -> Set.of(2L), () -> nowMs);

    @Test
    void aSilentSlaveIsWaitedForUntilItReturnsWithoutTheAgent() {
        roster.onConnected(2, "first");
        roster.onRequest(2, List.of("topics"));
        nowMs += 3_600_000;
        roster.onConnected(2, "first");
        roster.onConnected(2, "second");
        assertTrue(roster.follows(2, "topics"));
        assertFalse(roster.follows(2, "users"));

        nowMs += 5_000;
        roster.onConnected(2, "second");
        assertFalse(roster.follows(2, "topics"));
    }

    @Test
    void anAdmittedSlaveIsWaitedForBeforeItIsAMember() {
        roster.onAdmission(3);
        assertEquals(Set.of(2L, 3L), roster.awaited());
        nowMs += 5_000;
        assertEquals(Set.of(2L), roster.awaited());
    }

    @Test
    void aSlaveThatIsEvictedJustAfterItsJoinIsNotAwaited() {
        Set<Long> members = new TreeSet<>(Set.of(1L));
        SlaveRoster roster = new SlaveRoster(() -> members, () -> 0);
        roster.onAdmission(2);
        assertEquals(Set.of(1L, 2L), roster.awaited());
        members.add(2L);
        assertEquals(Set.of(1L, 2L), roster.awaited());

        members.remove(2L);

        assertEquals(Set.of(1L), roster.awaited());
    }
}
