package io.mqcontroller.controller.state;

import java.util.List;

/**
 * Holds the broker settings from which the leader derives what a group survives.
 *
 * @param leaseMode {@code masterLeaseMode}, in lower case
 * @param leaseMs {@code masterLeaseMillis}; 0 if the agent does not report it
 */
public record Durability(
        boolean allAck,
        boolean syncFlush,
        int minInSyncReplicas,
        int inSyncReplicas,
        String leaseMode,
        long leaseMs,
        List<String> unreplicatedFeatures) {}
