package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ReplicationTls;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads which replicas of a group encrypt their replication, and which change of {@code replicationTls} would shut one out. */
@NullMarked
public record ReplicationLinks(GroupStatus group) {
    private static ReplicationTls reportOf(ReplicaStatus replica) {
        return replica.getHealth().getReplicationTls();
    }

    private static ReplicationTlsMode modeOf(ReplicaStatus replica) {
        return ReplicationTlsMode.announced(reportOf(replica).getMode());
    }

    private Stream<ReplicaStatus> alive() {
        return group.getReplicasList().stream().filter(ReplicaStatus::getAlive);
    }

    private Stream<ReplicaStatus> slaves() {
        return alive().filter(
                        replica -> GroupStates.hasLiveMaster(group) && replica.getBrokerId() != group.getMaster());
    }

    /** The addresses of the slaves that replicate with TLS. */
    public List<String> encrypted() {
        return slaves().filter(slave -> reportOf(slave).getLink().equals("tls"))
                .map(ReplicaStatus::getAddress)
                .toList();
    }

    /** The same without TLS. A broker that reports no link cannot encrypt. */
    public List<String> plaintext() {
        return slaves().filter(slave ->
                        List.of("", "plaintext").contains(reportOf(slave).getLink()))
                .map(ReplicaStatus::getAddress)
                .toList();
    }

    /** Whether any replica can. */
    public boolean canEncrypt() {
        return alive().anyMatch(replica -> modeOf(replica) != ReplicationTlsMode.OFF);
    }

    public boolean isEnforced() {
        return alive().allMatch(replica -> modeOf(replica) == ReplicationTlsMode.ENFORCING);
    }

    /** A sentence for each replica whose certificates are unusable, or whose handshakes fail. */
    public List<String> problems() {
        return alive().filter(replica -> !reportOf(replica).getProblem().isEmpty())
                .map(replica -> replica.getAddress() + " cannot encrypt replication: "
                        + reportOf(replica).getProblem())
                .toList();
    }

    /** Why a rolling restart into {@code off} or {@code enforcing} would leave a replica without its master; empty if it would not. */
    public List<String> obstaclesTo(ReplicationTlsMode wanted) {
        if (group.getReplicasCount() < 2) {
            return List.of();
        }
        boolean enforces = wanted == ReplicationTlsMode.ENFORCING;
        List<String> obstacles = new ArrayList<>(enforces ? problems() : List.of());
        for (ReplicaStatus replica : group.getReplicasList()) {
            if (!replica.getAlive()) {
                obstacles.add(replica.getAddress() + " is down, so its mode is unknown");
            } else if (modeOf(replica) == (enforces ? ReplicationTlsMode.OFF : ReplicationTlsMode.ENFORCING)) {
                obstacles.add(replica.getAddress() + (enforces ? " does not encrypt replication" : " enforces TLS"));
            }
        }
        return obstacles;
    }

    /** Says nothing about a group without certificates. */
    void addTo(Report report) {
        if (canEncrypt()) {
            if (!encrypted().isEmpty()) {
                report.line("replication to " + String.join(", ", encrypted()) + " uses TLS, which "
                        + (isEnforced() ? "every replica enforces" : "not every replica enforces"));
            }
            if (!plaintext().isEmpty()) {
                report.line("replication to " + String.join(", ", plaintext()) + " is not encrypted", Tone.WARNING);
            }
        }
        problems().forEach(problem -> report.line(problem, Tone.WARNING));
    }
}
