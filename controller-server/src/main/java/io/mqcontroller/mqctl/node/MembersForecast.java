package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.Member;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.MembersReply;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Dry run of a membership change: the voters after it. Whether a learner has caught up is checked by the leader alone,
 * when the change is made.
 */
final class MembersForecast {
    private final MembersReply members;

    MembersForecast(MembersReply members) {
        this.members = members;
    }

    Report removing(String id) throws CallException {
        boolean known = members.getMembersList().stream()
                .anyMatch(member -> member.getNodeId().equals(id));
        if (!known) {
            throw new CallException(
                    ExitCode.PRECONDITION, id + " is not a member; \"mqctl node list\" lists the members");
        }
        return report(id, voters().filter(voter -> !voter.equals(id)).toList());
    }

    Report replacing(String voter, String learner) throws CallException {
        if (voters().noneMatch(voter::equals)) {
            throw new CallException(
                    ExitCode.PRECONDITION, voter + " is not a voter; \"mqctl node list\" lists the members");
        }
        boolean learns = members.getMembersList().stream()
                .anyMatch(member -> member.getNodeId().equals(learner) && member.getPart() == MemberPart.LEARNER);
        if (!learns) {
            throw new CallException(
                    ExitCode.PRECONDITION, learner + " is not a learner; add it with \"mqctl node add\" first");
        }
        return report(voter, voters().map(id -> id.equals(voter) ? learner : id).toList());
    }

    private Stream<String> voters() {
        return members.getMembersList().stream()
                .filter(member -> member.getPart() == MemberPart.VOTER)
                .map(Member::getNodeId);
    }

    private static Report report(String removed, List<String> voters) throws CallException {
        if (voters.isEmpty()) {
            throw new CallException(ExitCode.PRECONDITION, "cannot remove " + removed + ": it is the last voter");
        }
        int needed = voters.size() / 2 + 1;
        return new Report("NodeChangeForeseen")
                .field("possible", true)
                .field("removed", removed)
                .field("voters", voters)
                .field("needed", needed)
                .line("possible: " + String.join(", ", voters) + " would vote, with a quorum of " + needed + "; the id "
                        + removed + " could never be reused");
    }
}
