package io.mqcontroller.jsonviews;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a fixture file, in which a line {@code == NAME} begins a section and a line {@code # TEXT} is a comment. */
public record Fixture(Map<String, String> sections) {
    public static final Path INPUTS = Path.of("src/test/resources/json-views");

    public static Fixture read(Path file) {
        Map<String, String> sections = new LinkedHashMap<>();
        Stream.of(textOf(file).split("(?m)^== ")).skip(1).forEach(section -> {
            String[] nameAndText = (section + "\n").split("\n", 2);
            sections.put(nameAndText[0], nameAndText[1].strip());
        });
        return new Fixture(sections);
    }

    /** The file's text without its comments. */
    static String textOf(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> !line.startsWith("#"))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The section of the first variant that has one, or else the section without a variant. */
    Optional<String> find(String name, List<String> variants) {
        return Stream.concat(variants.stream().map(variant -> name + " " + variant), Stream.of(name))
                .flatMap(key -> Stream.ofNullable(sections.get(key)))
                .findFirst();
    }

    public <B extends Message.Builder> B parse(String name, B builder) {
        return merge(find(name, List.of()).orElseThrow(), builder);
    }

    public static <B extends Message.Builder> B merge(String text, B builder) {
        try {
            TextFormat.merge(text, builder);
            return builder;
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(text, e);
        }
    }
}
