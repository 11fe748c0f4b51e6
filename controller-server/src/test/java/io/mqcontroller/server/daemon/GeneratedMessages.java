package io.mqcontroller.server.daemon;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Generates well-formed messages from their descriptors, so that new types and fields are covered. Values are often the right ones. */
final class GeneratedMessages {
    private static final Map<String, List<String>> LIKELY = Map.of(
            "cluster", List.of("test", "test", "C"),
            "node_id", List.of("n0", "n1", "n2", "n9"),
            "wanted_node_id", List.of("n0", "n1", "n2"),
            "capabilities", List.of("dialler-proves-first", "membership"),
            "broker_name", List.of("a"),
            "name", List.of("admin", "inner", "rocketmq2"),
            "address", List.of("127.0.0.1:1"));
    private static final List<String> TEXTS = List.of(
            "",
            "1",
            "a",
            "C",
            "true",
            "127.0.0.1:1",
            "127.0.0.1:1;1",
            "enableElectUncleanMaster",
            "x\" y=1\nFORGED z",
            "é".repeat(2_000));

    private final Random random;

    GeneratedMessages(Random random) {
        this.random = random;
    }

    /** A message for each kind of a frame, and for each kind of a request within that. */
    List<Message> ofEachKind(Message prototype) {
        List<Message> all = new ArrayList<>();
        for (FieldDescriptor kind :
                prototype.getDescriptorForType().getRealOneofs().get(0).getFields()) {
            Message.Builder frame = prototype.newBuilderForType();
            if (kind.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && !kind.getMessageType().getRealOneofs().isEmpty()) {
                ofEachKind(frame.newBuilderForField(kind).build())
                        .forEach(inner -> all.add(frame.setField(kind, inner).build()));
            } else {
                all.add(frame.setField(kind, valueOf(frame, kind)).build());
            }
        }
        return all;
    }

    Message fill(Message.Builder message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.isRepeated()) {
                for (int count = random.nextInt(3); count > 0; count--) {
                    message.addRepeatedField(field, valueOf(message, field));
                }
            } else if (random.nextInt(10) > 0) {
                message.setField(field, valueOf(message, field));
            }
        }
        return message.build();
    }

    private Object valueOf(Message.Builder parent, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> oneOf(List.of(1, 1, 2, Integer.MAX_VALUE));
            case LONG -> oneOf(List.of(1L, 1L, 7L, random.nextLong()));
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> random.nextInt(8) == 0 ? text() : oneOf(LIKELY.getOrDefault(field.getName(), TEXTS));
            case BYTE_STRING -> ByteString.copyFromUtf8(text());
            case ENUM -> oneOf(field.getEnumType().getValues());
            case MESSAGE -> fill(parent.newBuilderForField(field));
        };
    }

    String text() {
        return oneOf(TEXTS);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
