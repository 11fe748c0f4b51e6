package io.mqcontroller.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.state.Unfitness.Code;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class UnfitnessReaderTest {
    private static final String FOREIGN = "its commit log has another history than its master's";

    @Test
    void theWireAndTheControllerHaveTheSameCodes() {
        assertEquals(
                List.of(Code.values()),
                Stream.of(UnfitCode.values())
                        .filter(sent -> sent != UnfitCode.UNFIT_UNSPECIFIED && sent != UnfitCode.UNRECOGNIZED)
                        .map(sent -> codeOf(sent, "text"))
                        .toList());
    }

    @Test
    void aTextIsNeverSearched() {
        assertEquals(Code.OTHER, codeOf(UnfitCode.UNFIT_UNSPECIFIED, FOREIGN));
        assertEquals(Code.STATE_INCOMPLETE, codeOf(UnfitCode.UNFIT_STATE_INCOMPLETE, FOREIGN));
    }

    @Test
    void aCodeOfANewerSenderStillMakesTheReplicaUnfit() {
        ReplicaStatus replica = ReplicaStatus.newBuilder()
                .setUnfit("why")
                .setUnfitCodeValue(1_000)
                .build();
        assertEquals(Code.OTHER.because("why"), UnfitnessReader.read(replica));
    }

    @Test
    void aReplicaWithoutATextIsFit() {
        assertEquals(Optional.empty(), UnfitnessReader.read(ReplicaStatus.getDefaultInstance()));
    }

    private static Code codeOf(UnfitCode sent, String text) {
        return UnfitnessReader.read(sent, text).orElseThrow().code();
    }
}
