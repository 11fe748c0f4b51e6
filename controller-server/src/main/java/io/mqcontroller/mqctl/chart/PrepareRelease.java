package io.mqcontroller.mqctl.chart;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that a chart's defaults change no installed release, and creates the Secrets that a secured release lacks. The templates
 * cannot do either, because renderers such as Argo CD's do not see the cluster: they would take every release for a new one, and
 * generate other secrets each time.
 */
@Command(name = "prepare-release")
public final class PrepareRelease {
    private static final String GENERATED_FOR = "mqcontroller/generated-for";

    @Option(names = "--release", required = true)
    private String release = "";

    /** The ConfigMap that exists once the release is installed, and whose labels record its defaults. */
    @Option(names = "--record", required = true)
    private String record = "";

    /** By the name of a value that the chart has chosen: the LABEL=TEXT with which an installed release agrees. */
    @Option(names = "--assume")
    private Map<String, String> assumptions = new LinkedHashMap<>();

    @Option(names = "--tls-secret")
    private @Nullable String tlsSecret;

    @Option(names = "--host")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--credentials-secret")
    private @Nullable String credentialsSecret;

    public static void main(String[] args) {
        try {
            CommandLine.populateCommand(new PrepareRelease(), args)
                    .run(new PodNamespace())
                    .forEach(name -> System.out.println("created the Secret " + name));
        } catch (IOException e) {
            System.err.println("prepare-release: " + e.getMessage());
            System.exit(1);
        }
    }

    /** Returns the names of the Secrets that it has created. A second run creates none. */
    List<String> run(Namespace namespace) throws IOException {
        checkAssumptions(namespace);
        Map<String, Map<String, String>> missing = new LinkedHashMap<>();
        if (tlsSecret != null && isMissing(namespace, tlsSecret)) {
            missing.put(tlsSecret, GeneratedSecrets.tls(release, hosts));
        }
        if (credentialsSecret != null && isMissing(namespace, credentialsSecret)) {
            missing.merge(credentialsSecret, GeneratedSecrets.credentials(), PrepareRelease::union);
        }
        for (Map.Entry<String, Map<String, String>> secret : missing.entrySet()) {
            // Without Helm's labels, so that it outlives the release like the stores, which keep its users.
            Map<String, Object> metadata = Map.of("name", secret.getKey(), "labels", Map.of(GENERATED_FOR, release));
            namespace.create(
                    "secrets",
                    JsonMapper.shared()
                            .valueToTree(Map.of(
                                    "apiVersion",
                                    "v1",
                                    "kind",
                                    "Secret",
                                    "metadata",
                                    metadata,
                                    "stringData",
                                    secret.getValue())));
        }
        return List.copyOf(missing.keySet());
    }

    private void checkAssumptions(Namespace namespace) throws IOException {
        Optional<JsonNode> labels = labelsOf(namespace, "configmaps", record);
        if (labels.isEmpty()) {
            return;
        }
        List<String> changed = assumptions.entrySet().stream()
                .filter(assumption -> !hasLabel(labels.get(), assumption.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (!changed.isEmpty()) {
            throw new IOException(
                    "the release " + release + " is installed, but the chart was rendered without access to the"
                            + " cluster, and chose a new release's " + String.join(" and ", changed)
                            + "; nothing was changed. State the"
                            + " installed values; up to 0.7.0, the defaults were secured: false and replicas: 2");
        }
    }

    private boolean isMissing(Namespace namespace, String secret) throws IOException {
        Optional<JsonNode> labels = labelsOf(namespace, "secrets", secret);
        String owner = labels.map(found -> found.path(GENERATED_FOR).asString()).orElse("");
        if (!owner.isEmpty() && !owner.equals(release)) {
            throw new IOException("the Secret " + secret + " was generated for the release " + owner
                    + "; choose other names for the" + " Secrets of " + release
                    + " in its values, or delete the Secret if that release is gone");
        }
        return labels.isEmpty();
    }

    private static Optional<JsonNode> labelsOf(Namespace namespace, String resource, String name) throws IOException {
        return namespace
                .get(resource, name)
                .map(object -> object.path("metadata").path("labels"));
    }

    private static boolean hasLabel(JsonNode labels, String label) {
        String[] nameAndText = label.split("=", 2);
        return labels.path(nameAndText[0]).asString().equals(nameAndText[1]);
    }

    /** The values may give both Secrets one name. */
    private static Map<String, String> union(Map<String, String> first, Map<String, String> second) {
        Map<String, String> both = new LinkedHashMap<>(first);
        both.putAll(second);
        return both;
    }
}
