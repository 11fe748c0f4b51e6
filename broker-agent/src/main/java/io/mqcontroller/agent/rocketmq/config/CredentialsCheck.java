package io.mqcontroller.agent.rocketmq.config;

import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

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
                .filter(key -> parse(conf, key).isEmpty())
                .map(key -> key + " is not valid JSON; write it on one line, as "
                        + (key.equals(INNER)
                                ? "{\"accessKey\":\"...\",\"secretKey\":\"...\"}"
                                : "{\"username\":\"...\",\"password\":\"...\"}"))
                .toList();
    }

    /** The sample secret is no error here: the broker's own ACL accepts it, and controllers may not require authentication. */
    static List<String> warnings(Properties conf) {
        return Stream.of(INNER, FIRST_USER)
                .filter(key -> parse(conf, key)
                        .filter(CredentialsJson::hasSampleSecret)
                        .isPresent())
                .map(key -> key
                        + " has the secret of RocketMQ's sample files, which is public and which controllers"
                        + " reject; choose a long random secret")
                .toList();
    }

    private static Optional<CredentialsJson> parse(Properties conf, String key) {
        return CredentialsJson.tryParse(conf.getProperty(key));
    }
}
