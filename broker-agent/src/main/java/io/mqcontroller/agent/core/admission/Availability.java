package io.mqcontroller.agent.core.admission;

/** Names what a broker can do with a write now. */
public enum Availability {
    WRITABLE,
    /** It has the write permit, but fewer than {@code minInSyncReplicas} replicas. */
    BELOW_MINIMUM,
    /** It is a former master, and knows its successor. */
    FORWARDING,
    /** It is a former master, and does not know its successor yet. */
    SEEKING_MASTER,
    /** It has no permit, and forwards no sends. */
    FENCED
}
