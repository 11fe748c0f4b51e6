package io.mqcontroller.agent.replication;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives a test of real stores their folder, and closes them after it. */
public abstract class StoreScenario {
    @TempDir
    protected Path folder;

    protected final Map<String, StoreReplica> replicas = new HashMap<>();

    @AfterEach
    void close() {
        replicas.values().parallelStream().forEach(StoreReplica::close);
    }
}
