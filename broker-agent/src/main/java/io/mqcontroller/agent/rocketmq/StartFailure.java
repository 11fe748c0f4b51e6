package io.mqcontroller.agent.rocketmq;

/** Ends a start that failed for a reason outside the configuration, with a message that needs no stack trace. */
final class StartFailure extends Exception {
    private static final long serialVersionUID = 1;

    StartFailure(String message) {
        super(message);
    }
}
