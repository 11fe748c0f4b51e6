package io.mqcontroller.raft.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the messages, fields and enum values of all {@code .proto} files. The module {@code proto} cannot use {@link GoldenFiles}. */
class ProtobufGoldenTest {
    private static final Path SOURCES = Path.of("../proto/src/main/protobuf");
    private static final Pattern JAVA_PACKAGE = Pattern.compile("option java_package = \"(.+)\"");

    private final List<String> facts = new ArrayList<>();

    @Test
    void messagesStayCompatible() throws Exception {
        try (Stream<Path> sources = Files.list(SOURCES)) {
            for (Path source : sources.toList()) {
                FileDescriptor file = descriptorOf(source);
                file.getMessageTypes().forEach(this::addMessage);
                file.getEnumTypes().forEach(this::addEnum);
            }
        }
        GoldenFiles.assertCompatible(
                "protobuf",
                facts.stream().map(fact -> fact.replace("mqcontroller.", "")).toList());
    }

    private static FileDescriptor descriptorOf(Path source) throws IOException, ReflectiveOperationException {
        String javaPackage = JAVA_PACKAGE
                .matcher(Files.readString(source))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        String name = javaPackage + "."
                + Pattern.compile("(?:^|_)(.)")
                        .matcher(source.getFileName().toString().replace(".proto", ""))
                        .replaceAll(initial -> initial.group(1).toUpperCase(Locale.ROOT));
        Class<?> outer;
        try {
            // protoc adds this suffix if a message has the file's name.
            outer = Class.forName(name + "OuterClass");
        } catch (ClassNotFoundException noSuffix) {
            outer = Class.forName(name);
        }
        return (FileDescriptor) outer.getMethod("getDescriptor").invoke(null);
    }

    private void addMessage(Descriptor message) {
        String name = message.getFullName();
        facts.add(name + " is a message");
        message.getFields().forEach(field -> facts.add(name + " " + field.getNumber() + " = " + describe(field)));
        message.toProto()
                .getReservedRangeList()
                .forEach(range -> IntStream.range(range.getStart(), range.getEnd())
                        .forEach(number -> facts.add(name + " " + number + " is reserved")));
        message.getNestedTypes().forEach(this::addMessage);
        message.getEnumTypes().forEach(this::addEnum);
    }

    private static String describe(FieldDescriptor field) {
        String type = switch (field.getType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
        String cardinality = field.isRepeated() ? "repeated " : field.toProto().getProto3Optional() ? "optional " : "";
        OneofDescriptor oneof = field.getRealContainingOneof();
        return cardinality + type + " " + field.getName() + (oneof == null ? "" : " in oneof " + oneof.getName());
    }

    private void addEnum(EnumDescriptor type) {
        String name = type.getFullName();
        type.getValues().forEach(value -> facts.add(name + " " + value.getNumber() + " = " + value.getName()));
        type.toProto()
                .getReservedRangeList()
                .forEach(range -> IntStream.rangeClosed(range.getStart(), range.getEnd())
                        .forEach(number -> facts.add(name + " " + number + " is reserved")));
    }
}
