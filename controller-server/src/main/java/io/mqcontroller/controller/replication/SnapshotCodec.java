package io.mqcontroller.controller.replication;

import com.google.protobuf.MessageLite;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.Admission;
import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.PersistentSortedMap;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Tombstone;
import io.mqcontroller.proto.metadata.Group;
import io.mqcontroller.proto.metadata.Replica;
import io.mqcontroller.proto.metadata.SnapshotHeader;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Codec for snapshots of the whole state; equal states give equal bytes. See {@code metadata_record.proto}. */
public final class SnapshotCodec {
    private static final int FORMAT_WITHOUT_AGENTS = 1;
    private static final int FORMAT_WITHOUT_LEASE = 2;
    private static final int FORMAT_WITHOUT_DRAIN = 3;
    private static final int FORMAT_WITHOUT_ACK_RULE = 4;
    private static final int FORMAT_WITHOUT_PARTED_LOGS = 5;
    private static final int FORMAT_WITHOUT_MARKS = 6;
    private static final int FORMAT_WITHOUT_LIFECYCLES = 7;
    private static final int FORMAT_WITHOUT_MINIMUMS = 8;
    private static final int FORMAT = 9;

    private SnapshotCodec() {}

    /**
     * Hash of the bytes that {@link #write} writes, to compare controllers. Takes some milliseconds for ten thousand
     * groups.
     */
    public static byte[] sha256(ReplicatedState state) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            write(state, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return digest.digest();
        } catch (NoSuchAlgorithmException | IOException impossible) {
            throw new IllegalStateException("every Java has SHA-256, and nothing is written anywhere", impossible);
        }
    }

    public static void write(ReplicatedState state, OutputStream out) throws IOException {
        BufferedOutputStream buffered = new BufferedOutputStream(out, 64 << 10);
        SnapshotHeader.Builder header = SnapshotHeader.newBuilder();
        state.metadata().pause().map(RecordCodec::encode).ifPresent(header::setPause);
        header.setFormat(formatOf(state))
                .setDecidedTerm(state.decidedTerm())
                .setSequence(state.sequence())
                .setGroups(state.metadata().groups().size())
                .setTombstones(state.metadata().tombstones().size())
                .setLifecycles(state.metadata().lifecycles().size())
                .setAdmissionsSinceWallMs(state.metadata().admissionsSinceWallMs())
                .setMasterLeaseMs(hasItsOwnLease(state) ? state.metadata().masterLeaseMs() : 0)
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
        SnapshotHeader header = present(SnapshotHeader.parseDelimitedFrom(in));
        if (header.getFormat() < FORMAT_WITHOUT_AGENTS || header.getFormat() > FORMAT) {
            throw new IOException("snapshot format " + header.getFormat() + ", but this version knows formats up to "
                    + FORMAT + "; upgrade this member");
        }
        PersistentSortedMap<GroupKey, BrokerGroup> groups = PersistentSortedMap.empty();
        for (long i = 0; i < header.getGroups(); i++) {
            BrokerGroup group = decode(present(Group.parseDelimitedFrom(in)));
            groups = groups.with(group.key(), group);
        }
        PersistentSortedMap<GroupKey, Tombstone> tombstones = PersistentSortedMap.empty();
        for (long i = 0; i < header.getTombstones(); i++) {
            var past = present(io.mqcontroller.proto.metadata.Tombstone.parseDelimitedFrom(in));
            tombstones = tombstones.with(
                    RecordCodec.decode(past.getKey()),
                    new Tombstone(past.getNextBrokerId(), past.getMasterEpoch(), past.getSyncStateSetEpoch()));
        }
        PersistentSortedMap<GroupKey, Lifecycle> lifecycles = PersistentSortedMap.empty();
        for (long i = 0; i < header.getLifecycles(); i++) {
            var entry = RecordCodec.decode(present(io.mqcontroller.proto.metadata.Lifecycle.parseDelimitedFrom(in)));
            lifecycles = lifecycles.with(entry.group(), entry.lifecycle());
        }
        return new ReplicatedState(
                new ClusterMetadata(
                        groups,
                        tombstones,
                        leaseOf(header),
                        header.hasPause() ? Optional.of(RecordCodec.decode(header.getPause(), true)) : Optional.empty(),
                        lifecycles,
                        header.getAdmissionsSinceWallMs()),
                header.getDecidedTerm(),
                header.getSequence());
    }

    private static long leaseOf(SnapshotHeader header) throws IOException {
        long leaseMs = header.getMasterLeaseMs();
        if (leaseMs < 0) {
            throw new IOException("the snapshot says that leases are " + leaseMs + " ms long");
        }
        return leaseMs == 0 ? ClusterMetadata.INITIAL_MASTER_LEASE_MS : leaseMs;
    }

    /** The oldest format that can hold the whole state, so that older versions can go on reading snapshots. */
    private static int formatOf(ReplicatedState state) {
        if (state.metadata().admissionsSinceWallMs() != 0 || hasAnyGroup(state, group -> group.minimum() > 1)) {
            return FORMAT;
        }
        if (state.metadata().lifecycles().size() > 0) {
            return FORMAT_WITHOUT_MINIMUMS;
        }
        if (state.metadata().pause().isPresent() || hasAnyGroup(state, BrokerGroup::needsVersion7)) {
            return FORMAT_WITHOUT_LIFECYCLES;
        }
        if (hasAny(state, replica -> replica.partedAt().isPresent())) {
            return FORMAT_WITHOUT_MARKS;
        }
        if (hasAnyGroup(state, group -> group.weakestAckRule() == AckRule.ALL_IN_SYNC)) {
            return FORMAT_WITHOUT_PARTED_LOGS;
        }
        if (hasAny(state, io.mqcontroller.controller.state.Replica::drained)) {
            return FORMAT_WITHOUT_ACK_RULE;
        }
        if (hasItsOwnLease(state)) {
            return FORMAT_WITHOUT_DRAIN;
        }
        return hasAny(state, io.mqcontroller.controller.state.Replica::agent)
                ? FORMAT_WITHOUT_LEASE
                : FORMAT_WITHOUT_AGENTS;
    }

    private static boolean hasItsOwnLease(ReplicatedState state) {
        return state.metadata().masterLeaseMs() != ClusterMetadata.INITIAL_MASTER_LEASE_MS;
    }

    private static boolean hasAny(ReplicatedState state, Predicate<io.mqcontroller.controller.state.Replica> kind) {
        return hasAnyGroup(state, group -> group.replicas().values().stream().anyMatch(kind));
    }

    private static boolean hasAnyGroup(ReplicatedState state, Predicate<BrokerGroup> kind) {
        boolean[] found = new boolean[1];
        state.metadata().groups().forEach((key, group) -> found[0] |= kind.test(group));
        return found[0];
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
