package io.mqcontroller.agent.spi;

import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.mqcontroller.raft.compatibility.PublicTypes;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks that an implementation of an earlier release's SPI still compiles. */
@NullMarked
class SpiTypesGoldenTest {
    @Test
    void publicTypesStayCompatible() throws Exception {
        GoldenFiles.assertCompatible("spi-types", PublicTypes.facts(BrokerReplica.class, "io.mqcontroller.agent.spi"));
    }
}
