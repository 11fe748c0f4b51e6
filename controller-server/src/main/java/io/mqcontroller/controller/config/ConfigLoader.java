package io.mqcontroller.controller.config;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.config.EffectiveValues.Value;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.Placeholders;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.config.Setting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Loads the configuration. Later sources in this list win: default, file, environment ({@code MQCONTROLLER_} and the
 * key, in any case), change made at run time.
 */
public final class ConfigLoader {
    /** Prefix of environment variables that set a key. */
    public static final String ENVIRONMENT_PREFIX = "MQCONTROLLER_";

    /** As shells and templates have them. Taken literally, the store would be in a folder of that name. */
    private static final Pattern VARIABLE = Pattern.compile("\\$[A-Za-z_{]");

    private final List<String> mistakes = new ArrayList<>();
    private final List<ConfigNotice> notices = new ArrayList<>();
    private boolean namesBroker;
    private final SortedMap<String, Value> values = new TreeMap<>();

    private ConfigLoader() {}

    /**
     * The loaded configuration.
     *
     * @param live the changeable values, and the text of all
     * @param tls the settings of TLS, which may change as well
     * @param notices about keys that have no meaning here
     */
    public record Loaded(ControllerConfig config, LiveConfig live, TlsSource tls, List<ConfigNotice> notices) {
        public Loaded {
            notices = List.copyOf(notices);
        }
    }

    /**
     * @param file with {@code key = value} lines; without it the environment has all values
     * @param environment as {@link System#getenv()} has it
     * @param home stands for {@code ${user.home}} in values
     * @throws InvalidConfigException with all mistakes, if there is one
     */
    public static Loaded load(Optional<Path> file, Map<String, String> environment, String home)
            throws InvalidConfigException {
        ConfigLoader loader = read(file, environment, home);
        TlsSource tls = new TlsSource(new EffectiveValues(loader.values));
        EffectiveValues effective = tls.effective();
        tls.read();
        ControllerConfig config = toConfig(effective);
        return new Loaded(config, new LiveConfig(effective, ChangesFile.in(config.store())), tls, loader.notices);
    }

    /**
     * Loads the configuration without the files of TLS that it names: they may be yet to be made.
     *
     * @throws InvalidConfigException with all mistakes, if there is one
     */
    public static ControllerConfig loadWithoutTls(Path file, Map<String, String> environment, String home)
            throws InvalidConfigException {
        return toConfig(new EffectiveValues(read(Optional.of(file), environment, home).values));
    }

    private static ConfigLoader read(Optional<Path> file, Map<String, String> environment, String home)
            throws InvalidConfigException {
        ConfigLoader loader = new ConfigLoader();
        loader.readDefaults(home);
        if (file.isPresent() && !loader.readFile(file.get(), home)) {
            // Messages about missing keys would only hide that the file can't be read.
            throw new InvalidConfigException(loader.mistakes);
        }
        loader.readEnvironment(environment, home);
        loader.readJavaOptions();
        loader.chooseDefaultStore();
        loader.readChanges();
        if (file.isPresent()) {
            loader.rejectBrokerFile(file.get());
        }
        loader.checkRequired();
        loader.giveEachOnOneMachineItsHttpPort();
        loader.checkRelations();
        if (!loader.mistakes.isEmpty()) {
            throw new InvalidConfigException(loader.mistakes);
        }
        loader.fillInWhatFollows();
        return loader;
    }

    /** Replaces the list of missing and unknown keys with its cause. Some users keep both programs' keys in one file. */
    private void rejectBrokerFile(Path file) throws InvalidConfigException {
        if (namesBroker && !values.containsKey(Settings.PEERS.name())) {
            throw new InvalidConfigException(List.of(file
                    + ": this is a broker's file, not a controller's; check it with bin/mqbroker -c " + file + " -p"));
        }
    }

    private void readDefaults(String home) {
        for (Setting<?> setting : Settings.ALL) {
            if (!setting.defaultText().isEmpty()) {
                values.put(
                        setting.name(),
                        new Value(ConfigFile.withHome(setting.defaultText(), home), EffectiveValues.DEFAULT));
            }
        }
    }

    /** Whether it could be read at all, as a file for this controller. */
    private boolean readFile(Path file, String home) {
        ConfigFile given;
        try {
            given = ConfigFile.read(file);
        } catch (IOException e) {
            mistakes.add(
                    file + ": cannot be read (" + e.getClass().getSimpleName() + "): give a properties file with -c");
            return false;
        } catch (IllegalArgumentException e) {
            mistakes.add(file + ": " + e.getMessage());
            return false;
        }
        given.repeated().forEach(repeated -> mistakes.add(file + ": " + repeated));
        namesBroker = given.values().containsKey("brokerName") || given.values().containsKey("enableControllerMode");
        List<String> ofRocketMq = new ArrayList<>();
        given.values().forEach((name, text) -> {
            Optional<Setting<?>> setting = Settings.namedInAnyCase(name);
            if (setting.isPresent()) {
                take(setting.get(), name, text, home, "file " + file);
            } else if (RocketMqKeys.contains(name)) {
                ofRocketMq.add(name);
            } else {
                takeUnknown(file, name, Secrets.shownKey(name, text));
            }
        });
        if (!values.containsKey(Settings.PEERS.name())
                && JRaftMembers.translate(given.values()).isPresent()) {
            mistakes.add(file + ": uses jRaft keys to name the members; mqctl config import " + file
                    + " prints the equivalent configuration for this controller");
            return false;
        }
        if (!ofRocketMq.isEmpty()) {
            notices.add(new ConfigNotice(
                    "event=config_keys_without_meaning",
                    "keys",
                    quoted(String.join(",", ofRocketMq)),
                    "these are RocketMQ settings that this controller does not use"
                            + ofRocketMq.stream().map(RocketMqKeys::advice).collect(Collectors.joining())));
        }
        return true;
    }

    /** Reads the keys of TLS that RocketMQ's programs are given as Java options. */
    private void readJavaOptions() {
        for (Setting<?> setting : SecuritySettings.TLS) {
            String text = System.getProperty(setting.name(), "");
            take(setting, setting.name(), text, "", "Java option -D" + setting.name());
        }
        take(
                SecuritySettings.TLS_FILE,
                SecuritySettings.TLS_FILE.name(),
                System.getProperty(SecuritySettings.TLS_FILE.name(), ""),
                "",
                "Java option -D" + SecuritySettings.TLS_FILE.name());
    }

    private void takeUnknown(Path file, String name, String shown) {
        Settings.similar(name)
                .ifPresentOrElse(
                        meant -> mistakes.add(file + ": " + shown + " is not a key; did you mean " + meant + "?"),
                        () -> notices.add(new ConfigNotice(
                                "event=config_key_unknown",
                                "key",
                                quoted(shown),
                                "neither this controller nor RocketMQ has such a key; it is ignored")));
    }

    private void readEnvironment(Map<String, String> environment, String home) {
        new TreeMap<>(environment).forEach((variable, text) -> {
            if (variable.startsWith(ENVIRONMENT_PREFIX)) {
                String name = variable.substring(ENVIRONMENT_PREFIX.length());
                // Not a mistake: Kubernetes sets variables of this shape for any service that is called mqcontroller.
                Settings.namedInAnyCase(name)
                        .ifPresentOrElse(
                                setting -> take(setting, variable, text, home, "environment " + variable),
                                () -> notices.add(new ConfigNotice(
                                        "event=environment_variable_ignored",
                                        "name",
                                        variable,
                                        "names no configuration key")));
            }
        });
    }

    /**
     * Gives each controller on one machine a store of its own, because RocketMQ's sample files name none. An existing store is kept,
     * even if the peers have changed: a controller that began again with an empty one would forget its votes.
     */
    private void chooseDefaultStore() {
        if (!allParse(Settings.PEERS, Settings.SELF, Settings.STORE)
                || !values.get(Settings.STORE.name()).origin().equals(EffectiveValues.DEFAULT)) {
            return;
        }
        EffectiveValues read = new EffectiveValues(values);
        HostPort self = read.get(Settings.PEERS).get(new NodeId(read.get(Settings.SELF)));
        if (self == null) {
            return;
        }
        boolean sharesMachine = read.get(Settings.PEERS).values().stream()
                        .filter(member ->
                                member.host().equals(self.host()) || (member.isLoopback() && self.isLoopback()))
                        .count()
                > 1;
        Path common = read.get(Settings.STORE);
        Path own = common.resolve(read.get(Settings.SELF));
        boolean onlyOneExists = holdsStore(own) != holdsStore(common);
        if (onlyOneExists ? holdsStore(own) : sharesMachine) {
            values.put(Settings.STORE.name(), new Value(own.toString(), followsFrom(Settings.PEERS)));
        } else if (sharesMachine) {
            notices.add(new ConfigNotice(
                    "event=default_store_exists",
                    "path",
                    quoted(common),
                    "only the controller that created this store can use it; set controllerStorePath for the"
                            + " others on this machine"));
        }
    }

    /** The history remains when an operator moves the Raft log away. */
    private static boolean holdsStore(Path directory) {
        return Files.exists(directory.resolve("raft")) || Files.exists(directory.resolve("history"));
    }

    private void readChanges() {
        Value store = values.get(Settings.STORE.name());
        if (store == null || !parses(Settings.STORE, store.text())) {
            return;
        }
        ChangesFile changes = ChangesFile.in(Settings.STORE.type().parse(store.text()));
        try {
            changes.read()
                    .forEach((name, text) -> Settings.named(name)
                            .filter(Setting::changeable)
                            .ifPresentOrElse(
                                    setting -> takeChange(setting, text, changes.origin()),
                                    () -> mistakes.add(changes.path() + ": " + name
                                            + " is not a key that can be changed at run time")));
        } catch (IOException e) {
            mistakes.add(changes.path() + ": cannot be read: " + e.getMessage());
        }
    }

    /** Unlike a line of the file, a change that has emptied a list replaces its value. */
    private void takeChange(Setting<?> setting, String text, String origin) {
        if (text.isBlank() && parses(setting, "")) {
            values.put(setting.name(), new Value("", origin));
        } else {
            take(setting, setting.name(), text, "", origin);
        }
    }

    private void take(Setting<?> setting, String givenName, String givenText, String home, String origin) {
        String text = setting.secret() ? givenText.strip() : ConfigFile.withHome(givenText.strip(), home);
        if (text.isEmpty()) {
            // Apache's controller prints keys without a value, and means the default.
            return;
        }
        Value before = values.get(setting.name());
        if (before != null && before.origin().equals(origin)) {
            mistakes.add(setting.name() + " is given twice (" + origin + "), also as " + givenName + ": keep one");
            return;
        }
        boolean given = before != null && !before.origin().equals(EffectiveValues.DEFAULT);
        if (given && SecuritySettings.isOne(setting) && !before.text().equals(text)) {
            mistakes.add(TlsSource.contradiction(setting, before, new Value(text, origin)));
            return;
        }
        if (!setting.secret() && Secrets.isJoinedTo(text)) {
            mistakes.add(givenName + " (" + origin + ") " + Secrets.IN_OTHER_VALUE);
            return;
        }
        try {
            if (!setting.secret() && VARIABLE.matcher(text).find()) {
                throw new IllegalArgumentException("contains an unknown variable; replace the variable with its value");
            }
            // A store may have been created under such a name.
            if (!setting.secret() && !new File(text).exists()) {
                Placeholders.error(setting.name(), text).ifPresent(error -> {
                    throw new IllegalArgumentException(error);
                });
            }
            setting.type().parse(text);
            values.put(setting.name(), new Value(text, origin));
        } catch (IllegalArgumentException e) {
            mistakes.add(givenName + "=" + setting.shown(text) + " (" + origin + "): " + e.getMessage());
            // Stands for "was given", so that the same mistake is not reported again as a missing key.
            values.put(setting.name(), new Value(text, origin));
        }
    }

    private void checkRequired() {
        for (Setting<?> setting : Settings.ALL) {
            if (setting.required() && !values.containsKey(setting.name())) {
                mistakes.add(setting.name() + " is missing: " + setting.type().range() + ". " + setting.doc());
            }
        }
    }

    /** Gives each controller on one machine a port for HTTP of its own: RocketMQ's sample files set only one port. */
    private void giveEachOnOneMachineItsHttpPort() {
        if (!allParse(Settings.PEERS, Settings.SELF, Settings.HTTP_PORT)) {
            return;
        }
        Value given = values.get(Settings.HTTP_PORT.name());
        EffectiveValues read = new EffectiveValues(values);
        SortedMap<NodeId, HostPort> members = read.get(Settings.PEERS);
        NodeId self = new NodeId(read.get(Settings.SELF));
        if (!given.origin().equals(EffectiveValues.DEFAULT) || !members.containsKey(self)) {
            return;
        }
        String host = members.get(self).host();
        long before = members.headMap(self).values().stream()
                .filter(member -> member.host().equals(host))
                .count();
        if (before > 0) {
            values.put(
                    Settings.HTTP_PORT.name(),
                    new Value(Long.toString(read.get(Settings.HTTP_PORT) + before), followsFrom(Settings.PEERS)));
        }
    }

    /** Checks relations between values that are valid alone. */
    private void checkRelations() {
        EffectiveValues read = new EffectiveValues(values);
        if (allParse(Settings.PEERS, Settings.SELF, Settings.HTTP_PORT)
                && (!values.containsKey(Settings.ADVERTISED.name()) || allParse(Settings.ADVERTISED))) {
            checkMembers(read);
        }
        if (allParse(Settings.ELECTION_TIMEOUT, Settings.HEARTBEAT_INTERVAL)) {
            long electionTimeoutMs = read.get(Settings.ELECTION_TIMEOUT);
            read.find(Settings.HEARTBEAT_INTERVAL)
                    .filter(ms -> ms * 3 > electionTimeoutMs)
                    .ifPresent(ms -> mistakes.add(
                            "raftHeartbeatIntervalMs=" + ms + ": must be at most a third of raftElectionTimeoutMs="
                                    + electionTimeoutMs + ", so that two lost heartbeats do not start an election"));
        }
        for (String name : allParse(Settings.BLACK_LIST) ? read.get(Settings.BLACK_LIST) : List.<String>of()) {
            if (Settings.named(name).isEmpty() && !RocketMqKeys.contains(name)) {
                mistakes.add(
                        "configBlackList: " + name + " is not a key; did you mean " + Settings.nearest(name) + "?");
            }
        }
    }

    private void checkMembers(EffectiveValues read) {
        SortedMap<NodeId, HostPort> members = read.get(Settings.PEERS);
        NodeId self = new NodeId(read.get(Settings.SELF));
        if (!members.containsKey(self)) {
            mistakes.add("controllerDLegerSelfId=" + self + ": must be one of the ids in controllerDLegerPeers: "
                    + members.keySet());
        } else {
            checkAddresses(members, read.find(Settings.ADVERTISED));
            checkPorts(read.get(Settings.HTTP_PORT), self, members);
        }
    }

    /** Brokers learn the leader's address from any controller, so an address that works on one machine only fails there. */
    private void checkAddresses(SortedMap<NodeId, HostPort> members, Optional<SortedMap<NodeId, HostPort>> given) {
        SortedMap<NodeId, HostPort> advertised = given.orElse(members);
        String key = given.isPresent() ? "controllerAdvertisedPeers" : "controllerDLegerPeers";
        if (!advertised.keySet().equals(members.keySet())) {
            mistakes.add(key + ": must name the same ids as controllerDLegerPeers, " + members.keySet() + ", not "
                    + advertised.keySet());
        }
        boolean anyRemote = members.values().stream().anyMatch(address -> !address.isLoopback());
        advertised.forEach((id, address) -> {
            if (address.isWildcard()) {
                mistakes.add(key + ": " + id + "-" + address
                        + " is a wildcard address, which cannot be connected to; use the machine's own address,"
                        + " and set bindAddress=" + address.host() + " to listen on all interfaces");
            } else if (address.isLoopback() && anyRemote) {
                mistakes.add(key + ": " + id + "-" + address + " is unreachable for brokers on other machines, but"
                        + " controllerDLegerPeers has members on other machines: " + members.values());
            }
        });
    }

    private void checkPorts(long httpPort, NodeId self, SortedMap<NodeId, HostPort> members) {
        String host = members.get(self).host();
        members.forEach((id, address) -> {
            if (address.host().equals(host) && address.port() == httpPort) {
                mistakes.add("httpListenPort=" + httpPort + ": is already the port of " + id
                        + " in controllerDLegerPeers; choose another port");
            }
        });
    }

    private void fillInWhatFollows() {
        follow(
                Settings.ADVERTISED,
                Settings.PEERS,
                values.get(Settings.PEERS.name()).text());
        follow(
                Settings.HTTP_HOST,
                Settings.BIND,
                values.get(Settings.BIND.name()).text());
        long electionTimeoutMs = new EffectiveValues(values).get(Settings.ELECTION_TIMEOUT);
        follow(Settings.HEARTBEAT_INTERVAL, Settings.ELECTION_TIMEOUT, Long.toString(electionTimeoutMs / 10));
    }

    private void follow(Setting<?> setting, Setting<?> from, String text) {
        values.putIfAbsent(setting.name(), new Value(text, followsFrom(from)));
    }

    private static String followsFrom(Setting<?> setting) {
        return "derived from " + setting.name();
    }

    private static ControllerConfig toConfig(EffectiveValues values) {
        return new ControllerConfig(values.parsed(), AccessSettings.of(values));
    }

    /** Whether all these keys are set, and valid alone. */
    private boolean allParse(Setting<?>... settings) {
        for (Setting<?> setting : settings) {
            Value value = values.get(setting.name());
            if (value == null || !parses(setting, value.text())) {
                return false;
            }
        }
        return true;
    }

    private static boolean parses(Setting<?> setting, String text) {
        try {
            setting.type().parse(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
