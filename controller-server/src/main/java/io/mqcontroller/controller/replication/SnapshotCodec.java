package io.mqcontroller.controller.replication;

import com.google.protobuf.MessageLite;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.Admission;
import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.BrokerSettings;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Tombstone;
import io.mqcontroller.proto.controller.SavedHistory;
import io.mqcontroller.proto.metadata.Group;
import io.mqcontroller.proto.metadata.Replica;
import io.mqcontroller.proto.metadata.SnapshotHeader;
import io.mqcontroller.proto.release.Release;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Codec for snapshots of the whole state; equal states give equal bytes. See {@code metadata_record.proto}. */
public final class SnapshotCodec {
    private SnapshotCodec() {}

    /** Writes a newer format than the oldest peer's only if the state needs it. Every member has then read a record of that format. */
    public static void write(ReplicatedState state, OutputStream out) throws IOException {
        write(state, Optional.empty(), out);
    }

    /** The same with the event history, for a member that catches up or restarts. */
    public static void write(ReplicatedState state, Optional<SavedHistory> history, OutputStream out)
            throws IOException {
        SnapshotHeader.Builder header = SnapshotHeader.newBuilder().setFormat(StorageFormat.of(state.metadata()));
        history.ifPresent(header::setHistory);
        write(state, header, out);
    }

    static void write(ReplicatedState state, int format, OutputStream out) throws IOException {
        write(state, SnapshotHeader.newBuilder().setFormat(format), out);
    }

    private static void write(ReplicatedState state, SnapshotHeader.Builder header, OutputStream out)
            throws IOException {
        BufferedOutputStream buffered = new BufferedOutputStream(out, 64 << 10);
        state.metadata().pause().map(RecordCodec::encode).ifPresent(header::setPause);
        state.metadata()
                .drainedServers()
                .forEach((server, machine) -> header.addDrainedServers(
                        RecordCodec.encode(new MetadataRecord.ServerDrained(server, true, machine))));
        state.metadata()
                .settings()
                .scopes()
                .forEach((scope, settings) -> header.addSettings(RecordCodec.encode(scope, settings)));
        header.setDecidedTerm(state.decidedTerm())
                .setSequence(state.sequence())
                .setGroups(state.metadata().groups().size())
                .setTombstones(state.metadata().tombstones().size())
                .setLifecycles(state.metadata().lifecycles().size())
                .setAdmissionsSinceWallMs(state.metadata().admissionsSinceWallMs())
                .setMasterLeaseMs(
                        hasItsOwnLease(state.metadata()) ? state.metadata().masterLeaseMs() : 0)
                .build()
                .writeDelimitedTo(buffered);
        try {
            state.metadata().groups().forEach((key, group) -> write(encode(group), buffered));
            state.metadata().tombstones().forEach((key, tombstone) -> write(encode(key, tombstone), buffered));
            state.metadata()
                    .lifecycles()
                    .forEach((key, lifecycle) -> write(RecordCodec.encode(key, lifecycle), buffered));
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
        buffered.flush();
    }

    /** Written one part at a time: all bytes may not fit into memory beside the state itself. */
    private static void write(MessageLite part, OutputStream out) {
        try {
            part.writeDelimitedTo(out);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** @throws IOException if the content is cut short, or of a format that this version does not know */
    public static ReplicatedState read(InputStream in) throws IOException {
        return read(in, _ -> {});
    }

    /** The same; {@code history} gets the event history, if the snapshot is intact and has one. */
    public static ReplicatedState read(InputStream in, Consumer<SavedHistory> history) throws IOException {
        SnapshotHeader header = present(SnapshotHeader.parseDelimitedFrom(in));
        if (header.getFormat() < 1 || header.getFormat() > Release.NEWEST_FORMAT) {
            throw new IOException("snapshot format " + header.getFormat() + ", but this version knows formats up to "
                    + Release.NEWEST_FORMAT + "; upgrade this member");
        }
        PSortedMap<GroupKey, BrokerGroup> groups = TreePMap.empty();
        for (long i = 0; i < header.getGroups(); i++) {
            BrokerGroup group = decode(present(Group.parseDelimitedFrom(in)));
            groups = groups.plus(group.key(), group);
        }
        PSortedMap<GroupKey, Tombstone> tombstones = TreePMap.empty();
        for (long i = 0; i < header.getTombstones(); i++) {
            var past = present(io.mqcontroller.proto.metadata.Tombstone.parseDelimitedFrom(in));
            tombstones = tombstones.plus(
                    RecordCodec.decode(past.getKey()),
                    new Tombstone(past.getNextBrokerId(), past.getMasterEpoch(), past.getSyncStateSetEpoch()));
        }
        PSortedMap<GroupKey, Lifecycle> lifecycles = TreePMap.empty();
        for (long i = 0; i < header.getLifecycles(); i++) {
            var entry = RecordCodec.decode(present(io.mqcontroller.proto.metadata.Lifecycle.parseDelimitedFrom(in)));
            lifecycles = lifecycles.plus(entry.group(), entry.lifecycle());
        }
        PSortedMap<Server, String> drainedServers = TreePMap.empty();
        for (var entry : header.getDrainedServersList()) {
            drainedServers = drainedServers.plus(RecordCodec.decode(entry).server(), entry.getMachine());
        }
        BrokerSettings settings = BrokerSettings.NONE;
        for (var entry : header.getSettingsList()) {
            settings = settings.with(RecordCodec.decode(entry).scope(), entry.getSettings());
        }
        ReplicatedState state = new ReplicatedState(
                new ClusterMetadata(
                        groups,
                        tombstones,
                        leaseOf(header),
                        header.hasPause() ? Optional.of(RecordCodec.decode(header.getPause(), true)) : Optional.empty(),
                        lifecycles,
                        header.getAdmissionsSinceWallMs(),
                        drainedServers,
                        settings),
                header.getDecidedTerm(),
                header.getSequence());
        if (header.hasHistory()) {
            history.accept(header.getHistory());
        }
        return state;
    }

    private static long leaseOf(SnapshotHeader header) throws IOException {
        long leaseMs = header.getMasterLeaseMs();
        if (leaseMs < 0) {
            throw new IOException("the snapshot says that leases are " + leaseMs + " ms long");
        }
        return leaseMs == 0 ? ClusterMetadata.INITIAL_MASTER_LEASE_MS : leaseMs;
    }

    static boolean hasItsOwnLease(ClusterMetadata state) {
        return state.masterLeaseMs() != ClusterMetadata.INITIAL_MASTER_LEASE_MS;
    }

    private static <T> T present(T part) throws IOException {
        if (part == null) {
            throw new IOException("the snapshot ends before it is complete");
        }
        return part;
    }

    private static Group encode(BrokerGroup group) {
        Group.Builder builder = Group.newBuilder()
                .setKey(RecordCodec.encode(group.key()))
                .setNextBrokerId(group.nextBrokerId())
                .setEverElected(group.everElected())
                .setMaster(group.master().map(BrokerId::value).orElse(0L))
                .setMasterEpoch(group.masterEpoch())
                .addAllSyncStateSet(RecordCodec.encode(group.syncStateSet().members()))
                .setSyncStateSetEpoch(group.syncStateSet().epoch())
                .setAllInSync(group.weakestAckRule() == AckRule.ALL_IN_SYNC)
                .setMinimum(group.minimum() > 1 ? group.minimum() : 0);
        group.promotion().map(RecordCodec::encode).ifPresent(builder::setPromotion);
        group.pause().map(RecordCodec::encode).ifPresent(builder::setPause);
        if (!group.admission().equals(Admission.CLOSED)) {
            builder.setAdmission(RecordCodec.encode(group.admission()));
        }
        builder.addAllLosses(LossCodec.encodeAll(group.losses()));
        group.replicas().values().forEach(replica -> builder.addReplicas(encode(replica)));
        return builder.build();
    }

    private static Replica encode(io.mqcontroller.controller.state.Replica replica) {
        Replica.Builder builder = Replica.newBuilder()
                .setBrokerId(replica.id().value())
                .setAddress(replica.address())
                .setRegisterCheckCode(replica.registerCheckCode())
                .setAgent(replica.agent())
                .setDrained(replica.drained())
                .setDrainedAtWallMs(replica.drainedAtWallMs())
                .setParted(replica.partedAt().isPresent())
                .setPartedAt(replica.partedAt().orElse(0));
        if (!replica.binding().equals(Binding.NONE)) {
            builder.setBinding(RecordCodec.encode(replica.binding()));
        }
        if (!replica.mark().equals(LogMark.NONE)) {
            builder.setMark(RecordCodec.encode(replica.mark()));
        }
        return builder.build();
    }

    private static io.mqcontroller.proto.metadata.Tombstone encode(GroupKey key, Tombstone tombstone) {
        return io.mqcontroller.proto.metadata.Tombstone.newBuilder()
                .setKey(RecordCodec.encode(key))
                .setNextBrokerId(tombstone.nextBrokerId())
                .setMasterEpoch(tombstone.masterEpoch())
                .setSyncStateSetEpoch(tombstone.syncStateSetEpoch())
                .build();
    }

    private static BrokerGroup decode(Group group) {
        SortedMap<BrokerId, io.mqcontroller.controller.state.Replica> replicas = new TreeMap<>();
        for (Replica replica : group.getReplicasList()) {
            BrokerId id = new BrokerId(replica.getBrokerId());
            replicas.put(
                    id,
                    new io.mqcontroller.controller.state.Replica(
                            id,
                            replica.getAddress(),
                            replica.getRegisterCheckCode(),
                            replica.getAgent(),
                            replica.getDrained(),
                            replica.getParted() ? OptionalLong.of(replica.getPartedAt()) : OptionalLong.empty(),
                            replica.hasMark() ? RecordCodec.decode(replica.getMark()) : LogMark.NONE,
                            replica.getDrainedAtWallMs(),
                            replica.hasBinding() ? RecordCodec.decode(replica.getBinding()) : Binding.NONE));
        }
        return new BrokerGroup(
                RecordCodec.decode(group.getKey()),
                replicas,
                group.getNextBrokerId(),
                group.getEverElected(),
                group.getMaster() == 0 ? Optional.empty() : Optional.of(new BrokerId(group.getMaster())),
                group.getMasterEpoch(),
                new SyncStateSet(RecordCodec.decode(group.getSyncStateSetList()), group.getSyncStateSetEpoch()),
                group.getAllInSync() ? AckRule.ALL_IN_SYNC : AckRule.WEAKER,
                group.hasPromotion() ? Optional.of(RecordCodec.decode(group.getPromotion())) : Optional.empty(),
                LossCodec.decodeAll(group.getLossesList()),
                group.hasPause() ? Optional.of(RecordCodec.decode(group.getPause(), false)) : Optional.empty(),
                Math.max(1, group.getMinimum()),
                RecordCodec.decode(group.getAdmission()));
    }
}
