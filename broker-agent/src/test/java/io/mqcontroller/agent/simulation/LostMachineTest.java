package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in virtual time that a lost machine is replaced before any timeout has passed, and that a paused process is not. */
@NullMarked
class LostMachineTest {
    private static final long ELECTION_TIMEOUT_MS = 1_000;

    private record Group(Simulation simulation, SimBroker master, SimController leader) {
        static Group of(long seed) {
            Simulation simulation = Simulation.of(seed, Plan.quiet(true, ELECTION_TIMEOUT_MS));
            simulation.begin();
            pass(simulation, 15_000 + 170 * seed);
            return now(simulation);
        }

        static Group now(Simulation simulation) {
            return new Group(
                    simulation,
                    simulation.brokers().stream()
                            .filter(SimBroker::isMaster)
                            .findFirst()
                            .orElseThrow(),
                    simulation.controllers().stream()
                            .filter(SimController::isReadyLeader)
                            .findFirst()
                            .orElseThrow());
        }

        void unplug(SimProcess lost) {
            List<SimProcess> all = new ArrayList<>(simulation.brokers());
            all.addAll(simulation.controllers());
            for (SimProcess other : all) {
                simulation.network().cut(lost, other);
                simulation.network().cut(other, lost);
            }
        }

        long replacedMs() {
            return simulation.await(
                    "another broker takes writes",
                    () -> simulation.brokers().stream()
                            .anyMatch(broker -> broker != master
                                    && broker.isMaster()
                                    && broker.control().takesWrites()));
        }
    }

    private static void pass(Simulation simulation, long ms) {
        long untilUs = simulation.time().nowUs() + ms * 1_000;
        simulation.await("the time has passed", () -> simulation.time().nowUs() >= untilUs);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aLostMasterIsReplacedWithinHalfOfItsTimeout(long seed) {
        Group group = Group.of(seed);
        group.unplug(group.master());
        long replacedMs = group.replacedMs();
        assertTrue(replacedMs < 1_000, replacedMs + " ms");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aMasterThatIsLostWithTheLeaderIsReplacedWithinAnElectionTimeout(long seed) {
        Group group = Group.of(seed);
        group.unplug(group.master());
        group.unplug(group.leader());
        long replacedMs = group.replacedMs();
        assertTrue(replacedMs < ELECTION_TIMEOUT_MS, replacedMs + " ms");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aLeaderThatIsPausedForLessThanAnElectionTimeoutStays(long seed) {
        Group group = Group.of(seed);
        group.leader().pause();
        pass(group.simulation(), 800);
        group.leader().resume();
        pass(group.simulation(), 3_000);
        assertEquals(group, Group.now(group.simulation()));
    }
}
