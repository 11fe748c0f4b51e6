package io.mqcontroller.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/** Navigates a parsed YAML or JSON document. A missing member is an empty tree. */
public record Tree(@Nullable Object value) {
    public static Tree parse(byte[] document) {
        return new Tree(new Yaml().load(new String(document, UTF_8)));
    }

    static Tree read(Path file) throws IOException {
        return parse(Files.readAllBytes(file));
    }

    public Tree get(String name) {
        return new Tree(value instanceof Map<?, ?> map ? map.get(name) : null);
    }

    public List<Tree> items() {
        return value instanceof List<?> list ? list.stream().map(Tree::new).toList() : List.of();
    }

    Map<String, Tree> members() {
        Map<String, Tree> members = new TreeMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, member) -> members.put(String.valueOf(name), new Tree(member)));
        }
        return members;
    }

    boolean exists() {
        return value != null;
    }

    @Override
    public String toString() {
        return String.valueOf(value);
    }
}
