package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.server.access.Caller.Proof;
import io.mqcontroller.server.access.Users.User;
import io.mqcontroller.server.port.LogThrottle;
import io.mqcontroller.server.port.RemoteAddress;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final LogThrottle AUDIT_THROTTLE = new LogThrottle(1_000);

    private final CertificateRoles certificates;
    private final SortedSet<Integer> whitelist;
    private final Enforcement enforcement;
    private final Refusals refusals = new Refusals();
    private final PlainConnections plain = new PlainConnections();
    private final AccessObserver observer;
    private final LongSupplier clockMs;
    private final Function<Channel, List<String>> namesInCertificate;
    /** They last, and would be refused when they connect again. */
    private final Set<Channel> unprovenMembers = ConcurrentHashMap.newKeySet();

    private volatile Users users;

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
            Function<Channel, List<String>> namesInCertificate,
            AccessObserver observer,
            LongSupplier clockMs) {
        this.certificates = new CertificateRoles(cluster, settings.certificates());
        this.whitelist = new TreeSet<>(settings.whitelist());
        this.users = users;
        this.enforcement = enforcement;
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
                channel -> List.of(),
                AccessObserver.NONE,
                () -> 0);
    }

    /** Takes other users from now on. */
    public void use(Users changed) {
        users = changed;
    }

    /** Notes a connection of another controller that has not proved who it is, and is taken all the same. */
    public void memberWithoutProof(String id, Channel channel) {
        observer.onLackingRight(Right.MEMBER, enforcement.isInForce());
        refusals.add(
                "controller " + id + " at " + Caller.unknown(false, RemoteAddress.of(channel)),
                "to speak as a controller",
                "neither a certificate nor the secret of the controllers",
                clockMs.getAsLong());
        unprovenMembers.add(channel);
        channel.closeFuture().addListener(closed -> unprovenMembers.remove(channel));
    }

    /** Looks from time to time whether refusing may begin. */
    public void tick(boolean leads) {
        long nowMs = clockMs.getAsLong();
        if (!unprovenMembers.isEmpty()) {
            enforcement.heardUnproven(nowMs);
        }
        enforcement.tick(leads, nowMs);
    }

    /** Those who lacked a right within this time, refused or not; the newest first. */
    public List<Refusals.Refusal> lacking(long withinMs) {
        return refusals.since(withinMs, clockMs.getAsLong());
    }

    public Enforcement enforcement() {
        return enforcement;
    }

    /** Who is connected without TLS. */
    public PlainConnections plain() {
        return plain;
    }

    /** Whether nobody is asked for anything, nor known. */
    public boolean isOpen() {
        return users.isEmpty() && certificates.isEmpty() && !enforcement.isInForce() && !enforcement.isWaiting();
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
                .orElseGet(() ->
                        names.isEmpty() ? caller : caller.because("no role for the certificate of " + names.get(0)));
    }

    /**
     * The caller by a proof that he has the secret of a user.
     *
     * @param isMadeWith whether the proof was made with this secret
     */
    public Caller proved(Caller caller, String name, Predicate<String> isMadeWith, Proof by) {
        Optional<User> user = users.find(name);
        if (user.isEmpty()) {
            return caller.because("no user " + name);
        }
        return isMadeWith.test(user.get().secret())
                ? caller.as(user.get().role(), name, by)
                : caller.because("not the secret of " + name);
    }

    /**
     * Why a request is refused; empty if it is served.
     *
     * @param speaker for whom the request says that it speaks, such as a broker, or an empty text
     */
    public Optional<String> refusal(Caller caller, Right needed, String request, Supplier<String> speaker) {
        Optional<String> lack = lackOf(caller, needed);
        if (lack.isEmpty()) {
            return lack;
        }
        boolean refused = enforcement.isInForce();
        observer.onLackingRight(needed, refused);
        String who = speaker.get();
        refusals.add(who.isEmpty() ? caller.toString() : who, request, lack.get(), clockMs.getAsLong());
        if (refused) {
            if (needed == Right.OPERATE && AUDIT_THROTTLE.admits()) {
                AUDIT.warn(
                        "event=audit kind=REFUSED by=\"{}\" what=\"{}\" lacks=\"{}\" skipped={}",
                        caller,
                        request,
                        lack.get(),
                        AUDIT_THROTTLE.takeSkipped());
            }
            return Optional.of(request + " needs the role " + needed.holders() + ": " + lack.get());
        }
        if (needed == Right.BROKER) {
            enforcement.heardUnproven(clockMs.getAsLong());
        }
        return Optional.empty();
    }

    private static Optional<String> lackOf(Caller caller, Right needed) {
        if (!needed.isHeldBy(caller.role())) {
            return Optional.of(caller.role()
                    .map(role -> caller.name() + " is a " + role.name().toLowerCase(Locale.ROOT))
                    .orElse(caller.name().isEmpty() ? "neither a certificate nor a signature" : caller.name()));
        }
        return needed == Right.OPERATE && caller.proof() == Proof.SIGNATURE && !caller.encrypted()
                ? Optional.of(
                        "a signature counts for this only with TLS (-Dtls.enable=true), since it could be repeated")
                : Optional.empty();
    }
}
