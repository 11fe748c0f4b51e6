package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.controller.state.GroupKey;

/** A broker, as the invariants see it. */
public interface Broker {
    String name();

    int life();

    GroupKey group();

    /** 0: none yet. */
    long brokerId();

    boolean isLearner();

    /** In this life of its process. */
    boolean hasAgent();

    boolean isMaster();

    boolean isSlave();

    /** Under which it is master or slave. */
    int roleEpoch();

    /** The first offset of its log that exists. */
    int logBegin();

    int logSize();

    /** Whether its log has this message there, or it is old enough to have been removed. */
    boolean holds(int offset, long message);

    /** The message of its log there. */
    long messageAt(int offset);

    /** By its epoch file; 0 if that names none. */
    int epochAt(int offset);
}
