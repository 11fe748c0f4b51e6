package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mqctl drain}: asks the leader to prepare a machine or a replica for a stop, and waits until it may stop. */
@Command(
        name = "drain",
        description = {
            "Prepares a machine or a replica for a stop, if the cluster survives that stop.",
            "The controllers reject the drain if a group or their quorum would not survive, counting all that is drained or"
                    + " down. Otherwise they move its masters and their leadership without loss, even after this command has"
                    + " exited. Stop it only after the command has succeeded with --wait."
        })
public final class DrainCommand extends SessionCommand {
    private static final String CONTINUES =
            "do not stop it; it stays drained and the controllers keep trying; \"mqctl undrain\" cancels the drain";

    @Mixin
    private final Selection selection = new Selection();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "5m",
            converter = Session.TimeConverter.class,
            description =
                    "Wait until it may stop: up to TIME for its roles to move, and then for --settle. Default TIME: 5m.")
    private Duration atMost = Duration.ZERO;

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "With --wait, the time that clients get to leave a former master. It must exceed their"
                    + " pollNameServerInterval. Default: 35s.")
    private Duration settle = StaleRoutes.DEFAULT_SETTLE;

    @Option(
            names = "--allow-downtime",
            description =
                    "Drain it even if its stop would end writes, endanger messages, or cost the quorum or the last name server.")
    private boolean allowDowntime;

    @Option(names = "--dry-run", description = "Show what would move and what blocks the stop, and change nothing.")
    private boolean dryRun;

    /** The leader's newest reply. */
    private DrainReply reply = DrainReply.getDefaultInstance();

    @Override
    public Integer call() throws CallException {
        DrainClient client = selection.client(session().controllers());
        if (dryRun) {
            reply = allowDowntime ? client.forecast() : client.decided(client::forecast);
            session().print(DrainReports.forecast(reply, allowDowntime));
            return (DrainReports.isPossible(reply, allowDowntime) ? ExitCode.OK : ExitCode.PRECONDITION).number();
        }
        reply = client.decided(() -> client.begin(allowDowntime));
        boolean continues = StopText.isDrained(reply);
        if (reply.getRejected() && (!continues || atMost.isZero())) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    rejection() + (continues ? "; its earlier drain continues" : "; nothing was changed")
                            + "; first start or undrain what \"mqctl machines\" shows as down or drained, or accept this"
                            + " with --allow-downtime");
        }
        if (!atMost.isZero()) {
            await(client);
        }
        session().print(DrainReports.drained(selection.name(), reply, !atMost.isZero()));
        return ExitCode.OK.number();
    }

    private void await(DrainClient client) throws CallException {
        StaleRoutes routes = new StaleRoutes(session(), client.controllers(), settle);
        routes.observe(reply);
        session().onInterrupt().during(() -> CONTINUES, () -> {
            routes.await(
                    () -> check(client, routes), atMost, CONTINUES, session().waiting()::say);
            return true;
        });
    }

    /** A rejection can pass: a new leader lacks heartbeats, and the slaves of a new master must join its SyncStateSet. */
    private Optional<String> check(DrainClient client, StaleRoutes routes) throws CallException {
        reply = routes.observe(client.begin(allowDowntime));
        return reply.getRejected() ? Optional.of(rejection()) : client.rolesLeft(reply, allowDowntime);
    }

    private String rejection() {
        return StopText.mayNotStop(selection.name(), reply.getStop());
    }
}
