package io.mqcontroller.jsonviews;

import io.mqcontroller.mqctl.EmbeddedMqctl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tools.jackson.databind.JsonNode;

/** Runs {@code mqctl -o json} in this process, and turns its exit code and output into facts. */
public final class MqctlViews {
    private final JsonFacts facts;
    private final Path directory;
    private final Map<String, String> environment;
    private final Placeholders placeholders;
    private final Set<String> kinds = new TreeSet<>();

    /** The controller is at the placeholder {@code $N0}. */
    public MqctlViews(JsonFacts facts, Path directory, Placeholders placeholders) {
        this.facts = facts;
        this.directory = directory;
        this.placeholders = placeholders;
        environment = Map.of("MQCTL_ENDPOINTS", placeholders.expand("$N0"));
    }

    public void run(ViewCase source, List<String> words) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-o", "json"));
        words.forEach(word -> arguments.add(placeholders.expand(word)));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8) {
            // Only a closed pipe ends {@code --follow}.
            @Override
            public boolean checkError() {
                return words.contains("--follow");
            }
        };
        PrintStream err = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        int exitCode = EmbeddedMqctl.run(directory, environment, out, err, arguments.toArray(String[]::new));
        if (!source.hasRule("any", "exit")) {
            facts.add(source, "exit " + exitCode);
        }
        add(source, "", output.toString(StandardCharsets.UTF_8));
        for (String word : words) {
            if (word.endsWith(".zip")) {
                addArchive(source, directory.resolve(word));
            }
        }
    }

    private void addArchive(ViewCase source, Path file) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().endsWith(".json")) {
                    add(source, entry.getName() + " ", new String(zip.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
    }

    private void add(ViewCase source, String file, String json) {
        List<JsonNode> documents = JsonFacts.parse(placeholders.abbreviate(json));
        if (documents.size() > 1) {
            facts.add(source, documents.size() + " documents in " + json.lines().count() + " lines");
        }
        for (int i = 0; i < documents.size(); i++) {
            JsonNode document = documents.get(i);
            // The lines of an export are not reports: their "kind" is the message's.
            String kind = document.has("schemaVersion") ? document.path("kind").asString() : "";
            if (!kind.isEmpty()) {
                kinds.add(kind);
            }
            facts.addDocument(source, kind, documents.size() > 1 ? "line " + (i + 1) + " " : file, document);
        }
    }

    /** The kinds of the reports so far. */
    Set<String> kinds() {
        return kinds;
    }
}
