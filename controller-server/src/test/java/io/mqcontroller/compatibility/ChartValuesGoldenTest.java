package io.mqcontroller.compatibility;

import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a values file written for an earlier Helm chart is still accepted and has the same defaults. */
class ChartValuesGoldenTest {
    private final List<String> facts = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"mqcontroller", "rocketmq"})
    void valuesStayCompatible(String chart) throws IOException {
        Path directory = Path.of("../conf/helm", chart);
        addDefaults("", Tree.read(directory.resolve("values.yaml")));
        Tree schema = Tree.read(directory.resolve("values.schema.json"));
        addSchema("", schema, schema.get("definitions"));
        GoldenFiles.assertCompatible("chart-" + chart, facts);
    }

    private void addDefaults(String path, Tree node) {
        node.members().forEach((name, member) -> addDefaults(path + "." + name, member));
        for (int i = 0; i < node.items().size(); i++) {
            addDefaults(path + "[" + i + "]", node.items().get(i));
        }
        if (node.members().isEmpty() && node.items().isEmpty()) {
            facts.add(path + " = " + (node.value() instanceof String ? "\"" + node + "\"" : node));
        }
    }

    private void addSchema(String path, Tree schema, Tree definitions) {
        if (schema.get("$ref").exists()) {
            addSchema(path, definitions.get(schema.get("$ref").toString().replace("#/definitions/", "")), definitions);
            return;
        }
        if (!path.isEmpty()) {
            facts.add(path + " is in the schema");
            oneOrMany(schema.get("type")).forEach(type -> facts.add(path + " accepts the type " + type));
            Stream.concat(oneOrMany(schema.get("enum")), oneOrMany(schema.get("const")))
                    .forEach(value -> facts.add(path + " accepts the value " + value));
        }
        schema.get("properties").members().forEach((name, member) -> addSchema(path + "." + name, member, definitions));
        if (!schema.get("additionalProperties").members().isEmpty()) {
            addSchema(path + ".*", schema.get("additionalProperties"), definitions);
        }
        if (schema.get("items").exists()) {
            addSchema(path + "[]", schema.get("items"), definitions);
        }
    }

    private static Stream<Tree> oneOrMany(Tree node) {
        return node.items().isEmpty() ? Stream.of(node).filter(Tree::exists) : node.items().stream();
    }
}
