package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.Candidacy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which members an election keeps in the SyncStateSet. */
@NullMarked
class FirstMembersTest {

    private static final Candidacy KEEPS_NO_MEMBERS = new Candidacy(0, 1_000, 0, true, true);

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> all = agents.group("g", 3);
    private final Agent old = all.get(0);
    private final Agent winner = all.get(1);
    private final Agent other = all.get(2);

    @BeforeEach
    void settle() {
        for (Agent agent : all) {
            agent.rule = AckRule.ALL_IN_SYNC;
            agent.broker.maxOffset = 1_000;
            agent.candidacy = new Candidacy(0, 1_000, 0, true, true, true, false);
        }
        agents.pass(Agents.COUNTED_MS + 3_000);
        winner.fenced = true;
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "hang", "stop", "switchover"})
    void theOtherSlaveStaysAndOnlyTheOldMasterIsAFormerMember(String event) {
        switch (event) {
            case "kill" -> old.kill();
            case "hang" -> old.freeze();
            case "stop" -> resign();
            default -> {
                old.handOver = new HandOverReport(true, 1, Optional.of(winner.id()), "");
                resign();
            }
        }
        agents.pass(4_000);

        assertEquals(Optional.of(winner.id()), h.group("g").master());
        assertEquals(
                Set.of(winner.id(), other.id()), h.group("g").syncStateSet().members());
        assertEquals(Set.of(old.id()), h.group("g").promotion().orElseThrow().formerMembers());
    }

    @ParameterizedTest
    @ValueSource(strings = {"dead", "unfit", "restarted", "undeclared slave", "undeclared winner", "weaker rule"})
    void theWinnerBeginsAlone(String obstacle) {
        switch (obstacle) {
            case "unfit" -> other.unfit = "its queues differ";
            case "restarted" -> other.register();
            case "undeclared slave" -> other.candidacy = KEEPS_NO_MEMBERS;
            case "undeclared winner" -> winner.candidacy = KEEPS_NO_MEMBERS;
            case "weaker rule" -> old.rule = AckRule.WEAKER;
            default -> {}
        }
        winner.beat();
        other.beat();
        if (obstacle.equals("dead")) {
            other.kill();
        }
        old.beat();
        resign();

        assertEquals(Set.of(winner.id()), h.group("g").syncStateSet().members());
    }

    @Test
    void aKeptMemberSucceedsAWinnerThatDiesAfterItsFirstLease() {
        winner.fenced = false;
        old.kill();
        agents.pass(1_000);
        assertEquals(Optional.empty(), h.group("g").promotion());

        winner.kill();
        agents.pass(1_000);

        assertEquals(Optional.of(other.id()), h.group("g").master());
    }

    private void resign() {
        old.resigns = true;
        old.beat();
    }
}
