package io.mqcontroller.agent.config;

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
                .flatMap(key -> errorIn(conf, key).stream())
                .toList();
    }

    private static Optional<String> errorIn(Properties conf, String key) {
        Optional<CredentialsJson> value = parse(conf, key);
        if (value.isEmpty()) {
            return Optional.of(key + " is not valid JSON; write it on one line, as "
                    + (key.equals(INNER)
                            ? "{\"accessKey\":\"...\",\"secretKey\":\"...\"}"
                            : "{\"username\":\"...\",\"password\":\"...\"}"));
        }
        // RocketMQ would make a superuser of it, so ignoring it in the agent is not enough.
        return value.filter(CredentialsJson::hasSampleSecret)
                .map(
                        sample -> key + " has the secret of RocketMQ's sample files, which is public; choose a long"
                                + " random secret. For a running group, see \"Replacing the sample secret\" in docs/brokers.md");
    }

    private static Optional<CredentialsJson> parse(Properties conf, String key) {
        return CredentialsJson.tryParse(conf.getProperty(key));
    }
}
