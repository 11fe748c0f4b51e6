package io.mqcontroller.server.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.UnknownFieldSet;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.SlaveStatus;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class StatusBoundsTest {

    private final StatusBounds bounds = new StatusBounds();

    private static AgentStatus.Builder ordinary() {
        return AgentStatus.newBuilder()
                .setLeaseRemainingMs(1_500)
                .setZone("a")
                .addSlaves(SlaveStatus.newBuilder()
                        .setBrokerId(2)
                        .setLagBytes(7)
                        .setLagMessages(0)
                        .setConnected(true))
                .setLogComparison(LogComparison.newBuilder()
                        .setState(LogState.LOG_COMPARED)
                        .setWholePassMsAgo(0))
                .setDurability(DurabilitySettings.newBuilder().setAllAck(true).putClientSettings("acl", "true"));
    }

    @Test
    void anOrdinaryStatusIsKeptAsItIsAndEachChangeArrives() {
        for (AgentStatus.Builder status : List.of(
                ordinary(), ordinary().setLeaseRemainingMs(9), ordinary().setZone("b"), AgentStatus.newBuilder())) {
            assertEquals(status.build(), bounds.bound(status.build()));
        }
    }

    /** The leader copies such values into a group's status, and a builder throws if it gets an unrecognized one. */
    @Test
    void anEnumValueThatOnlyANewerAgentKnowsCountsAsNotReported() {
        AgentStatus.Builder status = ordinary().setCompanionValue(99);
        status.getLogComparisonBuilder().setStateValue(99);

        AgentStatus.Builder expected = ordinary();
        expected.getLogComparisonBuilder().clearState();
        assertEquals(expected.build(), bounds.bound(status.build()));
    }

    @Test
    void everyTextListAndNumberIsBoundedAtEveryDepth() {
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(999, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        AgentStatus.Builder status = ordinary()
                .setLeaseRemainingMs(-1)
                .setZone("\033" + "z".repeat(1_000))
                .setUnknownFields(unknown);
        status.getSlavesBuilder(0).setLagBytes(-1).setUnknownFields(unknown);
        status.getLogComparisonBuilder().setDamage("\"\n").setDifferences(-1);
        status.getDurabilityBuilder().setMinInSyncReplicas(-1).addAllWarnings(Collections.nCopies(50, "w\n"));
        IntStream.range(0, 500).forEach(i -> status.getDurabilityBuilder().putClientSettings("key" + i, "\t"));

        AgentStatus.Builder expected =
                ordinary().setLeaseRemainingMs(0).setZone(" " + "z".repeat(Limits.MAX_TEXT_LENGTH - 1));
        expected.getSlavesBuilder(0).setLagBytes(0);
        expected.getLogComparisonBuilder().setDamage("' ");
        expected.getDurabilityBuilder().addAllWarnings(Collections.nCopies(8, "w "));
        IntStream.range(0, 99).forEach(i -> expected.getDurabilityBuilder().putClientSettings("key" + i, " "));
        assertEquals(expected.build(), bounds.bound(status.build()));
    }
}
