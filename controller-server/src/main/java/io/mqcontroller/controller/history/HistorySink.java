package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.GroupKey;

/** Receives the events of the controller loop. Its methods must return at once, and not throw. */
@FunctionalInterface
public interface HistorySink {
    void add(HistoryEvent event);

    /** Completes the event of the election under this masterEpoch, if it is still kept. */
    default void writesResumed(GroupKey group, int masterEpoch, long pausedMs) {}

    /** Sets how many sends have failed around that election so far. */
    default void sendsFailed(GroupKey group, int masterEpoch, long sends) {}
}
