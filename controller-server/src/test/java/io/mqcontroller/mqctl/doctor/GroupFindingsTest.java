package io.mqcontroller.mqctl.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.Outlook;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests how the leader's risks and answers become findings. */
@NullMarked
class GroupFindingsTest {
    private static final Outlook YES = Outlook.newBuilder().setVerdict("YES").build();

    private final GroupStatus.Builder group = GroupStatus.newBuilder();

    private List<Finding> findings(int groups) {
        group.getGroupBuilder().setCluster("C").setBrokerName("a");
        return new GroupFindings(Collections.nCopies(groups, group.build()), false).findings();
    }

    @Test
    void everyRiskHasASubject() {
        for (RiskKind kind : RiskKind.values()) {
            group.clear().addSurvivesBuilder().setMessages(YES).setWrites(YES);
            group.addRisksBuilder().setCode(kind.name());
            assertNotEquals("risks", findings(1).getFirst().what(), kind::name);
        }
    }

    @Test
    void groupsShareAWarningThatFailsOnlyAStrictCheck() {
        group.addSurvivesBuilder().setFailure("CRASH").setMessages(YES).setWrites(YES);
        group.addRisksBuilder().setCode("FORGOTTEN_DRAIN").setText("drained").setRemedy("undrain GROUP");
        assertEquals(
                Finding.warn("drains", "C/a: drained", "undrain C/a"),
                findings(1).getFirst());

        List<Finding> shared = findings(7);
        assertEquals(
                Finding.warn("drains", "C/a, C/a, C/a, C/a, C/a and 2 more: drained", "undrain GROUP"),
                shared.getFirst());
        assertEquals(
                List.of(false, true, true), shared.stream().map(Finding::isWell).toList());
        assertEquals(0, Finding.exitCode(shared));
        assertEquals(1, Finding.exitCode(shared.stream().map(Finding::strict).toList()));
    }

    @Test
    void aMissingAnswerIsAWarning() {
        assertEquals(
                List.of(false, false), findings(1).stream().map(Finding::isWell).toList());
    }
}
