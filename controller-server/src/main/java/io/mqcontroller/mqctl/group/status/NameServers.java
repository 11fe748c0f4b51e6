package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.admin.AdminClient;
import io.mqcontroller.mqctl.admin.AdminOptions;
import io.mqcontroller.mqctl.admin.BrokerAdmin;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds the name servers, which the controllers do not know. */
@NullMarked
public final class NameServers {

    private NameServers() {}

    /**
     * Those of the options, or else those of a master.
     *
     * @param preferred the group whose master is asked, because clusters with different name servers can share the controllers
     */
    public static List<Endpoint> of(Session session, AdminOptions options, AdminClient client, String preferred)
            throws CallException {
        if (!options.nameServers().isEmpty()) {
            return options.nameServers();
        }
        Optional<ReplicaStatus> master = Groups.all(session.controllers(), "").stream()
                .sorted(Comparator.comparing(group -> !("/" + Groups.name(group.getGroup())).endsWith("/" + preferred)))
                .flatMap(group -> GroupStates.masterOf(group).stream())
                .filter(ReplicaStatus::getAlive)
                .findFirst();
        return master.isEmpty()
                ? List.of()
                : Endpoint.parseAll(
                        new BrokerAdmin(client, Endpoint.parse(master.get().getAddress())).setting("namesrvAddr"));
    }
}
