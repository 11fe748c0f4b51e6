package io.mqcontroller.mqctl.group.rebuild;

import io.mqcontroller.controller.config.RocketMqKeys;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupCheck;
import io.mqcontroller.mqctl.group.truncated.TruncationClient;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.Procedure;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.broker.BrokerStoreLock;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.broker.StoreSetAside;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group rebuild}: sets a slave's store aside, and waits until it has replicated its master's. */
@Command(
        name = "rebuild",
        description = {
            "Sets a slave's store aside, so that it replicates everything again. Deletes nothing without --discard.",
            "The broker exits, and its supervisor must restart it. The command is safe to interrupt and to repeat."
        })
public final class RebuildCommand extends SessionCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name = "";

    @Parameters(index = "1", paramLabel = "ID", description = "The id of the slave.")
    private long id;

    @Option(
            names = "--broker-config",
            paramLabel = "FILE",
            description = "The broker.conf of a stopped broker on this machine. Start the broker afterwards.")
    private Optional<Path> brokerConfig = Optional.empty();

    @Option(names = "--may-lose", description = "Continue although this store may have messages that the master lacks.")
    private boolean mayLose;

    @Option(
            names = "--discard",
            description = "Delete the old store, for a disk that cannot hold both. Needs two other replicas in sync.")
    private boolean discard;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "24h",
            converter = Session.TimeConverter.class,
            description = "How long to wait until the slave is in sync. Default: 24h.")
    private Duration atMost = Duration.ofHours(24);

    @Option(names = "--dry-run", description = "Check whether the rebuild is possible, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the rebuild. Required unless --dry-run is given.")
    private boolean yes;

    private boolean restarted;

    /** A rebuild that is already under way has decided this itself. */
    private boolean discarded;

    @Override
    public Integer call() throws CallException {
        if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE,
                    "the replica cannot take over until it is rebuilt; add --yes to confirm, or --dry-run to preview");
        }
        RebuildRules rules = look();
        discarded = discard;
        Optional<String> obstacle =
                rules.obstacle(mayLose).or(() -> discard ? rules.obstacleToDiscard() : Optional.empty());
        if (obstacle.isPresent()) {
            throw rejection(obstacle.get());
        }
        String directory = brokerConfig.isPresent() ? onThisMachine(rules, brokerConfig.get()) : throughAgent(rules);
        String group = Groups.name(rules.group().getGroup());
        String what = "the old store of replica " + id + " of " + group;
        String next = brokerConfig.isPresent() ? "start the broker now" : "the replica is in sync";
        session()
                .print(new Report("Rebuild")
                        .field("group", group)
                        .field("replica", id)
                        .field("directory", directory)
                        .field("discarded", discarded && !dryRun)
                        .field("setAside", !dryRun)
                        .field("inSync", !dryRun && brokerConfig.isEmpty())
                        .line(
                                dryRun
                                        ? "possible: " + what
                                                + (discarded ? " would be deleted" : " would move to " + directory)
                                        : what + (discarded ? " is deleted" : " is in " + directory) + "; " + next));
        return ExitCode.OK.number();
    }

    private RebuildRules look() throws CallException {
        GroupStatus group = Groups.named(session().controllers(), name);
        return new RebuildRules(group, Groups.replica(group, id));
    }

    private String throughAgent(RebuildRules rules) throws CallException {
        if (!rules.replica().getServesTruncations()) {
            throw rejection(
                    "it is down or has no agent; start it with bin/mqbroker, or stop it and run this command on its machine with --broker-config FILE");
        }
        long askedNanos = System.nanoTime();
        TruncationResponse response = ask(rules, dryRun);
        restarted = response.getRebuilding();
        discarded = response.getDiscards();
        if (!dryRun) {
            session()
                    .waiting()
                    .until(
                            Waiting.patiently(() -> progress(askedNanos)),
                            atMost,
                            "the rebuild continues; \"mqctl group check " + name + " --wait\" waits for it");
        }
        return response.getSetAsideDirectory();
    }

    private TruncationResponse ask(RebuildRules rules, boolean preview) throws CallException {
        TruncationResponse response = new TruncationClient(session())
                .askOnce(
                        rules.group().getGroup(),
                        id,
                        TruncationRequest.newBuilder()
                                .setAction(TruncationAction.TRUNCATION_ACTION_REBUILD)
                                .setMasterLogBytes(rules.masterLogBytes())
                                .setDiscard(discard)
                                .setDryRun(preview));
        if (!response.getError().isEmpty()) {
            throw rejection(response.getError());
        }
        return response;
    }

    private Optional<String> progress(long askedNanos) throws CallException {
        RebuildRules now = look();
        ReplicaStatus replica = now.replica();
        long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
        restarted |= !replica.getAlive() || (replica.getRegisteredMs() > 0 && replica.getRegisteredMs() < elapsedMs);
        if (!restarted && now.group().getMaster() == id) {
            throw new CallException(
                    ExitCode.FAILED,
                    "replica " + id + " was elected before its restart, which cancels the rebuild; check the group");
        } else if (!restarted || (!replica.getAlive() && replica.getWorkCount() == 0)) {
            return Optional.of(
                    "waiting for the supervisor to restart replica " + id + "; without one, start it yourself");
        }
        return GroupCheck.DEFAULT.troublesOf(now.group(), replica::equals).stream()
                .reduce((first, last) -> last)
                .or(() -> Optional.of(replica.getUnfit()).filter(unfit -> !unfit.isEmpty()));
    }

    private String onThisMachine(RebuildRules rules, Path config) throws CallException {
        GroupName group = rules.group().getGroup();
        try {
            StoreFiles files = StoreFiles.of(
                    BrokerConf.read(config, RocketMqKeys.all(), session().userHome())
                            .properties(),
                    session().userHome());
            String identity = group.getCluster() + "#" + group.getBrokerName() + "#" + id;
            if (!Files.exists(files.identity())
                    || !Files.readString(files.identity()).strip().equals(identity)) {
                throw rejection(
                        files.identity() + " does not name it; check the machine, and storePathRootDir in " + config);
            }
            return setAside(files, rules).toString();
        } catch (BrokerStoreLock.InUseException e) {
            throw rejection(e.getMessage() + "; stop it first");
        } catch (IllegalArgumentException e) {
            throw new CallException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        } catch (IOException | UncheckedIOException e) {
            throw new CallException(
                    ExitCode.FAILED,
                    "cannot set the store aside: " + e + "; repeat the command before you start the broker");
        }
    }

    @SuppressWarnings("try") // The lock only has to be held.
    private Path setAside(StoreFiles files, RebuildRules rules)
            throws CallException, IOException, BrokerStoreLock.InUseException {
        try (BrokerStoreLock lock = BrokerStoreLock.acquire(files)) {
            StoreSetAside store = new StoreSetAside(files);
            Path directory = plan(store, rules);
            if (!dryRun) {
                Groups.announce(
                        session().controllers(), rules.group().getGroup(), Procedure.PROCEDURE_REBUILD_STOPPED_REPLICA);
                session().waiting().say(discard ? "deleting the store" : "moving the store to " + directory);
                store.request(directory, discard);
                store.complete();
                if (!discard && Files.notExists(directory)) {
                    throw rejection("its store is already empty; start the broker");
                }
            }
            return directory;
        }
    }

    private Path plan(StoreSetAside store, RebuildRules rules) throws CallException {
        try {
            return store.plan(rules.masterLogBytes(), discard, Instant.now());
        } catch (IOException e) {
            throw rejection(String.valueOf(e.getMessage()));
        }
    }

    private CallException rejection(String reason) {
        return new CallException(ExitCode.PRECONDITION, "cannot rebuild replica " + id + ": " + reason);
    }
}
