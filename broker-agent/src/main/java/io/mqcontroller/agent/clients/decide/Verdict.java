package io.mqcontroller.agent.clients.decide;

/** Names what the {@link AdmissionQueue} decides for a request. */
public enum Verdict {
    /** The request starts on this broker, whose dispatcher checks its {@link Route} again under the write permit. */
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
