package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.reports.BrokersReport;
import io.mqcontroller.proto.controller.BrokersRequest;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.server.console.OtherControllers;
import io.mqcontroller.server.messages.BrokersAnswers;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the other controllers for what the console of one that does not lead shows of them. */
record AskedControllers(LeaderPage page, AnsweringControllers others, LeaderClient leader) implements OtherControllers {
    private static final Logger LOG = LoggerFactory.getLogger(AskedControllers.class);

    @Override
    public String leaderUrl() {
        return page.get();
    }

    @Override
    public Map<NodeId, Boolean> answering() {
        return others.get();
    }

    @Override
    public CompletionStage<Optional<BrokersReport>> brokers() {
        OperatorRequest request = OperatorRequest.newBuilder()
                .setBrokers(BrokersRequest.getDefaultInstance())
                .build();
        return leader.ask(request)
                .thenApply(reply -> reply.filter(OperatorReply::hasBrokers).flatMap(AskedControllers::read));
    }

    private static Optional<BrokersReport> read(OperatorReply reply) {
        try {
            return Optional.of(BrokersAnswers.read(reply.getBrokers()));
        } catch (IllegalArgumentException newer) {
            LOG.atDebug().addKeyValue("cause", quoted(newer.toString())).log("event=brokers_not_read");
            return Optional.empty();
        }
    }

    @Override
    public CompletionStage<Optional<GroupsReply>> groups(GroupsRequest request) {
        return leader.ask(OperatorRequest.newBuilder().setGroups(request).build())
                .thenApply(reply -> reply.filter(OperatorReply::hasGroups).map(OperatorReply::getGroups));
    }
}
