package io.mqcontroller.shared.net;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The alternative name by which a certificate states its role: {@code mqcontroller://CLUSTER/ROLE/NAME}. A broker's may continue
 * with {@code /GROUP} or {@code /BROKER_CLUSTER/GROUP}, percent-encoded. Controllers that know no such limit find no role in the
 * longer form, so they never take a limited certificate for an unlimited one.
 *
 * @param cluster of the controllers
 * @param group empty: not limited
 */
public record RoleUri(String cluster, String role, String name, Optional<GroupLimit> group) {
    public static final String CONTROLLER = "controller";
    public static final String BROKER = "broker";
    public static final String NAME_SERVER = "namesrv";

    private static final String SCHEME = "mqcontroller://";

    public RoleUri(String cluster, String role, String name) {
        this(cluster, role, name, Optional.empty());
    }

    /** Whether a name claims a role, even if it is malformed or for another cluster. */
    public static boolean isOne(String name) {
        return name.startsWith(SCHEME);
    }

    /** The well-formed ones among the names of a certificate. */
    public static List<RoleUri> among(List<String> names) {
        return names.stream().flatMap(name -> parse(name).stream()).toList();
    }

    /** Whether a certificate states roles, and none of them is that of a controller. */
    public static boolean rulesOutController(List<String> names) {
        return names.stream().anyMatch(RoleUri::isOne)
                && among(names).stream().noneMatch(uri -> uri.role().equals(CONTROLLER));
    }

    /**
     * Checks that a server may replace its certificate. One that states no role passes, and so does a renewal of the one in use.
     *
     * @param names of the new certificate
     * @param fits whether a role is the server's
     * @throws IOException if it is another holder's
     */
    public static void checkReplacement(Path file, List<String> names, List<RoleUri> inUse, Predicate<RoleUri> fits)
            throws IOException {
        List<RoleUri> stated = among(names);
        if (!stated.isEmpty() && !stated.equals(inUse) && stated.stream().noneMatch(fits)) {
            throw new IOException(file + " is the certificate of " + stated.get(0)
                    + ", which is not this server; copy the files from its own directory");
        }
    }

    /** Whether this is the role of that group's brokers. */
    public boolean isBrokerOf(String brokerCluster, String brokerName) {
        return role.equals(BROKER)
                && group.map(limit -> limit.allows(brokerCluster, brokerName)).orElse(true);
    }

    private static Optional<RoleUri> parse(String text) {
        String[] parts = isOne(text) ? text.substring(SCHEME.length()).split("/", -1) : new String[0];
        if (parts.length == 3) {
            return Optional.of(new RoleUri(parts[0], parts[1], parts[2]));
        }
        if (parts.length < 3 || parts.length > 5 || !parts[1].equals(BROKER)) {
            return Optional.empty();
        }
        try {
            GroupLimit group = new GroupLimit(
                    parts.length == 5 ? Optional.of(decode(parts[3])) : Optional.empty(),
                    decode(parts[parts.length - 1]));
            return Optional.of(new RoleUri(parts[0], parts[1], parts[2], Optional.of(group)));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return SCHEME + cluster + "/" + role + "/" + name
                + group.flatMap(GroupLimit::cluster).map(RoleUri::segment).orElse("")
                + group.map(limit -> segment(limit.brokerName())).orElse("");
    }

    private static String segment(String text) {
        return "/" + URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String decode(String segment) {
        return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
