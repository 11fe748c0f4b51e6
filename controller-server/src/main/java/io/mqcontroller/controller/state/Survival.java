package io.mqcontroller.controller.state;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says whether every acknowledged message of a group would survive a failure now. The enums' names are codes that users rely on. */
public record Survival(Failure failure, List<Obstacle> obstacles, List<String> unreplicatedFeatures) {
    public Survival {
        obstacles = List.copyOf(obstacles);
        unreplicatedFeatures = List.copyOf(unreplicatedFeatures);
    }

    /** Names a failure. A power cut hits all replicas, a lost zone can be any zone, and the others hit the master. */
    public enum Failure {
        CRASH,
        POWER_CUT,
        LOST_DISK,
        LOST_MACHINE,
        /** Surviving it also means that writes resume without an operator. */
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
    }

    public Verdict verdict() {
        return obstacles.stream()
                .map(obstacle -> obstacle.verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.YES);
    }

    /** The settings that would remove obstacles, each as {@code key = value}. */
    public List<String> settings() {
        return obstacles.stream()
                .flatMap(obstacle -> obstacle == Obstacle.UNREPLICATED_STATE
                        ? unreplicatedFeatures.stream().map(key -> key + " = false")
                        : Stream.of(obstacle.setting))
                .filter(setting -> !setting.isEmpty())
                .toList();
    }

    public String text() {
        return obstacles.stream().map(obstacle -> obstacle.text).collect(Collectors.joining("; "));
    }
}
