package io.mqcontroller.agent.rocketmq.forwarding;

import org.jspecify.annotations.NullMarked;

/** Names what a broker does with a request. */
@NullMarked
enum Route {
    /** RocketMQ serves it here. It is forwarded instead if this broker's copy is stale, or closed to consumers. */
    SERVE,
    /** It waits briefly for this master to accept writes, and is then served or rejected. */
    HOLD,
    /** It waits briefly for a master, be it this broker, and gets that master's response. */
    FORWARD,
    /** RocketMQ serves it here, and the master gets a copy. */
    COPY,
    REJECT
}
