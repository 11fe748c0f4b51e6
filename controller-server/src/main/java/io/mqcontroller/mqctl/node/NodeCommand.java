package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.AddLearner;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Member;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.MembersReply;
import io.mqcontroller.proto.controller.MembersRequest;
import io.mqcontroller.proto.controller.MembershipRequest;
import io.mqcontroller.proto.controller.PromoteLearner;
import io.mqcontroller.proto.controller.RemoveMember;
import io.mqcontroller.proto.controller.ReplaceVoter;
import io.mqcontroller.proto.controller.TransferLeadership;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl node}: lists the controllers, and changes their membership. */
@Command(
        name = "node",
        subcommands = {
            NodeCommand.ListAll.class,
            NodeCommand.Add.class,
            NodeCommand.Promote.class,
            NodeCommand.Remove.class,
            NodeCommand.Replace.class,
            NodeCommand.Transfer.class,
            NodeDrainCommand.Begin.class,
            NodeDrainCommand.End.class
        },
        description = "Lists the controllers, and changes the membership online, one change at a time.")
public final class NodeCommand extends CommandGroup {
    @Command(name = "list", description = "Lists the current members with their role and lag.")
    static final class ListAll extends SessionCommand {

        @Override
        public Integer call() throws CallException {
            session().print(report("Nodes", Change.members(session().controllers())));
            return ExitCode.OK.number();
        }
    }

    /** The members as they are. */
    public static Report report(String kind, MembersReply members) {
        Table table = new Table("ID", "PART", "LEADER", "LAG", "ADDRESS", "FOR BROKERS");
        List<Object> fields = new ArrayList<>();
        for (Member member : members.getMembersList()) {
            String part = member.getPart().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            Object lag = member.getLagKnown() ? (Object) member.getLagEntries() : null;
            table.row(
                    member.getNodeId(),
                    part,
                    member.getLeader() ? "*" : "-",
                    lag == null ? "-" : lag,
                    member.getAddress(),
                    member.getAdvertisedAddress());
            fields.add(Report.object(
                    "id",
                    member.getNodeId(),
                    "part",
                    member.getPart().name().toLowerCase(Locale.ROOT),
                    "leader",
                    member.getLeader(),
                    "lagEntries",
                    lag,
                    "address",
                    member.getAddress(),
                    "advertisedAddress",
                    member.getAdvertisedAddress()));
        }
        Report report = new Report(kind)
                .field("term", members.getTerm())
                .field("configurationIndex", members.getConfigurationIndex())
                .field("committed", members.getCommitted())
                .field("members", fields)
                .field("removed", members.getRemovedList())
                .table(table);
        return members.getCommitted() ? report : report.line("A membership change is in progress.");
    }

    /** Base class of membership changes; with a time limit, it repeats the request until the change is possible. */
    public abstract static class Change extends SessionCommand {
        /** Refusals that pass by themselves. */
        private static final List<String> PASSING =
                List.of("NOT_CAUGHT_UP:", "CHANGE_UNDER_WAY:", "NOT_READY:", "TRANSFERRING:");

        /** The cases of NOT_ADMITTED that pass: the new controller is still starting, so that it does not listen or respond yet. */
        private static final Pattern UNREACHABLE = Pattern.compile(
                "NOT_ADMITTED: (.*) could not be asked: .*"
                        + "(?i:finishConnect|connection (refused|timed out|reset|was closed)|no route|no answer within|timed out after)");

        private static final String MADE_OR_NOT =
                "membership changes are atomic; \"mqctl node list\" shows the current members";

        @Option(
                names = "--wait",
                paramLabel = "TIME",
                arity = "0..1",
                fallbackValue = "5m",
                converter = Session.TimeConverter.class,
                description = "Wait up to TIME until the change is possible and committed. Default TIME: 5m.")
        private Duration atMost = Duration.ZERO;

        public static MembersReply members(Controllers controllers) throws CallException {
            return controllers
                    .askLeaderOf(() -> ClientFrame.newBuilder().setMembers(MembersRequest.getDefaultInstance()))
                    .getMembers();
        }

        public static long voters(Controllers controllers) throws CallException {
            return members(controllers).getMembersList().stream()
                    .filter(member -> member.getPart() == MemberPart.VOTER)
                    .count();
        }

        boolean waits() {
            return !atMost.isZero();
        }

        void await(Waiting.Step step, String otherwise) throws CallException {
            session().waiting().until(Waiting.patiently(step), atMost, otherwise);
        }

        /** Asks for the change; with {@code --wait} again while what is in the way passes. */
        MembersReply request(Controllers controllers, MembershipRequest.Builder change) throws CallException {
            MembersReply[] done = new MembersReply[1];
            Waiting.Step attempt = () -> {
                try {
                    done[0] = controllers
                            .askLeader(true, () -> ClientFrame.newBuilder().setMembership(change))
                            .getMembers();
                    return Optional.empty();
                } catch (CallException refused) {
                    Matcher unreachable = UNREACHABLE.matcher(refused.getMessage());
                    if (unreachable.lookingAt()) {
                        String why = "NOT_ADMITTED: the leader gets no response from " + unreachable.group(1)
                                + "; start that controller, and check its address";
                        if (waits()) {
                            return Optional.of(why);
                        }
                        throw new CallException(refused.exitCode(), why);
                    }
                    if (!waits() || PASSING.stream().noneMatch(refused.getMessage()::startsWith)) {
                        throw refused;
                    }
                    return Optional.of(refused.getMessage());
                }
            };
            session().waiting().until(waits() ? Waiting.patiently(attempt) : attempt, atMost, MADE_OR_NOT);
            if (waits() && !done[0].getCommitted()) {
                await(
                        () -> {
                            done[0] = members(controllers);
                            return done[0].getCommitted()
                                    ? Optional.empty()
                                    : Optional.of("the change is not committed yet");
                        },
                        MADE_OR_NOT);
            }
            return done[0];
        }

        int show(MembersReply members) {
            session().print(report("NodeChange", members));
            return ExitCode.OK.number();
        }

        int foresee(Report forecast) {
            session().print(forecast);
            return ExitCode.OK.number();
        }

        /** @throws CallException unless the user has said that it is meant */
        static void assertMeant(boolean yes, String what) throws CallException {
            if (!yes) {
                throw new CallException(ExitCode.USAGE, what + "; add --yes to confirm, or --dry-run to preview");
            }
        }
    }

    @Command(
            name = "add",
            description = {
                "Adds a controller as a learner. Start it first, with an empty store and"
                        + " controllerInitialClusterState=existing.",
                "A learner replicates the Raft log but does not vote until it is promoted. --wait waits until it"
                        + " has caught up."
            })
    static final class Add extends Change {
        /** So near to the end of the log is near enough to be promoted. */
        private static final long SMALL_LAG = 100;

        @Parameters(
                paramLabel = "ID",
                description = "The new controller's controllerDLegerSelfId. The cluster must never have used this id.")
        private String id;

        @Option(
                names = "--address",
                required = true,
                paramLabel = "HOST:PORT",
                description = "The address that the other controllers connect to.")
        private String address;

        @Option(
                names = "--advertised",
                paramLabel = "HOST:PORT",
                description = "The address that brokers connect to, if it differs from --address.")
        private String advertised = "";

        @Override
        public Integer call() throws CallException {
            Controllers controllers = session().controllers();
            MembersReply members = request(
                    controllers,
                    MembershipRequest.newBuilder()
                            .setAddLearner(AddLearner.newBuilder()
                                    .setNodeId(id)
                                    .setAddress(address)
                                    .setAdvertisedAddress(advertised)));
            if (waits()) {
                await(
                        () -> lagOf(members(controllers)),
                        id + " was added and keeps catching up; \"mqctl node list\" shows its lag");
                return show(members(controllers));
            }
            return show(members);
        }

        private Optional<String> lagOf(MembersReply members) throws CallException {
            for (Member member : members.getMembersList()) {
                if (member.getNodeId().equals(id)) {
                    boolean near =
                            member.getLagKnown() && member.getMatchIndex() > 0 && member.getLagEntries() <= SMALL_LAG;
                    return near
                            ? Optional.empty()
                            : Optional.of(id + " lags by "
                                    + Plural.count(member.getLagEntries(), "Raft log entry", "Raft log entries"));
                }
            }
            throw new CallException(ExitCode.FAILED, id + " was removed while this command was waiting");
        }
    }

    @Command(
            name = "promote",
            description = "Promotes a learner to a voter. --wait waits until the learner has caught up.")
    static final class Promote extends Change {
        @Parameters(paramLabel = "ID", description = "The id of the learner.")
        private String id;

        @Override
        public Integer call() throws CallException {
            return show(request(
                    session().controllers(),
                    MembershipRequest.newBuilder()
                            .setPromote(PromoteLearner.newBuilder().setNodeId(id))));
        }
    }

    @Command(
            name = "remove",
            description = {
                "Permanently removes a controller. Its id cannot be reused.",
                "If the leader is removed, another controller becomes the leader."
            })
    static final class Remove extends Change {
        @Parameters(paramLabel = "ID", description = "The id of the controller.")
        private String id;

        @Option(names = "--yes", description = "Confirm the change. Required unless --dry-run is given.")
        private boolean yes;

        @Option(names = "--dry-run", description = "Show the resulting voters, and change nothing.")
        private boolean dryRun;

        @Override
        public Integer call() throws CallException {
            Controllers controllers = session().controllers();
            if (dryRun) {
                return foresee(new MembersForecast(members(controllers)).removing(id));
            }
            assertMeant(yes, id + " would be removed permanently");
            return show(request(
                    controllers,
                    MembershipRequest.newBuilder()
                            .setRemove(RemoveMember.newBuilder().setNodeId(id))));
        }
    }

    @Command(
            name = "replace",
            description = "Replaces a voter with a learner in one step. --wait waits until the learner has caught up.")
    static final class Replace extends Change {
        @Parameters(index = "0", paramLabel = "OLD", description = "The id of the voter to remove permanently.")
        private String voter;

        @Parameters(index = "1", paramLabel = "NEW", description = "The id of the learner to promote.")
        private String learner;

        @Option(names = "--yes", description = "Confirm the change. Required unless --dry-run is given.")
        private boolean yes;

        @Option(names = "--dry-run", description = "Show the resulting voters, and change nothing.")
        private boolean dryRun;

        @Override
        public Integer call() throws CallException {
            Controllers controllers = session().controllers();
            if (dryRun) {
                return foresee(new MembersForecast(members(controllers)).replacing(voter, learner));
            }
            assertMeant(yes, voter + " would be removed permanently and replaced by " + learner);
            return show(request(
                    controllers,
                    MembershipRequest.newBuilder()
                            .setReplace(
                                    ReplaceVoter.newBuilder().setVoter(voter).setLearner(learner))));
        }
    }

    @Command(name = "transfer", description = "Transfers leadership to another controller. Brokers are not affected.")
    static final class Transfer extends Change {
        @Parameters(
                paramLabel = "ID",
                arity = "0..1",
                description = "The id of the new leader. Default: the controller with the most complete Raft log.")
        private String id = "";

        @Override
        public Integer call() throws CallException {
            Controllers controllers = session().controllers();
            MembersReply before = members(controllers);
            if (before.getMembersList().stream()
                    .anyMatch(member -> member.getLeader() && member.getNodeId().equals(id))) {
                session().print(report("NodeChange", before).line(id + " is already the leader."));
                return ExitCode.OK.number();
            }
            request(
                    controllers,
                    MembershipRequest.newBuilder()
                            .setTransfer(TransferLeadership.newBuilder().setNodeId(id)));
            return show(members(controllers));
        }
    }
}
