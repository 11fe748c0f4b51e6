package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class of the commands that work on selected losses of one group. */
abstract class LossCommand extends SessionCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Parameters(
            index = "1",
            paramLabel = "ID",
            arity = "0..1",
            description = "The id that \"mqctl group truncated list\" shows. Default: all open losses.")
    private String id;

    @Option(names = "--replica", paramLabel = "N", description = "Select only the losses of this replica.")
    private Long replica;

    @Override
    public final Integer call() throws CallException {
        GroupStatus group = Groups.named(session().controllers(), name);
        TruncationClient client = new TruncationClient(session());
        List<Loss> losses = client.lossesOf(group).stream()
                .filter(loss -> replica == null || loss.details().getBrokerId() == replica)
                .filter(loss ->
                        id == null ? loss.isOpen() : loss.details().getId().equals(id))
                .toList();
        if (losses.isEmpty()) {
            String hint = "; \"mqctl group truncated list " + name + " --all\" lists all truncations";
            if (id != null) {
                throw new CallException(ExitCode.PRECONDITION, "unknown id \"" + id + "\"" + hint);
            }
            session().err().println("no loss is open" + hint);
        }
        return run(client, losses).number();
    }

    abstract ExitCode run(TruncationClient client, List<Loss> losses) throws CallException;
}
