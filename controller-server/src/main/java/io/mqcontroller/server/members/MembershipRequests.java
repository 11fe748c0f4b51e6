package io.mqcontroller.server.members;

import io.mqcontroller.controller.history.OperatorAction;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.proto.controller.AddLearner;
import io.mqcontroller.proto.controller.Member;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.MembersReply;
import io.mqcontroller.proto.controller.MembershipRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.ConfiguredMember;
import io.mqcontroller.raft.core.MembershipChange;
import io.mqcontroller.raft.core.MembershipRejection;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.node.MemberState;
import io.mqcontroller.raft.node.MembershipResult;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.server.port.ControllerMembers;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Serves requests that read or change the members of the controllers' own cluster. */
public final class MembershipRequests {
    /** An id, as {@code controllerDLegerPeers} may have it. */
    private static final Pattern ID = Pattern.compile("[^-;,\\s\\p{Cntrl}]{1,64}");

    private final ControllerMembership membership;
    private final OperatorActions actions;

    public MembershipRequests(ControllerMembership membership, OperatorActions actions) {
        this.membership = membership;
        this.actions = actions;
    }

    /** @param by address of the operator */
    public CompletionStage<ServerFrame.Builder> serve(MembershipRequest request, String by) throws BadRequestException {
        return begin(request).thenApply(answer -> {
            if (answer.getStatus().getCode() == StatusCode.OK) {
                note(request, by);
            }
            return answer;
        });
    }

    private void note(MembershipRequest request, String by) {
        BiConsumer<OperatorAction, Map<String, String>> asked =
                (action, values) -> actions.asked(action, values, Optional.empty(), by);
        switch (request.getChangeCase()) {
            case ADD_LEARNER ->
                asked.accept(
                        OperatorAction.ADD_CONTROLLER,
                        Map.of(
                                "id",
                                request.getAddLearner().getNodeId(),
                                "address",
                                request.getAddLearner().getAddress()));
            case PROMOTE ->
                asked.accept(
                        OperatorAction.PROMOTE_CONTROLLER,
                        Map.of("id", request.getPromote().getNodeId()));
            case REMOVE ->
                asked.accept(
                        OperatorAction.REMOVE_CONTROLLER,
                        Map.of("id", request.getRemove().getNodeId()));
            case REPLACE ->
                asked.accept(
                        OperatorAction.REPLACE_CONTROLLER,
                        Map.of(
                                "id",
                                request.getReplace().getVoter(),
                                "learner",
                                request.getReplace().getLearner()));
            case TRANSFER ->
                asked.accept(
                        OperatorAction.TRANSFER_LEADERSHIP,
                        Map.of("id", request.getTransfer().getNodeId()));
            case CHANGE_NOT_SET -> {}
        }
    }

    private CompletionStage<ServerFrame.Builder> begin(MembershipRequest request) throws BadRequestException {
        return switch (request.getChangeCase()) {
            case ADD_LEARNER -> add(request.getAddLearner());
            case PROMOTE ->
                change(new MembershipChange.Promote(
                        id("promote.node_id", request.getPromote().getNodeId())));
            case REMOVE ->
                change(new MembershipChange.Remove(
                        id("remove.node_id", request.getRemove().getNodeId())));
            case REPLACE ->
                change(new MembershipChange.Replace(
                        id("replace.voter", request.getReplace().getVoter()),
                        id("replace.learner", request.getReplace().getLearner())));
            case TRANSFER -> transfer(request.getTransfer().getNodeId());
            case CHANGE_NOT_SET -> throw new BadRequestException("the request names no change that this version knows");
        };
    }

    private CompletionStage<ServerFrame.Builder> add(AddLearner add) throws BadRequestException {
        NodeId id = id("add_learner.node_id", add.getNodeId());
        String address = address("add_learner.address", add.getAddress());
        String advertised = add.getAdvertisedAddress().isEmpty()
                ? address
                : address("add_learner.advertised_address", add.getAdvertisedAddress());
        return membership
                .addLearner(id, ControllerMembers.addressOf(address, advertised))
                .thenApply(this::answerTo);
    }

    private CompletionStage<ServerFrame.Builder> change(MembershipChange change) {
        return membership.change(change).thenApply(this::answerTo);
    }

    private CompletionStage<ServerFrame.Builder> transfer(String target) throws BadRequestException {
        Optional<NodeId> wanted = target.isEmpty() ? Optional.empty() : Optional.of(id("transfer.node_id", target));
        if (membership.status().role() != RoleName.LEADER) {
            return CompletableFuture.completedFuture(Replies.notLeader());
        }
        return membership
                .transferLeadership(wanted)
                .thenApply(done -> done
                        ? members()
                        : Replies.failed(
                                StatusCode.CHANGE_REFUSED,
                                "NOT_TRANSFERRED: no eligible controller took over in time"));
    }

    private ServerFrame.Builder answerTo(MembershipResult result) {
        return switch (result) {
            case MembershipResult.Done _ -> members();
            case MembershipResult.NotDone refused ->
                refused.reason() == MembershipRejection.NOT_LEADER
                        ? Replies.notLeader()
                        : Replies.failed(
                                StatusCode.CHANGE_REFUSED, refused.reason() + ": " + meaningOf(refused.reason()));
            case MembershipResult.NotAdmitted no ->
                Replies.failed(StatusCode.CHANGE_REFUSED, "NOT_ADMITTED: " + no.reason());
            case MembershipResult.Unknown _ ->
                Replies.failed(
                        StatusCode.UNKNOWN_OUTCOME,
                        "leadership was lost before the change was committed; check the members with mqctl node list");
        };
    }

    private static String meaningOf(MembershipRejection reason) {
        return switch (reason) {
            case NOT_LEADER -> "this controller is not the leader";
            case NOT_READY -> "the leader is new; try again in a moment";
            case TRANSFERRING -> "leadership is being transferred; try again with the next leader";
            case CHANGE_UNDER_WAY -> "another membership change is in progress; wait until it has finished";
            case NOT_CAUGHT_UP -> "the learner is lagging or not responding; wait until its lag is small";
            case ALREADY_MEMBER -> "the controller is already a member";
            case ALREADY_VOTER -> "the controller is already a voter";
            case ID_WAS_USED -> "this id belonged to a member that was removed; choose an id that was never used";
            case UNKNOWN_MEMBER -> "no member has this id";
            case NOT_A_VOTER -> "the controller is a learner; only a voter can be replaced";
            case LAST_VOTER -> "the last voter cannot be removed; add another voter first";
            case MAJORITY_AT_RISK ->
                "too few of the resulting voters are responding with a healthy store; restore them first";
        };
    }

    /** Answers with the current members. */
    public ServerFrame.Builder members() {
        RaftStatus status = membership.status();
        Configuration now = status.configuration();
        MembersReply.Builder reply = MembersReply.newBuilder()
                .setOwnPart(partOf(membership.state()))
                .setTerm(status.term())
                .setCommitIndex(status.commitIndex())
                .setConfigurationIndex(status.configurationIndex())
                .setCommitted(status.commitIndex() >= status.configurationIndex());
        now.members().values().forEach(member -> reply.addMembers(show(member, status)));
        now.removed().forEach(id -> reply.addRemoved(id.value()));
        return Replies.ok().setMembers(reply);
    }

    private static Member show(ConfiguredMember member, RaftStatus status) {
        String[] addresses = member.address().split(",", 2);
        Member.Builder shown = Member.newBuilder()
                .setNodeId(member.id().value())
                .setAddress(addresses[0])
                .setAdvertisedAddress(addresses[addresses.length - 1])
                .setPart(partOf(member.id(), status.configuration()))
                .setLeader(status.leader().equals(Optional.of(member.id())));
        if (member.id().equals(status.self())) {
            shown.setLagKnown(shown.getLeader()).setMatchIndex(status.last().index());
        }
        status.followers().stream()
                .filter(follower -> follower.id().equals(member.id()))
                .forEach(follower -> shown.setLagKnown(true)
                        .setMatchIndex(follower.matchIndex())
                        .setLagEntries(Math.max(0, status.last().index() - follower.matchIndex())));
        return shown.build();
    }

    private static MemberPart partOf(NodeId id, Configuration configuration) {
        if (configuration.voters().contains(id)) {
            return MemberPart.VOTER;
        }
        return configuration.isVoter(id) ? MemberPart.LEAVING_VOTER : MemberPart.LEARNER;
    }

    public static MemberPart partOf(MemberState state) {
        return switch (state) {
            case FORMING -> MemberPart.FORMING;
            case STORE_LOST -> MemberPart.STORE_LOST;
            case WAITING_TO_JOIN -> MemberPart.WAITING_TO_JOIN;
            case LEARNER -> MemberPart.LEARNER;
            case VOTER -> MemberPart.VOTER;
            case REMOVED -> MemberPart.REMOVED;
        };
    }

    private static NodeId id(String field, String value) throws BadRequestException {
        if (!ID.matcher(value).matches()) {
            throw new BadRequestException(
                    field + " must have 1 to 64 characters, none of them a dash, comma, semicolon or space");
        }
        return new NodeId(value);
    }

    private static String address(String field, String value) throws BadRequestException {
        if (!HostPort.isHostPort(value)) {
            throw new BadRequestException(field + " must be " + HostPort.FORM);
        }
        return value;
    }
}
