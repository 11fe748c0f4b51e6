package io.mqcontroller.wire.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import io.mqcontroller.proto.controller.GroupName;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts one type of protobuf message to the fields of a JSON object, for {@link Fields}.
 *
 * <p>By default each field of the schema appears under its name in lowerCamelCase, so a new field needs no code here. An enum is
 * its name in lower case, and a message or optional field that is not set is null. A view lists only where the released JSON
 * differs from that. Protobuf's own printer cannot produce it: it quotes 64-bit numbers.
 *
 * <p>A view is set up once, in a constant. It rejects a name that it does not have.
 */
public final class JsonView<M extends Message> {

    /** The views of nested messages that no other view replaces. */
    private static final Map<Descriptor, JsonView<Message>> PLAIN_VIEWS = new ConcurrentHashMap<>();

    /** @param isEmpty whether the message has the default value there */
    private record Field<M>(Function<M, @Nullable Object> value, Predicate<M> isEmpty) {}

    private final Map<String, Field<M>> fields = new LinkedHashMap<>();

    private JsonView() {}

    /** @param type any message of the type */
    public static <M extends Message> JsonView<M> of(M type) {
        JsonView<M> view = new JsonView<>();
        for (FieldDescriptor field : type.getDescriptorForType().getFields()) {
            view.fields.put(field.getJsonName(), fieldOf(field));
        }
        return view;
    }

    /** Asks the descriptor only once, because that costs as much as reading the value. */
    private static <M extends Message> Field<M> fieldOf(FieldDescriptor field) {
        if (field.isRepeated()) {
            return new Field<>(
                    message -> plain(field, message.getField(field)),
                    message -> message.getRepeatedFieldCount(field) == 0);
        }
        boolean optional = field.hasPresence();
        boolean scalar = field.getJavaType() != JavaType.MESSAGE && field.getJavaType() != JavaType.ENUM;
        Function<M, Object> value =
                scalar ? message -> message.getField(field) : message -> plain(field, message.getField(field));
        return new Field<>(
                message -> optional && !message.hasField(field) ? null : value.apply(message),
                message -> !message.hasField(field));
    }

    private static Object plain(FieldDescriptor field, Object value) {
        if (value instanceof List<?> list && field.isMapField()) {
            SortedMap<String, Object> entries = new TreeMap<>();
            for (Object element : list) {
                MapEntry<?, ?> entry = (MapEntry<?, ?>) element;
                entries.put(entry.getKey().toString(), plain(field, entry.getValue()));
            }
            return entries;
        } else if (value instanceof List<?> list) {
            return list.stream().map(element -> plain(field, element)).toList();
        } else if (value instanceof Message message) {
            return PLAIN_VIEWS
                    .computeIfAbsent(message.getDescriptorForType(), _ -> of(message))
                    .fields(message);
        }
        return value instanceof EnumValueDescriptor constant
                ? constant.getName().toLowerCase(Locale.ROOT)
                : value;
    }

    /** A new map, to which the caller may add what the message does not tell. */
    public Map<String, @Nullable Object> fields(M message) {
        Map<String, @Nullable Object> object = LinkedHashMap.newLinkedHashMap(fields.size());
        fields.forEach((name, field) -> object.put(name, field.value().apply(message)));
        return object;
    }

    public List<Map<String, @Nullable Object>> fields(List<M> messages) {
        return messages.stream().map(this::fields).toList();
    }

    public JsonView<M> omit(String... names) {
        for (String name : names) {
            fields.remove(name, field(name));
        }
        return this;
    }

    /** Gives a field its released name. It keeps its position. */
    public JsonView<M> rename(String name, String released) {
        return replace(name, List.of(Map.entry(released, field(name))));
    }

    /** Adds a field, or replaces its value. */
    public JsonView<M> set(String name, Function<M, @Nullable Object> value) {
        Field<M> before = fields.get(name);
        fields.put(
                name, new Field<>(value, before == null ? message -> value.apply(message) == null : before.isEmpty()));
        return this;
    }

    /** Splits the field {@code group} into {@code cluster} and the broker name, which gets the name {@code released}. */
    public JsonView<M> group(String released, Function<M, GroupName> group) {
        Predicate<M> isEmpty = field("group").isEmpty();
        return replace(
                "group",
                List.of(
                        Map.entry("cluster", new Field<>(group.andThen(GroupName::getCluster), isEmpty)),
                        Map.entry(released, new Field<>(group.andThen(GroupName::getBrokerName), isEmpty))));
    }

    private JsonView<M> replace(String name, List<Map.Entry<String, Field<M>>> replacement) {
        Map<String, Field<M>> before = new LinkedHashMap<>(fields);
        fields.clear();
        before.forEach((key, field) -> (key.equals(name) ? replacement : List.of(Map.entry(key, field)))
                .forEach(entry -> fields.put(entry.getKey(), entry.getValue())));
        return this;
    }

    /** Shows a wall-clock time in milliseconds as ISO 8601, and 0 as null. */
    public JsonView<M> time(String name, String released) {
        Function<M, @Nullable Object> wallMs = field(name).value();
        return set(name, message -> wallMs.apply(message) instanceof Long ms ? time(ms) : null)
                .rename(name, released);
    }

    public static @Nullable String time(long wallMs) {
        return wallMs == 0 ? null : Instant.ofEpochMilli(wallMs).toString();
    }

    public JsonView<M> nullIfEmpty(String... names) {
        Stream.of(names).forEach(name -> nullUnless(field(name).isEmpty().negate(), name));
        return this;
    }

    public JsonView<M> nullUnless(Predicate<M> known, String... names) {
        for (String name : names) {
            Function<M, @Nullable Object> value = field(name).value();
            set(name, message -> known.test(message) ? value.apply(message) : null);
        }
        return this;
    }

    private Field<M> field(String name) {
        return Objects.requireNonNull(fields.get(name), () -> "no field " + name + " among " + fields.keySet());
    }
}
