package io.mqcontroller.it.history;

import java.util.List;

/** Lists the kinds of consumer. A load has at most one consumer group of each kind. */
public enum ConsumerKind {
    PUSH,
    LITE_PULL,
    POP,
    /** A push consumer that must receive each queue or sequence in order. */
    ORDERLY,
    /** The simple consumer of the gRPC clients. */
    SIMPLE;

    /** The consumer groups of the reference application. Its {@code ORDERLY} has two members. */
    public static final List<ConsumerKind> OF_APPLICATION = List.of(PUSH, LITE_PULL, POP, ORDERLY);
}
