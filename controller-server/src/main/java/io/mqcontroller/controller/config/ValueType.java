package io.mqcontroller.controller.config;

import io.mqcontroller.proto.config.ConfigFile;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Parser for the text of a configuration value.
 *
 * @param <T> type of the parsed value
 */
interface ValueType<T> {
    /**
     * @return the value
     * @throws IllegalArgumentException whose message says what would be right, fit to stand behind "key=text: "
     */
    T parse(String text);

    /** The range in words, for tables and messages. */
    String range();

    /** {@code true} or {@code false} in letters of any case, and nothing that only looks like it. */
    static ValueType<Boolean> flag() {
        return of("true or false", text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> Boolean.TRUE;
            case "false" -> Boolean.FALSE;
            default -> throw new IllegalArgumentException("must be true or false");
        });
    }

    /** A whole number, both ends included. */
    static ValueType<Long> number(long min, long max, String unit) {
        String range = min + " to " + max + (unit.isEmpty() ? "" : " " + unit);
        return of(range, text -> {
            try {
                long value = Long.parseLong(text);
                if (value >= min && value <= max) {
                    return value;
                }
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("must be a whole number from " + range, e);
            }
            throw new IllegalArgumentException("must be from " + range);
        });
    }

    /** Text that matches a regular expression. */
    static ValueType<String> text(String range, String regex) {
        Pattern pattern = Pattern.compile(regex);
        return of(range, text -> {
            if (!pattern.matcher(text).matches()) {
                throw new IllegalArgumentException("must be " + range);
            }
            return text;
        });
    }

    /** @param range whether of a file or of a folder */
    static ValueType<Path> path(String range) {
        return of(range, text -> {
            try {
                return Path.of(text).toAbsolutePath().normalize();
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException("must be a path: " + e.getReason(), e);
            }
        });
    }

    static ValueType<HostPort> hostPort() {
        return of("host:port", HostPort::parse);
    }

    /** {@code id-host:port;id-host:port}: what is before the first dash is the id, so a host name may have dashes. */
    static ValueType<SortedMap<NodeId, HostPort>> peers() {
        return of("id-host:port, separated by semicolons", ValueType::parsePeers);
    }

    /** {@code id:zone;id:zone}. The ids need not be members, because members change. */
    static ValueType<SortedMap<String, String>> zones() {
        return of("id:zone, separated by semicolons", text -> {
            SortedMap<String, String> zones = new TreeMap<>();
            for (String part : names().parse(text)) {
                if (!part.matches("[^:\\s]+:[\\w.-]{1,64}")) {
                    throw new IllegalArgumentException("\"" + part + "\" must be id:zone, such as n0:zone-a");
                }
                String[] sides = part.split(":", 2);
                if (zones.put(sides[0], sides[1]) != null) {
                    throw new IllegalArgumentException("id " + sides[0] + " is given twice");
                }
            }
            return Collections.unmodifiableSortedMap(zones);
        });
    }

    /** Names, separated by semicolons; may be empty. */
    static ValueType<List<String>> names() {
        return of("key names, separated by semicolons", text -> {
            List<String> names = new ArrayList<>();
            for (String name : text.split(";")) {
                if (!name.isBlank()) {
                    names.add(name.strip());
                }
            }
            return List.copyOf(names);
        });
    }

    /** Any text. */
    static ValueType<String> any() {
        return of("any text", text -> text);
    }

    /** One of the values of an enum, in letters of any case. */
    static <E extends Enum<E>> ValueType<E> oneOf(Class<E> type) {
        List<String> names = Arrays.stream(type.getEnumConstants())
                .map(value -> value.name().toLowerCase(Locale.ROOT))
                .toList();
        String last = names.get(names.size() - 1);
        String range = String.join(", ", names.subList(0, names.size() - 1)) + " or " + last;
        return of(range, text -> {
            if (!names.contains(text.toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException("must be " + range);
            }
            return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
        });
    }

    /** Words, separated by commas. */
    static ValueType<List<String>> words() {
        return of("words, separated by commas", text -> Arrays.stream(text.split("[,;\\s]+"))
                .filter(word -> !word.isEmpty())
                .toList());
    }

    /** A JSON object with a name and a secret under these members. */
    static ValueType<Credentials> credentials(String name, String secret) {
        return of("{\"" + name + "\":\"…\",\"" + secret + "\":\"…\"}", text -> Credentials.parse(text, name, secret));
    }

    static ValueType<SortedSet<Integer>> requestCodes() {
        return of("numbers, separated by commas", SecuritySettings::codes);
    }

    /** {@code role=name,name;role=name}. */
    static ValueType<List<CertificateRole>> certificateRoles() {
        return of("role=name,name;role=name", text -> {
            List<CertificateRole> roles = new ArrayList<>();
            for (String part : text.split(";")) {
                String[] sides = part.split("=", 2);
                if (sides.length < 2) {
                    throw new IllegalArgumentException("\"" + part + "\" must be role=name,name");
                }
                UserRole role = oneOf(UserRole.class).parse(sides[0].strip());
                for (String name : sides[1].split(",")) {
                    roles.add(new CertificateRole(role, name.strip()));
                }
            }
            return List.copyOf(roles);
        });
    }

    private static SortedMap<NodeId, HostPort> parsePeers(String text) {
        SortedMap<NodeId, HostPort> peers = new TreeMap<>();
        for (String part : ConfigFile.addresses(text)) {
            String peer = part.replace('：', ':');
            int dash = peer.indexOf('-');
            if (dash < 1) {
                throw new IllegalArgumentException(
                        "member \"" + peer + "\" must be id-host:port, such as n0-10.0.0.1:9877");
            }
            NodeId id = new NodeId(peer.substring(0, dash));
            HostPort address;
            try {
                address = HostPort.parse(peer.substring(dash + 1));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("member \"" + peer + "\": " + e.getMessage(), e);
            }
            if (peers.containsValue(address)) {
                throw new IllegalArgumentException(
                        "address " + address + " is given to two members; each needs its own");
            }
            if (peers.put(id, address) != null) {
                throw new IllegalArgumentException(
                        "id " + id + " is given twice; each member needs its own id, which is the part before"
                                + " the first dash");
            }
        }
        if (peers.isEmpty()) {
            throw new IllegalArgumentException("names no member; expected id-host:port, such as n0-10.0.0.1:9877");
        }
        if (peers.size() > 9) {
            throw new IllegalArgumentException(
                    "names " + peers.size() + " members; 1, 3 or 5 are usual, 9 is the limit");
        }
        return Collections.unmodifiableSortedMap(peers);
    }

    private static <T> ValueType<T> of(String range, java.util.function.Function<String, T> parser) {
        return new ValueType<>() {
            @Override
            public T parse(String text) {
                return parser.apply(text);
            }

            @Override
            public String range() {
                return range;
            }
        };
    }
}
