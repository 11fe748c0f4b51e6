package io.mqcontroller.agent.config;

import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.config.Secrets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;

/** Reads a value of {@code broker.conf} that holds credentials, with RocketMQ's own JSON parser. */
public final class CredentialsJson {
    private final Map<?, ?> members;

    private CredentialsJson(Map<?, ?> members) {
        this.members = members;
    }

    /** Empty if the value is set, and is no JSON object. The parser's error is dropped, because it quotes the secret. */
    static Optional<CredentialsJson> tryParse(String json) {
        try {
            Map<?, ?> members =
                    json == null || json.isBlank() ? Map.of() : RemotingSerializable.fromJson(json, HashMap.class);
            return Optional.ofNullable(members).map(CredentialsJson::new);
        } catch (RuntimeException notJson) {
            return Optional.empty();
        }
    }

    /** @param json a value that {@link CredentialsCheck} has accepted, or null */
    public static CredentialsJson parse(String json) {
        return tryParse(json)
                .orElseThrow(() -> new IllegalArgumentException("the broker's credentials are not valid JSON"));
    }

    public boolean has(String member) {
        return members.containsKey(member);
    }

    /** Empty unless both members have a value. */
    public Optional<User> user(String nameMember, String secretMember) {
        // RocketMQ also takes a number for a text.
        String name = Objects.toString(members.get(nameMember), "");
        String secret = Objects.toString(members.get(secretMember), "");
        return name.isBlank() || secret.isBlank() ? Optional.empty() : Optional.of(new User(name, secret));
    }

    boolean hasSampleSecret() {
        return members.values().stream().anyMatch(value -> Secrets.isSample(String.valueOf(value)));
    }
}
