package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.fixtures.InternalErrors;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.scenario.campaigns.Outcome.GroupOutcome;
import io.mqcontroller.raft.linearizability.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * One run: starts the cluster of a plan, has clients work while the incidents of the plan happen, heals everything, and looks
 * whether all promises were kept.
 */
final class Campaign {
    private static final int MORE = 50;
    /**
     * What a consumer may be told once more: since its last commit, 5 s, since that was written, 5 s, and until queues are shared out
     * anew, 20 s.
     */
    private static final long REPEATED_WITHIN_MS = 40_000;
    /** With asynchronous replication a master's last messages may be lost with it, not older ones. */
    private static final long LAST_OF_A_MASTER_MS = 20_000;

    private final Plan plan;
    private final CampaignCluster cluster;
    private final Clients clients;
    private final long startNanos = System.nanoTime();
    private final List<String> violations = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final List<Incident> struck = new ArrayList<>();
    private final List<GroupOutcome> groups = new ArrayList<>();
    private Optional<HealthWatch> health = Optional.empty();
    private long wholeAfterMs = -1;

    private Campaign(Plan plan, CampaignCluster cluster, Clients clients) {
        this.plan = plan;
        this.cluster = cluster;
        this.clients = clients;
    }

    static Outcome run(Plan plan) throws IOException, InterruptedException {
        System.out.println("CAMPAIGN " + plan);
        try (CampaignCluster cluster = new CampaignCluster(plan);
                Clients clients = new Clients(plan, cluster)) {
            Campaign campaign = new Campaign(plan, cluster, clients);
            try {
                campaign.run();
            } catch (RuntimeException | AssertionError brokenOff) {
                // As an outcome, so that its evidence is kept and the next seed is run.
                campaign.violations.add("the run broke off: " + brokenOff);
            } finally {
                campaign.health.ifPresent(HealthWatch::close);
            }
            Outcome outcome = new Outcome(
                    plan, campaign.story, campaign.struck, campaign.wholeAfterMs, campaign.groups, campaign.violations);
            if (!outcome.violations().isEmpty() || Boolean.getBoolean("campaign.keep")) {
                Evidence.keep(outcome, cluster);
            }
            return outcome;
        }
    }

    private void run() throws IOException, InterruptedException {
        check("everything starts", cluster::start);
        if (violations.isEmpty()) {
            check("clients begin to work", clients::start);
        }
        if (!violations.isEmpty()) {
            return;
        }
        phase("works");
        health = watchHealth();
        long beginMs = System.currentTimeMillis();
        Incidents incidents = Incidents.run(cluster, plan.incidents());
        health.ifPresent(this::checkOutagesWereReported);
        story.addAll(incidents.story());
        struck.addAll(incidents.struck());
        violations.addAll(incidents.notUndone());
        cluster.network().heal();
        phase("is left alone");
        check("everything is upgraded", cluster::upgrade);
        long healedNanos = System.nanoTime();
        check("every group is whole again", cluster::heal);
        wholeAfterMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - healedNanos);
        phase("is whole");
        for (int i = 0; violations.isEmpty() && i < plan.groups().size(); i++) {
            Load sides = clients.sides().get(i);
            check("the group acknowledges", () -> sides.awaitMore(MORE));
        }
        EventWindow window = new EventWindow("seed " + plan.seed(), beginMs, beginMs, System.currentTimeMillis());
        clients.stopSending();
        phase("gets no messages any more");
        for (int i = 0; i < plan.groups().size(); i++) {
            groups.add(checkMessages(i));
        }
        checkConsumers();
        clients.application().ifPresent(application -> checkApplication(application, window));
        checkControllers();
        for (Path folder : cluster.folders().values()) {
            InternalErrors.in(folder).forEach(error -> violations.add("an internal error in " + error));
        }
        phase("is checked");
    }

    /** Only the current agent counts sends, and the reference application uses only groups that have it. */
    private Optional<HealthWatch> watchHealth() {
        if (clients.application().isEmpty() || !cluster.controllers().kind().isOurs()) {
            return Optional.empty();
        }
        HealthWatch watch = new HealthWatch(
                () -> cluster.mqctl("group", "list", "-o", "json").output(),
                plan.names(GroupPlan::losesNothing)::contains);
        // A watch that never sees "ok" could find no violation.
        check(
                "healthy groups are ok",
                () -> cluster.groups().get(0).await("the state is ok", 60, watch::wasEverOk, ok -> ok));
        return Optional.of(watch);
    }

    private void checkOutagesWereReported(HealthWatch watch) {
        watch.unreportedOutage(clients.application().orElseThrow().sends())
                .ifPresent(fromMs -> violations.add(
                        "the application's groups were ok while most sends failed for 10 s from " + fromMs));
    }

    private void phase(String now) {
        System.out.printf(
                "CAMPAIGN %d s: the cluster %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos), now);
    }

    private GroupOutcome checkMessages(int number) {
        GroupPlan group = plan.groups().get(number);
        Load ofGroup = clients.sides().get(number);
        List<Send> lost = new ArrayList<>();
        check(
                group.name() + ": all that is there can be read",
                () -> lost.addAll(
                        ofGroup.finishAndCheck(Rule.REJECTED_AND_STORED).lost()));
        // A full disk may leave half a message in the log, and RocketMQ gives its offset to another one.
        if (!wasStruckBy(IncidentKind.MASTER_WITH_FULL_DISK, number)) {
            check(group.name() + ": offsets follow each other", () -> ofGroup.check(List.of(Rule.WRONG_OFFSET)));
        }
        boolean bothAtOnce = !ofGroup.checker().violations(Rule.TWO_MASTERS).isEmpty();
        if (group.allHaveAgents()) {
            check(group.name() + ": brokers take turns", () -> ofGroup.check(Rule.SPLIT_BRAIN));
        }
        // One is enough: judging each of thousands would take an hour.
        lost.stream()
                .filter(send ->
                        !mayBeLost(number, send, broker -> broker.address().equals(send.broker())))
                .findFirst()
                .ifPresent(first -> violations.add(group.name() + ": " + lost.size()
                        + " acknowledged and gone, the first against the rule " + first));
        check(group.name() + ": all replicas hold the same", () -> awaitEqualLogs(number));
        if (group.allHaveAgents()) {
            check(group.name() + ": all replicas know the newest epoch", () -> awaitEqualEpochs(number));
        }
        return new GroupOutcome(
                group,
                ofGroup.acknowledged(),
                lost.size(),
                bothAtOnce,
                ofGroup.history().longestSilenceMs(0));
    }

    private boolean wasStruckBy(IncidentKind kind, int number) {
        return struck.stream().anyMatch(incident -> incident.kind() == kind && incident.group() == number);
    }

    /** @param byWhom the brokers that may have acknowledged it */
    private boolean mayBeLost(int number, Send send, Predicate<Broker> byWhom) {
        GroupPlan group = plan.groups().get(number);
        if (!group.allAck() && !group.allHaveAgents()) {
            return true;
        }
        return IntStream.range(0, group.replicas().size())
                .filter(i -> !group.allAck() || group.replicas().get(i).dropsSlavesUnasked())
                .mapToObj(cluster.brokers(number)::get)
                .filter(byWhom)
                .anyMatch(broker -> clients.sides()
                        .get(number)
                        .history()
                        .isAmongTheLastOf(broker.address(), send.endMs(), LAST_OF_A_MASTER_MS));
    }

    /** Where a log was cut, a consumer that had read the lost messages skips those that took their offsets. */
    private boolean mayBeMissed(int number, Send send) {
        GroupOutcome group = groups.get(number);
        return !group.plan().allAck() || group.lost() > 0 || mayBeLost(number, send, anyBroker -> true);
    }

    private void awaitEqualLogs(int number) {
        Broker master = cluster.master(number);
        cluster.otherBrokers(number, master)
                .forEach(slave -> cluster.groups().get(number).awaitSameLog(slave, master, 60));
    }

    /** A slave that files messages under an older epoch than its master may cut them off when it connects anew. */
    private void awaitEqualEpochs(int number) {
        cluster.groups()
                .get(number)
                .await(
                        "the epoch files end alike",
                        20,
                        () -> cluster.brokers(number).stream()
                                .map(Broker::lastEpoch)
                                .distinct()
                                .toList(),
                        ends -> ends.size() == 1);
    }

    private void checkConsumers() {
        Load traffic = clients.traffic();
        for (int i = 0; i < groups.size(); i++) {
            int number = i;
            String name = plan.groups().get(number).name();
            check(
                    name + ": all that was acknowledged is consumed",
                    () -> cluster.groups()
                            .get(number)
                            .await(
                                    "nothing is missing",
                                    90,
                                    () -> traffic.checker().lost().stream()
                                            .filter(send -> send.detail().endsWith(" " + name))
                                            .filter(send -> !mayBeMissed(number, send))
                                            .findFirst(),
                                    Optional::isEmpty));
        }

        long stepBackMs = traffic.history().longestStepBackMs(plan.names(GroupPlan::allHaveAgents));
        if (stepBackMs > REPEATED_WITHIN_MS) {
            violations.add("a consumer was told again what it had heard " + stepBackMs + " ms before the last message");
        }
    }

    /** Overlapping faults may fail sends, repeat messages and outlast a queue's lock, so those are only reported. */
    private void checkApplication(ReferenceApplication application, EventWindow window) {
        check("the reference application receives every kind of message", application::awaitAllDelivered);
        application.history().setWrongClocks(cluster.wrongClocks());
        health.ifPresent(watch -> application.history().setHealth(watch.samples()));
        Checker checker = application.checker();
        System.out.println(
                "CAMPAIGN the reference application saw:\n" + EventTable.of(checker.reports(List.of(window))));
        List<Rule> rules = new ArrayList<>(List.of(Rule.EARLY, Rule.REORDERED, Rule.PHANTOM));
        health.ifPresent(_ -> rules.add(Rule.OVERDUE));
        for (Rule rule : rules) {
            checker.violations(rule).stream()
                    .findFirst()
                    .ifPresent(first -> violations.add("the reference application saw " + first));
        }
    }

    private void checkControllers() throws InterruptedException {
        if (!cluster.controllers().kind().isOurs()) {
            return;
        }
        OperatorCommand.Result verified = cluster.mqctl("verify");
        if (verified.exitCode() != 0) {
            violations.add("the controllers hold different things: " + verified);
        }
        if (clients.history().isPresent()) {
            Verdict verdict = clients.history().get().finish();
            if (verdict.kind() == Verdict.Kind.NOT_LINEARIZABLE) {
                violations.add("what clients were told by the controllers can't be true: " + verdict);
            } else if (verdict.kind() == Verdict.Kind.UNDECIDED) {
                violations.add(
                        "it is not known whether what clients were told by the controllers can be true: " + verdict);
            }
        }
    }

    private void check(String what, Runnable check) {
        try {
            check.run();
        } catch (AssertionError | IllegalStateException broken) {
            violations.add(what + ": " + broken.getMessage());
        }
    }
}
