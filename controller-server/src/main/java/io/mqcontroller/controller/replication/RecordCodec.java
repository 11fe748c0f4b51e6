package io.mqcontroller.controller.replication;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.Admission;
import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Promotion;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Tombstone;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.metadata.Pause;
import io.mqcontroller.proto.metadata.PauseChanged;
import io.mqcontroller.proto.metadata.Record;
import io.mqcontroller.proto.metadata.RecordBatch;
import io.mqcontroller.proto.metadata.ServerDrained;
import io.mqcontroller.proto.metadata.SettingsChanged;
import io.mqcontroller.raft.core.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Codec for batches of decisions in the log; see {@code metadata_record.proto}. */
public final class RecordCodec {
    private RecordCodec() {}

    public static Bytes encode(DecidedBatch batch) {
        RecordBatch.Builder builder =
                RecordBatch.newBuilder().setDecidedTerm(batch.decidedTerm()).setSequence(batch.sequence());
        for (MetadataRecord record : batch.records()) {
            builder.addRecords(encode(record));
        }
        if (batch.notes().getSerializedSize() > 0) {
            builder.setNotes(batch.notes());
        }
        return Bytes.wrap(builder.build().toByteArray());
    }

    /** @throws UnreadableRecordException if a record is not known to this version, or is damaged */
    public static DecidedBatch decode(Bytes command) {
        try {
            RecordBatch batch = RecordBatch.parseFrom(command.asReadOnlyBuffer());
            List<MetadataRecord> records = new ArrayList<>(batch.getRecordsCount());
            for (Record record : batch.getRecordsList()) {
                records.add(decode(record));
            }
            return new DecidedBatch(batch.getDecidedTerm(), batch.getSequence(), records, batch.getNotes());
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new UnreadableRecordException("unreadable batch of records (" + command + "): " + e.getMessage(), e);
        }
    }

    private static Record encode(MetadataRecord record) {
        Record.Builder builder = Record.newBuilder();
        switch (record) {
            case MetadataRecord.SyncStateSetChanged r ->
                builder.getSyncStateSetChangedBuilder()
                        .setGroup(encode(r.group()))
                        .addAllMembers(encode(r.syncStateSet().members()))
                        .setEpoch(r.syncStateSet().epoch());
            case MetadataRecord.MasterChanged r -> builder.setMasterChanged(encodeMasterChanged(r));
            case MetadataRecord.GroupCreated r ->
                builder.getGroupCreatedBuilder()
                        .setGroup(encode(r.group()))
                        .setNextBrokerId(r.nextBrokerId())
                        .setMasterEpoch(r.masterEpoch())
                        .setSyncStateSetEpoch(r.syncStateSetEpoch());
            case MetadataRecord.ReplicaAdded r ->
                builder.getReplicaAddedBuilder()
                        .setGroup(encode(r.group()))
                        .setBrokerId(r.id().value())
                        .setAddress(r.address())
                        .setRegisterCheckCode(r.registerCheckCode())
                        .setNextBrokerId(r.nextBrokerId())
                        .setAgent(r.agent());
            case MetadataRecord.ReplicaRegistered r ->
                builder.getReplicaRegisteredBuilder()
                        .setGroup(encode(r.group()))
                        .setBrokerId(r.id().value())
                        .setAddress(r.address())
                        .setAgent(r.agent());
            case MetadataRecord.ReplicasRemoved r ->
                builder.getReplicasRemovedBuilder().setGroup(encode(r.group())).addAllBrokerIds(encode(r.ids()));
            case MetadataRecord.GroupRemoved r ->
                builder.getGroupRemovedBuilder()
                        .setGroup(encode(r.group()))
                        .setNextBrokerId(r.tombstone().nextBrokerId())
                        .setMasterEpoch(r.tombstone().masterEpoch())
                        .setSyncStateSetEpoch(r.tombstone().syncStateSetEpoch());
            case MetadataRecord.ReplicaDrained r ->
                builder.getReplicaDrainedBuilder()
                        .setGroup(encode(r.group()))
                        .setBrokerId(r.id().value())
                        .setDrained(r.drained())
                        .setAtWallMs(r.atWallMs());
            case MetadataRecord.ReplicaLogParted r ->
                builder.getReplicaLogPartedBuilder()
                        .setGroup(encode(r.group()))
                        .setBrokerId(r.id().value())
                        .setParted(r.at().isPresent())
                        .setAt(r.at().orElse(0));
            case MetadataRecord.ReplicaLogMarked r ->
                builder.getReplicaLogMarkedBuilder()
                        .setGroup(encode(r.group()))
                        .setBrokerId(r.id().value())
                        .setMark(encode(r.mark()));
            case MetadataRecord.PromotionChanged r -> {
                var changed = builder.getPromotionChangedBuilder().setGroup(encode(r.group()));
                r.promotion().map(RecordCodec::encode).ifPresent(changed::setPromotion);
            }
            case MetadataRecord.WeakestAckRuleChanged r ->
                builder.getWeakestAckRuleChangedBuilder()
                        .setGroup(encode(r.group()))
                        .setAllInSync(r.rule() == AckRule.ALL_IN_SYNC);
            case MetadataRecord.LossesChanged r ->
                builder.getLossesChangedBuilder()
                        .setGroup(encode(r.group()))
                        .addAllLosses(LossCodec.encodeAll(r.losses()));
            case MetadataRecord.PauseChanged r ->
                builder.setPauseChanged(encodePauseChanged(r.pause()).setGroup(encode(r.group())));
            case MetadataRecord.GlobalPauseChanged r -> builder.setPauseChanged(encodePauseChanged(r.pause()));
            case MetadataRecord.CauseNoted r ->
                builder.getCauseNotedBuilder()
                        .setGroup(encode(r.group()))
                        .setCause(r.cause().name());
            case MetadataRecord.LifecycleChanged r -> builder.setLifecycleChanged(encode(r.group(), r.lifecycle()));
            case MetadataRecord.MinimumChanged r ->
                builder.getMinimumChangedBuilder().setGroup(encode(r.group())).setMinimum(r.minimum());
            case MetadataRecord.AdmissionsBegan r ->
                builder.getAdmissionsBeganBuilder().setWallMs(r.wallMs());
            case MetadataRecord.AdmissionChanged r ->
                builder.getAdmissionChangedBuilder().setGroup(encode(r.group())).setAdmission(encode(r.admission()));
            case MetadataRecord.ReplicaBound r ->
                builder.getReplicaBoundBuilder()
                        .setGroup(encode(r.group()))
                        .setBrokerId(r.id().value())
                        .setBinding(encode(r.binding()));
            case MetadataRecord.SettingsChanged r -> builder.setSettingsChanged(encode(r.scope(), r.settings()));
            case MetadataRecord.ServerDrained r -> builder.setServerDrained(encode(r));
            case MetadataRecord.MasterLeaseChanged r ->
                builder.getMasterLeaseChangedBuilder().setLeaseMs(r.leaseMs());
        }
        return builder.build();
    }

    private static io.mqcontroller.proto.metadata.MasterChanged encodeMasterChanged(MetadataRecord.MasterChanged r) {
        return io.mqcontroller.proto.metadata.MasterChanged.newBuilder()
                .setGroup(encode(r.group()))
                .setMaster(r.master().map(BrokerId::value).orElse(0L))
                .setMasterEpoch(r.masterEpoch())
                .addAllSyncStateSet(encode(r.syncStateSet().members()))
                .setSyncStateSetEpoch(r.syncStateSet().epoch())
                .setReason(encode(r.reason()))
                .setUnclean(r.unclean())
                .build();
    }

    private static MetadataRecord decode(Record record) {
        switch (record.getKindCase()) {
            case GROUP_CREATED:
                var created = record.getGroupCreated();
                return new MetadataRecord.GroupCreated(
                        decode(created.getGroup()),
                        created.getNextBrokerId(),
                        created.getMasterEpoch(),
                        created.getSyncStateSetEpoch());
            case REPLICA_ADDED:
                var added = record.getReplicaAdded();
                return new MetadataRecord.ReplicaAdded(
                        decode(added.getGroup()),
                        new BrokerId(added.getBrokerId()),
                        added.getAddress(),
                        added.getRegisterCheckCode(),
                        added.getNextBrokerId(),
                        added.getAgent());
            case REPLICA_REGISTERED:
                var registered = record.getReplicaRegistered();
                return new MetadataRecord.ReplicaRegistered(
                        decode(registered.getGroup()),
                        new BrokerId(registered.getBrokerId()),
                        registered.getAddress(),
                        registered.getAgent());
            case MASTER_CHANGED:
                return decodeMasterChanged(record.getMasterChanged());
            case SYNC_STATE_SET_CHANGED:
                var set = record.getSyncStateSetChanged();
                return new MetadataRecord.SyncStateSetChanged(
                        decode(set.getGroup()), new SyncStateSet(decode(set.getMembersList()), set.getEpoch()));
            case REPLICAS_REMOVED:
                var gone = record.getReplicasRemoved();
                return new MetadataRecord.ReplicasRemoved(decode(gone.getGroup()), decode(gone.getBrokerIdsList()));
            case GROUP_REMOVED:
                var removed = record.getGroupRemoved();
                return new MetadataRecord.GroupRemoved(
                        decode(removed.getGroup()),
                        new Tombstone(
                                removed.getNextBrokerId(), removed.getMasterEpoch(), removed.getSyncStateSetEpoch()));
            case REPLICA_DRAINED:
                var drained = record.getReplicaDrained();
                return new MetadataRecord.ReplicaDrained(
                        decode(drained.getGroup()),
                        new BrokerId(drained.getBrokerId()),
                        drained.getDrained(),
                        drained.getAtWallMs());
            case REPLICA_LOG_PARTED:
                var parted = record.getReplicaLogParted();
                return new MetadataRecord.ReplicaLogParted(
                        decode(parted.getGroup()),
                        new BrokerId(parted.getBrokerId()),
                        parted.getParted() ? OptionalLong.of(parted.getAt()) : OptionalLong.empty());
            case REPLICA_LOG_MARKED:
                var marked = record.getReplicaLogMarked();
                return new MetadataRecord.ReplicaLogMarked(
                        decode(marked.getGroup()), new BrokerId(marked.getBrokerId()), decode(marked.getMark()));
            case PROMOTION_CHANGED:
                return decodePromotionChanged(record.getPromotionChanged());
            case WEAKEST_ACK_RULE_CHANGED:
                var weakest = record.getWeakestAckRuleChanged();
                return new MetadataRecord.WeakestAckRuleChanged(
                        decode(weakest.getGroup()), weakest.getAllInSync() ? AckRule.ALL_IN_SYNC : AckRule.WEAKER);
            case LOSSES_CHANGED:
                var losses = record.getLossesChanged();
                return new MetadataRecord.LossesChanged(
                        decode(losses.getGroup()), LossCodec.decodeAll(losses.getLossesList()));
            case PAUSE_CHANGED:
                return decodePauseChanged(record.getPauseChanged());
            case CAUSE_NOTED:
                var noted = record.getCauseNoted();
                return new MetadataRecord.CauseNoted(
                        decode(noted.getGroup()), MetadataRecord.CauseNoted.Cause.valueOf(noted.getCause()));
            case LIFECYCLE_CHANGED:
                return decode(record.getLifecycleChanged());
            case MINIMUM_CHANGED:
                var minimum = record.getMinimumChanged();
                return new MetadataRecord.MinimumChanged(decode(minimum.getGroup()), minimum.getMinimum());
            case ADMISSIONS_BEGAN:
                return new MetadataRecord.AdmissionsBegan(
                        record.getAdmissionsBegan().getWallMs());
            case ADMISSION_CHANGED:
                var admission = record.getAdmissionChanged();
                return new MetadataRecord.AdmissionChanged(
                        decode(admission.getGroup()), decode(admission.getAdmission()));
            case REPLICA_BOUND:
                var bound = record.getReplicaBound();
                return new MetadataRecord.ReplicaBound(
                        decode(bound.getGroup()), new BrokerId(bound.getBrokerId()), decode(bound.getBinding()));
            case SETTINGS_CHANGED:
                return decode(record.getSettingsChanged());
            case SERVER_DRAINED:
                return decode(record.getServerDrained());
            case MASTER_LEASE_CHANGED:
                return new MetadataRecord.MasterLeaseChanged(
                        record.getMasterLeaseChanged().getLeaseMs());
            default:
                throw new UnreadableRecordException(
                        "a record of a kind that this version does not know; upgrade this member");
        }
    }

    static SettingsChanged encode(SettingsScope scope, CentralSettings settings) {
        SettingsChanged.Builder message = SettingsChanged.newBuilder().setSettings(settings);
        message.getScopeBuilder().setCluster(scope.cluster()).setBrokerName(scope.brokerName());
        return message.build();
    }

    static MetadataRecord.SettingsChanged decode(SettingsChanged r) {
        return new MetadataRecord.SettingsChanged(SettingsScope.of(decode(r.getScope())), r.getSettings());
    }

    static ServerDrained encode(MetadataRecord.ServerDrained r) {
        ServerDrained.Builder message =
                ServerDrained.newBuilder().setDrained(r.drained()).setMachine(r.machine());
        String name = r.server().name();
        return (r.server().isController() ? message.setController(name) : message.setNameServer(name)).build();
    }

    static MetadataRecord.ServerDrained decode(ServerDrained r) {
        Server server = r.hasController() ? Server.controller(r.getController()) : Server.nameServer(r.getNameServer());
        return new MetadataRecord.ServerDrained(server, r.getDrained(), r.getMachine());
    }

    private static MetadataRecord decodeMasterChanged(io.mqcontroller.proto.metadata.MasterChanged r) {
        return new MetadataRecord.MasterChanged(
                decode(r.getGroup()),
                r.getMaster() == 0 ? Optional.empty() : Optional.of(new BrokerId(r.getMaster())),
                r.getMasterEpoch(),
                new SyncStateSet(decode(r.getSyncStateSetList()), r.getSyncStateSetEpoch()),
                decode(r.getReason()),
                r.getUnclean());
    }

    private static MetadataRecord decodePromotionChanged(io.mqcontroller.proto.metadata.PromotionChanged r) {
        return new MetadataRecord.PromotionChanged(
                decode(r.getGroup()), r.hasPromotion() ? Optional.of(decode(r.getPromotion())) : Optional.empty());
    }

    private static PauseChanged.Builder encodePauseChanged(Optional<ElectionPause> pause) {
        PauseChanged.Builder builder = PauseChanged.newBuilder();
        pause.map(RecordCodec::encode).ifPresent(builder::setPause);
        return builder;
    }

    private static MetadataRecord decodePauseChanged(PauseChanged r) {
        Optional<ElectionPause> pause =
                r.hasPause() ? Optional.of(decode(r.getPause(), !r.hasGroup())) : Optional.empty();
        return r.hasGroup()
                ? new MetadataRecord.PauseChanged(decode(r.getGroup()), pause)
                : new MetadataRecord.GlobalPauseChanged(pause);
    }

    static io.mqcontroller.proto.metadata.Lifecycle encode(GroupKey group, Lifecycle lifecycle) {
        return io.mqcontroller.proto.metadata.Lifecycle.newBuilder()
                .setGroup(encode(group))
                .setPhase(lifecycle.phase().name())
                .setSinceWallMs(lifecycle.sinceWallMs())
                .setBy(lifecycle.by())
                .setFirstBrokerId(lifecycle.firstBrokerId())
                .build();
    }

    static MetadataRecord.LifecycleChanged decode(io.mqcontroller.proto.metadata.Lifecycle r) {
        return new MetadataRecord.LifecycleChanged(
                decode(r.getGroup()),
                new Lifecycle(
                        Lifecycle.Phase.valueOf(r.getPhase()), r.getSinceWallMs(), r.getBy(), r.getFirstBrokerId()));
    }

    static io.mqcontroller.proto.metadata.Admission encode(Admission admission) {
        var builder =
                io.mqcontroller.proto.metadata.Admission.newBuilder().setOpenUntilWallMs(admission.openUntilWallMs());
        admission
                .hosts()
                .forEach((host, untilWallMs) ->
                        builder.addHostsBuilder().setHost(host).setUntilWallMs(untilWallMs));
        return builder.build();
    }

    static Admission decode(io.mqcontroller.proto.metadata.Admission admission) {
        SortedMap<String, Long> hosts = new TreeMap<>();
        admission.getHostsList().forEach(admitted -> hosts.put(admitted.getHost(), admitted.getUntilWallMs()));
        return admission.getOpenUntilWallMs() == 0 && hosts.isEmpty()
                ? Admission.CLOSED
                : new Admission(admission.getOpenUntilWallMs(), hosts);
    }

    static io.mqcontroller.proto.metadata.Binding encode(Binding binding) {
        return io.mqcontroller.proto.metadata.Binding.newBuilder()
                .addAllHosts(binding.hosts())
                .setSecretHash(binding.secretHash())
                .build();
    }

    static Binding decode(io.mqcontroller.proto.metadata.Binding binding) {
        return new Binding(binding.getHostsList(), binding.getSecretHash());
    }

    static Pause encode(ElectionPause pause) {
        return Pause.newBuilder()
                .setSinceWallMs(pause.sinceWallMs())
                .setUntilWallMs(pause.untilWallMs())
                .setBy(pause.by())
                .setReason(pause.reason())
                .build();
    }

    static ElectionPause decode(Pause pause, boolean allGroups) {
        return new ElectionPause(
                allGroups, pause.getSinceWallMs(), pause.getUntilWallMs(), pause.getBy(), pause.getReason());
    }

    static io.mqcontroller.proto.metadata.LogMark encode(LogMark mark) {
        return io.mqcontroller.proto.metadata.LogMark.newBuilder()
                .setWrittenOffset(mark.writtenOffset())
                .setDurableOffset(mark.durableOffset())
                .setRestarts(mark.restarts())
                .setAwaitsLease(mark.awaitsLease())
                .build();
    }

    static LogMark decode(io.mqcontroller.proto.metadata.LogMark mark) {
        return new LogMark(mark.getWrittenOffset(), mark.getDurableOffset(), mark.getRestarts(), mark.getAwaitsLease());
    }

    static io.mqcontroller.proto.metadata.Promotion encode(Promotion promotion) {
        return io.mqcontroller.proto.metadata.Promotion.newBuilder()
                .addAllFormerMembers(encode(promotion.formerMembers()))
                .setSwitchedFrom(promotion.switchedFrom().map(BrokerId::value).orElse(0L))
                .setGroupIsEmpty(promotion.groupIsEmpty())
                .build();
    }

    static Promotion decode(io.mqcontroller.proto.metadata.Promotion promotion) {
        long from = promotion.getSwitchedFrom();
        return new Promotion(
                decode(promotion.getFormerMembersList()),
                from == 0 ? Optional.empty() : Optional.of(new BrokerId(from)),
                promotion.getGroupIsEmpty());
    }

    private static io.mqcontroller.proto.metadata.ElectionReason encode(ElectionReason reason) {
        return io.mqcontroller.proto.metadata.ElectionReason.valueOf("ELECTION_REASON_" + reason.name());
    }

    private static ElectionReason decode(io.mqcontroller.proto.metadata.ElectionReason reason) {
        switch (reason) {
            case ELECTION_REASON_FIRST:
                return ElectionReason.FIRST;
            case ELECTION_REASON_MASTER_DEAD:
                return ElectionReason.MASTER_DEAD;
            case ELECTION_REASON_MASTER_MISSING:
                return ElectionReason.MASTER_MISSING;
            case ELECTION_REASON_MASTER_RESTARTED:
                return ElectionReason.MASTER_RESTARTED;
            case ELECTION_REASON_OPERATOR:
                return ElectionReason.OPERATOR;
            case ELECTION_REASON_MASTER_REMOVED:
                return ElectionReason.MASTER_REMOVED;
            case ELECTION_REASON_MASTER_RESIGNED:
                return ElectionReason.MASTER_RESIGNED;
            case ELECTION_REASON_MASTER_UNFIT:
                return ElectionReason.MASTER_UNFIT;
            default:
                throw new UnreadableRecordException(
                        "an election for a reason that this version does not know; upgrade this member");
        }
    }

    static io.mqcontroller.proto.metadata.GroupKey encode(GroupKey key) {
        return io.mqcontroller.proto.metadata.GroupKey.newBuilder()
                .setCluster(key.cluster())
                .setBrokerName(key.brokerName())
                .build();
    }

    static GroupKey decode(io.mqcontroller.proto.metadata.GroupKey key) {
        return new GroupKey(key.getCluster(), key.getBrokerName());
    }

    static List<Long> encode(Collection<BrokerId> ids) {
        List<Long> values = new ArrayList<>(ids.size());
        for (BrokerId id : ids) {
            values.add(id.value());
        }
        return values;
    }

    static SortedSet<BrokerId> decode(List<Long> values) {
        SortedSet<BrokerId> ids = new TreeSet<>();
        for (long value : values) {
            ids.add(new BrokerId(value));
        }
        return ids;
    }
}
