package io.mqcontroller.agent.rocketmq.config;

import io.mqcontroller.proto.config.Secrets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;

/** Checks the credentials in {@code broker.conf} before RocketMQ parses them: the errors of its JSON parser quote the secret. */
final class CredentialsCheck {
    private static final String INNER = "innerClientAuthenticationCredentials";
    private static final String FIRST_USER = "initAuthenticationUser";

    private CredentialsCheck() {}

    static List<String> errors(Properties conf) {
        // RocketMQ reads the first user only where it keeps users.
        boolean keepsUsers =
                !conf.getProperty("authenticationMetadataProvider", "").isBlank();
        return (keepsUsers ? Stream.of(INNER, FIRST_USER) : Stream.of(INNER))
                .filter(key -> members(conf, key).isEmpty())
                .map(key -> key + " is not valid JSON; write it on one line, as "
                        + (key.equals(INNER)
                                ? "{\"accessKey\":\"...\",\"secretKey\":\"...\"}"
                                : "{\"username\":\"...\",\"password\":\"...\"}"))
                .toList();
    }

    /** The sample secret is no error here: the broker's own ACL accepts it, and controllers may not require authentication. */
    static List<String> warnings(Properties conf) {
        return Stream.of(INNER, FIRST_USER)
                .filter(key -> members(conf, key).orElse(Map.of()).values().stream()
                        .anyMatch(value -> Secrets.isSample(String.valueOf(value))))
                .map(key -> key
                        + " has the secret of RocketMQ's sample files, which everybody knows and controllers reject;"
                        + " choose a long random one")
                .toList();
    }

    /** Empty if the value is no JSON object. */
    private static Optional<Map<?, ?>> members(Properties conf, String key) {
        String json = conf.getProperty(key, "");
        try {
            return json.isBlank()
                    ? Optional.of(Map.of())
                    : Optional.ofNullable(RemotingSerializable.fromJson(json, HashMap.class));
        } catch (RuntimeException notJson) {
            return Optional.empty();
        }
    }
}
