package io.mqcontroller.agent.config;

import io.mqcontroller.agent.runtime.ControllerTrust;
import io.mqcontroller.shared.config.FileWatch;
import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.RoleUri;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what was built from the broker's TLS files up to date. RocketMQ's clients read those files once, and its servers ignore
 * a new certificate with an unchanged key.
 */
@NullMarked
public final class TlsFiles {
    private TlsFiles() {}

    /** Builds something from the files. */
    public interface Loader<T> {
        T load() throws IOException, CertificateException;
    }

    /**
     * Runs the loader now, and again whenever the files change and still fit a broker of this group. The supplier returns its last successful result, without blocking.
     *
     * @throws IllegalArgumentException if the first run fails
     */
    public static <T> Supplier<T> follow(String cluster, String group, Loader<T> loader) {
        try {
            AtomicReference<T> current = new AtomicReference<>(loader.load());
            Map<Path, List<RoleUri>> initial = new HashMap<>();
            for (Path file : certificates()) {
                List<RoleUri> stated = RoleUri.among(namesIn(file));
                // Programs that share a machine may share a certificate, but not that of another group.
                RoleUri.checkReplacement(
                        file,
                        namesIn(file),
                        List.of(),
                        role -> role.group().isEmpty() || role.isBrokerOf(cluster, group));
                initial.put(file, stated);
            }
            FileWatch watch = new FileWatch(
                    paths(
                            TlsSystemConfig.tlsServerCertPath,
                            TlsSystemConfig.tlsServerKeyPath,
                            TlsSystemConfig.tlsServerTrustCertPath,
                            TlsSystemConfig.tlsClientCertPath,
                            TlsSystemConfig.tlsClientKeyPath,
                            TlsSystemConfig.tlsClientTrustCertPath),
                    () -> {
                        checkPair(
                                TlsSystemConfig.tlsServerCertPath,
                                TlsSystemConfig.tlsServerKeyPath,
                                TlsSystemConfig.tlsServerKeyPassword);
                        checkPair(
                                TlsSystemConfig.tlsClientCertPath,
                                TlsSystemConfig.tlsClientKeyPath,
                                TlsSystemConfig.tlsClientKeyPassword);
                        for (Path file : certificates()) {
                            RoleUri.checkReplacement(
                                    file,
                                    namesIn(file),
                                    initial.getOrDefault(file, List.of()),
                                    role -> role.isBrokerOf(cluster, group));
                        }
                        return current.getAndSet(loader.load());
                    },
                    failure -> LoggerFactory.getLogger("RocketmqBroker")
                            .warn("agent: event=tls_files_refused the previous TLS files remain in effect", failure));
            watch.start();
            return () -> Objects.requireNonNull(current.get());
        } catch (IOException | CertificateException e) {
            throw new IllegalArgumentException(
                    "the files of tls.client.* or tls.server.* cannot be used: " + e.getMessage(), e);
        }
    }

    /** The earliest expiry of the broker's certificates; empty if it has none. */
    public static Optional<Instant> expiry() throws IOException, CertificateException {
        List<Instant> ends = new ArrayList<>();
        for (Path file : certificates()) {
            firstIn(file).ifPresent(own -> ends.add(own.getNotAfter().toInstant()));
        }
        return ends.stream().min(Comparator.naturalOrder());
    }

    private static List<Path> certificates() {
        return paths(TlsSystemConfig.tlsServerCertPath, TlsSystemConfig.tlsClientCertPath).stream()
                .filter(Files::isReadable)
                .toList();
    }

    private static Optional<X509Certificate> firstIn(Path file) throws IOException, CertificateException {
        return ControllerTrust.read(file).stream().findFirst();
    }

    private static List<String> namesIn(Path file) throws IOException, CertificateException {
        return firstIn(file).map(CertificateNames::of).orElse(List.of());
    }

    /** A TLS context accepts the key of another certificate, and then fails each handshake. So this tries one, in memory. */
    private static void checkPair(@Nullable String certificate, @Nullable String key, @Nullable String password)
            throws IOException {
        List<Path> pair = paths(certificate, key);
        if (pair.size() < 2) {
            return;
        }
        SslContext server = SslContextBuilder.forServer(
                        pair.get(0).toFile(), pair.get(1).toFile(), isSet(password) ? password : null)
                .sslProvider(SslProvider.JDK)
                .build();
        SslContext client = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .sslProvider(SslProvider.JDK)
                .build();
        try {
            handshakeInMemory(server, client);
        } catch (SSLException e) {
            throw new IOException(key + " is not the key of " + certificate, e);
        }
    }

    public static void handshakeInMemory(SslContext asServer, SslContext asClient) throws SSLException {
        EmbeddedChannel server = new EmbeddedChannel(asServer.newHandler(UnpooledByteBufAllocator.DEFAULT));
        EmbeddedChannel client = new EmbeddedChannel(asClient.newHandler(UnpooledByteBufAllocator.DEFAULT));
        try {
            while (!client.outboundMessages().isEmpty()) {
                server.writeInbound(client.<Object>readOutbound());
                while (!server.outboundMessages().isEmpty()) {
                    client.writeInbound(server.<Object>readOutbound());
                }
            }
        } catch (DecoderException e) {
            throw new SSLException(e);
        } finally {
            release(client);
            release(server);
        }
    }

    /** The removal of the handler frees its engine. A close alone can wait for a timer, which never fires in such a channel. */
    private static void release(EmbeddedChannel channel) {
        if (channel.pipeline().first() != null) {
            channel.pipeline().removeFirst();
        }
        channel.finishAndReleaseAll();
    }

    /** RocketMQ ignores the files in its test mode. */
    private static List<Path> paths(@Nullable String... settings) {
        return TlsSystemConfig.tlsTestModeEnable
                ? List.of()
                : Stream.of(settings).filter(TlsFiles::isSet).map(Path::of).toList();
    }

    public static boolean isSet(@Nullable String setting) {
        return setting != null && !setting.isEmpty();
    }
}
