package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.group.status.ReplicationLinks;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Collects which servers require TLS, for each kind of port. The controllers' main port is reported with their authentication. */
@NullMarked
final class TlsModes {
    private static final String REQUIRING_TLS = "see \"Requiring TLS of applications\" in docs/security.md";
    private static final String ENCRYPTING = "see \"Encrypted replication\" in docs/security.md";
    private static final String WHAT = "TLS";

    enum Port {
        HTTP("the controllers' HTTP ports", "set httpTlsMode = enforcing", ""),
        BROKER("the brokers' client ports", REQUIRING_TLS, "only a running agent reports its mode and its clients"),
        NAME_SERVER("the name servers", REQUIRING_TLS, "give --namesrv, and check that each one responds");

        private final String text;
        private final String ifOptional;
        private final String ifUnknown;

        Port(String text, String ifOptional, String ifUnknown) {
            this.text = text;
            this.ifOptional = ifOptional;
            this.ifUnknown = ifUnknown;
        }
    }

    enum Mode {
        REQUIRED,
        OPTIONAL,
        UNKNOWN
    }

    private List<ReplicationLinks> replication = List.of();
    private final Map<Port, Map<Mode, List<String>>> servers = new EnumMap<>(Port.class);

    void add(Port port, String server, Mode mode) {
        servers.computeIfAbsent(port, first -> new EnumMap<>(Mode.class))
                .computeIfAbsent(mode, first -> new ArrayList<>())
                .add(server);
    }

    void addController(String id, Map<String, String> configuration) {
        if (!"0".equals(configuration.get("httpListenPort"))) {
            add(Port.HTTP, id, requiredIf("enforcing".equalsIgnoreCase(configuration.get("httpTlsMode"))));
        }
    }

    void addBrokers(List<GroupStatus> groups) {
        replication = groups.stream().map(ReplicationLinks::new).toList();
        for (GroupStatus group : groups) {
            for (ReplicaStatus replica : group.getReplicasList()) {
                ReplicaHealth health = replica.getHealth();
                add(
                        Port.BROKER,
                        replica.getAddress(),
                        health.hasClients() ? requiredIf(health.getClients().getTlsRequired()) : Mode.UNKNOWN);
            }
        }
    }

    private static Mode requiredIf(boolean required) {
        return required ? Mode.REQUIRED : Mode.OPTIONAL;
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        servers.forEach((port, byMode) -> byMode.forEach((mode, names) ->
                findings.add(finding(port, mode, byMode.size() == 1 ? "" : " at " + Finding.some(names)))));
        if (servers.containsKey(Port.BROKER)) {
            if (!servers.containsKey(Port.NAME_SERVER)) {
                findings.add(finding(Port.NAME_SERVER, Mode.UNKNOWN, ""));
            }
            findings.addAll(replicationFindings());
        }
        return findings;
    }

    private List<Finding> replicationFindings() {
        List<Finding> findings = new ArrayList<>();
        List<String> encrypted = collect(ReplicationLinks::encrypted);
        List<String> plaintext = collect(ReplicationLinks::plaintext);
        if (!encrypted.isEmpty()) {
            boolean enforced = replication.stream().allMatch(ReplicationLinks::isEnforced);
            findings.add(new Finding(
                    WHAT,
                    "replication to " + Finding.some(encrypted) + " is encrypted, which "
                            + (enforced ? "every broker enforces" : "replicationTls = enforcing would require"),
                    ""));
        }
        if (replication.stream().noneMatch(ReplicationLinks::canEncrypt)) {
            // The client ports' findings already warn of missing certificates.
            findings.add(Finding.note(WHAT, "replication is not encrypted; keep haListenPort on a trusted network"));
        } else if (!plaintext.isEmpty()) {
            findings.add(Finding.warn(WHAT, "replication is not encrypted to " + Finding.some(plaintext), ENCRYPTING));
        }
        collect(ReplicationLinks::problems).forEach(problem -> findings.add(Finding.warn(WHAT, problem, ENCRYPTING)));
        return findings;
    }

    private List<String> collect(Function<ReplicationLinks, List<String>> part) {
        return replication.stream().flatMap(links -> part.apply(links).stream()).toList();
    }

    private static Finding finding(Port port, Mode mode, String where) {
        return switch (mode) {
            case REQUIRED -> new Finding(WHAT, "required by " + port.text + where, "");
            case OPTIONAL -> Finding.warn(WHAT, port.text + where + " accept plaintext", port.ifOptional);
            case UNKNOWN -> Finding.warn(WHAT, "unknown for " + port.text + where, port.ifUnknown);
        };
    }
}
