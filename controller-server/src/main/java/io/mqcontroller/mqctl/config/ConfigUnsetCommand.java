package io.mqcontroller.mqctl.config;

import io.mqcontroller.proto.controller.BrokerSettingsChangeRequest;
import io.mqcontroller.wire.client.CallException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code mqctl config unset}: removes central broker settings. */
@NullMarked
@Command(
        name = "unset",
        description = {
            "Removes central broker settings of the cluster or group that --cluster or --group names. A group then uses its"
                    + " cluster's value, or else each broker uses its own broker.conf.",
            "Exit code 1: the removal is stored, but a running broker has not reported it in time."
        })
final class ConfigUnsetCommand extends ChangeCommand {
    @Parameters(paramLabel = "KEY", arity = "1..*", description = "A key of broker.conf.")
    private List<String> keys = List.of();

    @Override
    public Integer call() throws CallException {
        return changeBrokers(BrokerSettingsChangeRequest.newBuilder().addAllUnset(keys));
    }
}
