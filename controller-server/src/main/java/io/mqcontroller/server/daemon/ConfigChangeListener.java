package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.LiveConfig;
import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.loop.ControllerLoop;
import io.mqcontroller.server.access.TrustedHosts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies changes of the configuration while the controller runs. */
final class ConfigChangeListener {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigChangeListener.class);

    private ConfigChangeListener() {}

    /** Registers the listener: each change takes effect, and is noted in the log and the history. */
    static void register(LiveConfig live, ControllerLoop loop, OperatorActions actions, TrustedHosts trusted) {
        live.whenChanged(changed -> {
            trusted.awaitUpdate();
            loop.changePolicy(policy(live));
            loop.changeZones(live.controllerZones());
            loop.expectOneReplicaIn(live.groupsWithOneReplica());
            LOG.atInfo()
                    .addKeyValue("enableElectUncleanMaster", live.enableElectUncleanMaster())
                    .addKeyValue("notifyBrokerRoleChanged", live.notifyBrokerRoleChanged())
                    .addKeyValue("remote", changed.by())
                    .log("event=config_changed");
            changed.values()
                    .forEach(
                            (key, values) -> actions.configChanged(key, values.before(), values.after(), changed.by()));
        });
    }

    /** The election policy that is configured now. */
    static ElectionPolicy policy(LiveConfig live) {
        return live.enableElectUncleanMaster() ? new UncleanPolicy() : new InSyncFirstPolicy();
    }
}
