package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.controller.state.GroupKey;
import java.util.SortedMap;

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

    /** Whether this master confirms neither writes nor changes, because former members may be electable. */
    boolean withholds();

    /** Up to where consumers can read this master's log. */
    int readableEnd();

    /** Whether its log has this message there, or it is old enough to have been removed. */
    boolean holds(int offset, long message);

    /** Whether the message at this offset is old enough to have been removed. */
    boolean hasExpired(int offset);

    /** Whether its agent has saved this message before a truncation. */
    boolean hasSaved(long message);

    /** For each offset of its consume queue, the offset of the message in the log. */
    SortedMap<Integer, Integer> queue();

    /** The message of its log there. */
    long messageAt(int offset);

    /** By its epoch file; 0 if that names none. */
    int epochAt(int offset);

    /** Whether its replicated table has this key. */
    boolean hasEntry(String key);

    /** The position of the log up to which its one consumer has committed; 0: none. */
    long consumerOffset();
}
