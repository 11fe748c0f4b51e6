package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingValues;

/**
 * Holds the configured values and the limits of the controller loop.
 *
 * @param maxBatchRecords of one proposal
 */
public record ControllerSettings(SettingValues values, int maxBatchRecords) {

    /** Requests and heartbeats that may wait for the loop; more are rejected. */
    public static final int MAILBOX_CAPACITY = 65_536;

    public static final int MAX_TURN_EVENTS = 4_096;

    /** Only a full batch does not wait for the one before. */
    public static final int MAX_INFLIGHT_PROPOSALS = 2;

    /** Responses that may wait for commits and reads; more requests are rejected. */
    public static final int MAX_WAITING_ANSWERS = 65_536;

    /** Between two messages of a follower about its brokers. */
    public static final long RELAY_INTERVAL_MS = 50;

    /** The longest time between two turns that counts against brokers: a frozen controller did not receive their heartbeats. */
    public static final long STALL_MS = 1_000;

    public static final ControllerSettings DEFAULT = of(SettingValues.DEFAULTS);

    public static ControllerSettings of(SettingValues values) {
        return new ControllerSettings(values, 2_048);
    }

    /** The value of a key in {@link Settings}. */
    public <T> T get(Setting<T> setting) {
        return values.get(setting);
    }

    public <T> ControllerSettings with(Setting<T> setting, T value) {
        return new ControllerSettings(values.with(setting, value), maxBatchRecords);
    }
}
