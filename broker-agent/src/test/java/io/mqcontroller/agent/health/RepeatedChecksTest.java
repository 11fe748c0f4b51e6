package io.mqcontroller.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.proto.controller.FailedAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RepeatedChecksTest {
    private Optional<FailedAddress> result = Optional.of(FailedAddress.newBuilder()
            .setBrokerId(2)
            .setAddress("a")
            .setReason("refused")
            .build());
    private final RepeatedChecks<String> checks =
            new RepeatedChecks<>(target -> CompletableFuture.completedFuture(result));

    private List<Integer> rounds(int... epochs) {
        return Arrays.stream(epochs)
                .mapToObj(epoch -> {
                    checks.beginRound();
                    return checks.failures(List.of("a"), epoch).size();
                })
                .toList();
    }

    @Test
    void theThirdFailureIsReportedUntilASuccessOrANewEpoch() {
        assertEquals(List.of(0, 0, 0, 1, 0, 0, 0, 1), rounds(1, 1, 1, 1, 2, 2, 2, 2));
        result = Optional.empty();
        assertEquals(List.of(0), rounds(2));
    }
}
