package io.mqcontroller.controller.config;

import io.mqcontroller.shared.config.Secrets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** The name by which somebody signs, and the secret that goes with it. */
public record Credentials(String name, String secret) {
    private static final JsonFactory JSON = new JsonFactory();

    public Credentials {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(secret, "secret");
    }

    /**
     * Reads RocketMQ's form, an object with two texts.
     *
     * @throws IllegalArgumentException that says what would be right, without the secret
     */
    static Credentials parse(String text, String nameMember, String secretMember) {
        Map<String, String> members = members(text);
        String name = members.getOrDefault(nameMember, "");
        String secret = members.getOrDefault(secretMember, "");
        if (name.isBlank() || secret.isBlank()) {
            throw new IllegalArgumentException("must be {\"" + nameMember + "\":\"…\",\"" + secretMember
                    + "\":\"…\"}, with both values non-empty");
        }
        if (Secrets.isSample(secret)) {
            throw new IllegalArgumentException(
                    "has the secret of RocketMQ's sample files, which is public; choose a long random secret");
        }
        return new Credentials(name, secret);
    }

    private static Map<String, String> members(String text) {
        Map<String, String> members = new TreeMap<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Map.of();
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                if (json.nextToken() != JsonToken.VALUE_STRING) {
                    return Map.of();
                }
                members.put(name, json.getString());
            }
        } catch (JacksonException notJson) {
            return Map.of();
        }
        return members;
    }

    /** Without the secret: it must not get into a log by accident. */
    @Override
    public String toString() {
        return name;
    }
}
