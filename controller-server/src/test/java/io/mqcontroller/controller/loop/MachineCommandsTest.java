package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.proto.controller.MachineStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code mqctl}'s commands for machines against the leader's real rule. */
@NullMarked
@Tag("extended")
class MachineCommandsTest {
    private final Site site = new Site();
    private final CoreMqctl ctl = new CoreMqctl(site.h);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private static String roll(Path directory) {
        return "roll --exec=- --yes --wait 5s --timeout 1s --state " + directory.resolve("roll");
    }

    /** An uptime of 0 would mean that it is not known. */
    private void letTimePass() {
        site.h.pass(1);
        site.agents.all.forEach(agent -> agent.beat().value());
    }

    @Test
    void theSecondMachineMayNotStopUntilTheFirstIsUndrained() {
        site.group("g", 2, 1, 2, 3);
        ctl.expect(0, "drain --machine 10.1.0.3 --wait", "drained: controller n2", "10.1.0.3 may stop now");
        ctl.expect(
                4,
                "drain --machine 10.1.0.2 --wait",
                "lose their majority (already drained: n2)",
                "C/g would not accept");
        ctl.expect(0, "machines", "10.1.0.1, 10.1.0.2 may not stop: the controllers would lose their majority");
        ctl.expect(0, "undrain --machine 10.1.0.3 --wait", "10.1.0.3 has recovered");
        ctl.expect(0, "drain --machine 10.1.0.2 --wait", "10.1.0.2 may stop now");
    }

    @Test
    void allowedDowntimeDoesNotWaitForRolesThatHaveNowhereToGo() {
        site.group("g", 2, 1, 2, 3);
        String drain = "drain --wait 1ms --allow-downtime --machine ";
        ctl.expect(0, drain + "10.1.0.3");
        ctl.expect(0, drain + "10.1.0.2");
        ctl.expect(0, drain + "10.1.0.1", "is still master", "n0 is still the leader", "lose their majority");
    }

    @Test
    void aParallelRollTakesOneMachineOfEachOfTwentyGroups(@TempDir Path directory) {
        for (int i = 0; i < 20; i++) {
            site.group("g" + i, 2, 3 * i + 1, 3 * i + 2, 3 * i + 3);
        }
        letTimePass();
        ctl.expect(0, roll(directory) + " --parallel 60", "[20/60]");
        assertEquals(
                20,
                site.machines().stream()
                        .mapToInt(MachineStatus::getDrainedCount)
                        .sum());
    }

    @Test
    void slavesThatHaveBecomeReadOnlyDoNotStopARoll(@TempDir Path directory) throws IOException {
        List<Agent> replicas = site.group("g", 2, 11, 12, 13);
        for (Agent slave : replicas.subList(1, 3)) {
            Site.report(slave, status -> status.getHealthBuilder().setReadOnly(true));
        }
        letTimePass();
        ctl.expect(4, roll(directory) + " --machine 10.1.0.11", "--allow-downtime");
        Files.writeString(directory.resolve("roll"), "10.1.0.11=begun");
        ctl.expect(0, roll(directory) + " --machine 10.1.0.11 --resume", "restart 10.1.0.11 now");
    }
}
