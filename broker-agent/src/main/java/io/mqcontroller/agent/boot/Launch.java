package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.shared.broker.BrokerStoreLock;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what the launcher has prepared for the broker.
 *
 * @param lock held since before the first read of the store; the broker releases it
 * @param setAside where this start has put the old store for a rebuild
 */
@NullMarked
record Launch(
        SettingsPreparation.Found central,
        boolean withProxy,
        ControllerAccess login,
        BrokerAuthentication authentication,
        BrokerStoreLock lock,
        Optional<Path> setAside,
        Runnable closeProbes,
        WorkMonitor work) {
    /** The configuration of the running broker, with its central settings. */
    BrokerSettings settings() {
        return central.overlay().settings();
    }
}
