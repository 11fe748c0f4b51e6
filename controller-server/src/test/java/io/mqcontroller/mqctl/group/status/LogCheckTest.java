package io.mqcontroller.mqctl.group.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LogCheckTest {
    @Test
    void theCoverageIsShownOnlyIfALargePartIsNotCompared() {
        assertEquals(
                Optional.of(
                        "replica 2 has scanned 40.0 GiB of its 100.0 GiB of commit log for disk errors in this pass"),
                coverage(40L << 30));
        assertEquals(Optional.empty(), coverage((100L << 30) - (1 << 20)));
    }

    private static Optional<String> coverage(long comparedBytes) {
        return LogCheck.coverage(ReplicaStatus.newBuilder()
                .setBrokerId(2)
                .setLogComparison(LogComparison.newBuilder()
                        .setState(LogState.LOG_COMPARED)
                        .setTotalBytes(100L << 30)
                        .setComparedBytes(comparedBytes))
                .build());
    }
}
