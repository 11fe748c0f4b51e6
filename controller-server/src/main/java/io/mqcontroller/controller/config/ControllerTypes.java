package io.mqcontroller.controller.config;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.ValueType;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Parses the values that only a controller's configuration has. */
final class ControllerTypes {

    private ControllerTypes() {}

    /** {@code id-host:port;id-host:port}: what is before the first dash is the id, so a host name may have dashes. */
    static ValueType<SortedMap<NodeId, HostPort>> peers() {
        return new ValueType<>("id-host:port, separated by semicolons", ControllerTypes::parsePeers);
    }

    /** {@code id:zone;id:zone}. The ids need not be members, because members change. */
    static ValueType<SortedMap<String, String>> zones() {
        return new ValueType<>("id:zone, separated by semicolons", text -> {
            SortedMap<String, String> zones = new TreeMap<>();
            for (String part : ValueType.names().parse(text)) {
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

    /** A JSON object with a name and a secret under these members. */
    static ValueType<Credentials> credentials(String name, String secret) {
        return new ValueType<>(
                "{\"" + name + "\":\"…\",\"" + secret + "\":\"…\"}", text -> Credentials.parse(text, name, secret));
    }

    static ValueType<SortedSet<Integer>> requestCodes() {
        return new ValueType<>("numbers, separated by commas", ControllerTypes::codes);
    }

    /** {@code role=name,name;role=name}. */
    static ValueType<List<CertificateRole>> certificateRoles() {
        return new ValueType<>("role=name,name;role=name", text -> {
            List<CertificateRole> roles = new ArrayList<>();
            for (String part : text.split(";")) {
                String[] sides = part.split("=", 2);
                if (sides.length < 2) {
                    throw new IllegalArgumentException("\"" + part + "\" must be role=name,name");
                }
                UserRole role = ValueType.oneOf(UserRole.class).parse(sides[0].strip());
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
            if (!Addresses.isNameOrIp(address.host())) {
                throw new IllegalArgumentException(
                        "member \"" + peer + "\": \"" + address.host() + "\" must be an IP address or a host name");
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

    private static SortedSet<Integer> codes(String text) {
        SortedSet<Integer> codes = new TreeSet<>();
        for (String code : text.split("[,;\\s]+")) {
            if (!code.matches("\\d{1,6}")) {
                throw new IllegalArgumentException("must be codes of requests, such as 1005,1006");
            }
            codes.add(Integer.parseInt(code));
        }
        return codes;
    }
}
