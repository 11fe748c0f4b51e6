package io.mqcontroller.agent.rocketmq.config;

import io.mqcontroller.agent.rocketmq.compat.RocketMqRelease;
import io.mqcontroller.agent.rocketmq.compat.RocketMqRelease.Trait;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/** Keeps a broker from starting without the access control that its file asks for. RocketMQ ignores the key of ACL 1.0 silently. */
@NullMarked
final class AclCheck {

    private AclCheck() {}

    static Optional<String> error(Properties conf, RocketMqRelease release) {
        boolean replaced = isSet(conf, "authenticationEnabled") && isSet(conf, "authorizationEnabled");
        if (!isSet(conf, "aclEnable") || release.has(Trait.ACL_1) || replaced) {
            return Optional.empty();
        }
        return Optional.of("aclEnable=true has no effect, because RocketMQ " + release
                + " lacks ACL 1.0; set up ACL 2.0 with authenticationEnabled=true and authorizationEnabled=true, or use"
                + " RocketMQ 5.3.2 or earlier. To run without these checks, remove aclEnable");
    }

    private static boolean isSet(Properties conf, String key) {
        return Boolean.parseBoolean(conf.getProperty(key, "").strip());
    }
}
