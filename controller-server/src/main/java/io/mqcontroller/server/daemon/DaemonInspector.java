package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import com.sun.management.UnixOperatingSystemMXBean;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.config.LiveConfig;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.loop.ControllerLoop;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.StateDigest;
import io.mqcontroller.mqctl.config.ConfigChange;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.server.agents.AgentConnections;
import io.mqcontroller.server.http.HealthCheck;
import io.mqcontroller.server.members.NodeInspector;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the state of this process to operators, and changes its log levels and configuration. Blocking work runs on a
 * thread of its own.
 */
final class DaemonInspector implements NodeInspector {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonInspector.class);
    /** Tells who changed what; whoever could turn it off would do so first. */
    private static final String AUDIT = "audit";
    /** Scripts set the level of the whole daemon by this logger, which once was above all others. */
    private static final String CONTROLLER = "io.mqcontroller.controller";

    private static final String SERVER = "io.mqcontroller.server";

    /** Keeps a part below the limit of a frame, 16 MiB. */
    private static final int CAPTURED_PART_BYTES = 4 << 20;

    private final List<HealthCheck> checks;
    private final AtomicBoolean drained;
    private final Path store;
    private final ControllerLoop loop;
    private final LiveConfig live;
    private final Executor mayWait;
    private final SnapshotDownloads captures;
    private final Diagnostics diagnostics;
    private final LeaderClient leader;
    private final AgentConnections agents;
    private final long startedNanos = System.nanoTime();

    /** @param drained read by one of the checks */
    DaemonInspector(
            List<HealthCheck> checks,
            AtomicBoolean drained,
            Path store,
            ControllerLoop loop,
            LiveConfig live,
            Diagnostics diagnostics,
            LeaderClient leader,
            AgentConnections agents,
            Executor mayWait) {
        this.agents = agents;
        this.leader = leader;
        this.diagnostics = diagnostics;
        this.checks = List.copyOf(checks);
        this.drained = drained;
        this.store = store;
        this.loop = loop;
        this.live = live;
        this.mayWait = mayWait;
        captures = new SnapshotDownloads(() -> loop.stateAt(0), mayWait, CAPTURED_PART_BYTES);
    }

    @Override
    public CompletionStage<Inspection> inspect() {
        try {
            return CompletableFuture.supplyAsync(this::look, mayWait);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Executor slowWork() {
        return mayWait;
    }

    @Override
    public boolean drained(boolean isDrained) {
        return drained.getAndSet(isDrained) != isDrained;
    }

    private Inspection look() {
        List<Inspection.FailedCheck> failed = new ArrayList<>();
        for (HealthCheck check : checks) {
            check.run().ifPresent(message -> failed.add(new Inspection.FailedCheck(check.name(), message)));
        }
        return new Inspection(
                failed,
                bytesBelow(store),
                store.toFile().getUsableSpace(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos),
                diagnostics.fsyncP99Ms(),
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        ? OptionalLong.of(unix.getMaxFileDescriptorCount())
                        : OptionalLong.empty());
    }

    @Override
    public EventHistory history() {
        return loop.history();
    }

    @Override
    public ControllerView view() {
        return loop.view();
    }

    @Override
    public CompletionStage<Optional<OperatorReply>> askLeader(OperatorRequest request) {
        return leader.ask(request);
    }

    @Override
    public SortedMap<String, SortedSet<String>> agentVersions() {
        return agents.versions();
    }

    @Override
    public CompletionStage<Optional<StateHash>> stateHash(long index) {
        return loop.stateAt(index).thenApplyAsync(state -> state.map(DaemonInspector::hashOf), mayWait);
    }

    private static StateHash hashOf(ReplicatedState state) {
        return new StateHash(
                state.decidedTerm(),
                state.sequence(),
                HexFormat.of().formatHex(StateDigest.sha256(state)),
                state.metadata().groups().size());
    }

    @Override
    public CompletionStage<Optional<CapturedPart>> capture() {
        return captures.capture();
    }

    @Override
    public CompletionStage<Optional<CapturedPart>> captured(long capture, long offset) {
        return captures.part(capture, offset);
    }

    @Override
    public Optional<String> logLevel(String logger) {
        return named(logger).map(found -> found.getEffectiveLevel().toString());
    }

    @Override
    public boolean setLogLevel(String logger, String level) {
        if (logger.equals(AUDIT)) {
            return false;
        }
        Optional<ch.qos.logback.classic.Logger> found = named(logger);
        found.ifPresent(it -> {
            it.setLevel(Level.toLevel(level));
            LOG.atInfo()
                    .addKeyValue("logger", it.getName())
                    .addKeyValue("level", level)
                    .log("event=log_level_changed");
        });
        if (logger.equals(CONTROLLER)) {
            setLogLevel(SERVER, level);
        }
        return found.isPresent();
    }

    /** Finds an existing logger. Asking Logback for an unknown one would create it, and keep it until the process ends. */
    private static Optional<ch.qos.logback.classic.Logger> named(String logger) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        return Optional.ofNullable(context.exists(logger.isEmpty() ? Logger.ROOT_LOGGER_NAME : logger));
    }

    @Override
    public CompletionStage<ConfigChange> changeConfiguration(String key, String value, boolean dryRun, String by) {
        return CompletableFuture.supplyAsync(() -> change(key, value, dryRun, by), mayWait);
    }

    private ConfigChange change(String key, String value, boolean dryRun, String by) {
        String before = live.text(key).orElse("");
        Optional<LiveConfig.Refused> refused =
                dryRun ? live.wouldRefuse(key, value) : live.change(Map.of(key, value), by);
        if (!dryRun) {
            LOG.atInfo()
                    .addKeyValue("key", key)
                    .addKeyValue("before", quoted(LiveConfig.shown(key, before)))
                    .addKeyValue("wanted", quoted(LiveConfig.shown(key, value)))
                    .addKeyValue(
                            "refused",
                            quoted(refused.map(LiveConfig.Refused::message).orElse("")))
                    .addKeyValue("remote", by)
                    .log("event=config_change_asked");
        }
        return new ConfigChange(before, refused.map(LiveConfig.Refused::message));
    }

    @Override
    public CompletionStage<SortedMap<String, String>> diagnostics() {
        return CompletableFuture.supplyAsync(diagnostics::texts, mayWait);
    }

    @Override
    public SortedMap<String, String> configuration() {
        return live.shown();
    }

    /** The size of all files below a folder. Files that disappear meanwhile count as 0. */
    static long bytesBelow(Path folder) {
        long[] bytes = new long[1];
        try {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    bytes[0] += attributes.size();
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException gone) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException incomplete) {
            return bytes[0];
        }
        return bytes[0];
    }
}
