package io.mqcontroller.agent.clients.decide;

/** Names what a broker does with a request. */
public enum Route {
    /** RocketMQ serves it here. */
    SERVE,
    /** It waits in the {@link AdmissionQueue} until this master accepts writes, or is rejected. */
    HOLD,
    /** It waits briefly for a master, be it this broker, and gets that master's response. */
    FORWARD,
    /** RocketMQ serves it here, and the master gets a copy. */
    COPY,
    /** RocketMQ serves it here, and it is forwarded if that fails. */
    TRY,
    REJECT
}
