package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import picocli.CommandLine.Option;

/** The options of {@code drain} and {@code undrain} that select a machine or a replica. */
final class Selection {
    @Option(
            names = "--machine",
            paramLabel = "HOST",
            description =
                    "Select the brokers, controllers and name servers on this host, spelled as in \"mqctl machines\".")
    private String machine = "";

    @Option(names = "--group", paramLabel = "GROUP", description = "The group of the replica that --id selects.")
    private String group = "";

    @Option(names = "--id", paramLabel = "ID", description = "Select one replica of --group.")
    private long id;

    DrainClient client(Controllers controllers) throws CallException {
        if (machine.isEmpty() == group.isEmpty() || group.isEmpty() != (id == 0)) {
            throw new CallException(
                    ExitCode.USAGE, "select the replicas with either --machine HOST, or --group GROUP and --id ID");
        }
        DrainRequest.Builder request = DrainRequest.newBuilder().setMachine(machine);
        if (machine.isEmpty()) {
            request.setGroup(Groups.named(controllers, group).getGroup()).setBrokerId(id);
        }
        return new DrainClient(controllers, request.build());
    }

    String name() {
        return machine.isEmpty() ? "broker " + id + " of " + group : machine;
    }
}
