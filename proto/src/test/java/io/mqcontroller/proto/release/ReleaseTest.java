package io.mqcontroller.proto.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ReleaseTest {
    @ParameterizedTest
    @CsvSource({"0.6.0, 0.6.0", "0.6.12-patched, 0.6.12", "0.3.0, 0.3.0", "0.1.0-SNAPSHOT, a release before 0.3.0"})
    void anOlderPeerIsToldItsVersionAndBothUpgradePaths(String version, String named) {
        assertEquals(
                Optional.of(
                        "the agent runs " + named + ", but 0.7.0 or later is needed; first upgrade to 0.7.0 by rolling"
                                + " restarts, or stop everything and start the new release on the same data"),
                Release.rejectionOf("the agent", version));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.7.0", "0.8.0-SNAPSHOT", "0.10.0", "1.0.0", "", "companion", "0.6", "0.6.99999999999"})
    void onlyAnOlderNumberIsRejected(String version) {
        assertEquals(Optional.empty(), Release.rejectionOf("the agent", version));
    }
}
