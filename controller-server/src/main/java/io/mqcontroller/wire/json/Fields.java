package io.mqcontroller.wire.json;

import java.util.AbstractList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes the fields of reports. Maps, collections, numbers and booleans keep their types. Any other value becomes its text, so that no
 * Java class shapes the output. Jackson's mappers would load hundreds of classes for the same result.
 */
@NullMarked
public final class Fields {
    private Fields() {}

    /** Writes one value itself, where building a map for each of very many would be too slow. */
    @FunctionalInterface
    public interface Streamed {
        void writeTo(JsonGenerator out);
    }

    /** An object with these fields, in this order. The caller may add more. */
    public static Map<String, @Nullable Object> object(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return object;
    }

    public static void write(JsonGenerator out, @Nullable Object value) {
        switch (value) {
            case null -> out.writeNull();
            case String text -> out.writeString(text);
            case Boolean truth -> out.writeBoolean(truth);
            case Double number -> out.writeNumber(number);
            case Float number -> out.writeNumber(number);
            case Number whole -> out.writeNumber(whole.longValue());
            case Map<?, ?> fields -> {
                out.writeStartObject();
                writeProperties(out, fields);
                out.writeEndObject();
            }
            case Collection<?> elements -> {
                out.writeStartArray();
                elements.forEach(element -> write(out, element));
                out.writeEndArray();
            }
            case Streamed streamed -> streamed.writeTo(out);
            default -> out.writeString(value.toString());
        }
    }

    /** Writes into an object that the caller has begun. */
    public static void writeProperties(JsonGenerator out, Map<?, ?> fields) {
        fields.forEach((name, value) -> {
            out.writeName(name.toString());
            write(out, value);
        });
    }

    /** A list that converts each element only when it is written. A table then costs no fields, and a long list no memory. */
    public static <T> List<Object> lazily(List<T> elements, Function<T, Object> fieldsOf) {
        return new AbstractList<>() {
            @Override
            public Object get(int index) {
                return fieldsOf.apply(elements.get(index));
            }

            @Override
            public int size() {
                return elements.size();
            }
        };
    }
}
