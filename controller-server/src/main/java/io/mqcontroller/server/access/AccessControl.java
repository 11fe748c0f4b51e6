package io.mqcontroller.server.access;

import static io.mqcontroller.shared.log.Quoted.quoted;

import com.google.protobuf.ByteString;
import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.server.access.Caller.Proof;
import io.mqcontroller.server.access.FailedAuthentications.Protocol;
import io.mqcontroller.server.access.Users.User;
import io.mqcontroller.server.port.ClientText;
import io.mqcontroller.server.port.RemoteAddress;
import io.mqcontroller.shared.log.LogLimiter;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says who a caller is by his proof, and whether a request that he has no right to is refused or only counted. Any thread; never
 * waits.
 */
public final class AccessControl {
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");
    private static final LogLimiter AUDIT_THROTTLE = new LogLimiter(1, 1_000);

    /** Under which the failures of peers are throttled: they share one secret, whatever id they name. */
    private static final String MEMBERS = "(controllers)";

    private final CertificateRoles certificates;
    private final SortedSet<Integer> whitelist;
    private final Enforcement enforcement;
    private final TrustedHosts trusted;
    private final Refusals refusals = new Refusals();
    private final PlainConnections plain = new PlainConnections();
    private final AccessObserver observer;
    private final LongSupplier clockMs;
    private final Function<Channel, List<String>> namesInCertificate;
    private final FailedAuthentications failures = new FailedAuthentications();
    private final ExcusedReplicas excused = new ExcusedReplicas();

    private volatile Users users;
    private volatile Supplier<ClusterMetadata> metadata = () -> ClusterMetadata.EMPTY;

    /**
     * @param cluster whose certificates of {@code mqctl cert} count
     * @param namesInCertificate of the client at the other end of a connection, if its issuer is trusted
     * @param clockMs monotonic
     */
    public AccessControl(
            String cluster,
            AccessSettings settings,
            Users users,
            Enforcement enforcement,
            TrustedHosts trusted,
            Function<Channel, List<String>> namesInCertificate,
            AccessObserver observer,
            LongSupplier clockMs) {
        this.certificates = new CertificateRoles(cluster, settings.certificates());
        this.whitelist = new TreeSet<>(settings.whitelist());
        this.users = users;
        this.enforcement = enforcement;
        this.trusted = trusted;
        this.namesInCertificate = namesInCertificate;
        this.observer = observer;
        this.clockMs = clockMs;
    }

    /** Demands nothing of anybody, and knows nobody. */
    public static AccessControl open() {
        return new AccessControl(
                "",
                new AccessSettings(
                        Demand.FALSE, Optional.empty(), Optional.empty(), new TreeSet<>(), Optional.empty(), List.of()),
                new Users(Map.of()),
                new Enforcement(Demand.FALSE, false, 0),
                TrustedHosts.loopback(),
                channel -> List.of(),
                AccessObserver.NONE,
                () -> 0);
    }

    /** Takes other users from now on, which ends the sessions of those that are gone or changed. */
    public void use(Users changed) {
        users = changed.keepingSessionsOf(users);
    }

    /** Tells whether a caller that has just authenticated still counts: its user has neither been removed nor changed since. */
    public BooleanSupplier sessionOf(Caller caller) {
        if (caller.role().isEmpty() || caller.proof() == Proof.CERTIFICATE) {
            return () -> true;
        }
        Optional<User> user = users.find(caller.name())
                .filter(found -> found.role() == caller.role().get());
        return () -> user.isPresent() && users.stillHas(caller.name(), user.get());
    }

    /** Tells from where the registered replicas are read, which the grace period excuses. */
    public void watch(Supplier<ClusterMetadata> metadata) {
        this.metadata = metadata;
        excused.watch(metadata);
    }

    /** Whether the sender is vouched for, or recorded as a host of the replica that it names, or no hosts are recorded yet. */
    public boolean believes(Origin origin, ReplicaClaim claim) {
        ClusterMetadata state = metadata.get();
        return origin.vouched()
                || state.admissionsSinceWallMs() == 0
                || state.group(new GroupKey(claim.cluster(), claim.brokerName())).stream()
                        .flatMap(group -> group.replicas().values().stream())
                        .anyMatch(replica -> replica.id().value() == claim.brokerId()
                                && replica.address().equals(claim.address())
                                && replica.binding().hosts().contains(origin.host()));
    }

    /** Why a peer that has not authenticated is rejected for its host, and what to do; empty if the host does not matter or is trusted. */
    public Optional<String> distrustOfMember(Channel channel) {
        String host = Caller.unknown(false, RemoteAddress.of(channel)).host();
        return enforcement.isProtected() && !trusted.contains(host)
                ? Optional.of(
                        host + " is neither a member's host nor a trusted one; if it is a controller's, list it in"
                                + " controllerDLegerPeers of the controller that rejects it and restart that, or, "
                                + trusted.remedyFor(host))
                : Optional.empty();
    }

    /** Notes a peer that has not authenticated, whether or not it is rejected for that. */
    public void memberWithoutProof(String id, Channel channel) {
        Caller caller = Caller.unknown(false, RemoteAddress.of(channel));
        String member = "controller " + ClientText.cut(id, FailedAuthentications.MAX_NAME_CHARS);
        String lack = "neither a certificate nor the controllers' secret";
        boolean refused = !vouchesFor(caller, Right.MEMBER);
        observer.onLackingRight(Right.MEMBER, refused);
        refusals.add(member + " at " + caller, "to speak as a controller", lack, clockMs.getAsLong());
        if (refused) {
            failures.add(Protocol.PEER, caller, MEMBERS, member + " has " + lack, clockMs.getAsLong());
        }
    }

    /** How long the check of a peer's proof has to wait, because of earlier failures; 0: not at all. */
    public long throttleMsOfMember(Channel channel) {
        return throttleMs(Caller.unknown(false, RemoteAddress.of(channel)), MEMBERS);
    }

    /** How long the check of this user's credentials has to wait, because of earlier failures; 0: not at all. */
    public long throttleMs(Caller caller, String name) {
        return failures.throttleMs(caller, name, clockMs.getAsLong());
    }

    /** Advances the grace period. Called about once a second. */
    public void tick(boolean leads) {
        enforcement.tick(leads, clockMs.getAsLong());
        trusted.tick();
        if (enforcement.isWaiting()) {
            excused.refresh();
        }
    }

    /** Those who lacked a right within this time, refused or not; the newest first. */
    public List<Refusals.Refusal> lacking(long withinMs) {
        return refusals.since(withinMs, clockMs.getAsLong());
    }

    public Enforcement enforcement() {
        return enforcement;
    }

    public TrustedHosts trusted() {
        return trusted;
    }

    /** Who is connected without TLS. */
    public PlainConnections plain() {
        return plain;
    }

    /** Whether credentials are neither demanded nor known, so that none need to be checked. */
    public boolean ignoresCredentials() {
        return users.isEmpty() && certificates.isEmpty() && !enforcement.isEnabled();
    }

    /** Whether there is somebody who can sign in with a name: brokers don't. */
    public boolean hasPeople() {
        return users.byName().values().stream().anyMatch(user -> Right.READ.isHeldBy(Optional.of(user.role())));
    }

    /** Whether a request of RocketMQ's protocol needs no right at all. */
    public boolean isFree(int requestCode) {
        return whitelist.contains(requestCode);
    }

    /** Whoever is at the other end of a new connection, by his certificate if he has shown one. On its event loop. */
    public Caller callerAt(Channel channel) {
        Caller unknown = Caller.unknown(channel.pipeline().get(SslHandler.class) != null, RemoteAddress.of(channel));
        return unknown.encrypted() ? certified(unknown, namesInCertificate.apply(channel)) : unknown;
    }

    /** The caller by the names in its certificate. */
    Caller certified(Caller caller, List<String> names) {
        return certificates
                .holderOf(names)
                .map(holder -> caller.limitedTo(holder.group()).as(holder.role(), holder.name(), Proof.CERTIFICATE))
                .map(this::unlessRevoked)
                .orElseGet(() ->
                        names.isEmpty() ? caller : caller.because("no role for the certificate of " + names.get(0)));
    }

    private Caller unlessRevoked(Caller caller) {
        return users.isRevoked(caller) ? caller.because("the access of " + caller.name() + " is revoked") : caller;
    }

    /**
     * The caller by a proof that it has the secret of a user, after {@link #throttleMs}. A failure is logged and counted. The result
     * does not tell whether the user exists.
     *
     * @param isMadeWith whether the proof was made with this secret
     */
    public Caller proved(Caller caller, String name, Predicate<String> isMadeWith, Proof by) {
        return proved(caller, name, isMadeWith, by, by == Proof.SIGNATURE ? Protocol.REMOTING : Protocol.RPC);
    }

    /** The caller by a name and a password, as in {@link #proved}. */
    public Caller signedIn(Caller caller, String name, String password) {
        Predicate<String> matches =
                secret -> SecretProof.isSame(ByteString.copyFromUtf8(password), ByteString.copyFromUtf8(secret));
        return proved(caller, name, matches, Proof.SECRET, Protocol.HTTP);
    }

    private Caller proved(Caller caller, String name, Predicate<String> isMadeWith, Proof by, Protocol protocol) {
        Optional<User> user = users.find(name);
        if (user.isPresent() && isMadeWith.test(user.get().secret())) {
            return caller.as(user.get().role(), name, by);
        }
        Caller failed =
                caller.because("wrong secret for " + ClientText.cut(name, FailedAuthentications.MAX_NAME_CHARS));
        // An unknown name stays out of the log: it may be a password in the wrong field.
        failures.add(protocol, failed, name, user.isPresent() ? failed.name() : "unknown user", clockMs.getAsLong());
        return failed;
    }

    /** Whether the caller has this right by its credentials or by its trusted host, or because the controller is open to everybody. */
    public boolean vouchesFor(Caller caller, Right needed) {
        return enforcement.demand() == Demand.FALSE
                || lackOf(unlessRevoked(caller), needed).isEmpty()
                || (enforcement.isProtected() && trusted.contains(caller.host()));
    }

    /** Whether this request passes without credentials. */
    public boolean isExcused(Caller caller, Right needed, Supplier<ReplicaClaim> claim) {
        return switch (enforcement.demand()) {
            case FALSE -> true;
            case PROTECTED -> needed.isPublic() || trusted.contains(caller.host());
            case TRUE, FORCE -> enforcement.isWaiting() && excused.excuses(caller, needed, claim.get());
        };
    }

    /** Why a request that speaks for no replica is rejected; empty if it is served. */
    public Optional<String> refusal(Caller caller, Right needed, String request, Supplier<String> speaker) {
        return refusal(caller, needed, () -> request, speaker, () -> ReplicaClaim.NONE);
    }

    /**
     * Why a request is rejected; empty if it is served.
     *
     * @param request names the request; asked only if a right is lacking, because every heartbeat comes this way
     * @param speaker for operators: who sends it, such as a broker; or an empty text
     */
    public Optional<String> refusal(
            Caller caller,
            Right needed,
            Supplier<String> request,
            Supplier<String> speaker,
            Supplier<ReplicaClaim> claim) {
        if (ignoresCredentials() && isExcused(caller, needed, claim)) {
            return Optional.empty();
        }
        // The connection may be older than the revocation.
        Optional<String> lack = lackOf(unlessRevoked(caller), needed);
        if (lack.isEmpty()) {
            if (needed == Right.BROKER && enforcement.isWaiting()) {
                excused.onAuthenticated(claim.get());
            }
            return lack;
        }
        boolean refused = !isExcused(caller, needed, claim);
        observer.onLackingRight(needed, refused);
        String who = speaker.get();
        refusals.add(who.isEmpty() ? caller.toString() : who, request.get(), lack.get(), clockMs.getAsLong());
        if (!refused) {
            if (needed == Right.BROKER) {
                enforcement.heardUnproven(clockMs.getAsLong());
            }
            return Optional.empty();
        }
        if (needed == Right.OPERATE && AUDIT_THROTTLE.admits()) {
            AUDIT.atWarn()
                    .addKeyValue("kind", "REFUSED")
                    .addKeyValue("by", quoted(caller))
                    .addKeyValue("what", quoted(request.get()))
                    .addKeyValue("lacks", quoted(lack.get()))
                    .addKeyValue("skipped", AUDIT_THROTTLE.takeSkipped())
                    .log("event=audit");
        }
        return Optional.of(explain(caller, needed, request.get(), lack.get()));
    }

    private String explain(Caller caller, Right needed, String request, String lack) {
        String role = "the role " + needed.holders() + ": " + lack;
        String host = caller.host();
        if (!enforcement.isProtected()) {
            return request + " needs " + role + " (from " + host + ")";
        }
        String distrust = request + " needs a trusted host, and " + host + " is none; " + trusted.remedyFor(host);
        return ignoresCredentials() ? distrust : distrust + "; or use credentials with " + role;
    }

    private static Optional<String> lackOf(Caller caller, Right needed) {
        if (!needed.isHeldBy(caller.role())) {
            return Optional.of(caller.role()
                    .map(role -> caller.name() + " is a " + role.name().toLowerCase(Locale.ROOT))
                    .orElse(caller.name().isEmpty() ? "neither a certificate nor a signature" : caller.name()));
        }
        return needed == Right.OPERATE && caller.proof() == Proof.SIGNATURE && !caller.encrypted()
                ? Optional.of("a signature is accepted for this request only over TLS (-Dtls.enable=true), because it"
                        + " could be replayed")
                : Optional.empty();
    }
}
