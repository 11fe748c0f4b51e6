package io.mqcontroller.agent.simulation;

import static io.mqcontroller.agent.simulation.Reflection.call;
import static io.mqcontroller.agent.simulation.Reflection.callStatic;
import static io.mqcontroller.agent.simulation.Reflection.field;

import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.loop.ControllerCore;
import io.mqcontroller.controller.loop.ControllerEvent;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a controller relay as older releases do, by reflection. A former leader relays its agents' last heartbeats and their closed
 * connections, and a leader accepts them.
 */
@NullMarked
final class OlderRelay {
    private final ControllerCore core;
    private final ReplicaLiveness liveness;
    private final DecisionLog log;

    OlderRelay(ControllerCore core) {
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
        for (ControllerEvent event : events) {
            if (log.isLeading() && event instanceof ControllerEvent.Relayed relayed) {
                acceptAll(relayed);
            }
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

    private void acceptAll(ControllerEvent.Relayed relayed) {
        long nowMs = ((LoopClock) field(core, "clock")).nowMs();
        String codec = ControllerCore.class.getPackageName() + ".RelayCodec";
        Object relay = callStatic(codec, "decode", List.of(Bytes.class, long.class), relayed.payload(), nowMs);
        for (Object report : (List<?>) field(relay, "heartbeats")) {
            liveness.hear((HeartbeatReport) report, relayed.from(), nowMs);
        }
        for (Object connection : (List<?>) field(relay, "closed")) {
            liveness.closed(relayed.from(), (long) connection, nowMs);
        }
    }
}
