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
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Explains to operators why a replica, or all of a group, can't become master. */
public final class EligibilityReport {
    /** What an unclean election puts at stake besides messages. */
    private static final String BESIDES_MESSAGES =
            "its election would also undo the changes of topics, groups, users, ACLs and consumer offsets that it has missed";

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
                    start + "it has never had a master, and none of its replicas "
                            + (anyAlive(group.replicas().keySet(), live) ? "is eligible (" : "is alive (")
                            + lives(group.replicas().keySet(), live) + ")");
        }
        if (group.syncStateSet().members().isEmpty()) {
            return Explanation.of(Why.SET_EMPTY, start + "its SyncStateSet is empty: all its members were removed");
        }
        Candidates candidates = new Candidates(group, live);
        if (candidates.waitLeftMs() > 0) {
            return explainWait(group, live, candidates);
        }
        SortedSet<BrokerId> members = candidates.members();
        if (members.stream().anyMatch(candidates::hasLost)) {
            return explainLoss(group, live, candidates);
        }
        boolean alive = anyAlive(members, live);
        String state = alive ? " has no eligible member (" : " is dead (";
        String set = SyncStateSet.describe(members);
        return Explanation.of(
                alive ? Why.SET_UNFIT : Why.SET_DEAD,
                start + "SyncStateSet " + set + state + lives(members, live) + ")" + atStake(group, live),
                "set",
                set);
    }

    /** What the least harmful unclean election would cost, as a further clause; empty if none is possible or needed. */
    public static String atStake(BrokerGroup group, LivenessView live) {
        return survivor(group, live)
                .map(id ->
                        "; replica " + id + " is running, but " + shortfall(group, live, id) + "; " + BESIDES_MESSAGES)
                .orElse("");
    }

    /** The running replica whose unclean election would lose least; empty if none is possible or needed. */
    public static Optional<BrokerId> survivor(BrokerGroup group, LivenessView live) {
        Candidates candidates = new Candidates(group, live);
        return UncleanPolicy.leastLoss(group, live)
                .filter(id -> !candidates.members().contains(id));
    }

    private static String shortfall(BrokerGroup group, LivenessView live, BrokerId id) {
        long end = live.of(id).maxOffset();
        return LossAccounting.requiredEnd(group, live, id, true)
                .filter(required -> required.offset() > end)
                .map(required -> "lacks at least " + (required.offset() - end) + " bytes of the commit log of replica "
                        + required.replica())
                .orElse("may lack messages that no heartbeat has reported");
    }

    private static Explanation explainWait(BrokerGroup group, LivenessView live, Candidates candidates) {
        String awaited = SyncStateSet.describe(candidates.awaited());
        return Explanation.of(
                Why.ELECTION_WAITS,
                "the election of " + group.key() + " waits " + candidates.waitLeftMs() + " ms more for " + awaited
                        + " ("
                        + lives(candidates.awaited(), live)
                        + "), because the restarted members may have lost messages"
                        + " that they had not flushed; then the longest log wins; to decide now: mqctl group elect "
                        + group.key() + " --to ID",
                "awaited",
                awaited,
                "ms",
                candidates.waitLeftMs());
    }

    private static Explanation explainLoss(BrokerGroup group, LivenessView live, Candidates candidates) {
        List<BrokerId> lost =
                candidates.members().stream().filter(candidates::hasLost).toList();
        SortedSet<BrokerId> awaited = candidates.awaited();
        return Explanation.of(
                Why.SET_LOST,
                "no eligible replica in " + group.key() + ": "
                        + lost.stream()
                                .map(id -> "replica " + id + " " + loss(group, live, id))
                                .collect(Collectors.joining("; "))
                        + (awaited.isEmpty()
                                ? "; restart it on its complete store"
                                : "; start a member that has all acknowledged messages (" + lives(awaited, live) + ")")
                        + ", or accept the loss of the missing messages: mqctl group elect " + group.key()
                        + " --unclean --yes",
                "lost",
                SyncStateSet.describe(lost),
                "group",
                group.key());
    }

    private static String loss(BrokerGroup group, LivenessView live, BrokerId id) {
        long end = live.of(id).maxOffset();
        long had = group.replicas().get(id).mark().writtenOffset();
        return "has returned with less than it had (its commit log " + (end == 0 ? "is empty" : "ends at " + end)
                + (had > end ? ", and ended at " + had : "") + ")";
    }

    /** The refusal of a planned change to a master that {@linkplain Candidates#lacksBacklog lacks unconsumed messages}. */
    public static String lacksBacklog(BrokerGroup group, LivenessView live, BrokerId target) {
        return "LACKS_BACKLOG: the commit log of replica " + target + " of " + group.key() + " begins at "
                + live.of(target).candidacy().minOffset() + ", after unconsumed messages that consumers would skip;"
                + " wait until they are consumed, or allow the loss with --may-lose --yes";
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
                    "it is not registered; the registered replicas are "
                            + SyncStateSet.describe(group.replicas().keySet()));
        }
        ReplicaReport report = live.of(target);
        if (!report.mayBeMaster()) {
            return Explanation.of(whyOf(report), life(report), "seconds", report.silentMs() / 1000);
        }
        Candidates candidates = new Candidates(group, live);
        if (candidates.hasLost(target)) {
            return Explanation.of(
                    Why.LOG_LOST,
                    "it " + loss(group, live, target),
                    "offset",
                    report.maxOffset(),
                    "had",
                    group.replicas().get(target).mark().writtenOffset());
        }
        boolean member = candidates.members().contains(target);
        if (member && !candidates.isClean(target)) {
            return Explanation.of(Why.NEVER_HEARD, "it has restarted, and has not reported its log yet");
        }
        if (report.fitness() == Fitness.UNFIT && member) {
            return Explanation.of(Why.UNFIT, life(report) + ", and other replicas are eligible");
        }
        String set = group.syncStateSet().describeMembers();
        return Explanation.of(
                Why.NOT_IN_SET,
                "it is not in the SyncStateSet " + set
                        + ", so it may lack acknowledged messages and confirmed changes of metadata",
                "set",
                set);
    }

    /** Why this replica can't become master, with the cause that its agent reports; {@code cause} is empty if it reports none. */
    public static Explanation explain(BrokerGroup group, LivenessView live, BrokerId target, String cause) {
        Explanation plain = explain(group, live, target);
        Why why = Why.valueOf(plain.reason().getCode());
        return (why == Why.UNFIT || why == Why.RESIGNED) && !cause.isEmpty()
                ? Explanation.of(why, plain.text() + ": " + cause, "cause", cause)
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
    public static List<String> inputs(
            BrokerGroup group, LivenessView live, Function<BrokerId, Optional<String>> whyDown) {
        Candidates candidates = new Candidates(group, live);
        return group.replicas().keySet().stream()
                .map(id -> id + ", " + membership(group, candidates, id) + ": "
                        + life(live.of(id))
                        + whyDown.apply(id).map(code -> " (" + code + ")").orElse("") + ", epoch "
                        + live.of(id).epoch() + ", offset "
                        + live.of(id).maxOffset() + doubts(candidates, id))
                .toList();
    }

    private static String membership(BrokerGroup group, Candidates candidates, BrokerId id) {
        if (group.syncStateSet().contains(id)) {
            return "in sync";
        }
        return candidates.members().contains(id) ? "former member" : "not in sync";
    }

    private static String doubts(Candidates candidates, BrokerId id) {
        if (candidates.hasLost(id)) {
            return ", returned with less than it had";
        }
        return candidates.lacksBacklog(id) ? ", lacks unconsumed messages" : "";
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
                case UNFIT -> "alive, but it reports that it is unfit to be master";
                case RESIGNED -> "alive, but it has resigned";
                case LEARNER -> "alive, but it is a learner and only replicates data";
            };
        }
        return report.silentMs() < 0
                ? "no heartbeat received yet"
                : "no heartbeat for "
                        + (report.silentMs() < 1000 ? report.silentMs() + " ms" : report.silentMs() / 1000 + " s");
    }
}
