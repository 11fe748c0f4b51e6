package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.proto.controller.CompanionState;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The broker's side: starts the process beside it, keeps it told of the last will, and starts it again if it has ended. */
public final class Companion implements AutoCloseable {
    /** It waits nearly always, so it gets little of everything. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xms4m",
            "-Xmx64m",
            "-Xss512k", // With pages of 64 KiB, as on some ARM and POWER machines, the JVM does not start with less
            // than 448k.
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=8m",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Drmq.logback.configurationFile=companion.logback.xml",
            "-Djava.net.preferIPv4Stack=" + System.getProperty("java.net.preferIPv4Stack", "false"));

    /** The companion resolves the same names as the broker, so it gets the broker's settings for the DNS cache. */
    private static final List<String> INHERITED_PROPERTIES =
            List.of("sun.net.inetaddr.ttl", "sun.net.inetaddr.negative.ttl", "java.security.properties");

    /** How often a companion that has not opened all its tunnels is checked. */
    private static final long TUNNELS_CHECK_MS = 50;

    /** The least time between two starts. Where one can't run, the next one most likely can't either. */
    private static final long START_AGAIN_MS = 60_000;

    private static final long END_WITHIN_MS = 2_000;
    private static final Pattern PID = Pattern.compile("\\d{1,9}");

    private enum Phase {
        NEW,
        ABSENT,
        RUNNING,
        JUST_ENDED
    }

    private final String mainClass;
    private final String classPath;
    private final Path processFile;
    private final Path output;
    private final Supplier<Optional<Integer>> masterEpoch;
    private final IntFunction<LastWill> will;
    private final Runnable whenTunnelsChange;
    private final AgentListener log;
    private final Job job = new Job(JobKind.WATCH_COMPANION);
    private final Heart heart;
    private volatile Map<String, String> tunnels = Map.of();
    private volatile Phase phase = Phase.NEW;
    private LastWill told;
    private long startedNanos;
    private long revisedNanos;
    private long pausedUntilMs = Long.MIN_VALUE;
    private volatile Process process;
    private DataOutputStream pipe;
    /** Of the pulse. The process deletes it, unless it ends before. */
    private Path memory;

    /**
     * @param classPath only what is needed: the JVM keeps something of each jar in memory
     * @param processFile remembers which process it is, so that the next broker finds it
     * @param output gets what it prints
     * @param masterEpoch under which the broker is master, or 0; empty: what was told before still holds
     * @param will by that epoch
     * @param whenRevoked is called when the write permit was ended because the broker stood still
     * @param whenTunnelsChange must register the broker again, because a registration lasts only as long as its connection
     */
    public Companion(
            String mainClass,
            String classPath,
            Path processFile,
            Path output,
            Supplier<Optional<Integer>> masterEpoch,
            IntFunction<LastWill> will,
            Runnable whenRevoked,
            Runnable whenTunnelsChange,
            AgentListener log) {
        this.mainClass = mainClass;
        this.classPath = classPath;
        this.processFile = processFile;
        this.output = output;
        this.masterEpoch = masterEpoch;
        this.will = will;
        heart = new Heart(whenRevoked);
        this.whenTunnelsChange = whenTunnelsChange;
        this.log = log;
    }

    public void start() {
        job.start(this::supervise);
    }

    /** To be called when the masterEpoch may have changed. Any thread; does not block. */
    public void onRoleChange() {
        job.wake();
    }

    /** Up to which masterEpoch the broker's write permits were ended. */
    public long revokedEpoch() {
        return heart.revokedEpoch();
    }

    /** Only reads memory, so that each heartbeat can ask. Any thread. */
    public CompanionState state() {
        Phase now = phase;
        if (now == Phase.NEW) {
            return CompanionState.COMPANION_STARTING;
        } else if (now != Phase.RUNNING || !process.isAlive()) {
            return CompanionState.COMPANION_DOWN;
        }
        OptionalLong readyAtMs = heart.pulse().readyAtMs();
        if (readyAtMs.isEmpty()) {
            return CompanionState.COMPANION_STARTING;
        }
        return Clock.monotonicMs() - readyAtMs.getAsLong() <= ControllerKeepAlive.READY_MS
                ? CompanionState.COMPANION_READY
                : CompanionState.COMPANION_SILENT;
    }

    /** Empty before the first companion has been started. */
    public Optional<OpenCalls> calls() {
        return Optional.ofNullable(heart.pulse()).map(Pulse::calls);
    }

    /** The address of the {@link NameServerTunnel} to this name server, while the companion runs. */
    public Optional<String> tunnelTo(String nameServer) {
        return Optional.ofNullable(tunnels.get(nameServer));
    }

    private void useTunnels(Map<String, String> published) {
        if (!published.equals(tunnels)) {
            tunnels = published;
            whenTunnelsChange.run();
        }
    }

    /** Returns the time until the next round. */
    private long supervise() {
        if (Clock.monotonicMs() < pausedUntilMs) {
            return Math.max(0, pausedUntilMs - Clock.monotonicMs());
        }
        if (phase == Phase.JUST_ENDED) {
            // A name server drops a broker in the background, which can undo the first registration.
            whenTunnelsChange.run();
            phase = Phase.ABSENT;
            return pause(Math.max(0, START_AGAIN_MS - Clock.msSince(startedNanos)));
        }
        try {
            if (phase != Phase.RUNNING) {
                startedNanos = System.nanoTime();
                told = null;
                begin();
                phase = Phase.RUNNING;
            }
            if (process.isAlive()) {
                keepTold();
                // The controllers' addresses may change while the broker keeps its role.
                return tunnels.keySet().containsAll(told.nameServers())
                        ? JobKind.WATCH_COMPANION.periodMs()
                        : TUNNELS_CHECK_MS;
            }
            log.warn("the companion has exited; starting a new one", null);
        } catch (IOException | RuntimeException e) {
            log.warn(
                    "the companion is unavailable; if the broker is killed, the failover waits for its lease to expire",
                    e);
        }
        phase = Phase.JUST_ENDED;
        // It may run still, and would take the end of its pipe for the broker's.
        endProcess();
        heart.setMaster(false);
        useTunnels(Map.of());
        return pause(JobKind.WATCH_COMPANION.periodMs());
    }

    /** Returns a pause that no wake-up shortens. */
    private long pause(long ms) {
        pausedUntilMs = Clock.monotonicMs() + ms;
        return ms;
    }

    private void keepTold() throws IOException {
        int epoch = masterEpoch.get().orElse(told == null ? 0 : told.masterEpoch());
        heart.setMaster(epoch > 0);
        // A will may take a name lookup.
        if (told == null
                || epoch != told.masterEpoch()
                || Clock.msSince(revisedNanos) >= JobKind.WATCH_COMPANION.periodMs()) {
            LastWill revised = will.apply(epoch);
            if (!revised.equals(told)) {
                revised.write(pipe);
            }
            told = revised;
            revisedNanos = System.nanoTime();
        }
        useTunnels(NameServerTunnels.published(heart.pulse(), told.nameServers()));
    }

    private void begin() throws IOException {
        memory = heart.share();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // First, for only the beginning of a long command line is told to other processes.
        command.add(markOf(processFile));
        command.addAll(JVM_OPTIONS);
        INHERITED_PROPERTIES.stream()
                .filter(key -> System.getProperty(key) != null)
                .forEach(key -> command.add("-D" + key + "=" + System.getProperty(key)));
        command.addAll(List.of("-cp", classPath, mainClass, processFile.toString(), memory.toString()));
        Files.createDirectories(output.toAbsolutePath().getParent());
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        // They may hold what only one process can have, such as the port of an exporter.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        process = builder.start();
        // The name servers drop the broker with its tunnels.
        var _ = process.onExit().thenRun(job::wake);
        pipe = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
        Files.writeString(processFile, process.pid() + "\n");
    }

    /**
     * The option by which the process is recognised, for its number may be another one's later. The time of its start won't do: Linux
     * tells another one whenever the wall clock was set.
     */
    private static String markOf(Path processFile) {
        return "-Dmqagent.companion=" + processFile.toAbsolutePath().normalize();
    }

    /**
     * Gets the port back from the companion of the process that had this store before.
     *
     * @return whether there was one
     */
    public static boolean takePortBack(Path processFile, InetSocketAddress port) throws IOException {
        if (!Files.exists(processFile)) {
            return false;
        }
        Matcher pid = PID.matcher(Files.readString(processFile, StandardCharsets.ISO_8859_1));
        Optional<ProcessHandle> previous = pid.lookingAt()
                ? ProcessHandle.of(Long.parseLong(pid.group()))
                        .filter(handle -> handle.info().commandLine().orElse("").contains(markOf(processFile)))
                : Optional.empty();
        // Only after the lookup, because the companion may exit as soon as this file is gone.
        Files.delete(processFile);
        if (previous.isPresent() && !awaitFreePorts(port, END_WITHIN_MS)) {
            previous.get().destroyForcibly();
        }
        return previous.isPresent();
    }

    /** Returns whether this port and its VIP port have each become free within the timeout. */
    public static boolean awaitFreePorts(InetSocketAddress port, long timeoutMs) {
        return ClientPorts.addressesOf(port).stream().allMatch(each -> Wait.until(() -> isFree(each), timeoutMs));
    }

    private static boolean isFree(InetSocketAddress port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(port);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Ends the process: the broker has put everything in order itself. */
    @Override
    public void close() {
        job.endAndWait(END_WITHIN_MS);
        endProcess();
        heart.close();
    }

    private void endProcess() {
        if (process != null) {
            process.destroyForcibly();
        }
        if (memory != null) {
            try {
                Files.deleteIfExists(memory);
            } catch (IOException e) {
                log.warn(memory + " could not be deleted", e);
            }
        }
    }
}
