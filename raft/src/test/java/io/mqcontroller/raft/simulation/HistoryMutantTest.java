package io.mqcontroller.raft.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.raft.simulation.invariant.AcknowledgedNeverLost;
import io.mqcontroller.raft.simulation.invariant.CommittedIsDurable;
import io.mqcontroller.raft.simulation.invariant.ExactlyOnce;
import io.mqcontroller.raft.simulation.invariant.HistoryIsLinearizable;
import io.mqcontroller.raft.simulation.invariant.Invariant;
import io.mqcontroller.raft.simulation.invariant.NobodyWithoutItCanWin;
import io.mqcontroller.raft.simulation.invariant.ReadsAreLinearizable;
import io.mqcontroller.raft.simulation.invariant.StateHashEqual;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Finds mutants by what clients see alone, without a look inside the members. */
class HistoryMutantTest {
    private static final int SEEDS = 100;
    private static final Set<Class<? extends Invariant>> INSIDE = Set.of(
            ReadsAreLinearizable.class,
            ExactlyOnce.class,
            AcknowledgedNeverLost.class,
            CommittedIsDurable.class,
            NobodyWithoutItCanWin.class,
            StateHashEqual.class);

    @ParameterizedTest
    @EnumSource(
            value = Mutant.class,
            names = {"DUPLICATES_APPLIED", "LEADER_APPLIES_UNCOMMITTED"})
    @Tag("extended")
    void isFoundByWhatClientsSee(Mutant mutant) {
        assertTrue(
                SeedSearch.find(mutant, SEEDS, seed -> isSeenByClients(mutant, seed))
                        .isPresent(),
                () -> mutant + " was not found in " + SEEDS + " seeds");
    }

    /** This search takes about a minute. {@link MutantTest} finds the same mutant immediately, from the inside. */
    @Test
    @Tag("nightly")
    void aRejectedProposalThatTookEffectIsFoundByWhatClientsSee() {
        isFoundByWhatClientsSee(Mutant.REFUSED_AND_DONE);
    }

    private static boolean isSeenByClients(Mutant mutant, long seed) {
        try {
            Simulation.of(seed, mutant.create(), INSIDE).run();
            return false;
        } catch (SimulationFailure failure) {
            return failure.invariant()
                    .filter(HistoryIsLinearizable.class.getSimpleName()::equals)
                    .isPresent();
        }
    }
}
