package io.mqcontroller.raft.compatibility;

import io.mqcontroller.raft.node.RaftNode;
import org.junit.jupiter.api.Test;

/** Checks that code written against an earlier release of this library still compiles. */
class RaftTypesGoldenTest {
    @Test
    void publicTypesStayCompatible() throws Exception {
        GoldenFiles.assertCompatible("public-types", PublicTypes.facts(RaftNode.class, "io.mqcontroller.raft"));
    }
}
