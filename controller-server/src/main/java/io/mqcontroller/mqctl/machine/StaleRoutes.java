package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.events.Events;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Waits until no client's route can name a drained replica as master. A former master forwards the sends that still reach it, but only
 * while its machine runs.
 */
public final class StaleRoutes {
    /** RocketMQ's clients refresh their routes every 30 s, and the name servers need a moment to learn of the new master. */
    public static final Duration DEFAULT_SETTLE = Duration.ofSeconds(35);

    private final Session session;
    private final Controllers controllers;
    private final long settleMs;

    /** An event counts once, so that a clock that has jumped cannot prolong the wait without end. */
    private final Set<Event> counted = new HashSet<>();

    private final Set<Replicas.Id> masters = new HashSet<>();
    private final Set<Replicas.Id> drained = new HashSet<>();
    private boolean masterLeft;
    private boolean assumedMaster;

    public StaleRoutes(Session session, Controllers controllers, Duration settle) {
        this.session = session;
        this.controllers = controllers;
        this.settleMs = settle.toMillis();
    }

    /** Must get every reply to a drain. */
    public DrainReply observe(DrainReply reply) {
        for (DrainedReplica replica : reply.getReplicasList()) {
            Replicas.Id id = new Replicas.Id(replica.getGroup(), replica.getBrokerId());
            drained.add(id);
            if (replica.getMaster()) {
                masters.add(id);
            } else {
                masterLeft |= masters.remove(id);
            }
        }
        return reply;
    }

    /**
     * Returns when the stop can follow immediately. A role can return meanwhile, because a drained replica is elected if its successor
     * fails. The wait then begins again.
     *
     * @param ready repeats the drain, and returns what prevents the stop
     * @param atMost limits each wait for {@code ready}
     * @param otherwise ends the message of a timeout
     */
    public void await(Waiting.Step ready, Duration atMost, String otherwise, Consumer<String> progress)
            throws CallException {
        while (true) {
            session.waiting().poll(Waiting.patiently(ready), atMost, otherwise);
            long leftMs = Math.max(masterLeft ? settleMs : 0, leftByHistoryMs());
            if (leftMs == 0) {
                return;
            }
            progress.accept("waiting " + Units.duration(leftMs) + " for clients to refresh their routes");
            if (!session.pause(leftMs)) {
                throw new CallException(ExitCode.FAILED, "interrupted; " + otherwise);
            }
            masterLeft = false;
        }
    }

    /** A role may have moved without this command's notice: by a failover, an operator, or an earlier drain. */
    private long leftByHistoryMs() {
        if (drained.isEmpty()) {
            return 0;
        }
        try {
            Optional<NodeStatusReply> leader = ClusterStatus.ask(controllers).leader();
            return leader.isEmpty()
                    ? assumeMaster()
                    : leftMs(
                            Events.ask(controllers, Events.of("", Events.MAX_LIMIT)),
                            leader.get().getWallMs());
        } catch (CallException unknown) {
            return assumeMaster();
        }
    }

    private long leftMs(List<Event> events, long nowWallMs) {
        long leftMs =
                events.size() == Events.MAX_LIMIT && leftMs(events.getFirst(), nowWallMs) > 0 ? assumeMaster() : 0;
        for (Event event : events) {
            if (event.getKind() == EventKind.MASTER_CHANGED
                    && drained.contains(new Replicas.Id(event.getGroup(), event.getMasterBefore()))
                    && counted.add(event)) {
                leftMs = Math.max(leftMs, leftMs(event, nowWallMs));
            }
        }
        return leftMs;
    }

    private long leftMs(Event event, long nowWallMs) {
        return event.getAtWallMs() == 0
                ? settleMs
                : Math.clamp(event.getAtWallMs() + settleMs - nowWallMs, 0, settleMs);
    }

    /** One whole wait makes up for a history that is unavailable or too short. */
    private long assumeMaster() {
        long leftMs = assumedMaster ? 0 : settleMs;
        assumedMaster = true;
        return leftMs;
    }
}
