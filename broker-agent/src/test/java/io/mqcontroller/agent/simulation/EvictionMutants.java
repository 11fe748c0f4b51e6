package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentCore;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.ReplicaViews;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** Breaks the rules by which slaves leave and rejoin the SyncStateSet. {@link ReplicationFaults} exposes these mutants. */
@NullMarked
final class EvictionMutants {
    private EvictionMutants() {}

    /** A slave that is still joining never counts as a straggler. */
    static AgentInterference measuresOnlyMembers() {
        return beforeEachStep((agent, nowMs) -> straggling(agent).forEach((id, slave) -> {
            if (!agent.status().confirmed().members().contains(id)) {
                Reflection.call(slave, "restartMeasurement", List.of(long.class), nowMs);
            }
        }));
    }

    /** The time in which the master itself was paused counts against its slaves. */
    static AgentInterference ignoresOwnPauses() {
        return beforeEachStep((agent, nowMs) -> Reflection.setField(evictions(agent), "observedMs", nowMs));
    }

    /** The master knows only the zones that its current leader names. */
    static AgentInterference forgetsZones() {
        return beforeEachStep((agent, nowMs) -> ((Map<?, ?>) Reflection.field(evictions(agent), "zones")).clear());
    }

    /** A new master takes the members that its election has kept for present. */
    static AgentInterference awaitsNoKeptMember() {
        return beforeEachStep((agent, nowMs) -> ((Set<?>)
                        Reflection.field(Reflection.field(Reflection.field(agent, "keeper"), "kept"), "awaited"))
                .clear());
    }

    /** A master relies on the minimum to protect its former members. */
    static AgentInterference neverWithholds() {
        return beforeEachStep((agent, nowMs) ->
                Reflection.setField(Reflection.field(Reflection.field(agent, "keeper"), "former"), "offered", false));
    }

    /** The last slave of a group stays for {@code haMaxTimeSlaveNotCatchup}. */
    static AgentInterference waitsForLateSlaves() {
        return beforeEachStep((agent, nowMs) -> late(agent).clear());
    }

    static AgentInterference noBackoffForLateSlaves() {
        return beforeEachStep((agent, nowMs) -> late(agent).values().forEach(EvictionMutants::forgetBackoff));
    }

    static AgentInterference noBackoff() {
        return beforeEachStep((agent, nowMs) -> straggling(agent).values().forEach(EvictionMutants::forgetBackoff));
    }

    static AgentInterference constantBackoff() {
        return beforeEachStep((agent, nowMs) -> straggling(agent).values().stream()
                .filter(slave -> !backsOff(slave, nowMs))
                .forEach(EvictionMutants::forgetBackoff));
    }

    /** No slave joins while a back-off lasts, even if the group needs it. */
    static AgentInterference backoffNeverWaived() {
        return beforeEachStep((agent, nowMs) -> {
            if (straggling(agent).values().stream().anyMatch(slave -> backsOff(slave, nowMs))) {
                Reflection.setField(Reflection.field(agent, "keeper"), "joinDueMs", nowMs + 100);
            }
        });
    }

    /** An isolated master keeps its slaves in the set, but never gives way to them. */
    static AgentInterference isolationNeverLasts() {
        return beforeEachStep(
                (agent, nowMs) -> Reflection.setField(evictions(agent), "isolatedSinceMs", Long.MAX_VALUE));
    }

    static AgentInterference allSeemAlive() {
        return seeingSlaves(true);
    }

    static AgentInterference slavesSeemDead() {
        return seeingSlaves(false);
    }

    /** A join that the leader rejects because it has no heartbeat of the slave waits as long as after any other rejection. */
    static AgentInterference retriesJoinsLate() {
        return AgentInterference.altering(
                AgentEvent.Answered.class,
                answered -> answered.answer() instanceof ControllerAnswer.NotDone notDone
                                && notDone.reason() == ControllerAnswer.Reason.REPLICA_NOT_ALIVE
                        ? new AgentEvent.Answered(
                                answered.connection(),
                                answered.request(),
                                new ControllerAnswer.NotDone(ControllerAnswer.Reason.OTHER, "", ""))
                        : answered);
    }

    private static AgentInterference seeingSlaves(boolean alive) {
        return AgentInterference.altering(
                AgentEvent.class, event -> AgentInterference.withGroup(event, group -> withSlaves(group, alive)));
    }

    private static GroupView withSlaves(GroupView group, boolean alive) {
        List<ReplicaView> replicas = group.replicas().stream()
                .map(replica -> replica.brokerId() == group.master()
                        ? replica
                        : ReplicaViews.of(replica.brokerId(), replica.address(), replica.haAddress(), alive, true))
                .toList();
        return new GroupView(group.master(), group.masterEpoch(), group.syncStateSet(), replicas);
    }

    private static AgentInterference beforeEachStep(BiConsumer<AgentCore, Long> change) {
        return new AgentInterference() {
            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                change.accept(agent, nowMs);
                return super.step(agent, nowMs, event);
            }
        };
    }

    private static Object evictions(AgentCore agent) {
        return Reflection.field(Reflection.field(agent, "keeper"), "evictions");
    }

    private static Map<?, ?> straggling(AgentCore agent) {
        return (Map<?, ?>) Reflection.field(evictions(agent), "straggling");
    }

    private static Map<?, ?> late(AgentCore agent) {
        return (Map<?, ?>) Reflection.field(Reflection.field(evictions(agent), "late"), "slaves");
    }

    private static boolean backsOff(Object slave, long nowMs) {
        return (Boolean) Reflection.call(slave, "backsOff", List.of(long.class), nowMs);
    }

    private static void forgetBackoff(Object slave) {
        Reflection.setField(slave, "rejoinMs", Long.MIN_VALUE);
    }
}
