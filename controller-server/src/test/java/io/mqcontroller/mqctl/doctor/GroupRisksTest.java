package io.mqcontroller.mqctl.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.GroupStatus;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupRisksTest {
    private static final long NOW_MS = 100_000_000;

    private static GroupStatus.Builder safe() {
        GroupStatus.Builder group = GroupStatus.newBuilder();
        group.addReplicasBuilder().setBrokerId(1).setAddress("h1:1");
        group.addReplicasBuilder().setBrokerId(2).setAddress("h2:1");
        group.addSurvivesBuilder().setFailure("POWER_CUT").setVerdict("YES");
        return group;
    }

    private static List<Finding> findings(GroupStatus.Builder group) {
        return new GroupRisks(Collections.nCopies(7, group.build()), NOW_MS).findings();
    }

    @Test
    void aSafeGroupUnderMaintenanceHasNoWarning() {
        GroupStatus.Builder group = safe();
        group.getReplicasBuilder(0).setDrained(true).setDrainedAtWallMs(NOW_MS - 60_000);
        assertEquals(
                List.of(true, true),
                findings(group).stream().map(Finding::isWell).toList());
    }

    @Test
    void theLeastPreparedReplicaDecidesThePauseOfClients() {
        GroupStatus.Builder group = safe();
        group.getReplicasBuilder(0)
                .getDurabilityBuilder()
                .addClientFailover("killFrozenBroker")
                .addClientFailover("masterAddress");
        assertTrue(findings(group).get(1).found().contains("not reported"));

        group.getReplicasBuilder(1).getDurabilityBuilder().addClientFailover("routeRefresh");
        assertTrue(findings(group).get(1).found().contains("30 s after a hang"));
        assertTrue(findings(group).get(1).remedy().startsWith("set killFrozenBroker = true"));

        group.getReplicasBuilder(1).getDurabilityBuilder().setClientFailover(0, "killFrozenBroker");
        assertTrue(findings(group).get(1).isWell());
        assertTrue(findings(group).get(1).found().contains("30 s after a lost machine, or a minute if it ran"));

        group.getReplicasBuilder(1).getDurabilityBuilder().addClientFailover("masterAddress");
        assertTrue(findings(group).get(1).found().endsWith("master's address after a lost machine"));
    }

    @Test
    void aRetentionBelowTheWaitOfTimedMessagesIsAWarning() {
        GroupStatus.Builder group = safe();
        var reported = group.getReplicasBuilder(1).getDurabilityBuilder();
        reported.putClientSettings("fileReservedTime", "48");
        assertTrue(findings(group).stream().allMatch(Finding::isWell));

        reported.putClientSettings("fileReservedTime", "24");
        assertTrue(findings(group).get(1).warning());
        assertTrue(findings(group).get(1).found().contains("files for 48 h"));

        reported.putClientSettings("timerMaxDelaySec", "86400");
        assertTrue(findings(group).stream().allMatch(Finding::isWell));
    }

    @Test
    void unknownDurabilityIsAWarning() {
        assertTrue(findings(safe().clearSurvives()).get(0).warning());
    }

    @Test
    void eachRiskIsOneWarningThatFailsOnlyAStrictCheck() {
        GroupStatus.Builder group = safe();
        group.getSurvivesBuilder(0).setVerdict("NO").addSettings("flushDiskType = SYNC_FLUSH");
        group.getFlappingBuilder().setFlapping(true);
        group.getReplicasBuilder(1)
                .setAddress("h1:2")
                .setDrained(true)
                .setDrainedAtWallMs(1)
                .getDurabilityBuilder()
                .setCleanForcibly(true)
                .addWarnings("yes is not true");
        List<Finding> findings = findings(group);
        assertEquals(
                List.of(
                        "misspelt setting",
                        "durability",
                        "durability",
                        "client pause",
                        "placement",
                        "drains",
                        "flapping"),
                findings.stream().map(Finding::what).toList());
        assertTrue(findings.get(1).found().endsWith("and 2 more: survives a power cut: no"), findings::toString);
        assertTrue(
                findings.get(1).remedy().startsWith("set flushDiskType = SYNC_FLUSH (in broker.conf, then mqctl roll)"),
                findings::toString);
        assertEquals(0, Finding.exitCode(findings));
        assertEquals(1, Finding.exitCode(findings.stream().map(Finding::strict).toList()));
    }
}
