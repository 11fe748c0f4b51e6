package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.Survival.Verdict;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Identifies a machine by its addresses, and decides whether two processes run on the same one. Only IP addresses prove that machines
 * differ: a machine has many names, and a loopback address is on every machine.
 *
 * @param hosts the names and IP addresses that belong to it
 * @param sources other IP addresses from which it connects: those of a second interface, or of a proxy
 */
@NullMarked
public record Machine(List<String> hosts, List<String> sources) {
    public Machine {
        hosts = normalized(hosts);
        sources = normalized(sources);
    }

    public static Machine of(List<String> hosts) {
        return new Machine(hosts, List.of());
    }

    /** @param source the IP address from which the broker connects, which locates a name; "" if it is not known */
    public static Machine ofBroker(String host, String source) {
        return isName(host) && isRoutable(normalized(source))
                ? of(List.of(host, source))
                : new Machine(List.of(host), List.of(source));
    }

    /** Its first host, spelled as in {@code host:port}; "" if it has none. */
    public String name() {
        String first = hosts.isEmpty() ? "" : hosts.getFirst();
        return isIpv6(first) ? "[" + first + "]" : first;
    }

    /** This machine with the further names and addresses under which it is known. */
    Machine withHostsOf(Machine same) {
        return new Machine(Stream.concat(hosts.stream(), same.hosts.stream()).toList(), sources);
    }

    Machine withoutLoopback() {
        return hosts.stream().noneMatch(Machine::isLoopback)
                ? this
                : new Machine(hosts.stream().filter(host -> !isLoopback(host)).toList(), sources);
    }

    boolean has(String host) {
        return hosts.contains(normalized(host));
    }

    public Verdict isSameAs(Machine other) {
        if (!Collections.disjoint(hosts, other.hosts)) {
            return Verdict.YES;
        }
        boolean suspect = !Collections.disjoint(sources, other.hosts) || !Collections.disjoint(hosts, other.sources);
        return !suspect && hosts.stream().anyMatch(other::hasRoutableAddressLike) ? Verdict.NO : Verdict.UNKNOWN;
    }

    /** One machine can have both an IPv4 and an IPv6 address. */
    private boolean hasRoutableAddressLike(String address) {
        return isRoutable(address)
                && hosts.stream().anyMatch(host -> isRoutable(host) && isIpv6(host) == isIpv6(address));
    }

    private static boolean isRoutable(String host) {
        return !isName(host) && !isUnspecified(host) && !isLoopback(host);
    }

    private static boolean isLoopback(String host) {
        return host.startsWith("127.") || host.equals("0:0:0:0:0:0:0:1") || host.equals("localhost");
    }

    private static boolean isUnspecified(String host) {
        return host.isEmpty() || host.equals("0.0.0.0") || host.equals("0:0:0:0:0:0:0:0");
    }

    private static boolean isName(String host) {
        return HostRules.needsLookUp(host) && !isIpv6(host);
    }

    private static boolean isIpv6(String host) {
        return host.indexOf(':') >= 0;
    }

    private static List<String> normalized(List<String> hosts) {
        return hosts.stream()
                .map(Machine::normalized)
                .filter(host -> !isUnspecified(host))
                .toList();
    }

    private static String normalized(String host) {
        String plain = Addresses.withoutBrackets(host).toLowerCase(Locale.ROOT);
        return isIpv6(plain) ? expanded(plain) : plain;
    }

    /** Spells an IPv6 address with all eight groups, and without leading zeros. */
    private static String expanded(String address) {
        List<String> groups = new ArrayList<>();
        int gap = -1;
        for (String group : address.split(":", -1)) {
            if (group.isEmpty()) {
                gap = groups.size();
            } else {
                groups.add(group.replaceFirst("^0+(?=.)", ""));
            }
        }
        if (gap >= 0) {
            groups.addAll(gap, Collections.nCopies(Math.max(0, 8 - groups.size()), "0"));
        }
        return String.join(":", groups);
    }
}
