package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.LeaseMode;
import io.mqcontroller.proto.config.BrokerConf;
import io.mqcontroller.proto.config.EditDistance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The agent's part of the broker's configuration, under RocketMQ's names where RocketMQ has one.
 *
 * @param controllers {@code controllerAddr}: host:port of each, separated by semicolons
 * @param lookUpControllers {@code fetchControllerAddrByDnsLookup}: {@code controllerAddr} is one name, all of whose
 *     addresses are controllers
 * @param relaySendsAtStopMs {@code relaySendsAtStopMillis}: for how long at most a master that is asked to end passes
 *     sends on to the next one
 * @param companion {@code brokerCompanion}: whether a process beside the broker outlives it, to tell the controllers of its end
 * @param killFrozenBroker {@code killFrozenBroker}: whether that process kills a master that stands still and was replaced
 * @param roleChangeCommand {@code roleChangeCommand}: a program, with its first arguments, that is told of each role; or none
 * @param masterAddress {@code masterAddress}: an IP address that moves with the master, or ""
 * @param masterService the Kubernetes Service that follows the master, if any
 * @param probePort {@code probeListenPort}; 0: no probes
 * @param zone {@code brokerZone}: the zone in which the broker stands, for the balance of masters over zones; or ""
 * @param logComparisonBytesPerSecond how fast a slave compares its log with its master's in the background; 0: never
 * @param resendTruncatedMessages whether truncated messages that may have been acknowledged are resent automatically
 * @param notices values that were understood otherwise than they are written, one line each
 */
@SuppressWarnings("InvalidParam") // The broker's names of keys are nearly ours.
public record AgentConfig(
        AgentSettings settings,
        Path identityFile,
        List<String> controllers,
        boolean lookUpControllers,
        long relaySendsAtStopMs,
        boolean companion,
        boolean killFrozenBroker,
        List<String> roleChangeCommand,
        String masterAddress,
        Optional<Service> masterService,
        int probePort,
        String zone,
        long logComparisonBytesPerSecond,
        boolean resendTruncatedMessages,
        List<String> notices) {
    private static final long DEFAULT_LEASE_MS = 2_000;
    /** Clients look for a new master every 30 s. */
    private static final long DEFAULT_RELAY_MS = 35_000;
    /** A terabyte in less than a week. */
    private static final long DEFAULT_COMPARISON_BYTES = 2L << 20;

    private static final int MAX_PORT = 65_535;

    private static final Host NO_HOST = new Host("", "", "", "", Path.of(""));

    /** Linux drops a SIGKILL for process 1 that comes from inside its PID namespace, as the companion's does. */
    public static final String UNKILLABLE =
            "killFrozenBroker has no effect: the broker is process 1 of its container, which cannot"
                    + " be killed from inside; run"
                    + " the container with an init process (docker run --init, init: true in Compose, shareProcessNamespace: true"
                    + " in Kubernetes)";

    /** Keys that RocketMQ does not have. It ignores what it does not know, so a wrong letter would go unnoticed. */
    public static final List<String> OWN_KEYS = List.of(
            "masterLeaseMillis",
            "masterLeaseMode",
            "haStragglerMillis",
            "relaySendsAtStopMillis",
            "brokerCompanion",
            "killFrozenBroker",
            "roleChangeCommand",
            "masterAddress",
            "masterService",
            "masterServiceAddress",
            "probeListenPort",
            "brokerZone",
            "logComparisonBytesPerSecond",
            "resendTruncatedMessages");

    /** The broker's own data, as known when its configuration has been read. */
    public record Host(String cluster, String brokerName, String address, String haAddress, Path identityFile) {}

    /**
     * Names the master's Service.
     *
     * @param name {@code masterService}, which is also the name of its EndpointSlice
     * @param address {@code masterServiceAddress}; empty: its cluster IP
     */
    public record Service(String name, String address) {}

    /** Reads the keys before the broker exists, so {@link #settings} names none. */
    public static AgentConfig withoutHost(Properties properties) {
        return of(NO_HOST, properties);
    }

    /**
     * Reads the keys; others are the broker's business.
     *
     * @throws IllegalArgumentException that names all mistakes, one a line
     */
    public static AgentConfig of(Host host, Properties properties) {
        return read(host, new Reader(properties));
    }

    private static AgentConfig read(Host host, Reader reader) {
        List<String> controllers = reader.addresses("controllerAddr");
        boolean lookUp = reader.bool("fetchControllerAddrByDnsLookup", false);
        long leaseMs = reader.number("masterLeaseMillis", DEFAULT_LEASE_MS, 300, 60_000);
        long heartbeatMs = reader.number("brokerHeartbeatInterval", Math.min(500, leaseMs / 4), 20, 20_000);
        long timeoutMs = reader.number("controllerHeartBeatTimeoutMills", leaseMs, 100, 600_000);
        long mostMs = Math.min(leaseMs, timeoutMs) / 3;
        List<String> notices = new ArrayList<>();
        if (heartbeatMs > mostMs) {
            notices.add("brokerHeartbeatInterval is " + mostMs + " ms, not " + heartbeatMs
                    + " ms: three heartbeats must fit into masterLeaseMillis and controllerHeartBeatTimeoutMills");
            heartbeatMs = reader.use("brokerHeartbeatInterval", mostMs);
        }
        int priority =
                (int) reader.number("brokerElectionPriority", Integer.MAX_VALUE, Integer.MIN_VALUE, Integer.MAX_VALUE);
        boolean learner = reader.bool("asyncLearner", false);
        LeaseMode mode = reader.leaseMode();
        long brokerPeriodMs = reader.number("syncBrokerMetadataPeriod", 5_000, 100, 600_000);
        long controllerPeriodMs = reader.number("syncControllerMetadataPeriod", 10_000, 100, 600_000);
        long setPeriodMs = reader.number("checkSyncStateSetPeriod", 5_000, 50, 600_000);
        long catchUpMs = reader.number("haMaxTimeSlaveNotCatchup", 15_000, 500, 600_000);
        long stragglerMs = reader.number("haStragglerMillis", 400, 0, 600_000);
        long relayMs = reader.number("relaySendsAtStopMillis", DEFAULT_RELAY_MS, 0, 600_000);
        boolean companion = reader.bool("brokerCompanion", true);
        boolean killFrozenBroker = reader.bool("killFrozenBroker", false);
        if (killFrozenBroker && ProcessHandle.current().pid() == 1) {
            notices.add(UNKILLABLE);
        }
        List<String> roleChangeCommand = reader.program("roleChangeCommand");
        String masterAddress = reader.ipv4("masterAddress");
        Optional<Service> masterService = reader.service();
        int probePort = (int) reader.number("probeListenPort", 0, 0, MAX_PORT);
        String zone = reader.name("brokerZone");
        long comparisonBytes = reader.number("logComparisonBytesPerSecond", DEFAULT_COMPARISON_BYTES, 0, 1L << 40);
        boolean resend = reader.bool("resendTruncatedMessages", false);
        reader.misspelt(OWN_KEYS);
        reader.throwMistakes();
        AgentSettings plain =
                AgentSettings.defaults(host.cluster(), host.brokerName(), host.address(), host.haAddress());
        AgentSettings settings = new AgentSettings(
                host.cluster(),
                host.brokerName(),
                host.address(),
                host.haAddress(),
                priority,
                learner,
                mode,
                leaseMs,
                heartbeatMs,
                timeoutMs,
                brokerPeriodMs,
                controllerPeriodMs,
                setPeriodMs,
                catchUpMs,
                plain.haConnectionLossGraceMs(),
                stragglerMs,
                plain.requestTimeoutMs());
        return new AgentConfig(
                settings,
                host.identityFile(),
                controllers,
                lookUp,
                relayMs,
                companion,
                killFrozenBroker,
                roleChangeCommand,
                masterAddress,
                masterService,
                probePort,
                zone,
                comparisonBytes,
                resend,
                List.copyOf(notices));
    }

    /** The errors in the keys, and what this machine lacks for them, a line each. They are known before the store is opened. */
    public static List<String> mistakes(Properties properties) {
        List<String> mistakes = new ArrayList<>();
        try {
            withoutHost(properties);
        } catch (IllegalArgumentException e) {
            mistakes.addAll(e.getMessage().lines().toList());
        }
        mistakes.addAll(VirtualIpSetup.errors(properties, System.getenv("PATH")));
        return mistakes;
    }

    /**
     * Every key that the agent reads, with its effective value. None of them is a secret. Written to a file with {@link
     * BrokerConf#line}, they give the same configuration again.
     *
     * @throws IllegalArgumentException as {@link #of} does
     */
    public static SortedMap<String, String> effective(Properties properties) {
        Reader reader = new Reader(properties);
        read(NO_HOST, reader);
        return Collections.unmodifiableSortedMap(reader.effective);
    }

    /** Reads values and collects what is wrong with them. */
    private static final class Reader {
        private static final String IPV4 = "((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}";

        private final Properties properties;
        private final List<String> mistakes = new ArrayList<>();
        private final SortedMap<String, String> effective = new TreeMap<>();

        Reader(Properties properties) {
            this.properties = properties;
        }

        long number(String key, long byDefault, long least, long most) {
            String text = text(key);
            if (text.isEmpty()) {
                return use(key, byDefault);
            }
            try {
                long value = Long.parseLong(text);
                if (value >= least && value <= most) {
                    return use(key, value);
                }
            } catch (NumberFormatException notANumber) {
                // The error is reported below, with the values that would be right.
            }
            mistake(key + " must be a whole number from " + least + " to " + most + ", not \"" + text + "\"");
            return byDefault;
        }

        boolean bool(String key, boolean byDefault) {
            String text = text(key).toLowerCase(Locale.ROOT);
            if (!text.isEmpty() && !text.equals("true") && !text.equals("false")) {
                mistake(key + " must be true or false, not \"" + text + "\"");
            }
            return use(key, text.isEmpty() ? byDefault : text.equals("true"));
        }

        LeaseMode leaseMode() {
            String given = text("masterLeaseMode");
            String text = given.isEmpty() ? "safe" : given;
            Optional<String> error = BrokerConf.leaseModeError(text);
            if (error.isPresent()) {
                mistake(error.get());
                return LeaseMode.SAFE;
            }
            use("masterLeaseMode", text.toLowerCase(Locale.ROOT));
            return LeaseMode.valueOf(text.toUpperCase(Locale.ROOT));
        }

        /** A program with arguments, separated by blanks. */
        List<String> program(String key) {
            List<String> words = List.of(use(key, text(key)).split("\\s+"));
            if (words.get(0).isEmpty()) {
                return List.of();
            }
            if (!Files.isExecutable(Path.of(words.get(0)))) {
                mistake(key + " must be the path of an executable program, not \"" + words.get(0) + "\"");
            }
            return words;
        }

        /** Empty if it is not given. */
        String ipv4(String key) {
            String text = text(key);
            if (!text.isEmpty() && !text.matches(IPV4)) {
                mistake(key + " must be an IPv4 address such as 10.0.0.100, not \"" + text + "\"");
            }
            return use(key, text);
        }

        /** Empty if it is not given. */
        String name(String key) {
            String text = text(key);
            if (!text.matches("[A-Za-z0-9._-]{0,64}")) {
                mistake(key + " must be a name of up to 64 letters, digits, dots, dashes and underscores, not \"" + text
                        + "\"");
            }
            return use(key, text);
        }

        Optional<Service> service() {
            String name = use("masterService", text("masterService"));
            String address = use("masterServiceAddress", text("masterServiceAddress"));
            if (name.isEmpty() && address.isEmpty()) {
                return Optional.empty();
            }
            if (!name.matches("[a-z0-9][a-z0-9-]{0,62}")) {
                mistake("masterService must be the name of a Kubernetes Service, not \"" + name + "\"");
            }
            if (!address.isEmpty()
                    && HostPort.parse(address)
                            .filter(parsed ->
                                    parsed.host().matches("[\\w.-]+") && parsed.port() > 0 && parsed.port() <= MAX_PORT)
                            .isEmpty()) {
                mistake("masterServiceAddress must be the host:port at which clients reach the Service, not \""
                        + address + "\"");
            }
            if (!text("brokerIP1").isEmpty() && !text("brokerIP1").matches(IPV4)) {
                mistake("with masterService, brokerIP1 must be the Pod's IPv4 address, not \"" + text("brokerIP1")
                        + "\"");
            }
            if (!text("masterAddress").isEmpty()) {
                mistake("masterAddress cannot be combined with masterService; remove one of them");
            }
            return Optional.of(new Service(name, address));
        }

        List<String> addresses(String key) {
            List<String> addresses = AddressList.parse(text(key));
            if (addresses.isEmpty()) {
                mistake(key + " is missing: host:port of each controller, separated by semicolons");
            }
            for (String address : addresses) {
                if (HostPort.parse(address).isEmpty()) {
                    mistake(key + " must be the host:port of each controller, separated by semicolons, not \"" + address
                            + "\"");
                }
            }
            use(key, String.join(";", addresses));
            return addresses;
        }

        void misspelt(List<String> keys) {
            for (String given : new TreeSet<>(properties.stringPropertyNames())) {
                for (String key : keys) {
                    int differing = EditDistance.between(given.toLowerCase(Locale.ROOT), key.toLowerCase(Locale.ROOT));
                    if (differing <= key.length() / 8 && !keys.contains(given)) {
                        mistake(given + " is not a key; did you mean " + key + "?");
                    }
                }
            }
        }

        /** Records the effective value of a key. */
        <T> T use(String key, T value) {
            effective.put(key, BrokerConf.asChosen(key, value.toString()));
            return value;
        }

        void mistake(String text) {
            mistakes.add(text);
        }

        void throwMistakes() {
            if (!mistakes.isEmpty()) {
                throw new IllegalArgumentException(String.join("\n", mistakes));
            }
        }

        private String text(String key) {
            return properties.getProperty(key, "").strip();
        }
    }
}
