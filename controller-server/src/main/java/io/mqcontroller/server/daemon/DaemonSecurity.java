package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.ConfigLoader.Loaded;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.AccessObserver;
import io.mqcontroller.server.access.Enforcement;
import io.mqcontroller.server.access.MemberHosts;
import io.mqcontroller.server.access.TrustedHosts;
import io.mqcontroller.server.access.Users;
import io.mqcontroller.server.http.HealthCheck;
import io.mqcontroller.server.remoting.BrokerAccess;
import io.mqcontroller.server.remoting.BrokerRoutes;
import io.mqcontroller.server.tls.ControllerTls;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.shared.log.LogLimiter;
import io.mqcontroller.wire.client.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The daemon's TLS and access control, and what is kept about them in the store. */
final class DaemonSecurity {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonSecurity.class);
    private static final long TICK_MS = 1_000;
    private static final long LOOK_MS = 5_000;

    private final ControllerTls tls;
    private final AccessControl access;
    private final MemberHosts members;
    private final BrokerRoutes routes = new BrokerRoutes();
    private final ControllerConfig config;
    private final Path marker;
    private final LogLimiter markLog = new LogLimiter(1, 60_000);
    private final Executor mayBlock;
    private volatile Users users;
    private volatile Optional<String> problemWithUsers = Optional.empty();
    private boolean waiting;
    /** Whether the marker file exists. */
    private volatile boolean marked;

    /** @throws IOException if a file that the settings name can't be used; the message names it */
    DaemonSecurity(Loaded loaded, Executor mayBlock, AccessObserver observer) throws IOException {
        config = loaded.config();
        this.mayBlock = mayBlock;
        marker = config.store().resolve("authentication-in-force");
        marked = Files.exists(marker);
        members = new MemberHosts(config.self(), config.members());
        tls = new ControllerTls(
                loaded.tls(),
                config.store().resolve("tls"),
                "mqcontroller " + config.cluster() + " " + config.self(),
                members::contains,
                mayBlock);
        users = Users.read(config.access());
        warnOf(users);
        TrustedHosts trusted = new TrustedHosts(
                members,
                loaded.live()::trustedHosts,
                TrustedHosts.Resolver.SYSTEM,
                lookUp -> Thread.ofPlatform().name("look-up").daemon().start(lookUp),
                DaemonSecurity::nowMs);
        trusted.awaitUpdate();
        access = new AccessControl(
                config.cluster(),
                config.access(),
                users,
                new Enforcement(config.access().demand(), marked, nowMs()),
                trusted,
                tls::namesOfClient,
                observer,
                DaemonSecurity::nowMs);
    }

    ControllerTls tls() {
        return tls;
    }

    AccessControl access() {
        return access;
    }

    BrokerRoutes routes() {
        return routes;
    }

    BrokerAccess ofBrokers() {
        return new BrokerAccess(routes, tls::toBroker, config.access().brokers());
    }

    MemberSecurity ofMembers() {
        return new MemberSecurity(config, tls, access, members);
    }

    /** How this process asks another controller as a tool does. */
    Login login() {
        return new Login(
                tls::socketsToControllers,
                false,
                config.access().operator().map(operator -> new Login.User(operator.name(), operator.secret())),
                access.trusted()::sourceFor);
    }

    /**
     * Checks each second whether the grace period has ended, and whether many wait for a handshake.
     *
     * @param brokersWait is told when that changes
     */
    void watch(EventLoops loops, Supplier<RaftStatus> status, Consumer<Boolean> brokersWait) {
        members.watch(() -> status.get().configuration());
        if (config.access().demand() == AccessSettings.Demand.FALSE) {
            LOG.atInfo()
                    .addKeyValue(
                            "cause",
                            quoted("authenticationEnabled is false, so any client that can reach this port has full"
                                    + " access; remove that line to serve only trusted hosts"))
                    .log("event=open_to_everybody");
        }
        CrowdWatch crowd = new CrowdWatch(brokersWait);
        tls.whenCrowded(crowd::somebodyWaits);
        loops.group()
                .next()
                // Not at a fixed rate: after a busy moment several looks would follow each other at once, and see no
                // crowd.
                .scheduleWithFixedDelay(
                        () -> {
                            tick(status.get().role() == RoleName.LEADER);
                            if (tls.isCrowded()) {
                                crowd.somebodyWaits();
                            } else {
                                crowd.nobodyWaits();
                            }
                        },
                        TICK_MS,
                        TICK_MS,
                        TimeUnit.MILLISECONDS);
        loops.group()
                .next()
                .scheduleAtFixedRate(
                        () -> onBlockingThread(this::lookAtFiles), LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /** What is wrong with files that were changed while this runs; they don't count until that is mended. */
    List<HealthCheck> checks() {
        return List.of(
                new HealthCheck("tls_files", tls::problem, false),
                new HealthCheck("user_file", () -> problemWithUsers.or(users::warning), false),
                new HealthCheck(
                        "authentication",
                        () -> access.enforcement().isWaiting()
                                ? Optional.of(
                                        "authenticationEnabled=true is in its grace period: registered replicas are served without"
                                                + " credentials, see \"mqctl security\"")
                                : Optional.empty(),
                        false));
    }

    private void lookAtFiles() {
        tls.look();
        try {
            take(Users.read(config.access()));
            problemWithUsers = Optional.empty();
        } catch (IOException e) {
            String problem = e.getMessage() + "; until that is fixed, the file can only take access away";
            if (problemWithUsers.isEmpty()) {
                LOG.atWarn().addKeyValue("cause", quoted(problem)).log("event=users_refused");
            }
            take(users.remainingWith(config.access()));
            problemWithUsers = Optional.of(problem);
        }
    }

    private void take(Users read) {
        if (!read.equals(users)) {
            users = read;
            access.use(read);
            LOG.atInfo().addKeyValue("names", quoted(read.byName().keySet())).log("event=users_taken");
            warnOf(read);
        }
    }

    private static void warnOf(Users users) {
        users.warning()
                .ifPresent(warning ->
                        LOG.atWarn().addKeyValue("cause", quoted(warning)).log("event=users_refused"));
    }

    private void onBlockingThread(Runnable work) {
        try {
            mayBlock.execute(work);
        } catch (RejectedExecutionException tooMuchToDo) {
            LOG.atDebug().addKeyValue("cause", "busy").log("event=security_files_later");
        }
    }

    private void tick(boolean leads) {
        access.tick(leads);
        boolean waitsNow = access.enforcement().isWaiting();
        if (waiting && !waitsNow) {
            LOG.info("event=authentication_in_force");
        }
        waiting = waitsNow;
        if (access.enforcement().isInForce() != marked) {
            onBlockingThread(this::mark);
        }
    }

    /** Remembers for the next start that the grace period has ended; {@code authenticationEnabled=false} forgets it. */
    private void mark() {
        boolean inForce = access.enforcement().isInForce();
        try {
            if (inForce) {
                Files.writeString(
                        marker, "The grace period has ended, so authentication is enforced from the start.\n");
            } else {
                Files.deleteIfExists(marker);
            }
            // Only the name of the file counts.
            FileSync.sync(config.store());
            marked = inForce;
        } catch (IOException e) {
            if (markLog.admits()) {
                LOG.atWarn()
                        .addKeyValue("file", marker)
                        .addKeyValue("cause", quoted(e.toString()))
                        .log("event=authentication_not_marked");
            }
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
