package io.mqcontroller.agent.core.replica;

import java.util.List;

/**
 * The effective settings of a broker that decide which failures its messages survive.
 *
 * @param cleanForcibly whether a full disk deletes unexpired messages
 * @param aclEnabled whether the broker authenticates or authorizes its clients
 * @param warnings one sentence for each such key or value that is misspelt
 * @param unreplicatedFeatures the keys that are on and keep state where it is not replicated
 */
public record Durability(
        boolean allAck,
        boolean syncFlush,
        int minInSyncReplicas,
        int inSyncReplicas,
        boolean cleanForcibly,
        int fileReservedHours,
        boolean resendTruncated,
        boolean aclEnabled,
        List<String> warnings,
        List<String> unreplicatedFeatures) {}
