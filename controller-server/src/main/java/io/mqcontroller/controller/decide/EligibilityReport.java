package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.Explanation.Why;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Explains to operators why a replica, or all of a group, can't become master. */
public final class EligibilityReport {
    private EligibilityReport() {}

    /** For instance {@code no eligible replica in C/g: SyncStateSet {1} is dead (1: no heartbeat for 34 s)}. */
    public static String nobodyIn(BrokerGroup group, LivenessView live) {
        return explainNobody(group, live).text();
    }

    /** Why no replica of the group can become master. */
    public static Explanation explainNobody(BrokerGroup group, LivenessView live) {
        String start = "no eligible replica in " + group.key() + ": ";
        if (!group.everElected()) {
            return Explanation.of(
                    Why.NEVER_ELECTED,
                    start + "it has never had a master, and of its replicas none "
                            + (anyAlive(group.replicas().keySet(), live) ? "can be it (" : "is alive (")
                            + lives(group.replicas().keySet(), live) + ")");
        }
        if (group.syncStateSet().members().isEmpty()) {
            return Explanation.of(Why.SET_EMPTY, start + "its SyncStateSet is empty: all its members were removed");
        }
        SortedSet<BrokerId> members = group.syncStateSet().members();
        boolean alive = anyAlive(members, live);
        String state = alive ? " has nobody who can be master (" : " is dead (";
        String set = group.syncStateSet().describeMembers();
        return Explanation.of(
                alive ? Why.SET_UNFIT : Why.SET_DEAD,
                start + "SyncStateSet " + set + state + lives(members, live) + ")",
                "set",
                set);
    }

    /** The reason why this replica can't become master, without its name. */
    public static String whyNot(BrokerGroup group, LivenessView live, BrokerId target) {
        return explain(group, live, target).text();
    }

    /** Why this replica can't become master. */
    public static Explanation explain(BrokerGroup group, LivenessView live, BrokerId target) {
        if (!group.has(target)) {
            return Explanation.of(
                    Why.NOT_REGISTERED,
                    "it is not registered; registered are "
                            + SyncStateSet.describe(group.replicas().keySet()));
        }
        ReplicaReport report = live.of(target);
        if (!report.mayBeMaster()) {
            return Explanation.of(whyOf(report), life(report), "seconds", report.silentMs() / 1000);
        }
        if (report.fitness() == Fitness.UNFIT && group.syncStateSet().contains(target)) {
            return Explanation.of(Why.UNFIT, life(report) + ", and others can be master");
        }
        String set = group.syncStateSet().describeMembers();
        return Explanation.of(
                Why.NOT_IN_SET,
                "it is not in the SyncStateSet " + set + ", so it may lack acknowledged messages",
                "set",
                set);
    }

    /** Why this replica can't become master, with the cause that its agent reports; {@code cause} is empty if it reports none. */
    public static Explanation explain(BrokerGroup group, LivenessView live, BrokerId target, String cause) {
        Explanation plain = explain(group, live, target);
        boolean byOwnReport = plain.why()
                .filter(why -> why == Why.UNFIT || why == Why.RESIGNED)
                .isPresent();
        return byOwnReport && !cause.isEmpty()
                ? Explanation.of(plain.why().get(), plain.text() + ": " + cause, "cause", cause)
                : plain;
    }

    private static Why whyOf(ReplicaReport report) {
        if (!report.alive()) {
            return report.silentMs() < 0 ? Why.NEVER_HEARD : Why.SILENT;
        }
        return switch (report.fitness()) {
            // Alive by its connection only.
            case FIT -> Why.NEVER_HEARD;
            case UNFIT -> Why.UNFIT;
            case RESIGNED -> Why.RESIGNED;
            case LEARNER -> Why.LEARNER;
        };
    }

    /**
     * The data on which an election is decided, one line for each replica, for instance {@code 2, in sync: alive, epoch
     * 3, offset 500}.
     */
    public static List<String> inputs(BrokerGroup group, LivenessView live) {
        return group.replicas().keySet().stream()
                .map(id -> id + (group.syncStateSet().contains(id) ? ", in sync: " : ", not in sync: ")
                        + life(live.of(id)) + ", epoch " + live.of(id).epoch() + ", offset "
                        + live.of(id).maxOffset())
                .toList();
    }

    private static boolean anyAlive(Collection<BrokerId> ids, LivenessView live) {
        return ids.stream().anyMatch(live::isAlive);
    }

    static String lives(Collection<BrokerId> ids, LivenessView live) {
        return ids.stream().map(id -> id + ": " + life(live.of(id))).collect(Collectors.joining(", "));
    }

    private static String life(ReplicaReport report) {
        if (report.alive()) {
            return switch (report.fitness()) {
                case FIT -> report.silentMs() < 0 ? "alive, but without a heartbeat so far" : "alive";
                case UNFIT -> "alive, but it says that it is unfit to be master";
                case RESIGNED -> "alive, but it has resigned";
                case LEARNER -> "alive, but it only copies data as a learner";
            };
        }
        return report.silentMs() < 0 ? "never heard of" : "no heartbeat for " + report.silentMs() / 1000 + " s";
    }
}
