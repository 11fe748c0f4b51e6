package io.mqcontroller.jsonviews;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/** Holds parsed JSON. A number keeps its text, so that 12 and 12.0 differ. */
record JsonValue(String type, String text, Map<String, JsonValue> fields, List<JsonValue> elements) {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** Parses a sequence of documents. */
    static List<JsonValue> parse(String json) {
        List<JsonValue> documents = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            while (parser.nextToken() != null) {
                documents.add(read(parser));
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException("invalid JSON: " + json, e);
        }
        return documents;
    }

    private static JsonValue read(JsonParser parser) {
        JsonValue value = new JsonValue(
                typeOf(parser.currentToken()), parser.getString(), new LinkedHashMap<>(), new ArrayList<>());
        if (parser.isExpectedStartObjectToken()) {
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                value.fields.put(name, read(parser));
            }
        } else if (parser.isExpectedStartArrayToken()) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                value.elements.add(read(parser));
            }
        }
        return value;
    }

    private static String typeOf(JsonToken token) {
        return switch (token) {
            case START_OBJECT -> "object";
            case START_ARRAY -> "array";
            case VALUE_STRING -> "string";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "number";
            case VALUE_TRUE, VALUE_FALSE -> "boolean";
            case VALUE_NULL -> "null";
            default -> throw new IllegalArgumentException("not a value: " + token);
        };
    }

    /** The text of a field, or the empty string. */
    String textOf(String field) {
        JsonValue value = fields.get(field);
        return value == null ? "" : value.text;
    }
}
