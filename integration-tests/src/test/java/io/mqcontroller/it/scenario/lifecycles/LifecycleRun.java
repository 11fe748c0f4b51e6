package io.mqcontroller.it.scenario.lifecycles;

import static io.mqcontroller.it.scenario.lifecycles.OperatedGroup.WITHIN_SECONDS;
import static io.mqcontroller.it.scenario.lifecycles.OperatedGroup.filesOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.UnlistedFiles;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.InternalErrors;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.ProcessLogs;
import io.mqcontroller.shared.broker.BrokerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Carries out a {@link LifecyclePlan} on real processes. The steps and the logs of a failed run are kept. */
final class LifecycleRun {
    private final OperatedGroup group;
    private final TestCluster cluster;
    private final Applications applications;
    private final GroupCheck check;
    private final Mistakes mistakes;
    private final StoreFiles backup;
    private final List<String> journal = new ArrayList<>();
    private Broker victim;
    private boolean offsetsMayBeStale;

    private LifecycleRun(OperatedGroup group) {
        this.group = group;
        cluster = group.cluster();
        applications = new Applications(cluster);
        check = new GroupCheck(group, applications);
        mistakes = new Mistakes(group, applications, check);
        backup = new StoreFiles(cluster.folder().resolve("backup"));
    }

    static void run(LifecyclePlan plan) throws IOException {
        run(plan, false);
    }

    /** The application starts after the plan, whose steps expire and truncate messages on purpose. */
    static void runAndServeApplication(LifecyclePlan plan) throws IOException {
        run(plan, true);
    }

    private static void run(LifecyclePlan plan, boolean withApplication) throws IOException {
        try (OperatedGroup group = new OperatedGroup(LifecyclePlan.isAsynchronous(plan.seed()))) {
            LifecycleRun run = new LifecycleRun(group);
            try {
                run.play(plan, withApplication);
            } catch (AssertionError | IOException | RuntimeException e) {
                throw run.failure(plan, e);
            }
        }
    }

    private void play(LifecyclePlan plan, boolean withApplication) throws IOException {
        note("seed " + plan.seed() + ": a group of " + plan.replicas());
        group.form(plan.replicas());
        applications.setUp();
        for (Step step : plan.steps()) {
            note(step.toString());
            take(step);
        }
        if (withApplication) {
            serveApplication(Damage.draw(plan.seed()));
        }
        note("end");
        assertEquals(List.of(), InternalErrors.in(cluster.folder()));
        group.replicas().forEach(broker -> assertEquals(List.of(), UnlistedFiles.in(broker.store())));
    }

    /** Every replica is master once, with the store that the plan has left it. The first of them has been damaged as well. */
    private void serveApplication(List<Damage> damages) throws IOException {
        Broker damaged = group.slaves().get(0);
        Folders.delete(backup.root());
        group.snapshot(damaged, backup);
        note("the reference application");
        try (ReferenceApplication application = ReferenceApplication.start(cluster, "shop", ShortTimers.CLIENTS)) {
            application.awaitBalanced();
            note("damage " + damages);
            applications.sendLongTimed();
            group.kill(damaged);
            for (Damage damage : damages) {
                damage.applyTo(damaged.store(), backup.root());
            }
            if (damaged.resetStore()) {
                note("the store has lost a whole part, and was reset");
                assertTrue(
                        damages.contains(new Damage(BrokerState.COMMIT_LOG, Damage.Fault.LOST))
                                || damages.contains(new Damage(BrokerState.RECOVERY_CHECKPOINT, Damage.Fault.LOST)),
                        "the broker must repair this damage itself");
            }
            group.start(damaged);
            for (Broker slave : group.slaves()) {
                group.awaitAllInSync();
                group.switchOver(slave);
                application.awaitFlow();
            }
            assertEquals(List.of(), application.finish().violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM));
        }
        applications.awaitDelivery(applications.topics());
        check.awaitOk();
    }

    private void take(Step step) throws IOException {
        switch (step.kind()) {
            case CREATE_TOPIC -> step.topics().forEach(applications::create);
            case DELETE_TOPIC -> step.topics().forEach(applications::delete);
            case SEND -> step.topics().forEach(applications::send);
            case CONSUME -> {
                for (Topic topic : step.topics()) {
                    applications.consume(topic);
                }
            }
            case RESET_OFFSET -> step.topics().forEach(topic -> applications.resetOffset(topic, step.choice()));
            case EXPIRE -> {
                applications.fillFile();
                group.expire();
                applications.onExpiry();
            }
            case CHECK -> check.awaitOk();
            case SWITCH_OVER -> {
                group.awaitAllInSync();
                group.switchOver(group.slaves().get(0));
            }
            case RESTART_CONTROLLER -> group.restartController();
            case KILL_MASTER -> kill(cluster.master());
            case KILL_SLAVE -> kill(group.slave(step.choice()));
            case LOSE_TAIL -> {
                victim = cluster.master();
                group.loseTail(() -> applications.sendUnreplicated(step.topics()));
            }
            case KILL_ALL -> {
                victim = group.replicas().get(step.choice() % group.replicas().size());
                offsetsMayBeStale = true;
                group.killAll();
            }
            case BACK_UP -> {
                Folders.delete(backup.root());
                group.snapshot(group.slave(step.choice()), backup);
            }
            case EMPTY_STORE -> filesOf(victim).emptyExceptIdentity();
            case LOSE_COMMIT_LOG -> {
                filesOf(victim).deleteCommitLog();
                victim.resetStore();
            }
            case RESTORE -> filesOf(victim).restoreFrom(backup);
            case START_FIRST -> {
                group.start(victim);
                cluster.awaitGroup(
                        "the first broker is back", WITHIN_SECONDS, view -> OperatedGroup.isAlive(victim, view));
            }
            case START -> startStopped();
            case REMOVE -> group.remove(victim);
            case ADD -> group.start(group.newBroker());
            case START_RESIZED -> mistakes.startResized(victim, step.choice());
            case START_AT_LAST_FILE -> mistakes.startAtLastFile(victim);
            case RENAME -> mistakes.rename();
            case CLONE -> mistakes.cloneStore(group.slave(step.choice()));
        }
    }

    private void kill(Broker broker) {
        victim = broker;
        group.kill(broker);
    }

    private void startStopped() throws IOException {
        group.startStopped();
        if (offsetsMayBeStale) {
            group.awaitAllInSync();
            applications.commitAgain();
            offsetsMayBeStale = false;
        }
    }

    /** With the time of day, as in the logs of the processes. */
    private void note(String text) {
        String line = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " " + text;
        journal.add(line);
        System.out.println("LIFECYCLE " + line);
    }

    private AssertionError failure(LifecyclePlan plan, Throwable cause) throws IOException {
        Path kept = Checkout.root().resolve("integration-tests/target/lifecycle/" + plan.seed());
        Folders.delete(kept);
        Files.createDirectories(kept);
        Files.writeString(kept.resolve("outcome.txt"), String.join("\n", journal) + "\n" + cause + "\n");
        ProcessLogs.copy(cluster.folder(), kept);
        return new AssertionError(
                "-Dlifecycle.seed=" + plan.seed() + " failed at " + journal.get(journal.size() - 1)
                        + "; its steps and logs are in " + kept,
                cause);
    }
}
