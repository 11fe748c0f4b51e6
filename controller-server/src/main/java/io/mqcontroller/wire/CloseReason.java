package io.mqcontroller.wire;

/** Why a controller closed a connection. The names, in lower case, are labels of a metric. */
public enum CloseReason {
    /** RocketMQ's protocol: a length that no frame can have. */
    BAD_LENGTH,
    /** RocketMQ's protocol: larger than a frame may be at this point of the connection. */
    OVERSIZED_FRAME,
    /** RocketMQ's protocol: the header claims to be longer than its frame, or than a header may be. */
    BAD_HEADER_LENGTH,
    /** RocketMQ's protocol: the header is neither JSON nor binary. */
    UNKNOWN_HEADER_TYPE,
    /** RocketMQ's protocol: the header cannot be read, or names something twice. */
    BAD_HEADER,
    /** RocketMQ's protocol: no valid request in the time that a new connection has for it. */
    NO_FIRST_REQUEST,
    /** Our own protocol: not a frame, or a frame whose payload cannot be read. */
    BAD_FRAME,
    /** Our own protocol: no hello or no authentication in time, or something else before the hello. */
    NO_HELLO,
    /** Our own protocol: the hello was for another cluster or version. */
    REFUSED_HELLO,
    /** Our own protocol: its user was removed, or has another role or secret now. */
    USER_REVOKED,
    /** Nothing was received for too long. */
    IDLE,
    /** The other side does not read what it is sent. */
    SLOW_READER
}
