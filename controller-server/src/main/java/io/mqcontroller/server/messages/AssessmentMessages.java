package io.mqcontroller.server.messages;

import io.mqcontroller.controller.api.GroupVerdicts;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.proto.controller.Assessment;
import io.mqcontroller.proto.controller.AssessmentOptions;
import io.mqcontroller.proto.controller.ElectionForecast;
import io.mqcontroller.proto.controller.Eligibility;
import org.jspecify.annotations.NullMarked;

/** Converts a group's assessment, and its options, between protobuf and the controller's types. */
@NullMarked
public final class AssessmentMessages {
    private AssessmentMessages() {}

    public static GroupAssessment.Options read(AssessmentOptions options) {
        return new GroupAssessment.Options(maxLagBytes(options.getMaxLagBytes()), options.getMayLose());
    }

    /** The value is unsigned, and 0 stands for the default. */
    static long maxLagBytes(long sent) {
        if (sent == 0) {
            return GroupAssessment.Options.DEFAULT.maxLagBytes();
        }
        return sent < 0 ? Long.MAX_VALUE : sent;
    }

    static Assessment of(GroupVerdicts verdicts) {
        Assessment.Builder message = Assessment.newBuilder()
                .setAcceptsWrites(verdicts.acceptsWrites())
                .setUncleanSuccessor(
                        verdicts.uncleanSuccessor().map(BrokerId::value).orElse(0L))
                .setOpenElection(of(verdicts.openElection()));
        verdicts.problems().forEach(reason -> message.addProblems(reason.name()));
        verdicts.successors().forEach(id -> message.addSuccessors(id.value()));
        verdicts.stoppedWithEverything().forEach(id -> message.addStoppedWithEverything(id.value()));
        for (GroupVerdicts.OfReplica replica : verdicts.replicas()) {
            message.putReplicas(
                    replica.id().value(),
                    Eligibility.newBuilder()
                            .setSwitchoverObstacle(replica.switchoverObstacle())
                            .setElection(of(replica.election()))
                            .build());
        }
        return message.build();
    }

    private static ElectionForecast of(GroupVerdicts.Election election) {
        return ElectionForecast.newBuilder()
                .setObstacle(election.obstacle())
                .setWinner(election.winner().map(BrokerId::value).orElse(0L))
                .setLoses(election.loses())
                .build();
    }
}
