package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.Survival;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the verdicts for a crash, a power cut, a lost disk and a lost machine, in that order. */
class SurvivalTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 2);
    private final Agent one = replicas.get(0);
    private final Agent two = replicas.get(1);

    private static void configure(Agent agent, boolean allAck, boolean syncFlush) {
        agent.status = AgentStatus.newBuilder()
                .setDurability(DurabilitySettings.newBuilder()
                        .setAllAck(allAck)
                        .setSyncFlush(syncFlush)
                        .setMinInSyncReplicas(1)
                        .setInSyncReplicas(1))
                .build();
        agent.beat().value();
    }

    private String verdicts() {
        return h.details("g").getSurvivesList().stream()
                .map(Survival::getVerdict)
                .collect(Collectors.joining(" "));
    }

    @Test
    void unreportedSettingsAreUnknown() {
        assertEquals("UNKNOWN UNKNOWN UNKNOWN NO", verdicts());
        configure(one, true, true);
        assertEquals("YES UNKNOWN YES NO", verdicts());
    }

    @Test
    void theDefaultsSurviveNothingAndNameTheKeys() {
        configure(one, false, false);
        assertEquals("NO NO NO NO", verdicts());
        assertEquals(
                List.of("allAckInSyncStateSet = true", "flushDiskType = SYNC_FLUSH"),
                h.details("g").getSurvives(1).getSettingsList());
    }

    @Test
    void safeSettingsNeedASlaveInSyncOnAnotherHost() {
        two.kill();
        agents.pass(10_000);
        two.broker.address = "127.0.0.2:10911";
        two.register().value();
        configure(one, true, true);
        configure(two, true, false);
        assertEquals("YES NO YES YES", verdicts());
        configure(two, true, true);
        assertEquals("YES YES YES YES", verdicts());
        agents.inSync("g", 1);
        assertEquals("YES YES NO NO", verdicts());
        h.deliver(new ControllerEvent.PolicyChanged(new UncleanPolicy()));
        assertEquals("NO NO NO NO", verdicts());
    }
}
