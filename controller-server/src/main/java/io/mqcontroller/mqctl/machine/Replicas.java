package io.mqcontroller.mqctl.machine;

import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupCheck;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A set of replicas that stop together. Its methods are pure: they tell from the leader's status of the groups what a restart of these
 * replicas still waits for, and return an empty result if that is nothing.
 */
public record Replicas(Set<Id> ids) {
    public static final Replicas NONE = new Replicas(Set.of());

    /** Identifies a replica among those of all groups. */
    public record Id(GroupName group, long brokerId) {
        public static Id of(GroupStatus group, ReplicaStatus replica) {
            return new Id(group.getGroup(), replica.getBrokerId());
        }

        @Override
        public String toString() {
            return "broker " + brokerId + " of " + Groups.name(group);
        }
    }

    public Replicas {
        ids = Set.copyOf(ids);
    }

    public static Replicas on(String host, List<GroupStatus> groups) {
        return of(groups.stream()
                .flatMap(group -> group.getReplicasList().stream()
                        .filter(replica -> GroupReports.machineOf(replica).equalsIgnoreCase(host))
                        .map(replica -> Id.of(group, replica))));
    }

    public static Replicas of(DrainReply reply) {
        return of(reply.getReplicasList().stream().map(replica -> new Id(replica.getGroup(), replica.getBrokerId())));
    }

    public static Replicas of(Stream<Id> ids) {
        return new Replicas(ids.collect(Collectors.toSet()));
    }

    public boolean contains(GroupStatus group, ReplicaStatus replica) {
        return ids.contains(Id.of(group, replica));
    }

    public Stream<ReplicaStatus> in(GroupStatus group) {
        return group.getReplicasList().stream().filter(replica -> contains(group, replica));
    }

    public boolean hasOneIn(GroupStatus group) {
        return in(group).findAny().isPresent();
    }

    /** The group's other replicas that can be in its SyncStateSet. */
    public List<ReplicaStatus> othersIn(GroupStatus group) {
        return group.getReplicasList().stream()
                .filter(replica -> !replica.getLearner() && !contains(group, replica))
                .toList();
    }

    /** Whether no switchover can leave these replicas, however long it is awaited: the group's others are read-only, or it has none. */
    public boolean mustKeepMaster(GroupStatus group) {
        return othersIn(group).stream().allMatch(GroupCheck::isReadOnlySlave);
    }

    /** Whether each of the group's other replicas is drained, down or read-only. */
    boolean leaveNoSuccessor(GroupStatus group) {
        return othersIn(group).stream()
                .allMatch(other -> other.getDrained() || !other.getAlive() || GroupCheck.isReadOnlySlave(other));
    }

    /** Returns which replica is not proven to have started within the given time. */
    public Optional<String> whyNotRestarted(List<GroupStatus> groups, long withinMs) {
        return groups.stream()
                .flatMap(group -> in(group)
                        .filter(replica -> !replica.getAlive()
                                || replica.getRegisteredMs() == 0
                                || replica.getRegisteredMs() > withinMs)
                        .map(replica ->
                                Id.of(group, replica) + (replica.getAlive() ? " has not restarted" : " is down")))
                .findFirst();
    }

    /** Returns which replica is not in sync and fit to be master, or which of their groups accepts no writes. */
    public Optional<String> whyNotRecovered(List<GroupStatus> groups) {
        return groups.stream()
                .filter(this::hasOneIn)
                .flatMap(group -> Stream.concat(
                        named(group, GroupCheck.OF_ROLL.troublesOf(group, replica -> contains(group, replica))),
                        in(group)
                                .filter(Replicas::isUnfit)
                                .map(replica ->
                                        Id.of(group, replica) + " is unfit to be master: " + replica.getUnfit())))
                .findFirst();
    }

    private static boolean isUnfit(ReplicaStatus replica) {
        return !replica.getLearner() && !replica.getUnfit().isEmpty() && !GroupCheck.isReadOnlySlave(replica);
    }

    /** Returns what is wrong with the given groups, apart from these replicas and what their stop explains. */
    public Optional<String> troubleOfOthers(List<GroupStatus> groups) {
        return groups.stream()
                .filter(group -> !othersIn(group).isEmpty())
                .flatMap(group -> named(group, troublesOfOthers(group)))
                .findFirst();
    }

    /** A group whose downtime was allowed rejects writes while these replicas are down, which must not stop a resumed roll. */
    private List<String> troublesOfOthers(GroupStatus group) {
        return hasOneIn(group) && GroupReports.has(group, Reason.TOO_FEW_IN_SYNC)
                ? GroupCheck.OF_ROLL.troublesOfReplicas(group, replica -> !contains(group, replica))
                : GroupCheck.OF_ROLL.troublesOf(group, replica -> !contains(group, replica));
    }

    private static Stream<String> named(GroupStatus group, List<String> troubles) {
        return troubles.stream().map(trouble -> Groups.name(group.getGroup()) + ": " + trouble);
    }
}
