package io.mqcontroller.controller.api;

import io.mqcontroller.controller.decide.Servers;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedNameServer;
import org.jspecify.annotations.NullMarked;

/** Describes a server in the reply to a drain, and in the list of machines. */
@NullMarked
public final class DrainMessages {
    private DrainMessages() {}

    public static DrainedController.Builder controller(Servers servers, Server controller) {
        return DrainedController.newBuilder()
                .setId(controller.name())
                .setDrained(servers.isDrained(controller))
                .setLeads(servers.leads(controller))
                .setAvailable(servers.isAvailable(controller))
                .setVotes(servers.votes(controller));
    }

    public static DrainedNameServer.Builder nameServer(Servers servers, Server nameServer) {
        return DrainedNameServer.newBuilder()
                .setAddress(nameServer.name())
                .setDrained(servers.isDrained(nameServer))
                .setAvailable(servers.isAvailable(nameServer));
    }
}
