package io.mqcontroller.agent.simulation;

import static io.mqcontroller.agent.simulation.Reflection.call;
import static io.mqcontroller.agent.simulation.Reflection.field;

import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.loop.ControllerCore;
import io.mqcontroller.controller.loop.ControllerEvent;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.raft.core.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a former leader relay its agents' last heartbeats and their closed connections, by reflection. It serves a mutant.
 */
@NullMarked
final class AgentRelay {
    private final ControllerCore core;
    private final ReplicaLiveness liveness;
    private final DecisionLog log;

    AgentRelay(ControllerCore core) {
        this.core = core;
        liveness = (ReplicaLiveness) field(core, "liveness");
        log = (DecisionLog) field(core, "log");
    }

    /** Replaces {@link ControllerCore#turn}. */
    void turn(long nowMs, List<ControllerEvent> events) {
        Map<ReplicaKey, Long> ofLeader = log.isLeading() ? connections() : Map.of();
        core.turn(nowMs, events);
        if (!log.isLeading() && !ofLeader.isEmpty()) {
            ofLeader.forEach(this::restoreConnection);
            call(field(core, "forwarding"), "startOver", List.of());
        }
    }

    private Map<ReplicaKey, Long> connections() {
        Map<ReplicaKey, Long> connections = new LinkedHashMap<>();
        log.speculative()
                .groups()
                .forEach((name, group) -> group.replicas().keySet().forEach(id -> {
                    ReplicaKey key = new ReplicaKey(name, id);
                    liveness.connectionOf(key).ifPresent(connection -> connections.put(key, connection));
                }));
        return connections;
    }

    private void restoreConnection(ReplicaKey key, long connection) {
        Object life = call(liveness, "findOrCreate", List.of(ReplicaKey.class), key);
        List<Class<?>> types = List.of(life.getClass(), NodeId.class, long.class, long.class);
        call(liveness, "travel", types, life, field(liveness, "self"), connection, field(life, "heardAtMs"));
    }
}
