package io.mqcontroller.mqctl.group.replicas;

import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.CleanGroupRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group replace}: removes a lost replica once the one started in its place has caught up. */
@Command(
        name = "replace",
        description = {
            "Permanently removes a replica once its replacement is in sync.",
            "First start a broker with an empty store in the group; it gets a new id and replicates the"
                    + " master's commit log. Nothing changes until the new replica is in the SyncStateSet and the old"
                    + " replica is down."
        })
public final class ReplaceReplicaCommand extends SessionCommand {

    @Parameters(index = "0", paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Parameters(index = "1", paramLabel = "OLD", description = "The id of the replica to remove.")
    private long old;

    @Parameters(index = "2", paramLabel = "NEW", description = "The id of its replacement.")
    private long replacement;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "24h",
            converter = Session.TimeConverter.class,
            description = "Wait up to TIME until the removal is possible, and show progress. Default TIME: 24h.")
    private Duration atMost = Duration.ZERO;

    @Option(names = "--dry-run", description = "Check whether the removal is possible now, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the removal. Required unless --dry-run is given.")
    private boolean yes;

    @Override
    public Integer call() throws CallException {
        if (old == replacement) {
            throw new CallException(ExitCode.USAGE, "a replica cannot replace itself; OLD and NEW must differ");
        }
        Controllers controllers = session().controllers();
        GroupStatus group = Groups.named(controllers, name);
        if (!dryRun && !yes) {
            throw new CallException(
                    ExitCode.USAGE,
                    "replica " + old + " of " + Groups.name(group.getGroup())
                            + " would be removed permanently; add --yes to confirm, or --dry-run to preview");
        }
        if (dryRun || atMost.isZero()) {
            assertPossible(group);
        } else {
            session()
                    .waiting()
                    .until(
                            Waiting.patiently(() -> hindrance(Groups.named(controllers, name))),
                            atMost,
                            "nothing was removed, and replica " + replacement
                                    + " is unaffected; the command is safe to run again");
        }
        boolean there = Groups.findReplica(Groups.named(controllers, name), old).isPresent();
        if (!dryRun && there) {
            remove(controllers, group);
        }
        session().print(report(group, there));
        return ExitCode.OK.number();
    }

    private void assertPossible(GroupStatus group) throws CallException {
        Optional<String> hindrance = hindrance(group);
        if (hindrance.isPresent()) {
            throw new CallException(ExitCode.PRECONDITION, hindrance.get());
        }
    }

    private void remove(Controllers controllers, GroupStatus group) throws CallException {
        controllers.askLeader(
                true,
                () -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder()
                                .setCleanGroup(CleanGroupRequest.newBuilder()
                                        .setGroup(group.getGroup())
                                        .addBrokerIds(old))));
    }

    private Report report(GroupStatus group, boolean there) {
        String what = "replica " + old + " of " + Groups.name(group.getGroup());
        String done = there ? "removed: " + what + ", replaced by replica " + replacement : "already removed: " + what;
        return new Report("Replacement")
                .field("group", Groups.name(group.getGroup()))
                .field("old", old)
                .field("new", replacement)
                .field("removed", !dryRun)
                .line(dryRun ? "possible: " + what + " would be removed" : done);
    }

    /** What is in the way now, for people; empty: nothing. */
    private Optional<String> hindrance(GroupStatus group) {
        Optional<ReplicaStatus> fresh = Groups.findReplica(group, replacement);
        if (fresh.isEmpty()) {
            return Optional.of("replica " + replacement
                    + " has not registered yet; \"mqctl status\" shows whether its host waits for admission");
        } else if (!fresh.get().getAlive()) {
            return Optional.of("replica " + replacement + " is not alive");
        } else if (!group.getSyncStateSetList().contains(replacement)) {
            return Optional.of(
                    "replica " + replacement + " is not in the SyncStateSet yet" + lagOf(group, fresh.get()));
        }
        return Groups.findReplica(group, old).filter(ReplicaStatus::getAlive).map(living -> whileItLives(group));
    }

    private String whileItLives(GroupStatus group) {
        return group.getMaster() == old
                ? "replica " + old + " is the live master: switch over (mqctl group switchover " + name + " --to "
                        + replacement + "), then stop its broker"
                : "replica " + old + " is alive: stop its broker, or it would register again";
    }

    private static String lagOf(GroupStatus group, ReplicaStatus fresh) {
        if (fresh.getLagKnown()) {
            return ": it lags by " + Units.bytes(fresh.getLagBytes());
        }
        return GroupStates.masterOf(group)
                .filter(master -> master.getMaxOffset() >= 0 && fresh.getMaxOffset() >= 0)
                .map(master ->
                        ": it lags by about " + Units.bytes(Math.max(0, master.getMaxOffset() - fresh.getMaxOffset())))
                .orElse("");
    }
}
