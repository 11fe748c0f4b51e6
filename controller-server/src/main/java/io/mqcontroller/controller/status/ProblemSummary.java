package io.mqcontroller.controller.status;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.Severity;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.shared.text.Plural;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Sums up the problems of all groups, one group at a time, and says in one sentence what matters most. */
@NullMarked
final class ProblemSummary {
    /** More are not explained: nobody reads them, and they are sent each second. */
    static final int MAX_EXPLAINED = 100;

    private static final int NAMED = 3;

    private final NavigableMap<Rank, GroupProblem> worst = new TreeMap<>(Comparator.comparing(Rank::reason)
            .thenComparingLong(Rank::sinceWallMs)
            .thenComparing(Rank::group));
    private final Map<Effect, Affected> affected = new EnumMap<>(Effect.class);
    private long lostMessages;
    private boolean lossesAreCounted = true;

    private record Rank(Reason reason, long sinceWallMs, GroupKey group) {}

    private record Affected(int groups, long sinceWallMs) {
        static final Affected NONE = new Affected(0, 0);

        Affected plus(Affected other) {
            return new Affected(groups + other.groups, Math.min(sinceWallMs, other.sinceWallMs));
        }
    }

    /** @param explained gives the status's problem in words; it is only asked while the problem is among the worst */
    void add(GroupKey group, GroupStatus status, Supplier<GroupProblem> explained) {
        if (!status.hasProblem()) {
            return;
        }
        Rank rank = new Rank(
                Reason.valueOf(status.getProblem().getCode()),
                status.getProblem().getSinceWallMs(),
                group);
        affected.merge(rank.reason().effect(), new Affected(1, rank.sinceWallMs()), Affected::plus);
        if (rank.reason() == Reason.MESSAGES_LOST) {
            lostMessages += status.getLost().getMessages();
            lossesAreCounted &= status.getLost().hasMessages();
        }
        if (worst.size() < MAX_EXPLAINED || worst.higherKey(rank) != null) {
            worst.put(rank, explained.get());
            if (worst.size() > MAX_EXPLAINED) {
                worst.pollLastEntry();
            }
        }
    }

    /** @param starting the brokers that are loading their stores */
    GroupProblems build(ClusterMetadata metadata, boolean leading, boolean hasLeader, int starting) {
        int groups = metadata.groups().size();
        GroupProblems.Builder summary = GroupProblems.newBuilder()
                .setGroups(groups)
                .setStarting(starting)
                .setCritical(count(Severity.CRITICAL))
                .setWarning(count(Severity.WARNING))
                .setInfo(count(Severity.INFO))
                .addAllWorst(worst.values());
        if (!hasLeader) {
            summary.mergeFrom(ControllerView.EMPTY.summary());
        } else if (groups == 0) {
            String soon = starting == 0 ? "" : "; " + Plural.count(starting, "broker is", "brokers are") + " starting";
            say(summary, "NO_GROUPS", Severity.INFO, "No group has registered yet" + soon);
        } else if (!worst.isEmpty()) {
            sayWorst(summary, metadata, worst.firstKey().reason().effect());
        } else if (leading) {
            String text = groups == 1 ? "The only group is ok" : "All " + number(groups) + " groups are ok";
            return say(summary, "ALL_WELL", Severity.INFO, text)
                    .setFailsHealth(false)
                    .build();
        } else {
            say(summary, "UNKNOWN", Severity.WARNING, "The state of the groups is not known to this controller");
        }
        return summary.setFailsHealth(!leading || worst.isEmpty() || failsHealth(groups))
                .build();
    }

    /** A new group is no outage, unless no group has ever served. */
    private boolean failsHealth(int groups) {
        return worst.firstKey().reason().effect().failsHealth()
                || affected.getOrDefault(Effect.NO_FIRST_MASTER, Affected.NONE).groups() == groups;
    }

    private static GroupProblems.Builder say(
            GroupProblems.Builder summary, String code, Severity severity, String text) {
        return summary.setCode(code).setSeverity(severity.code()).setText(text);
    }

    private int count(Severity severity) {
        return affected.entrySet().stream()
                .filter(entry -> entry.getKey().severity() == severity)
                .mapToInt(entry -> entry.getValue().groups())
                .sum();
    }

    private void sayWorst(GroupProblems.Builder summary, ClusterMetadata metadata, Effect effect) {
        Affected all = affected.getOrDefault(effect, Affected.NONE);
        List<String> named = worst.keySet().stream()
                .filter(rank -> rank.reason().effect() == effect)
                .limit(all.groups() <= NAMED ? NAMED : NAMED - 1)
                .map(rank -> shortName(metadata, rank.group()))
                .toList();
        int more = all.groups() - named.size();
        String names = String.join(", ", named);
        String text = number(all.groups()) + " of " + number(summary.getGroups())
                + Plural.form(summary.getGroups(), " group ", " groups ") + what(effect, all.groups() == 1) + ": "
                + names + (more == 0 ? "" : " and " + number(more) + " more");
        say(summary, effect.name(), effect.severity(), text)
                .setSinceWallMs(all.sinceWallMs())
                .setAffected(all.groups())
                .putValues("names", names)
                .putValues("more", Integer.toString(more));
        if (effect == Effect.LOST_MESSAGES && knowsLostMessages()) {
            summary.putValues("messages", Long.toString(lostMessages));
        }
    }

    private boolean knowsLostMessages() {
        return lossesAreCounted && lostMessages > 0;
    }

    private String what(Effect effect, boolean single) {
        return switch (effect) {
            case NO_WRITES -> single ? "accepts no writes" : "accept no writes";
            case FAILING_SENDS -> single ? "has failing sends" : "have failing sends";
            case FAILING_DELIVERIES -> single ? "has failing deliveries" : "have failing deliveries";
            case DELETED_MESSAGES -> single ? "has deleted unconsumed messages" : "have deleted unconsumed messages";
            case DROPPED_MESSAGES ->
                single ? "has dropped acknowledged messages" : "have dropped acknowledged messages";
            case FAILED_CHECK -> single ? "fails a background check" : "fail a background check";
            case LOST_MESSAGES ->
                (single ? "has lost " : "have lost ")
                        + (knowsLostMessages() ? Plural.count(lostMessages, "message") : "messages")
                        + " that may have been acknowledged";
            case NO_FAILOVER -> single ? "has automatic elections paused" : "have automatic elections paused";
            case NO_FIRST_MASTER -> single ? "is waiting for its first master" : "are waiting for their first master";
            case DAMAGED_LOG -> single ? "has a corrupt commit log" : "have a corrupt commit log";
            case LOW_DISK_SPACE -> single ? "is running out of disk space" : "are running out of disk space";
            case NO_SUCCESSOR ->
                single ? "has no replica that could take over" : "have no replica that could take over";
            case DUPLICATE_IDENTITY ->
                single ? "has two brokers with one identity" : "have two brokers with one identity";
            case NOT_WHOLE -> single ? "lacks a replica" : "lack a replica";
        };
    }

    /** Without its cluster, where no other one has a group of that name. */
    private static String shortName(ClusterMetadata metadata, GroupKey key) {
        return metadata.groupsNamed(key.brokerName()).size() > 1 ? key.toString() : key.brokerName();
    }

    private static String number(int number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
