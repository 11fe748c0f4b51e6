package io.mqcontroller.controller.loop;

import static io.mqcontroller.shared.log.Quoted.quoted;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.history.NoteWriter;
import io.mqcontroller.controller.liveness.HeartbeatRelay;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.controller.replication.DecisionLog;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a follower's heartbeats and closed connections of unmodified brokers to the leader, which takes them in here, and the follower's events. */
final class HeartbeatForwarding {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerCore.class);
    private static final int MAX_RELAYED_AT_ONCE = 500;
    private static final int MAX_EVENT_BYTES = 16 << 10;

    private final LoopClock clock;
    private final Consensus consensus;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final HeartbeatIntake heartbeats;
    private final NoteWriter notes;
    private final ControllerObserver observer;
    private final HeartbeatRelay relay;
    private final long intervalMs;
    private long dueMs = Long.MIN_VALUE;

    /** @param intervalMs between two messages, unless a connection was closed */
    HeartbeatForwarding(
            LoopClock clock,
            Consensus consensus,
            DecisionLog log,
            ReplicaLiveness liveness,
            HeartbeatIntake heartbeats,
            NoteWriter notes,
            ControllerObserver observer,
            long intervalMs) {
        this.clock = clock;
        this.consensus = consensus;
        this.log = log;
        this.liveness = liveness;
        this.heartbeats = heartbeats;
        this.notes = notes;
        this.observer = observer;
        this.intervalMs = intervalMs;
        relay = new HeartbeatRelay(consensus.self(), liveness);
    }

    private boolean hasLeader() {
        return !log.isLeading() && log.leader().isPresent();
    }

    void heard(ReplicaKey replica) {
        if (hasLeader()) {
            relay.heard(replica);
        }
    }

    void closed(long connection) {
        if (hasLeader()) {
            relay.closed(connection);
        }
    }

    /** There is no leader to tell, or this member is it. */
    void clear() {
        relay.clear();
    }

    /** Another leader knows nothing yet. */
    void startOver() {
        relay.startOver();
    }

    /** On the loop's clock. */
    long dueMs() {
        return relay.isEmpty() ? Long.MAX_VALUE : dueMs;
    }

    void take(ControllerEvent.Relayed relayed) {
        if (!log.isLeading()) {
            return;
        }
        try {
            RelayCodec.Relay content = RelayCodec.decode(relayed.payload(), clock.nowMs());
            for (HeartbeatReport report : content.heartbeats()) {
                if (heartbeats.admits(report)) {
                    heartbeats.hear(report, relayed.from());
                    observer.onHeartbeat(true);
                }
            }
            for (long connection : content.closed()) {
                liveness.closed(relayed.from(), connection, clock.nowMs());
            }
            content.events().stream()
                    .filter(event -> event.getSerializedSize() <= MAX_EVENT_BYTES)
                    .forEach(notes::addSoon);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            LOG.atWarn()
                    .addKeyValue("from", relayed.from())
                    .addKeyValue("reason", quoted(e.getMessage()))
                    .log("event=relay_unreadable");
        }
    }

    void advance() {
        if (relay.isEmpty() || !hasLeader()) {
            return;
        }
        if (clock.nowMs() < dueMs && !relay.hasCloses()) {
            return;
        }
        dueMs = clock.nowMs() + intervalMs;
        while (!relay.isEmpty()) {
            List<HeartbeatReport> heartbeats = relay.takeHeartbeats(MAX_RELAYED_AT_ONCE);
            // Closed connections go last: they count against the heartbeats before them.
            List<Long> closed = heartbeats.size() < MAX_RELAYED_AT_ONCE ? relay.takeClosed() : List.of();
            consensus.sendApplication(log.leader().get(), RelayCodec.encode(heartbeats, closed, clock.nowMs()));
        }
    }
}
