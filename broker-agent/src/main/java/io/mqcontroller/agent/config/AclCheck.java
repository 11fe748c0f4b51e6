package io.mqcontroller.agent.config;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.shared.broker.ClientSettings;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/** Keeps a broker from starting without the access control that its file asks for. RocketMQ ignores the key of ACL 1.0 silently. */
@NullMarked
final class AclCheck {

    private AclCheck() {}

    static Optional<String> error(Properties conf, RocketMqRelease release) {
        if (release.has(Trait.ACL_1) || !ClientSettings.dependsOnAcl1(conf::getProperty)) {
            return Optional.empty();
        }
        return Optional.of("aclEnable=true has no effect, because RocketMQ " + release
                + " lacks ACL 1.0; move to ACL 2.0 as docs/migration.md describes, or use"
                + " RocketMQ 5.3.2 or earlier. To run without these checks, remove aclEnable");
    }
}
