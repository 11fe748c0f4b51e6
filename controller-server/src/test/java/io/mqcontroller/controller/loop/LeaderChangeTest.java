package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests that an agent's connection to a former leader does not affect its liveness. */
@NullMarked
class LeaderChangeTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final Agents.Agent master = agents.group("g", 2).get(0);

    @Test
    void aFormerLeaderRelaysOnlyUnmodifiedBrokers() throws Exception {
        h.group("unmodified", 2);
        h.follow(CoreHarness.OTHER);
        assertEquals(
                List.of("unmodified", "unmodified"),
                RelayCodec.decode(h.raft.sent.get(0).payload(), 0).heartbeats().stream()
                        .map(report -> report.group().brokerName())
                        .toList());
    }

    @Test
    void anAgentKeepsItsGracePeriodWhenItClosesItsConnectionOfAnEarlierTerm() {
        leadAgain();
        h.close(master.broker.connection);
        assertMasterGetsThreeSeconds();
    }

    private void leadAgain() {
        master.freeze();
        h.follow(CoreHarness.OTHER);
        h.lead(3);
    }

    private void assertMasterGetsThreeSeconds() {
        agents.pass(2_990);
        assertTrue(h.group("g").isMaster(master.id()));
        agents.pass(20);
        assertFalse(h.group("g").isMaster(master.id()));
    }
}
