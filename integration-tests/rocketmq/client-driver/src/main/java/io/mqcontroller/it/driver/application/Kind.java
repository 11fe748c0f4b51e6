package io.mqcontroller.it.driver.application;

/** Lists the kinds of message. The name is a message's tag, and the first part of its key. */
enum Kind {
    SYNC(50),
    ASYNC(250),
    ORDERED(125),
    TRANSACTION(500),
    ROLLED_BACK(1_000),
    CHECKED(500),
    DELAYED(500),
    TIMED(500),
    RETRIED(500),
    REQUEST(500);

    final long periodMs;

    Kind(long periodMs) {
        this.periodMs = periodMs;
    }
}
