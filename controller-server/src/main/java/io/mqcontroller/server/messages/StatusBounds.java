package io.mqcontroller.server.messages;

import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.shared.broker.MessageBounds;
import org.jspecify.annotations.NullMarked;

/** Applies the {@link MessageBounds} to the status in the heartbeats of one connection. */
@NullMarked
final class StatusBounds {
    // Most of a status hardly ever changes, so it is bounded once instead of with each heartbeat.
    private AgentStatus lastSteady = AgentStatus.getDefaultInstance();
    private AgentStatus lastBounded = lastSteady;
    private ReplicaHealth lastHealth = ReplicaHealth.getDefaultInstance();

    AgentStatus bound(AgentStatus status) {
        AgentStatus steady = status.toBuilder()
                .clearLeaseRemainingMs()
                .clearSlaves()
                .clearLogComparison()
                .clearHealth()
                .clearClock()
                .build();
        if (!steady.equals(lastSteady)) {
            lastSteady = steady;
            lastBounded = MessageBounds.bound(steady);
        }
        AgentStatus.Builder bounded =
                lastBounded.toBuilder().setLeaseRemainingMs(Math.max(0, status.getLeaseRemainingMs()));
        status.getSlavesList().forEach(slave -> bounded.addSlaves(MessageBounds.bound(slave)));
        if (status.hasLogComparison()) {
            bounded.setLogComparison(MessageBounds.bound(status.getLogComparison()));
        }
        if (status.hasClock()) {
            bounded.getClockBuilder()
                    .setWallMs(status.getClock().getWallMs())
                    .setMonotonicMs(status.getClock().getMonotonicMs());
        }
        if (status.hasHealth()) {
            if (!status.getHealth().equals(lastHealth)) {
                lastHealth = MessageBounds.bound(status.getHealth());
            }
            bounded.setHealth(lastHealth);
        }
        return bounded.build();
    }
}
