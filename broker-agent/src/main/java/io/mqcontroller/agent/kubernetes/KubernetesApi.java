package io.mqcontroller.agent.kubernetes;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads and writes objects of the Pod's namespace as its service account, on one thread. A client library would put a second Netty
 * and some dozen other jars on the broker's class path.
 */
public final class KubernetesApi {
    private static final Path POD_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final int TIMEOUT_MS = 2_000;
    private static final int MAX_ERROR_BYTES = 1_000;

    private final URI server;
    private final Path account;

    /** Null before the first request and after a failure, which a new CA may have caused. */
    private SSLSocketFactory sockets;

    enum Resource {
        NODE("/api/v1/nodes/%2$s"),
        POD("/api/v1/namespaces/%s/pods/%s"),
        SERVICE("/api/v1/namespaces/%s/services/%s"),
        EVICTION("/api/v1/namespaces/%s/pods/%s/eviction"),
        STATEFUL_SET("/apis/apps/v1/namespaces/%s/statefulsets/%s"),
        ENDPOINT_SLICE("/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices/%s");

        private final String path;

        Resource(String path) {
            this.path = path;
        }
    }

    /** @param account the directory with {@code token}, {@code namespace} and {@code ca.crt} */
    KubernetesApi(URI server, Path account) {
        this.server = server;
        this.account = account;
    }

    /** @throws IllegalArgumentException if this process has no service account */
    public static KubernetesApi ofThisPod() {
        return of(System.getenv(), POD_ACCOUNT);
    }

    static KubernetesApi of(Map<String, String> environment, Path account) {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        if (host.isEmpty() || !Files.isReadable(account.resolve("token"))) {
            throw new IllegalArgumentException("the Kubernetes API needs KUBERNETES_SERVICE_HOST and "
                    + account.resolve("token") + "; run this in a Pod with automountServiceAccountToken: true");
        }
        String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        return new KubernetesApi(
                URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port), account);
    }

    /** Empty if the object does not exist. */
    Optional<JSONObject> get(Resource resource, String name) throws IOException {
        return call("GET", resource, name, Optional.empty(), HttpURLConnection.HTTP_NOT_FOUND);
    }

    /** Writes an object back. False: it has changed since it was read, and nothing was written. */
    boolean update(Resource resource, String name, JSONObject object) throws IOException {
        return call("PUT", resource, name, Optional.of(object), HttpURLConnection.HTTP_CONFLICT)
                .isPresent();
    }

    /** Deletes a Pod gracefully, but not a newer one of the same name. False: its disruption budget does not allow that now. */
    boolean evict(String pod, String uid) throws IOException {
        int tooManyRequests = 429;
        JSONObject eviction = JSONObject.of("apiVersion", "policy/v1", "kind", "Eviction")
                .fluentPut("metadata", JSONObject.of("name", pod))
                .fluentPut("deleteOptions", JSONObject.of("preconditions", JSONObject.of("uid", uid)));
        return call("POST", Resource.EVICTION, pod, Optional.of(eviction), tooManyRequests)
                .isPresent();
    }

    /** @param expectedRejection the status that gives an empty result instead of an exception */
    private Optional<JSONObject> call(
            String method, Resource resource, String name, Optional<JSONObject> body, int expectedRejection)
            throws IOException {
        URI uri = server.resolve(resource.path.formatted(read("namespace"), name));
        try {
            HttpURLConnection connection = open(method, uri);
            if (body.isPresent()) {
                connection.setDoOutput(true);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(JSON.toJSONBytes(body.get()));
                }
            }
            return responseOf(connection, expectedRejection);
        } catch (IOException | GeneralSecurityException | JSONException e) {
            sockets = null;
            throw new IOException(method + " " + uri + " failed: " + e.getMessage(), e);
        }
    }

    private HttpURLConnection open(String method, URI uri) throws IOException, GeneralSecurityException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secured) {
            if (sockets == null) {
                sockets = trustingClusterCa();
            }
            secured.setSSLSocketFactory(sockets);
        }
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        // Read each time, because the kubelet rotates it.
        connection.setRequestProperty("Authorization", "Bearer " + read("token"));
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("User-Agent", "mqcontroller-agent");
        return connection;
    }

    private static Optional<JSONObject> responseOf(HttpURLConnection connection, int expectedRejection)
            throws IOException {
        int status = connection.getResponseCode();
        if (status / 100 == 2) {
            try (InputStream in = connection.getInputStream()) {
                JSONObject object = JSON.parseObject(in.readAllBytes());
                if (object == null) {
                    throw new IOException("the response is empty");
                }
                return Optional.of(object);
            }
        }
        try (InputStream in = connection.getErrorStream()) {
            String reason = in == null ? "" : new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
            if (status != expectedRejection) {
                throw new IOException("status " + status + " " + reason.replaceAll("\\s+", " "));
            }
            return Optional.empty();
        }
    }

    private SSLSocketFactory trustingClusterCa() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(account.resolve("ca.crt"))) {
            for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry("ca" + trusted.size(), ca);
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private String read(String file) throws IOException {
        return Files.readString(account.resolve(file)).strip();
    }
}
