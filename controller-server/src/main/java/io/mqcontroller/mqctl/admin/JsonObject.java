package io.mqcontroller.mqctl.admin;

import io.mqcontroller.mqctl.report.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Holds an object of RocketMQ's JSON with all its members, so that a copy keeps those that this release does not know. */
public record JsonObject(Map<String, Object> members) {
    public static final JsonObject EMPTY = new JsonObject(Map.of());

    /** RocketMQ does not quote numeric keys. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .build();

    /** Reads the object, or the objects of an array. */
    public static List<JsonObject> parse(byte[] text) throws IOException {
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
            return json.nextToken() == null ? List.of() : objectsIn(read(json));
        } catch (JacksonException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Object read(JsonParser json) {
        if (json.isExpectedStartObjectToken()) {
            Map<String, Object> members = new TreeMap<>();
            for (String name = json.nextName(); name != null; name = json.nextName()) {
                if (json.nextToken() != JsonToken.VALUE_NULL) {
                    members.put(name, read(json));
                }
            }
            return members;
        } else if (json.isExpectedStartArrayToken()) {
            List<Object> elements = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(read(json));
            }
            return elements;
        } else if (json.currentToken().isNumeric()) {
            return json.getNumberValue();
        }
        return json.currentToken().isBoolean() ? json.getBooleanValue() : json.getString();
    }

    @SuppressWarnings("unchecked") // All keys are strings.
    private static List<JsonObject> objectsIn(@Nullable Object value) {
        if (value instanceof List<?> elements) {
            return elements.stream()
                    .flatMap(element -> objectsIn(element).stream())
                    .toList();
        }
        return value instanceof Map<?, ?> object ? List.of(new JsonObject((Map<String, Object>) object)) : List.of();
    }

    Set<String> names() {
        return members.keySet();
    }

    /** Empty if the member is missing. */
    public JsonObject object(String name) {
        return objects(name).stream().findFirst().orElse(EMPTY);
    }

    List<JsonObject> objects(String name) {
        return objectsIn(members.get(name));
    }

    /** Empty if the member is missing. */
    public String text(String name) {
        return members.getOrDefault(name, "").toString();
    }

    /** 0 if the member is missing. */
    long number(String name) {
        return Long.parseLong(members.getOrDefault(name, 0).toString());
    }

    public boolean includes(JsonObject other) {
        return members.entrySet().containsAll(other.members.entrySet());
    }

    JsonObject with(String name, Object value) {
        Map<String, Object> changed = new TreeMap<>(members);
        changed.put(name, value);
        return new JsonObject(changed);
    }

    public byte[] bytes() {
        return JsonText.of(members).getBytes(StandardCharsets.UTF_8);
    }
}
