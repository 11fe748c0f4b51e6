package io.mqcontroller.agent.log.comparison.decide;

/** The decision on a difference between a slave's log and its master's: which of them is repaired, and from where. */
public enum RepairDecision {
    /** The slave copies the master's bytes again. */
    COPY_FROM_MASTER,
    /** Both logs are damaged: the slave copies the bytes of another replica, if they are whole there. */
    COPY_FROM_OTHERS,
    /** The slave's bytes are right, and the master has to be told. */
    MASTER_IS_DAMAGED,
    /** Both logs hold whole messages, but different ones: two histories, between which bytes can't be exchanged. */
    OTHER_MESSAGES;

    /**
     * @param ownWhole the slave's messages there pass their checksums
     * @param masterWhole the master's do
     * @param sameLayout of whole ones: they have the same positions and bodies. What differs is then nothing that the checksum
     *     covers, and the master's count: consumers have read them
     */
    public static RepairDecision of(boolean ownWhole, boolean masterWhole, boolean sameLayout) {
        if (ownWhole) {
            return !masterWhole ? MASTER_IS_DAMAGED : sameLayout ? COPY_FROM_MASTER : OTHER_MESSAGES;
        }
        return masterWhole ? COPY_FROM_MASTER : COPY_FROM_OTHERS;
    }
}
