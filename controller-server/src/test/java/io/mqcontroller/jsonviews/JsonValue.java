package io.mqcontroller.jsonviews;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Holds parsed JSON. A number keeps its text, so that 12 and 12.0 differ. */
record JsonValue(String type, String text, Map<String, JsonValue> fields, List<JsonValue> elements) {
    private static final JsonFactory JSON = new JsonFactory();

    /** Parses a sequence of documents. */
    static List<JsonValue> parse(String json) {
        List<JsonValue> documents = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(json)) {
            parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
            while (parser.nextToken() != null) {
                documents.add(read(parser));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("invalid JSON: " + json, e);
        }
        return documents;
    }

    private static JsonValue read(JsonParser parser) throws IOException {
        JsonValue value = new JsonValue(
                typeOf(parser.currentToken()), parser.getText(), new LinkedHashMap<>(), new ArrayList<>());
        if (parser.isExpectedStartObjectToken()) {
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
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
