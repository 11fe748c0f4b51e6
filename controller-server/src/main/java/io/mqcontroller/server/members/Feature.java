package io.mqcontroller.server.members;

import io.mqcontroller.controller.loop.ControllerCore;
import java.util.List;
import java.util.stream.Stream;

/** Features that are not used before all controllers run a version that knows them. The names are codes that users rely on. */
public enum Feature {
    DRAINS(ControllerMembership.KNOWS_DRAIN, "drains of replicas and machines"),
    ACK_RULES(
            ControllerCore.KNOWS_ACK_RULE,
            "a new leader knows which groups need not wait for the lease of a lost master"),
    PARTED_LOGS(
            ControllerCore.KNOWS_PARTED_LOGS,
            "a replica with messages that its master lacks is remembered, and kept out of the set"),
    LOG_MARKS(
            ControllerCore.KNOWS_LOG_MARKS,
            "a replica that returns with less than it had is not elected, former members stay electable,"
                    + " losses are recorded, and elections can be paused"),
    LIFECYCLES(
            ControllerCore.KNOWS_LIFECYCLES,
            "the addition and the retirement of a group are recorded, and a retired group stays out"),
    GROUP_MINIMUM(
            ControllerCore.KNOWS_GROUP_MINIMUM,
            "a group that has had three replicas in sync keeps its minInSyncReplicas of 2 across restarts"),
    ADMISSIONS(
            ControllerCore.KNOWS_ADMISSIONS,
            "the hosts of replicas are recorded, and in protected mode an unknown host waits for admission");

    private final String capability;
    private final String meaning;

    /** @param capability by which controllers tell each other that they know it */
    Feature(String capability, String meaning) {
        this.capability = capability;
        this.meaning = meaning;
    }

    public String capability() {
        return capability;
    }

    /** What it is good for, for people. */
    public String meaning() {
        return meaning;
    }

    /** What this version tells the other controllers that it knows. */
    public static List<String> capabilities() {
        return Stream.of(values()).map(Feature::capability).distinct().toList();
    }
}
