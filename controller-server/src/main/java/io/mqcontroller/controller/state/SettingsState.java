package io.mqcontroller.controller.state;

import org.jspecify.annotations.NullMarked;

/** Says how far a replica is with its central settings. The first state that holds counts. The names are codes that users rely on. */
@NullMarked
public enum SettingsState {
    /** It has no agent, or one of 0.7.0. */
    NOT_COVERED,
    /** It gets the settings when it starts. */
    DOWN,
    /** It holds newer settings than the controllers, and keeps them. */
    UNRECORDED,
    /** It has not reported the current revision yet. */
    APPLYING,
    REJECTED,
    PENDING_RESTART,
    APPLIED
}
