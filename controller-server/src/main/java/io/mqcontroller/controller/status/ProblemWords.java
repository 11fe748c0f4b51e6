package io.mqcontroller.controller.status;

import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.decide.ConvertedGroup;
import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.decide.RejectedHistory;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupProblem.Copies;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.ProblemStep;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Explains what is wrong with a group, and what to do. Nothing here says how long ago something was: what a page shows
 * must not change while nothing happens.
 */
public final class ProblemWords {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[A-Za-z0-9._/:@%+=-]+");
    private static final String RUNBOOKS = "/runbooks/";

    private final GroupInputs inputs;
    private final Finding problem;
    private final BrokerGroup group;
    private final LivenessView live;
    private final Copies copies;
    private final GroupProblem.Builder message = GroupProblem.newBuilder();

    /** Its name as an argument of a command. */
    private final String name;

    /** Lists the values of {@code MentionedReplica.state}. The names are codes that users rely on. */
    public enum Mention {
        DOWN("down"),
        STARTING("starting"),
        ALIVE("alive"),
        UNFIT("alive, but unfit"),
        RESIGNED("alive, but has resigned"),
        LEARNER("a learner"),
        NOT_IN_SYNC("alive, but not in sync"),
        LACKS_BACKLOG("alive, but lacks unconsumed messages");

        private final String text;

        Mention(String text) {
            this.text = text;
        }
    }

    /** @param assessment of the same turn as the inputs */
    ProblemWords(GroupInputs inputs, Finding problem, GroupAssessment assessment) {
        this.inputs = inputs;
        this.problem = problem;
        group = inputs.group();
        // A follower's assessment only presumes that the replicas are alive.
        live = inputs.cluster().leading() ? assessment.live() : LivenessView.EMPTY;
        copies = assessment.copies();
        name = quoted(group.key().toString());
    }

    /** Call it once. The text begins with the group's name. The steps are in order of the harm that they can do. */
    GroupProblem addTo(GroupProblem brief, String site) {
        Collection<BrokerId> mentioned = mentioned();
        Optional<String> suspect = RejectedHistory.text(group, problem);
        message.mergeFrom(brief)
                .setGroup(StateMessages.of(group.key()))
                .setText(group.key() + " " + suspect.orElseGet(() -> text(mentioned))
                        + (problem.detail().isEmpty() ? "" : ": " + problem.detail()))
                .putAllValues(values(mentioned))
                .setDetail(problem.detail())
                .setRunbook(site
                        + RUNBOOKS
                        + (suspect.isPresent()
                                ? RejectedHistory.RUNBOOK
                                : problem.reason().runbook()))
                .setMaster(StateMessages.id(group.master()))
                .addAllSyncStateSet(StateMessages.ids(group.syncStateSet().members()));
        addSteps(mentioned);
        suspect.ifPresent(_ -> message.putValues("suspectMaster", master()));
        mentioned.forEach(id -> message.addReplicasBuilder()
                .setBrokerId(id.value())
                .setAddress(group.replicas().get(id).address())
                .setAlive(live.isAlive(id))
                .setInSync(group.syncStateSet().contains(id))
                .setState(inputs.cluster().leading() ? state(id).name() : ""));
        return message.build();
    }

    /** The variable parts of {@link #text}. */
    private Map<String, String> values(Collection<BrokerId> mentioned) {
        Map<String, String> values = new TreeMap<>();
        values.put("ids", numbers(mentioned));
        values.put("master", master());
        values.put("masterEpoch", Integer.toString(group.masterEpoch()));
        Reason reason = problem.reason();
        if (reason == Reason.NO_MASTER) {
            EligibilityReport.survivor(group, live).ifPresent(id -> values.put("survivor", id.toString()));
        } else if (reason == Reason.TOO_FEW_IN_SYNC) {
            values.put("inSync", Integer.toString(copies.inSync()));
            values.put("required", Integer.toString(copies.required()));
            values.put("formerMembers", numbers(group.formerMembers()));
        } else if (reason == Reason.FIRST_ELECTION_WAITS) {
            oldMaster().ifPresent(address -> values.put("oldMaster", address));
        } else if (reason == Reason.MESSAGES_LOST) {
            values.put(
                    "losses",
                    Long.toString(
                            group.losses().stream().filter(MessageLoss::isOpen).count()));
        }
        inputs.pause().ifPresent(pause -> {
            values.put("until", Long.toString(pause.untilWallMs()));
            values.put("reason", pause.reason());
        });
        return values;
    }

    private Collection<BrokerId> mentioned() {
        return switch (problem.reason()) {
            case NO_MASTER ->
                group.syncStateSet().members().isEmpty() ? group.replicas().keySet() : worthStarting();
            case ELECTION_WAITS -> group.master().stream().toList();
            case FIRST_ELECTION_WAITS -> group.replicas().keySet();
            default -> problem.replicas();
        };
    }

    private Collection<BrokerId> worthStarting() {
        SortedSet<BrokerId> ids = new TreeSet<>(group.syncStateSet().members());
        ids.addAll(new Candidates(group, live).stoppedWithEverything());
        return ids;
    }

    private String text(Collection<BrokerId> mentioned) {
        return switch (problem.reason()) {
            case NO_MASTER ->
                "has no master, so it accepts no writes: no replica that has all acknowledged messages can be elected"
                        + states(mentioned) + EligibilityReport.atStake(group, live);
            case ELECTION_WAITS ->
                "has lost its master; another replica will be elected once the old master can no longer accept writes";
            case FAILOVER_PAUSED -> "has no live master, so it accepts no writes: " + paused();
            case ELECTIONS_PAUSED -> "accepts writes, but would not fail over: " + paused();
            case MESSAGES_LOST -> "has lost messages: " + losses();
            case MESSAGES_DELETED -> "has deleted unconsumed messages, on " + ids(mentioned);
            case MESSAGES_DROPPED -> "has dropped acknowledged messages, on " + ids(mentioned);
            case PULLS_FAIL -> "rejects most pulls and pops, on its master " + master();
            case DELIVERIES_OVERDUE -> "has overdue deliveries, on its master " + master();
            case MASTER_NOT_CONFIRMED ->
                "may not be accepting writes: its recorded master " + master()
                        + " does not report that it accepts them under masterEpoch " + group.masterEpoch();
            case STORE_REJECTS_WRITES ->
                "accepts no writes: the disk of its master " + master() + " is full or has failed";
            case MASTER_READ_ONLY ->
                "accepts no writes: the brokerPermission of its master " + master() + " forbids them";
            case SENDS_FAIL -> "fails most sends, on " + ids(mentioned);
            case NO_ROUTE -> "has no usable route, so producers cannot reach its master";
            case CHECK_FAILED -> "accepts writes, but a background check fails";
            case DISK_NEARLY_FULL -> "accepts writes, but is running out of disk space on " + ids(mentioned);
            case TOO_FEW_IN_SYNC -> "accepts no writes: " + copies.text() + states(mentioned) + formerMembers();
            case TOO_FEW_AFTER_FAILOVER ->
                "accepts writes, but would reject them after a failover: fewer replicas than minInSyncReplicas would remain"
                        + states(mentioned);
            case IDENTITY_CONFLICT ->
                "accepts writes, but a second broker uses the identity of " + ids(mentioned) + " and is rejected";
            case REPLICA_UNFIT -> worksBut() + idsAre(mentioned) + " unfit to become master";
            case FIRST_ELECTION_WAITS -> "has not had a master yet" + states(mentioned) + missingMaster();
            case LOG_DAMAGED -> "has corrupt data in the commit log of " + ids(mentioned);
            case NO_OTHER_IN_SYNC ->
                "accepts writes, but no replica could take over from master " + master() + states(mentioned);
            case ONE_REPLICA -> "accepts writes, but has only one replica, so it cannot fail over";
            case REPLICA_DEAD ->
                worksBut()
                        + idsAre(mentioned)
                        + (mentioned.stream().allMatch(this::isStarting) ? " starting" : " down");
            case REPLICA_NOT_IN_SYNC -> worksBut() + idsAre(mentioned) + " out of sync";
        };
    }

    private Optional<String> oldMaster() {
        return new ConvertedGroup(group, live).missingMaster();
    }

    private String missingMaster() {
        return oldMaster()
                .map(address -> "; it waits for its old master " + address
                        + ", because the former slaves may lack acknowledged messages")
                .orElse("");
    }

    private String formerMembers() {
        return group.formerMembers().isEmpty()
                ? ""
                : "; " + idsAre(group.formerMembers())
                        + " still electable, so due messages and committed transactions wait too";
    }

    private String worksBut() {
        return inputs.pause().isPresent() ? "accepts writes, but " : "accepts writes and can fail over, but ";
    }

    private String paused() {
        ElectionPause pause = inputs.pause().orElseThrow();
        return "automatic elections are paused until " + Instant.ofEpochSecond(pause.untilWallMs() / 1_000)
                + (pause.reason().isEmpty() ? "" : " (" + pause.reason() + ")");
    }

    private String losses() {
        List<MessageLoss> open =
                group.losses().stream().filter(MessageLoss::isOpen).toList();
        return open.get(open.size() - 1).text()
                + (open.size() == 1 ? "" : " (the newest of " + open.size() + " open losses)");
    }

    private String master() {
        return group.master().map(BrokerId::toString).orElse("none");
    }

    /** For instance {@code " (replica 1 is dead, replica 2 is alive)"}. */
    private String states(Collection<BrokerId> ids) {
        if (ids.isEmpty() || live.reports().isEmpty()) {
            return "";
        }
        return ids.stream()
                .map(id -> "replica " + id + " is " + state(id).text)
                .collect(Collectors.joining(", ", " (", ")"));
    }

    private Mention state(BrokerId id) {
        ReplicaReport report = live.of(id);
        if (!report.alive()) {
            return isStarting(id) ? Mention.STARTING : Mention.DOWN;
        }
        return switch (report.fitness()) {
            case UNFIT -> Mention.UNFIT;
            case RESIGNED -> Mention.RESIGNED;
            case LEARNER -> Mention.LEARNER;
            case FIT -> {
                if (!group.syncStateSet().contains(id)) {
                    yield Mention.NOT_IN_SYNC;
                }
                yield new Candidates(group, live).lacksBacklog(id) ? Mention.LACKS_BACKLOG : Mention.ALIVE;
            }
        };
    }

    private boolean isStarting(BrokerId id) {
        return inputs.replicas().get(inputs.indexOf(id)).starting();
    }

    private static String numbers(Collection<BrokerId> ids) {
        return ids.stream().map(BrokerId::toString).collect(Collectors.joining(", "));
    }

    private static String ids(Collection<BrokerId> ids) {
        return (ids.size() == 1 ? "replica " : "replicas ") + numbers(ids);
    }

    private static String idsAre(Collection<BrokerId> ids) {
        return ids(ids) + (ids.size() == 1 ? " is" : " are");
    }

    /** Adds a step, to which the caller may add its command, risk and values. */
    private ProblemStep.Builder step(StepKind kind, String text) {
        return message.addStepsBuilder().setCode(kind.name()).setText(text);
    }

    private void addSteps(Collection<BrokerId> mentioned) {
        if (problem.reason() != Reason.MESSAGES_LOST) {
            step(StepKind.LOOK, "Check which replicas are alive and in sync, and what prevents an election.")
                    .setCommand("mqctl group describe " + name);
        }
        List<BrokerId> dead = mentioned.stream().filter(id -> !live.isAlive(id)).toList();
        switch (problem.reason()) {
            case NO_MASTER -> {
                startAgain(dead);
                afterLossOfAll();
            }
            case MESSAGES_LOST -> afterLoss(dead);
            case FAILOVER_PAUSED, ELECTIONS_PAUSED -> {
                startAgain(dead);
                step(StepKind.RESUME_ELECTIONS, "When the maintenance is over, resume automatic elections.")
                        .setCommand(inputs.pause().orElseThrow().allGroups() ? "mqctl resume" : "mqctl resume " + name);
            }
            case FIRST_ELECTION_WAITS -> beforeFirstElection(mentioned, dead);
            case LOG_DAMAGED -> mentioned.forEach(this::repair);
            case NO_OTHER_IN_SYNC, REPLICA_DEAD -> {
                startAgain(dead);
                dead.stream().filter(id -> !isStarting(id)).forEach(this::remove);
            }
            case TOO_FEW_IN_SYNC, TOO_FEW_AFTER_FAILOVER -> {
                startAgain(dead);
                if (mentioned.isEmpty()) {
                    addReplica("another");
                }
            }
            case ONE_REPLICA -> {
                addReplica("a second");
                step(StepKind.EXPECT_ONE_REPLICA, "If one replica is intended, declare that to clear this problem.")
                        .setCommand("mqctl group expect " + name + " --replicas 1");
            }
            case STORE_REJECTS_WRITES, DISK_NEARLY_FULL ->
                step(StepKind.FREE_DISK_SPACE, "Free or add disk space on each replica, and check the disks.");
            case IDENTITY_CONFLICT ->
                step(
                        StepKind.STOP_COPY,
                        "Stop the rejected broker, and keep its store: it may hold messages that no replica has.");
            case ELECTION_WAITS,
                    MASTER_NOT_CONFIRMED,
                    REPLICA_NOT_IN_SYNC,
                    REPLICA_UNFIT,
                    MASTER_READ_ONLY,
                    SENDS_FAIL,
                    NO_ROUTE,
                    PULLS_FAIL,
                    DELIVERIES_OVERDUE,
                    MESSAGES_DELETED,
                    MESSAGES_DROPPED,
                    CHECK_FAILED -> {
                // Passes, or the first step says what is in the way.
            }
        }
    }

    /** A restart would throw away the progress of a broker that is loading its store. */
    private void startAgain(Collection<BrokerId> dead) {
        stepAbout(dead.stream().filter(this::isStarting).toList(), StepKind.AWAIT_START, "Wait for the start of");
        stepAbout(dead.stream().filter(id -> !isStarting(id)).toList(), StepKind.START_REPLICAS, "Restart");
    }

    private void stepAbout(List<BrokerId> brokers, StepKind kind, String verb) {
        if (!brokers.isEmpty()) {
            String where = brokers.stream()
                    .map(id -> id + " at " + group.replicas().get(id).address())
                    .collect(Collectors.joining(", "));
            step(kind, verb + (brokers.size() == 1 ? " broker " : " brokers ") + where + ".")
                    .putValues("where", where);
        }
    }

    private void addReplica(String which) {
        step(
                StepKind.ADD_REPLICA,
                "Start " + which + " broker with the same brokerClusterName and brokerName, and an empty store.");
    }

    private void repair(BrokerId id) {
        step(StepKind.REPAIR_LOG, "Have replica " + id + " replicate the corrupt range again, and check its disk.")
                .setCommand("mqctl group repair " + name + " --id " + id)
                .putValues("id", id.toString());
    }

    private void remove(BrokerId id) {
        String text =
                "Only if replica " + id + " is lost permanently: remove it, or start an empty broker in its place.";
        step(StepKind.REMOVE_REPLICA, text)
                .setCommand("mqctl group clean " + name + " " + id + " --yes")
                .setRisk("Messages that only this replica has are lost. The replica cannot return under the same id."
                        + " With fewer than three replicas, an unset minInSyncReplicas returns to 1.")
                .putValues("id", id.toString());
    }

    private void beforeFirstElection(Collection<BrokerId> replicas, Collection<BrokerId> dead) {
        oldMaster()
                .ifPresent(address -> step(
                                StepKind.START_OLD_MASTER, "Start the old master " + address + " in controller mode.")
                        .putValues("address", address));
        startAgain(dead);
        Optional<BrokerId> running = replicas.stream().filter(live::isAlive).findFirst();
        if (running.isPresent()) {
            step(
                            StepKind.FORESEE_FIRST_ELECTION,
                            "If all replicas of the group are running, check what an election would lose now.")
                    .setCommand("mqctl group elect " + name + " --to " + running.get() + " --dry-run");
        }
    }

    private void afterLoss(Collection<BrokerId> deadHolders) {
        step(StepKind.LIST_TRUNCATED, "Check what was lost, and which replica has saved it.")
                .setCommand("mqctl group truncated list " + name);
        startAgain(deadHolders);
        if (group.losses().stream()
                .anyMatch(loss -> loss.isOpen() && loss.truncation().isPresent())) {
            step(StepKind.RESEND_TRUNCATED, "Resend the saved messages to the current master.")
                    .setCommand("mqctl group truncated resend " + name + " --yes")
                    .setRisk("Consumers receive the messages out of order, and may receive some twice.");
        }
        step(StepKind.DISMISS_LOSS, "Only if the messages are not needed or cannot be recovered: dismiss the loss.")
                .setCommand("mqctl group truncated dismiss " + name + " --yes")
                .setRisk("The messages are not delivered, and their saved copy expires.");
    }

    private void afterLossOfAll() {
        Candidates candidates = new Candidates(group, live);
        if (UncleanPolicy.leastLoss(group, live)
                .filter(id -> !candidates.isClean(id))
                .isPresent()) {
            step(StepKind.FORESEE_UNCLEAN_ELECTION, "Check what an unclean election of this group would lose.")
                    .setCommand("mqctl group elect " + name + " --unclean --dry-run");
            step(
                            StepKind.ELECT_WITH_LOSS,
                            "Only if all in-sync replicas are lost permanently: elect the best live replica.")
                    .setCommand("mqctl group elect " + name + " --unclean --yes")
                    .setRisk("Acknowledged messages that the new master lacks are lost.");
        }
        if (group.replicas().keySet().stream().noneMatch(id -> live.isAlive(id) || isStarting(id))) {
            step(StepKind.REMOVE_GROUP, "Only if the group is no longer needed: remove it.")
                    .setCommand("mqctl group clean " + name + " --all --yes")
                    .setRisk("The controllers delete their record of the group permanently.");
        }
    }

    /** The text as one word for a shell: a broker may call itself whatever it likes. */
    static String quoted(String text) {
        return NEEDS_NO_QUOTES.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
