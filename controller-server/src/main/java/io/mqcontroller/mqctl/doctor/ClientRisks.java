package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.proto.controller.ConnectedClients;
import io.mqcontroller.proto.controller.ConnectionCount;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.shared.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Warns of the brokers' clients that use no TLS, or that prolong a failover. */
@NullMarked
record ClientRisks(List<GroupStatus> groups) {
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        describe(ConnectedClients::getWithoutTls, "without TLS")
                .ifPresent(found -> findings.add(Finding.warn("clients", found, TlsModes.REQUIRING_TLS)));
        describe(ConnectedClients::getWithFailoverBug, "of client versions that can prolong a failover")
                .ifPresent(
                        found -> findings.add(
                                Finding.warn(
                                        "clients",
                                        found,
                                        "use the Java client 5.3.3, or 5.3.0 for request-reply, or limit concurrent synchronous sends; see docs/applications.md")));
        return findings;
    }

    private Optional<String> describe(Function<ConnectedClients, ConnectionCount> kind, String text) {
        List<ConnectionCount> reported = groups.stream()
                .flatMap(group -> group.getReplicasList().stream())
                .map(replica -> kind.apply(replica.getHealth().getClients()))
                .toList();
        int count = reported.stream().mapToInt(ConnectionCount::getCount).sum();
        String examples = reported.stream()
                .flatMap(ofBroker -> ofBroker.getExamplesList().stream())
                .distinct()
                .sorted()
                .limit(Finding.MAX_NAMED)
                .collect(Collectors.joining(", "));
        return count == 0
                ? Optional.empty()
                : Optional.of(Plural.count(count, "connection") + " " + text + ", for example from " + examples);
    }
}
