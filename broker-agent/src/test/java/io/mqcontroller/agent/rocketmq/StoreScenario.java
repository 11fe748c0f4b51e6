package io.mqcontroller.agent.rocketmq;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives a test of real stores their folder, and closes them after it. */
abstract class StoreScenario {
    @TempDir
    Path folder;

    final Map<String, StoreReplica> replicas = new HashMap<>();

    @AfterEach
    void close() {
        replicas.values().parallelStream().forEach(StoreReplica::close);
    }
}
