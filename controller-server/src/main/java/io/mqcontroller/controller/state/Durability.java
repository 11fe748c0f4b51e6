package io.mqcontroller.controller.state;

import java.util.List;

/** Holds the broker settings from which the leader derives what a group can lose. */
public record Durability(
        boolean allAck,
        boolean syncFlush,
        int minInSyncReplicas,
        int inSyncReplicas,
        List<String> unreplicatedFeatures) {}
