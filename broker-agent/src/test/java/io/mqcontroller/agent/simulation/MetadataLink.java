package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.metadata.FollowedLog;
import io.mqcontroller.agent.metadata.offsets.ChangesReply;
import io.mqcontroller.agent.metadata.offsets.ChangesRequest;
import io.mqcontroller.agent.metadata.offsets.OffsetFollower;
import io.mqcontroller.agent.metadata.offsets.Revision;
import io.mqcontroller.agent.metadata.tables.EntryProtocol;
import io.mqcontroller.agent.metadata.tables.TableFollower;
import io.mqcontroller.agent.metadata.tables.TableReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs the production followers of a slave's table and offsets, and carries their requests to the client port of one master. */
@NullMarked
final class MetadataLink
        implements TableFollower.Master,
                OffsetFollower.Master<SimOffsets.Progress>,
                OffsetFollower.OtherTables,
                FollowedLog {
    private static final long TIMEOUT_US = 5_000_000;

    private final SimBroker slave;
    private final SimBroker master;
    private final SimJob tableJob;
    private final SimJob offsetJob;
    private final TableFollower table;
    private final OffsetFollower<SimOffsets.Progress> offsets;
    private final List<CompletableFuture<?>> open = new ArrayList<>();
    private SimNetwork.@Nullable Link link;
    private CompletableFuture<Void> compared = new CompletableFuture<>();

    MetadataLink(SimBroker slave, SimBroker master, TableReplica replica) {
        this.slave = slave;
        this.master = master;
        tableJob = new SimJob(slave);
        offsetJob = new SimJob(slave);
        TableFollower.Slave self =
                new TableFollower.Slave(slave.brokerId(), List.of(SimTable.NAME), this, slave::nowMs);
        table = new TableFollower(replica, this, self, tableJob::wake, untilMs -> {});
        offsets = new OffsetFollower<>(this, slave.offsets(), this, this, slave::nowMs, untilMs -> {});
        tableJob.start(table);
        offsetJob.start(offsets);
    }

    boolean leadsTo(SimBroker other) {
        return master == other;
    }

    void onTruncated() {
        offsets.fetchAllOffsetsAgain();
    }

    void close() {
        tableJob.end();
        offsetJob.end();
        table.end();
        offsets.end();
        if (link != null) {
            link.close(slave);
        }
    }

    private <T> CompletableFuture<T> call(Function<SimMetadata, CompletableFuture<T>> request) {
        CompletableFuture<T> response = new CompletableFuture<>();
        open.removeIf(CompletableFuture::isDone);
        open.add(response);
        SimNetwork.Link over = connect();
        over.send(slave, () -> {
            if (!master.metadata().drops(slave)) {
                request.apply(master.metadata())
                        .whenComplete((result, failure) -> over.send(master, () -> {
                            var _ = failure == null ? response.complete(result) : fail(response, "rejected");
                        }));
            }
        });
        slave.after(TIMEOUT_US, () -> {
            if (fail(response, "timed out") && link == over) {
                over.close(slave);
                onLost();
            }
        });
        return response;
    }

    private SimNetwork.Link connect() {
        if (link == null) {
            link = slave.simulation.network().dialClientPort(slave, master, this::onLost);
        }
        return link;
    }

    private void onLost() {
        link = null;
        List.copyOf(open).forEach(response -> fail(response, "connection lost"));
    }

    private static boolean fail(CompletableFuture<?> response, String why) {
        return response.completeExceptionally(new IOException(why));
    }

    // ---- requests

    @Override
    public CompletableFuture<TableFollower.Response> entries(EntryProtocol.Request request) {
        return call(theirs -> theirs.serve(request));
    }

    @Override
    public CompletableFuture<Optional<Map<String, String>>> wholeTable() {
        return call(theirs -> CompletableFuture.completedFuture(
                Optional.of(new TreeMap<>(master.table().entries()))));
    }

    @Override
    public CompletableFuture<Optional<OffsetFollower.Reading<ChangesReply, SimOffsets.Progress>>> changes(
            Revision known, long handOver, int waitMs) {
        ChangesRequest request = new ChangesRequest("", "", slave.brokerId(), known, handOver, waitMs);
        int life = slave.life();
        return call(theirs -> theirs.serve(slave, life, request));
    }

    @Override
    public CompletableFuture<OffsetFollower.Reading<Map<String, Map<Integer, Long>>, SimOffsets.Progress>>
            allOffsets() {
        return call(theirs -> CompletableFuture.completedFuture(theirs.allOffsets()));
    }

    @Override
    public CompletableFuture<Set<String>> restore(Map<String, Map<Integer, Long>> missing) {
        return call(theirs -> CompletableFuture.completedFuture(theirs.restore(missing)));
    }

    // ---- the rest of the slave

    @Override
    public BooleanSupplier compareNow() {
        return table::complete;
    }

    @Override
    public void onNewHistory() {
        compared = table.refresh();
    }

    @Override
    public Optional<Predicate<String>> survivingPairs() {
        return compared.isDone() ? Optional.of(pair -> true) : Optional.empty();
    }

    @Override
    public boolean isReplicating() {
        return slave.replication().isAligned();
    }

    @Override
    public int newestKnownEpoch() {
        return slave.replication().newestKnownEpoch();
    }

    @Override
    public long end() {
        return slave.logSize();
    }
}
