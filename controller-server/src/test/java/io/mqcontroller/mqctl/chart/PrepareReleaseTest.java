package io.mqcontroller.mqctl.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.CertifiedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the charts' first Job against a namespace in memory. */
class PrepareReleaseTest {
    private static final String SECURED = " --tls-secret=tls --credentials-secret=credentials --host=*.ns.svc";
    private static final String ASSUMED = " --assume=secured=s=true --assume=broker.replicas=d=0.8.0";

    private final Map<String, JsonNode> objects = new HashMap<>();
    private final Namespace namespace = new Namespace() {
        @Override
        public Optional<JsonNode> get(String resource, String name) {
            return Optional.ofNullable(objects.get(resource + "/" + name));
        }

        @Override
        public void create(String resource, JsonNode object) {
            assertNull(objects.put(
                    resource + "/" + object.path("metadata").path("name").asString(), object));
        }
    };

    @TempDir
    Path folder;

    @Test
    void aNewReleaseGetsACertificateOfItsOwnCa() throws IOException, GeneralSecurityException {
        assertEquals(List.of("tls", "credentials"), prepare("mq" + SECURED + ASSUMED));

        assertEquals(
                Set.of("tls.crt", "tls.key", "ca.crt"),
                Set.copyOf(entries("tls").propertyNames()));
        X509Certificate own = CertifiedKey.read(file("tls.crt"), file("tls.key"), Optional.empty())
                .chain()
                .getFirst();
        own.verify(Certificates.read(file("ca.crt")).getFirst().getPublicKey());
        assertEquals(List.of(List.of(2, "*.ns.svc")), List.copyOf(own.getSubjectAlternativeNames()));
        // RocketMQ reads only PKCS #8.
        assertTrue(entries("tls").path("tls.key").asString().startsWith("-----BEGIN PRIVATE KEY-----"));
    }

    @Test
    void eachReleaseGetsOtherCredentials() throws IOException {
        prepare("a --credentials-secret=a");
        prepare("b --credentials-secret=b");

        for (String key : List.of("innerClientAuthenticationCredentials", "initAuthenticationUser")) {
            assertNotEquals(
                    entries("a").path(key).asString(), entries("b").path(key).asString());
        }
    }

    @Test
    void noExistingSecretChanges() throws IOException {
        put("secrets/tls", Map.of());
        assertEquals(List.of("credentials"), prepare("mq" + SECURED + ASSUMED));

        put("configmaps/record", Map.of("s", "true", "d", "0.8.0"));
        assertEquals(List.of(), prepare("mq" + SECURED + ASSUMED));
    }

    @Test
    void aSecondReleaseDoesNotShareTheSecretsOfTheFirst() throws IOException {
        prepare("mq" + SECURED);

        assertTrue(failure("other" + SECURED).contains("tls was generated for the release mq"));
    }

    @Test
    void theDefaultsOfANewReleaseNeverReachAnInstalledOne() throws IOException {
        put("configmaps/record", Map.of());
        assertTrue(failure("mq" + SECURED + ASSUMED).contains("a new release's secured and broker.replicas"));

        put("configmaps/record", Map.of("s", "false", "d", "0.8.0"));
        assertFalse(failure("mq" + SECURED + ASSUMED).contains("broker.replicas"));

        assertEquals(List.of(), prepare("mq"));
        assertEquals(Set.of("configmaps/record"), objects.keySet());
    }

    private List<String> prepare(String releaseAndOptions) throws IOException {
        String[] arguments = ("--record=record --release=" + releaseAndOptions).split(" ");
        return CommandLine.populateCommand(new PrepareRelease(), arguments).run(namespace);
    }

    private String failure(String releaseAndOptions) {
        return assertThrows(IOException.class, () -> prepare(releaseAndOptions)).toString();
    }

    private void put(String path, Map<String, String> labels) {
        objects.put(path, JsonMapper.shared().valueToTree(Map.of("metadata", Map.of("labels", labels))));
    }

    private JsonNode entries(String secret) {
        return Objects.requireNonNull(objects.get("secrets/" + secret)).path("stringData");
    }

    private Path file(String key) throws IOException {
        return Files.writeString(folder.resolve(key), entries("tls").path(key).asString());
    }
}
