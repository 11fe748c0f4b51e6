package io.mqcontroller.mqctl.node;

import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks the numbers of the exit codes of {@code mqctl}. */
@NullMarked
class ExitCodesGoldenTest {
    @Test
    void exitCodesKeepTheirNumbers() {
        List<String> facts = new ArrayList<>();
        for (ExitCode code : ExitCode.values()) {
            facts.add("mqctl " + code + " = " + code.number());
        }
        for (ClusterStatus.Health health : ClusterStatus.Health.values()) {
            facts.add("mqctl health " + health + " = " + health.ordinal());
        }
        facts.add("mqctl health USAGE = " + HealthCommand.WRONG_USAGE);
        GoldenFiles.assertCompatible("mqctl-exit-codes", facts);
    }
}
