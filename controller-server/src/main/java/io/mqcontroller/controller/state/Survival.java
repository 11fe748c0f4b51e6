package io.mqcontroller.controller.state;

import java.util.List;
import java.util.stream.Stream;

/**
 * Says whether a group would keep its acknowledged messages, and whether it would keep accepting writes, after a failure now. The enums'
 * names are codes that users rely on.
 *
 * @param overall the single verdict of the documented JSON: that for the messages, and for a lost zone also that for the writes
 */
public record Survival(
        Failure failure, Outlook messages, Outlook writes, Outlook overall, List<String> unreplicatedFeatures) {
    public Survival {
        unreplicatedFeatures = List.copyOf(unreplicatedFeatures);
    }

    /** Names a failure. A crash and a lost disk hit the master, a power cut hits everything, and the others hit any one machine or zone. */
    public enum Failure {
        CRASH,
        POWER_CUT,
        LOST_DISK,
        LOST_MACHINE,
        LOST_ZONE
    }

    /** Orders the verdicts from best to worst. */
    public enum Verdict {
        YES,
        UNKNOWN,
        NO
    }

    /** Names what prevents a {@link Verdict#YES}. */
    public enum Obstacle {
        NO_MASTER(Verdict.UNKNOWN, "the group has no live master", ""),
        NOT_REPORTED(Verdict.UNKNOWN, "a broker does not report its settings", ""),
        ASYNC_REPLICATION(
                Verdict.NO, "the master acknowledges before its slaves have a message", "allAckInSyncStateSet = true"),
        PARTIAL_ACK(
                Verdict.NO,
                "inSyncReplicas does not ensure that the next master has a message",
                "allAckInSyncStateSet = true"),
        ACK_BY_COUNT(
                Verdict.UNKNOWN,
                "inSyncReplicas covers all replicas only until another one connects",
                "allAckInSyncStateSet = true"),
        ASYNC_FLUSH(Verdict.NO, "messages are acknowledged before they are on disk", "flushDiskType = SYNC_FLUSH"),
        UNREPLICATED_STATE(Verdict.NO, "a feature keeps state where it is not replicated", ""),
        UNCLEAN_ELECTIONS(
                Verdict.NO, "a replica that is out of sync can be elected", "enableElectUncleanMaster = false"),
        NO_SLAVE_IN_SYNC(Verdict.NO, "no live slave is in sync", ""),
        SAME_HOST(Verdict.NO, "all in-sync replicas are on one host", ""),
        BACKLOG_MISSING(Verdict.NO, "the remaining replicas lack unconsumed messages", ""),
        NO_WRITES_NOW(Verdict.NO, "the group accepts no writes now", ""),
        ELECTIONS_PAUSED(Verdict.NO, "automatic elections are paused", ""),
        PAUSED_WITHOUT_FLUSH(
                Verdict.UNKNOWN,
                "while elections are paused, a master that loses unflushed messages may not return",
                ""),
        NO_SUCCESSOR(Verdict.NO, "no in-sync replica would be left to take over", ""),
        SUCCESSOR_UNFIT(Verdict.UNKNOWN, "only a replica that is unfit or out of sync could take over", ""),
        BELOW_MINIMUM(Verdict.NO, "fewer in-sync replicas than minInSyncReplicas would be left", ""),
        MINIMUM_MAY_RISE(Verdict.UNKNOWN, "minInSyncReplicas rises to 2 as soon as a third replica is in sync", ""),
        TOO_FEW_COPIES(Verdict.NO, "fewer replicas than inSyncReplicas would be left", ""),
        NO_QUORUM(Verdict.NO, "the controllers would have no majority", ""),
        CONTROLLER_HOST_UNKNOWN(Verdict.UNKNOWN, "the addresses do not show which controllers run on the machine", ""),
        STRICT_LEASE(Verdict.NO, "with masterLeaseMode = strict the master needs the controllers", ""),
        PEER_CANNOT_CONFIRM(
                Verdict.NO,
                "a slave without the agent, or with a shorter masterLeaseMillis, cannot confirm its master",
                ""),
        SWITCHOVER_UNDER_WAY(Verdict.UNKNOWN, "a switchover is in progress", ""),
        ZONE_UNKNOWN(Verdict.UNKNOWN, "the brokerZone of a replica is not known", ""),
        SAME_ZONE(Verdict.NO, "all in-sync replicas are in one zone", ""),
        MINIMUM_IN_ONE_ZONE(Verdict.UNKNOWN, "minInSyncReplicas lets the SyncStateSet shrink into one zone", ""),
        MINIMUM_NEEDS_ZONE(Verdict.NO, "writes would stop with fewer replicas than minInSyncReplicas", ""),
        CONTROLLER_ZONE_UNKNOWN(Verdict.UNKNOWN, "controllerZones does not list every voting controller", ""),
        MAJORITY_NEEDS_ZONE(Verdict.NO, "failovers would stop without a majority of the controllers", "");

        private final Verdict verdict;
        private final String text;
        private final String setting;

        Obstacle(Verdict verdict, String text, String setting) {
            this.verdict = verdict;
            this.text = text;
            this.setting = setting;
        }

        boolean isCertain() {
            return verdict == Verdict.NO;
        }

        String text() {
            return text;
        }

        Obstacle forZone() {
            return switch (this) {
                case SAME_HOST -> SAME_ZONE;
                case BELOW_MINIMUM -> MINIMUM_NEEDS_ZONE;
                case NO_QUORUM -> MAJORITY_NEEDS_ZONE;
                case CONTROLLER_HOST_UNKNOWN -> CONTROLLER_ZONE_UNKNOWN;
                case Obstacle same -> same;
            };
        }
    }

    /** The settings that would remove obstacles, each as {@code key = value}. */
    public List<String> settings() {
        return overall.obstacles().stream()
                .flatMap(obstacle -> obstacle == Obstacle.UNREPLICATED_STATE
                        ? unreplicatedFeatures.stream().map(key -> key + " = false")
                        : Stream.of(obstacle.setting))
                .filter(setting -> !setting.isEmpty())
                .toList();
    }
}
