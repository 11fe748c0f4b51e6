package io.mqcontroller.it.delivery;

/** Lists the consumer groups of the reference application. {@code ORDERLY} has two members. */
public enum ConsumerKind {
    PUSH,
    LITE_PULL,
    POP,
    ORDERLY
}
