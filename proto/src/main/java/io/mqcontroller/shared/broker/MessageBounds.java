package io.mqcontroller.shared.broker;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.mqcontroller.proto.controller.SettingsReport;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Bounds a report of an agent, so that the leader can keep and show it as it is. Texts are short and printable, lists are short, unsigned
 * numbers are not negative in Java, and unknown fields and enum values are dropped. It goes by the schema, so a new field is
 * bounded too.
 */
@NullMarked
public final class MessageBounds {
    private static final int MAX_TEXT_LENGTH = 255;
    private static final int MAX_TEXTS = 8;
    private static final int MAX_ELEMENTS = 100;
    private static final Pattern UNPRINTABLE = Pattern.compile("\\p{Cc}");

    private MessageBounds() {}

    /** Uses protobuf's reflection, which is slow at its first use for each type. */
    @SuppressWarnings("unchecked") // A builder builds the type of its message.
    public static <T extends Message> T bound(T message) {
        Message.Builder bounded = message.newBuilderForType();
        message.getAllFields().forEach((field, value) -> {
            if (value instanceof List<?> list) {
                list.stream()
                        .filter(MessageBounds::isKnown)
                        .limit(isProse(message, field) ? MAX_TEXTS : MAX_ELEMENTS)
                        .forEach(element -> bounded.addRepeatedField(field, bound(field, element)));
            } else if (isKnown(value)) {
                bounded.setField(field, bound(field, value));
            }
        });
        return (T) bounded.build();
    }

    /** The keys that wait for a restart are short, and an operator needs all of them. */
    private static boolean isProse(Message message, FieldDescriptor list) {
        return list.getType() == FieldDescriptor.Type.STRING && !(message instanceof SettingsReport);
    }

    /** A builder throws if it gets the {@code UNRECOGNIZED} of a newer sender's enum value. */
    private static boolean isKnown(Object value) {
        return !(value instanceof EnumValueDescriptor constant)
                || constant.getType().findValueByNumber(constant.getNumber()) != null;
    }

    private static Object bound(FieldDescriptor field, Object value) {
        return switch (value) {
            case Message message -> bound(message);
            case String text -> printable(text).replace('"', '\'');
            case Integer number when field.getType() == FieldDescriptor.Type.UINT32 -> Math.max(0, number);
            case Long number when field.getType() == FieldDescriptor.Type.UINT64 -> Math.max(0, number);
            default -> value;
        };
    }

    /** Shortens a text, and replaces its control characters. It keeps double quotes, so a log line must replace them. */
    public static String printable(String text) {
        return UNPRINTABLE
                .matcher(text.substring(0, Math.min(MAX_TEXT_LENGTH, text.length())))
                .replaceAll(" ");
    }
}
