package io.mqcontroller.agent.runtime;

import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.SettingsReport;
import org.jspecify.annotations.NullMarked;

/** Takes the central settings that the leader sends, and reports what the broker has done with them. Any thread; no method blocks. */
@NullMarked
public interface SettingsHandler {
    SettingsReport report();

    void onSettings(CentralSettings settings);
}
