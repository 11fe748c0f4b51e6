package io.mqcontroller.server.tls;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.controller.config.TlsSettings;
import io.mqcontroller.controller.config.TlsSource;
import io.mqcontroller.server.port.PortTls;
import io.mqcontroller.shared.net.CertificateNames;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS of this controller's connections, both of those that it accepts and of those that it makes. Any thread. */
public final class ControllerTls implements PortTls {
    static {
        // Read once, when the first connection with TLS is made. Clients would make the server work as often as they
        // like.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    }

    private static final Logger LOG = LoggerFactory.getLogger(ControllerTls.class);

    private static final int MOST_HANDSHAKES = 16;
    /** Who takes longer to answer no longer keeps others from theirs. */
    private static final long SWIFT_HANDSHAKE_MS = 300;
    /** Shortly before an agent gives up its first attempt. */
    private static final long SLOW_FIRST_HANDSHAKE_MS = 700;

    private static final int SECONDS_TO_KEEP_A_THREAD = 10;

    private final HandshakeQueue handshakes = new HandshakeQueue(MOST_HANDSHAKES, this::tellOfCrowd);
    /** Signs and derives keys: done on an event loop, that would hold up what the controllers tell each other. */
    private final Executor keyWork = keyWork();

    private final Predicate<String> hostsOfControllers;
    private final TlsSource source;
    private final OwnCertificate own;
    private final Executor mayBlock;
    private volatile TlsContexts now;
    private volatile Optional<String> problem = Optional.empty();
    private volatile Runnable whenChanged = () -> {};
    private volatile Runnable whenCrowded = () -> {};
    private volatile boolean hasCompletedHandshake;
    private long lookedAt;
    /** Null before somebody comes with TLS. */
    private CompletableFuture<SslContext> withOwnCertificate;

    /**
     * @param source of the settings, which may change
     * @param folder for the certificate that it makes if it is given none
     * @param subject whom that one names
     * @param hostsOfControllers addresses from which other controllers come, to serve them first
     * @param mayBlock makes that certificate
     * @throws IOException if a file that the settings name can't be used; the message names it
     */
    public ControllerTls(
            TlsSource source, Path folder, String subject, Predicate<String> hostsOfControllers, Executor mayBlock)
            throws IOException {
        this.hostsOfControllers = hostsOfControllers;
        this.source = source;
        own = new OwnCertificate(folder, subject);
        this.mayBlock = mayBlock;
        try {
            now = TlsContexts.of(source.read());
        } catch (InvalidConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
        lookedAt = TlsFiles.fingerprint(source.file(), now.settings());
        sayWhatProvesNothing(now.settings().clients());
    }

    /** RocketMQ's instructions ask for certificates, and check none of them. */
    private static void sayWhatProvesNothing(TlsSettings.Clients clients) {
        if (clients.certificate() != TlsSettings.ClientCertificate.NONE
                && clients.trusted().isEmpty()) {
            LOG.atWarn()
                    .addKeyValue(
                            "cause",
                            quoted("tls.server.need.client.auth requests client certificates, but without"
                                    + " tls.server.trustCertPath any self-signed certificate is accepted"))
                    .log("event=client_certificates_prove_nothing");
        }
    }

    /**
     * Takes the files if one has changed since the last look, for connections that are made from now on. If something is wrong with
     * them, all stays as it is. Blocks on the disk; on one thread.
     */
    public void look() {
        try {
            TlsSettings settings = source.read();
            long seen = TlsFiles.fingerprint(source.file(), settings);
            if (seen == lookedAt) {
                return;
            }
            lookedAt = seen;
            TlsContexts made = TlsContexts.of(settings);
            made.checkReplaces(now);
            boolean otherToControllers =
                    !settings.equals(now.settings()) || !made.own().equals(now.own());
            synchronized (this) {
                now = made;
                withOwnCertificate = null;
            }
            problem = Optional.empty();
            LOG.atInfo().addKeyValue("mode", settings.mode()).log("event=tls_files_taken");
            if (otherToControllers) {
                whenChanged.run();
            }
        } catch (InvalidConfigException | IOException e) {
            String what = String.valueOf(e.getMessage()).replaceAll("\\s+", " ").strip();
            if (!problem.equals(Optional.of(what))) {
                problem = Optional.of(what);
                LOG.atWarn()
                        .addKeyValue("cause", quoted(what))
                        .addKeyValue("then", quoted("the previous files remain in effect"))
                        .log("event=tls_files_refused");
            }
        }
    }

    /** Has this run when connections to other controllers are to be made anew. */
    public void whenChanged(Runnable redial) {
        whenChanged = redial;
    }

    /** What is wrong with the files as they are now; empty if they are in force. */
    public Optional<String> problem() {
        return problem;
    }

    /** Until when the certificate is valid that others see who connect; empty for one that this controller has made itself. */
    @Override
    public Optional<Instant> validUntil() {
        return now.accepted().map(key -> key.chain().get(0).getNotAfter().toInstant());
    }

    @Override
    public boolean isOffered() {
        return now.settings().mode() != TlsSettings.Mode.DISABLED;
    }

    @Override
    public boolean isDemanded() {
        return now.settings().mode() == TlsSettings.Mode.ENFORCING;
    }

    @Override
    public CompletionStage<SslHandler> handlerFor(Channel channel) {
        HandshakeQueue.Turn turn = handshakes.enter(isOfController(channel));
        AtomicBoolean left = new AtomicBoolean();
        Runnable leave = () -> {
            if (left.compareAndSet(false, true)) {
                handshakes.leave(turn);
            }
        };
        channel.closeFuture().addListener(closed -> leave.run());
        if (!hasCompletedHandshake) {
            watchFirstHandshake(channel);
        }
        return turn.begun().thenCompose(begun -> accepting()).thenApply(context -> {
            SslHandler handler = new MeasuredSslHandler(context.newEngine(channel.alloc()), keyWork);
            handler.handshakeFuture().addListener(ended -> {
                if (ended.isSuccess()) {
                    hasCompletedHandshake = true;
                }
                leave.run();
            });
            channel.eventLoop().schedule(leave, SWIFT_HANDSHAKE_MS, TimeUnit.MILLISECONDS);
            return handler;
        });
    }

    /** The first handshake loads the TLS classes and may create a certificate. A broker must not count as dead for that delay. */
    private void watchFirstHandshake(Channel channel) {
        Runnable check = () -> {
            if (!hasCompletedHandshake && channel.isOpen()) {
                tellOfCrowd();
                // A single report would expire during a handshake that takes seconds.
                watchFirstHandshake(channel);
            }
        };
        channel.eventLoop().schedule(check, SLOW_FIRST_HANDSHAKE_MS, TimeUnit.MILLISECONDS);
    }

    private static Executor keyWork() {
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, SECONDS_TO_KEEP_A_THREAD, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                    Thread thread = new Thread(work, "handshakes");
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Has this run as soon as somebody must wait for a handshake. */
    public void whenCrowded(Runnable told) {
        whenCrowded = told;
    }

    private void tellOfCrowd() {
        whenCrowded.run();
    }

    /** Whether anybody has had to wait for a handshake since this was asked before. */
    public boolean isCrowded() {
        return handshakes.hadToWait();
    }

    private boolean isOfController(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                && remote.getAddress() != null
                && hostsOfControllers.test(remote.getAddress().getHostAddress());
    }

    private CompletionStage<SslContext> accepting() {
        return now.accepting()
                .<CompletionStage<SslContext>>map(CompletableFuture::completedFuture)
                .orElseGet(this::withOwnCertificate);
    }

    private synchronized CompletionStage<SslContext> withOwnCertificate() {
        if (withOwnCertificate == null || withOwnCertificate.isCompletedExceptionally()) {
            TlsContexts contexts = now;
            withOwnCertificate = CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return TlsContexts.accepting(own.get(), contexts.settings(), contexts.clientIssuers());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    mayBlock);
        }
        return withOwnCertificate;
    }

    /** Makes what encrypts a connection to a broker. */
    public SslHandler toBroker(Channel channel) {
        return now.brokers().newHandler(channel.alloc());
    }

    /** Makes what encrypts a connection to another controller; empty: it is dialled without TLS. */
    public Optional<SslHandler> toController(Channel channel, String host, int port) {
        return now.controllers().map(context -> context.newHandler(channel.alloc(), host, port));
    }

    /** What encrypts a blocking connection to another controller; empty: it is dialled without TLS. */
    public Optional<SSLSocketFactory> socketsToControllers() {
        TlsContexts contexts = now;
        return contexts.settings().dialsPeers() || isDemanded()
                ? Optional.of(contexts.blocking().getSocketFactory())
                : Optional.empty();
    }

    /**
     * The names in the certificate that the client at the other end has shown; none if it has shown none, or one of another issuer
     * than those of {@code tls.server.trustCertPath}.
     */
    public List<String> namesOfClient(Channel channel) {
        Optional<X509ExtendedTrustManager> issuers = now.clientIssuers();
        return issuers.isEmpty()
                ? List.of()
                : certificate(channel)
                        .filter(chain -> isTrusted(chain, issuers.get()))
                        .map(chain -> CertificateNames.of(chain[0]))
                        .orElse(List.of());
    }

    /** The names in a certificate at the other end that the CAs of the controllers have signed; none if it was not verified. */
    public List<String> namesOfController(Channel channel) {
        TlsContexts contexts = now;
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null || !contexts.settings().verifiesControllers()) {
            return List.of();
        }
        // Only a dialled connection was verified by its handshake. An accepted one lets any certificate through: see
        // ClientTrust.
        return certificate(channel)
                .filter(chain -> tls.engine().getUseClientMode()
                        ? contexts.settings().trustedControllers().isPresent()
                        : contexts.separateControllerIssuers()
                                .filter(issuers -> isTrusted(chain, issuers))
                                .isPresent())
                .map(chain -> CertificateNames.of(chain[0]))
                .orElse(List.of());
    }

    private static Optional<X509Certificate[]> certificate(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            return Optional.empty();
        }
        SSLSession session = tls.engine().getSession();
        try {
            return Optional.of(Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new));
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    private static boolean isTrusted(X509Certificate[] chain, X509ExtendedTrustManager issuers) {
        try {
            issuers.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException otherIssuer) {
            return false;
        }
    }
}
