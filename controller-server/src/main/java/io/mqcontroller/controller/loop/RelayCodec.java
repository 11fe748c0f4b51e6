package io.mqcontroller.controller.loop;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.liveness.LivenessRelay;
import io.mqcontroller.proto.liveness.RelayedHeartbeat;
import io.mqcontroller.raft.core.Bytes;
import java.util.ArrayList;
import java.util.List;

/** Codec for the heartbeats that a follower relays to the leader; see {@code liveness.proto}. */
final class RelayCodec {
    private RelayCodec() {}

    /** @param closed connections of the sender that closed after these heartbeats */
    record Relay(List<HeartbeatReport> heartbeats, List<Long> closed, List<Event> events) {}

    static Bytes encode(List<HeartbeatReport> heartbeats, List<Long> closed, long nowMs) {
        LivenessRelay.Builder builder = LivenessRelay.newBuilder().addAllClosedConnections(closed);
        for (HeartbeatReport report : heartbeats) {
            builder.addHeartbeats(RelayedHeartbeat.newBuilder()
                    .setCluster(report.group().cluster())
                    .setBrokerName(report.group().brokerName())
                    .setBrokerId(report.id().value())
                    .setAddress(report.address())
                    .setEpoch(report.epoch())
                    .setMaxOffset(report.maxOffset())
                    .setConfirmOffset(report.confirmOffset())
                    .setTimeoutMs(report.timeoutMs())
                    .setPriority(report.priority())
                    .setConnection(report.connection())
                    .setAgeMs(Math.max(0, nowMs - report.heardAtMs()))
                    .setFitnessValue(report.fitness().ordinal())
                    .setHaAddress(report.haAddress())
                    .setSourceHost(report.origin().host())
                    .setRestricted(!report.origin().vouched())
                    .setKnownMasterEpoch(report.knownMasterEpoch()));
        }
        return Bytes.wrap(builder.build().toByteArray());
    }

    /** @throws InvalidProtocolBufferException if these are not the bytes of a relay */
    static Relay decode(Bytes payload, long nowMs) throws InvalidProtocolBufferException {
        LivenessRelay relay = LivenessRelay.parseFrom(payload.asReadOnlyBuffer());
        List<HeartbeatReport> heartbeats = new ArrayList<>(relay.getHeartbeatsCount());
        for (RelayedHeartbeat h : relay.getHeartbeatsList()) {
            heartbeats.add(new HeartbeatReport(
                    new GroupKey(h.getCluster(), h.getBrokerName()),
                    new BrokerId(h.getBrokerId()),
                    h.getAddress(),
                    h.getEpoch(),
                    h.getMaxOffset(),
                    h.getConfirmOffset(),
                    h.getTimeoutMs(),
                    h.getPriority(),
                    h.getConnection(),
                    nowMs - Math.max(0, h.getAgeMs()),
                    fitness(h),
                    h.getHaAddress(),
                    h.getKnownMasterEpoch(),
                    "",
                    Candidacy.UNKNOWN,
                    new Origin(
                            h.getSourceHost(),
                            h.getRestricted() ? Origin.Trust.RESTRICTED_ONCE_BEGUN : Origin.Trust.UNCHECKED,
                            "")));
        }
        return new Relay(heartbeats, relay.getClosedConnectionsList(), relay.getEventsList());
    }

    /** An unknown value comes from a newer version, and counts as unfit. */
    private static Fitness fitness(RelayedHeartbeat h) {
        int number = h.getFitnessValue();
        return number < 0 || number >= Fitness.values().length ? Fitness.UNFIT : Fitness.values()[number];
    }
}
