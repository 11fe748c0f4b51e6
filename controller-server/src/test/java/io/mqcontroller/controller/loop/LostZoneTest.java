package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.DurabilitySettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verdict for a lost zone. In a layout, each letter is a replica's zone, and a dash stands for none. */
@NullMarked
class LostZoneTest {
    private final CoreHarness h = new CoreHarness(
            new InSyncFirstPolicy(),
            ControllerSettings.DEFAULT.with(
                    Settings.ZONES, new TreeMap<>(Map.of("n0", "a", "n1", "b", "n2", "c", "n3", "a", "n4", "b"))));
    private final Agents agents = new Agents(h);

    private List<Agent> start(String layout, int minimum) {
        h.lead(1);
        List<Agent> replicas = agents.group("g", layout.length());
        DurabilitySettings.Builder settings = DurabilitySettings.newBuilder()
                .setAllAck(true)
                .setSyncFlush(true)
                .setLeaseMode("safe")
                .setLeaseMs(2_000)
                .setMinInSyncReplicas(minimum);
        for (int i = 0; i < replicas.size(); i++) {
            String zone = layout.substring(i, i + 1).replace("-", "");
            replicas.get(i).status = AgentStatus.newBuilder()
                    .setZone(zone)
                    .setDurability(settings)
                    .build();
            replicas.get(i).beat().value();
        }
        return replicas;
    }

    private String verdict() {
        return h.details("g").getSurvivesList().stream()
                .filter(survival -> survival.getFailure().equals("LOST_ZONE"))
                .map(survival -> survival.getVerdict() + " " + survival.getObstaclesList())
                .findFirst()
                .orElse("none");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "abc | 2 | YES []",
                "aabbc | 3 | YES []",
                "abc | 3 | NO [MINIMUM_NEEDS_ZONE]",
                "aabb | 3 | NO [MINIMUM_NEEDS_ZONE]",
                "aabb | 2 | UNKNOWN [MINIMUM_IN_ONE_ZONE]",
                "ab | 1 | UNKNOWN [MINIMUM_IN_ONE_ZONE]",
                "baa | 2 | NO [MINIMUM_IN_ONE_ZONE, MINIMUM_NEEDS_ZONE]",
                "aaa | 2 | NO [NO_SUCCESSOR, SAME_ZONE]",
                "ab- | 2 | UNKNOWN [ZONE_UNKNOWN]",
                "--- | 2 | none"
            })
    void theLayoutAndTheMinimumDecide(String layout, int minimum, String expected) {
        start(layout, minimum);
        assertEquals(expected, verdict());
    }

    @ParameterizedTest
    @CsvSource({
        "n0 n1 n2 n3 n4, YES []",
        "n0 n1 n2 n3, NO [MAJORITY_NEEDS_ZONE]",
        "n0 n3 unlisted, NO [MAJORITY_NEEDS_ZONE]",
        "unlisted, NO [MAJORITY_NEEDS_ZONE]",
        "n0 n1 unlisted, UNKNOWN [CONTROLLER_ZONE_UNKNOWN]"
    })
    void theVotersNeedAMajorityWithoutAnyZone(String voters, String expected) {
        start("abc", 2);
        h.raft.voters = List.of(voters.split(" "));
        assertEquals(expected, verdict());
    }

    @Test
    void theZoneOfANewVoterCanBeGivenAtRunTime() {
        start("abc", 2);
        h.raft.voters = List.of("n0", "n1", "n5");
        assertEquals("UNKNOWN [CONTROLLER_ZONE_UNKNOWN]", verdict());
        h.deliver(new ControllerEvent.ZonesChanged(new TreeMap<>(Map.of("n0", "a", "n1", "b", "n5", "c"))));
        assertEquals("YES []", verdict());
    }

    @Test
    void aDeadReplicaDoesNotCountButItsMasterIsStillToldItsZone() {
        List<Agent> replicas = start("abc", 2);
        replicas.get(2).kill();
        agents.pass(10_000);
        assertEquals("NO [MINIMUM_NEEDS_ZONE]", verdict());
        assertEquals(
                List.of("a", "b", "c"),
                List.copyOf(replicas.get(0).beat().value().view().zones().values()));
    }

    @Test
    void aLearnerDoesNotCount() {
        Agent fourth = start("abca", 2).get(3);
        agents.inSync("g", 1, 2, 3);
        assertEquals("UNKNOWN [MINIMUM_IN_ONE_ZONE]", verdict());
        fourth.learner = true;
        fourth.beat().value();
        assertEquals("YES []", verdict());
    }
}
