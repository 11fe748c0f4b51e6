package io.mqcontroller.agent.core.admission;

/** Names what the {@link AdmissionQueue} decides for a request. */
public enum Verdict {
    SERVE,
    HOLD,
    FORWARD,
    /** The client has gone. */
    DROP,
    REJECT_NO_MASTER,
    REJECT_TOO_FEW_REPLICAS,
    REJECT_OVERLOADED,
    /** The request has begun, and its outcome is still unknown at its deadline. */
    TIME_OUT
}
