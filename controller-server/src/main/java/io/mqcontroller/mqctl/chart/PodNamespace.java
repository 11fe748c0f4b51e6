package io.mqcontroller.mqctl.chart;

import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.ToolTls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls the Kubernetes API in this Pod's namespace, as its service account. The agent's client needs RocketMQ's libraries, which the
 * controllers' image lacks.
 */
final class PodNamespace implements Namespace {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final int TIMEOUT_MS = 20_000;
    private static final int MAX_ERROR_BYTES = 1_000;

    private final URI base;
    private final String token;
    private final SSLSocketFactory sockets;

    PodNamespace() throws IOException {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        if (host == null || !Files.isReadable(ACCOUNT.resolve("token"))) {
            throw new IOException("the Kubernetes API needs KUBERNETES_SERVICE_HOST and " + ACCOUNT.resolve("token")
                    + "; run this in a Pod with automountServiceAccountToken: true");
        }
        base = URI.create("https://%s:%s/api/v1/namespaces/%s/"
                .formatted(
                        host.contains(":") ? "[" + host + "]" : host,
                        Objects.requireNonNullElse(System.getenv("KUBERNETES_SERVICE_PORT"), "443"),
                        Files.readString(ACCOUNT.resolve("namespace")).strip()));
        token = Files.readString(ACCOUNT.resolve("token")).strip();
        sockets = ToolTls.context(Certificates.read(ACCOUNT.resolve("ca.crt")), Optional.empty())
                .getSocketFactory();
    }

    @Override
    public Optional<JsonNode> get(String resource, String name) throws IOException {
        HttpURLConnection connection = open("GET", resource + "/" + name);
        return connection.getResponseCode() == HttpURLConnection.HTTP_NOT_FOUND
                ? Optional.empty()
                : Optional.of(responseOf(connection));
    }

    @Override
    public void create(String resource, JsonNode object) throws IOException {
        HttpURLConnection connection = open("POST", resource);
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(JsonMapper.shared().writeValueAsBytes(object));
        }
        responseOf(connection);
    }

    private HttpURLConnection open(String method, String path) throws IOException {
        var connection = (HttpsURLConnection) base.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(sockets);
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestProperty("Authorization", "Bearer " + token);
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Content-Type", "application/json");
        return connection;
    }

    private static JsonNode responseOf(HttpURLConnection connection) throws IOException {
        String request = connection.getRequestMethod() + " " + connection.getURL();
        int status = connection.getResponseCode();
        if (status / 100 != 2) {
            try (InputStream in = connection.getErrorStream()) {
                String reason = in == null ? "" : new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
                throw new IOException(request + " failed with status " + status + " " + reason.replaceAll("\\s+", " "));
            }
        }
        try (InputStream in = connection.getInputStream()) {
            JsonNode object = JsonMapper.shared().readTree(in);
            if (!object.isObject()) {
                throw new IOException(request + " has an empty response");
            }
            return object;
        } catch (JacksonException e) {
            throw new IOException(request + " has an unreadable response: " + e.getMessage(), e);
        }
    }
}
