package io.mqcontroller.mqctl.security;

import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.wire.client.CallException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Describes one service of a machine.
 *
 * @param name {@code controller}, {@code namesrv}, {@code broker} or {@code broker2}, after which its unit and files are named
 * @param holder the directory of its certificate and of the file from which its own is made
 * @param changes the lines in which its file differs from that one; an empty value removes a line
 * @param ports the clients' port comes first
 * @param home the directory that it owns
 * @param stores where it keeps data
 * @param facts further lines of the manifest
 */
@NullMarked
record Service(
        String name,
        String holder,
        Map<String, String> changes,
        List<Integer> ports,
        Path home,
        List<Path> stores,
        Map<String, String> facts) {

    static final String CONTROLLER = "controller";
    static final String BROKER = "broker";
    static final String SECOND_BROKER = "broker2";

    private static final String ROOT = "storePathRootDir";
    private static final String PORT = "listenPort";
    private static final int SECOND_BROKER_PORT_OFFSET = 10;

    /** Units and shell commands take such a path literally. */
    private static final Pattern PLAIN_PATH = Pattern.compile("(/[^\\s\\p{Cntrl}/\"'`\\\\$%*?\\[\\]{}()<>|&;#]+)+");

    private static final Pattern GENERATED_KEY = Pattern.compile(
            "tls\\..*|controllerdleger.*|broker(cluster)?name|controlleraddr|enablecontrollermode|enablecontrollerinnamesrv");

    static Service controller(
            Machine machine, String holder, HostPort address, ConfigTemplate template, Optional<String> zones)
            throws CallException {
        SortedMap<String, String> changes = caseless(Map.of());
        changes.put("controllerStorePath", template.find("controllerStorePath").orElse("/var/lib/mqcontroller"));
        template.find("controllerZones").or(() -> zones).ifPresent(text -> changes.put("controllerZones", text));
        changes.putAll(ownSettings(machine, CONTROLLER, SecurityUpdateCommand.CONTROLLER_KEYS));
        Properties conf = merged(template, changes);
        Path store = path(machine, conf.getProperty("controllerStorePath", ""));
        path(machine, "/" + holder);
        int httpPort = port(machine, conf, "httpListenPort", 9880);
        return new Service(
                CONTROLLER,
                holder,
                changes,
                httpPort == 0 ? List.of(address.port()) : List.of(address.port(), httpPort),
                store,
                List.of(store),
                Map.of("java-opts", machine.find("controller-java-opts").orElse("")));
    }

    static Service nameServer(Machine machine) throws CallException {
        SortedMap<String, String> changes = caseless(Map.of(PORT, "9876"));
        changes.putAll(ownSettings(machine, Machine.NAME_SERVER, List.of()));
        return new Service(
                Machine.NAME_SERVER,
                Machine.NAME_SERVER,
                changes,
                List.of(port(machine, merged(ConfigTemplate.EMPTY, changes), PORT, 9876)),
                Path.of("/var/lib/mqnamesrv"),
                List.of(),
                Map.of("java-opts", machine.find("namesrv-java-opts").orElse("")));
    }

    static Service broker(Machine machine, String name, BrokerGroup group) throws CallException {
        ConfigTemplate template = group.template();
        boolean second = name.equals(SECOND_BROKER);
        Optional<String> chosen = machine.find(name + "-dir");
        Path home = path(machine, chosen.orElse(second ? "/var/lib/rocketmq2" : "/var/lib/rocketmq"));
        SortedMap<String, String> changes = caseless(Map.of("brokerIP1", machine.host(), "brokerIP2", machine.host()));
        if (second || chosen.isPresent() || template.find(ROOT).isEmpty()) {
            changes.put(ROOT, home + "/store");
        }
        machine.find("zone").ifPresent(zone -> changes.put("brokerZone", zone));
        Collection<String> reserved = SecurityFilesCommand.brokerKeys("", "").keySet();
        changes.putAll(ownSettings(machine, BROKER, reserved));
        if (second) {
            int first = port(machine, merged(template, changes), PORT, 10911);
            changes.put(PORT, Integer.toString(first + SECOND_BROKER_PORT_OFFSET));
            changes.putAll(ownSettings(machine, SECOND_BROKER, reserved));
        }
        Properties conf = merged(template, changes);
        int port = port(machine, conf, PORT, 10911);
        int replicationPort = port(machine, conf, "haListenPort", 0);
        StoreFiles store = storeOf(machine, conf, home);
        List<Path> stores = new ArrayList<>(List.of(store.root()));
        stores.addAll(store.commitLogs());
        for (Path file : List.of(store.identity(), store.epochs())) {
            stores.add(file.resolveSibling(""));
        }
        for (Path directory : stores) {
            path(machine, directory.toString());
        }
        return new Service(
                name,
                group.directory(),
                changes,
                List.of(port, port - 2, replicationPort == 0 ? port + 1 : replicationPort),
                home,
                stores.stream().map(Path::normalize).distinct().toList(),
                Map.of(
                        "java-opts", machine.words().getOrDefault("broker-java-opts", "-Xms4g -Xmx4g"),
                        "identity", group.cluster() + "#" + group.name(),
                        "identity-file", store.identity().toString()));
    }

    /** The name of its program and its user, without the prefix. */
    String kind() {
        return name.equals(SECOND_BROKER) ? BROKER : name;
    }

    String address(Machine machine) {
        return Addresses.of(machine.host(), ports.getFirst());
    }

    /** Its home comes first, and then the directories outside it to which it writes. */
    List<Path> directories() {
        List<Path> all =
                Stream.concat(Stream.of(home), stores.stream()).distinct().toList();
        return all.stream()
                .filter(path -> path.equals(home)
                        || all.stream().noneMatch(other -> !other.equals(path) && path.startsWith(other)))
                .toList();
    }

    static Path path(Machine machine, String text) throws CallException {
        try {
            Path path = Path.of(text).normalize();
            if (PLAIN_PATH.matcher(path.toString()).matches()) {
                return path;
            }
        } catch (InvalidPathException e) {
            throw machine.error("\"" + text + "\" is no path in this locale; run mqctl in a UTF-8 locale");
        }
        throw machine.error("a service cannot use the path \"" + text
                + "\"; choose an absolute one without whitespace, quotes and a shell's special characters");
    }

    private static StoreFiles storeOf(Machine machine, Properties conf, Path home) throws CallException {
        try {
            return StoreFiles.of(conf, home.toString());
        } catch (IllegalArgumentException e) {
            throw machine.error(String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, String> ownSettings(Machine machine, String name, Collection<String> reserved)
            throws CallException {
        Map<String, String> settings = machine.settings(name);
        for (String key : settings.keySet()) {
            if (GENERATED_KEY.matcher(key.toLowerCase(Locale.ROOT)).matches()
                    || reserved.stream().anyMatch(key::equalsIgnoreCase)) {
                throw machine.error("this command decides " + key + "; remove " + name + "." + key);
            }
        }
        return settings;
    }

    private static Properties merged(ConfigTemplate template, Map<String, String> changes) {
        Properties conf = new Properties();
        conf.putAll(template.valuesWith(changes));
        conf.values().removeIf(""::equals);
        return conf;
    }

    private static int port(Machine machine, Properties conf, String key, int byDefault) throws CallException {
        String text = conf.getProperty(key, Integer.toString(byDefault));
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > 65_535) {
            throw machine.error(key + " must be a port number, not \"" + text + "\"");
        }
        return Integer.parseInt(text);
    }

    private static SortedMap<String, String> caseless(Map<String, String> values) {
        SortedMap<String, String> map = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        map.putAll(values);
        return map;
    }
}
