package io.mqcontroller.controller.replication;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Truncation;
import io.mqcontroller.controller.state.Truncations;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationReport;
import io.mqcontroller.proto.controller.TruncationState;
import io.mqcontroller.proto.controller.TruncationSummary;
import io.mqcontroller.proto.metadata.Loss;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes losses for records and snapshots. Their truncations have the same form in the native protocol. */
public final class LossCodec {
    private static final int MAX_TAILS = 8;
    private static final int MAX_TOPICS = 5;

    private LossCodec() {}

    static List<Loss> encodeAll(List<MessageLoss> losses) {
        return losses.isEmpty()
                ? List.of()
                : losses.stream().map(LossCodec::encode).toList();
    }

    static List<MessageLoss> decodeAll(List<Loss> losses) {
        return losses.isEmpty()
                ? List.of()
                : losses.stream().map(LossCodec::decode).toList();
    }

    private static Loss encode(MessageLoss loss) {
        Loss.Builder builder = Loss.newBuilder()
                .setBrokerId(loss.replica().value())
                .setState(loss.state().name())
                .setAtWallMs(loss.atWallMs());
        loss.estimate()
                .ifPresent(estimate -> builder.getEstimateBuilder()
                        .setMasterEpoch(estimate.masterEpoch())
                        .setBytes(estimate.bytes())
                        .setUnclean(estimate.unclean()));
        loss.truncation().map(LossCodec::encode).ifPresent(builder::setTruncation);
        return builder.build();
    }

    public static TruncationSummary encode(Truncation tail) {
        TruncationSummary.Builder builder = TruncationSummary.newBuilder()
                .setId(tail.id())
                .setDirectory(tail.directory())
                .setTruncatedAtWallMs(tail.truncatedAtWallMs())
                .setFromOffset(tail.fromOffset())
                .setFirstEpoch(tail.firstEpoch())
                .setLastEpoch(tail.lastEpoch())
                .setMessages(tail.messages())
                .setBytes(tail.bytes())
                .setInternalRecords(tail.internalRecords())
                .setUnreadableBytes(tail.unreadableBytes())
                .setFirstStoredWallMs(tail.firstStoredWallMs())
                .setLastStoredWallMs(tail.lastStoredWallMs())
                .setTopicCount(tail.topicCount())
                .setResentMessages(tail.resentMessages())
                .setResendError(tail.resendError())
                .setAcknowledged(TruncationAck.valueOf(
                        "TRUNCATION_ACK_" + tail.acknowledged().name()))
                .setState(TruncationState.valueOf(
                        "TRUNCATION_STATE_" + tail.state().name()));
        tail.topics()
                .forEach(topic ->
                        builder.addTopicsBuilder().setTopic(topic.name()).setMessages(topic.messages()));
        return builder.build();
    }

    private static MessageLoss decode(Loss loss) {
        var estimate = loss.getEstimate();
        return new MessageLoss(
                new BrokerId(loss.getBrokerId()),
                MessageLoss.State.valueOf(loss.getState()),
                loss.getAtWallMs(),
                loss.hasEstimate()
                        ? Optional.of(new MessageLoss.Estimate(
                                estimate.getMasterEpoch(), estimate.getBytes(), estimate.getUnclean()))
                        : Optional.empty(),
                loss.hasTruncation() ? Optional.of(decode(loss.getTruncation())) : Optional.empty());
    }

    /** Takes no more tails and topics than an agent may report, because they are replicated. */
    public static Truncations decode(TruncationReport report) {
        Map<String, Truncation> tails = new LinkedHashMap<>();
        for (TruncationSummary tail : report.getTruncationsList()) {
            if (tails.size() < MAX_TAILS) {
                tails.putIfAbsent(tail.getId(), decode(tail));
            }
        }
        return new Truncations(
                List.copyOf(tails.values()),
                report.getOmitted() + report.getTruncationsCount() - tails.size(),
                report.getCountedEpoch());
    }

    /** An enum value of a newer agent leaves the loss open. */
    private static Truncation decode(TruncationSummary tail) {
        return new Truncation(
                tail.getId(),
                tail.getDirectory(),
                tail.getTruncatedAtWallMs(),
                tail.getFromOffset(),
                tail.getFirstEpoch(),
                tail.getLastEpoch(),
                tail.getMessages(),
                tail.getBytes(),
                tail.getInternalRecords(),
                tail.getUnreadableBytes(),
                tail.getFirstStoredWallMs(),
                tail.getLastStoredWallMs(),
                tail.getTopicsList().stream()
                        .limit(MAX_TOPICS)
                        .map(topic -> new Truncation.Topic(topic.getTopic(), topic.getMessages()))
                        .toList(),
                tail.getTopicCount(),
                switch (tail.getAcknowledged()) {
                    case TRUNCATION_ACK_POSSIBLE -> Truncation.Acknowledged.POSSIBLE;
                    case TRUNCATION_ACK_NEVER -> Truncation.Acknowledged.NEVER;
                    case TRUNCATION_ACK_UNKNOWN, UNRECOGNIZED -> Truncation.Acknowledged.UNKNOWN;
                },
                switch (tail.getState()) {
                    case TRUNCATION_STATE_RESENT -> Truncation.State.RESENT;
                    case TRUNCATION_STATE_DISMISSED -> Truncation.State.DISMISSED;
                    case TRUNCATION_STATE_OPEN, UNRECOGNIZED -> Truncation.State.OPEN;
                },
                tail.getResentMessages(),
                tail.getResendError());
    }
}
