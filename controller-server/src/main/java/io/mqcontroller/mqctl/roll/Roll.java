package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.client.ChildProcess;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.machine.Replicas;
import io.mqcontroller.mqctl.machine.StaleRoutes;
import io.mqcontroller.mqctl.machine.StopText;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.StopFinding;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Takes the steps of a {@link RollPlan} through drain, command, recovery and undrain, and records the progress. */
@NullMarked
final class Roll {
    private static final String LIMIT = "--wait sets this limit";

    /**
     * The operator's options.
     *
     * @param atMost limits each wait, and the command
     * @param settle the time that clients get to leave a former master
     */
    record Options(int parallel, boolean allowDowntime, Duration atMost, Duration settle) {}

    private final Session session;
    private final Controllers controllers;
    private final RollProgress progress;
    private final Options options;
    private final RollPlan<RollTarget> plan;
    private final int total;

    /** Whether the step began against the leader's objection. No other target may join it then. */
    private boolean overridden;

    /** @param all includes the targets that are done */
    Roll(Session session, Controllers controllers, RollProgress progress, List<RollTarget> all, Options options) {
        this.session = session;
        this.controllers = controllers;
        this.progress = progress;
        this.options = options;
        total = all.size();
        plan = new RollPlan<>(
                all.stream().filter(target -> !progress.isDone(target)).toList(),
                all.stream().filter(progress::isUnfinished).toList(),
                options.parallel());
    }

    /** Restarts all targets, each with its command. */
    void run(Map<RollTarget, List<String>> commands) throws CallException {
        while (!plan.isFinished()) {
            StaleRoutes routes = formStep();
            List<RollTarget> due = new ArrayList<>();
            for (RollTarget target : plan.step()) {
                if (progress.executedAtWallMs(target).isEmpty()
                        || checkRestarted(target).isPresent()) {
                    due.add(target);
                }
            }
            if (!due.isEmpty()) {
                awaitDrained(routes);
                execute(due, commands);
            }
            finishStep();
        }
    }

    /** Finishes the step that the caller of {@code mqctl} has restarted, and returns the next one; empty if the roll is complete. */
    List<RollTarget> release() throws CallException {
        while (!plan.isFinished()) {
            StaleRoutes routes = formStep();
            List<RollTarget> due = plan.step().stream()
                    .filter(target -> progress.executedAtWallMs(target).isEmpty())
                    .toList();
            if (!due.isEmpty()) {
                awaitDrained(routes);
                progress.executed(due, System.currentTimeMillis());
                return due;
            }
            finishStep();
        }
        return List.of();
    }

    private StaleRoutes formStep() throws CallException {
        StaleRoutes routes = new StaleRoutes(session, controllers, options.settle());
        if (plan.step().isEmpty()) {
            await(() -> admit(routes));
            say("draining");
        }
        return routes;
    }

    /** Drains as many targets as the leader accepts. Returns the first objection if it accepts none. */
    private Optional<String> admit(StaleRoutes routes) throws CallException {
        if (plan.step().isEmpty()) {
            plan.retry();
            overridden = false;
            Optional<String> trouble = plan.candidate().orElseThrow().checkOthers(Replicas.NONE);
            if (trouble.isPresent()) {
                return trouble;
            }
        }
        List<String> objections = new ArrayList<>();
        for (Optional<RollTarget> next = plan.candidate(); next.isPresent() && !overridden; next = plan.candidate()) {
            Optional<String> objection = tryDrain(next.get(), routes);
            objection.ifPresentOrElse(_ -> plan.rejected(), plan::accepted);
            objection.ifPresent(objections::add);
        }
        return plan.step().isEmpty() ? Optional.of(objections.getFirst()) : Optional.empty();
    }

    /** The forecast comes first, so that a conflict is no rejected request in the leader's log, and no entry in the progress file. */
    private Optional<String> tryDrain(RollTarget target, StaleRoutes routes) throws CallException {
        boolean first = plan.step().isEmpty();
        DrainReply forecast = target.client().forecast();
        boolean override = first && (options.allowDowntime() || (forecast.getRejected() && target.overrides(forecast)));
        if (!override && has(forecast.getStop().getObstaclesList(), "LIVENESS_UNKNOWN")) {
            // A drain of this step may have moved the leadership. The new leader would reject every other candidate for
            // a moment.
            throw new CallException(ExitCode.UNAVAILABLE, StopText.mayNotStop(target.name(), forecast.getStop()));
        }
        if (!progress.isUnfinished(target)) {
            if (isAnyDrained(forecast)) {
                return Optional.of(target.name() + " is already drained; finish that maintenance, and undrain it");
            } else if (!override && (forecast.getRejected() || !(first || isCheckedAgainstOthers(forecast)))) {
                return Optional.of(objection(target, forecast));
            }
            progress.begin(target);
        }
        DrainReply reply = target.drain(override);
        if (!reply.getRejected()) {
            routes.observe(reply);
            overridden = reply.getStop().getObstaclesCount() > 0;
        } else if (!isAnyDrained(reply)) {
            // Another drain came between the two requests. A target that is drained, because a reply was lost, joins
            // the step.
            progress.forget(target);
            return Optional.of(objection(target, reply));
        }
        return Optional.empty();
    }

    private static boolean isAnyDrained(DrainReply reply) {
        return reply.getReplicasList().stream().anyMatch(DrainedReplica::getDrained)
                || reply.getControllersList().stream().anyMatch(DrainedController::getDrained);
    }

    /** A 0.7.0 leader has no rule, and beside a 0.7.0 member the leader cannot record the drain of a controller or a name server. */
    private static boolean isCheckedAgainstOthers(DrainReply forecast) {
        return StopText.isYes(forecast.getStop()) && !has(forecast.getStop().getWarningsList(), "NOT_RECORDED");
    }

    private static boolean has(List<StopFinding> findings, String code) {
        return findings.stream().anyMatch(finding -> finding.getCode().equals(code));
    }

    static String objection(RollTarget target, DrainReply rejection) {
        return StopText.mayNotStop(target.name(), rejection.getStop()) + " (--allow-downtime accepts this)";
    }

    private void awaitDrained(StaleRoutes routes) throws CallException {
        routes.await(() -> checkDrained(routes), options.atMost(), LIMIT, this::say);
    }

    private Optional<String> checkDrained(StaleRoutes routes) throws CallException {
        List<RollTarget> step = plan.step();
        Optional<String> left = step.getFirst().checkOthers(RollTarget.replicasOf(step));
        for (int i = 0; i < step.size() && left.isEmpty(); i++) {
            left = checkDrained(step.get(i), routes);
        }
        return left;
    }

    private Optional<String> checkDrained(RollTarget target, StaleRoutes routes) throws CallException {
        // After a failure elsewhere, the targets of a step may need each other.
        boolean alone = plan.step().size() == 1;
        DrainReply reply = routes.observe(target.drain(alone && options.allowDowntime()));
        if (reply.getRejected()) {
            if (!target.overrides(reply)) {
                return Optional.of(
                        alone ? objection(target, reply) : StopText.mayNotStop(target.name(), reply.getStop()));
            }
            reply = routes.observe(target.drain(true));
        }
        // If a role has nowhere to go, the leader has objected, and that was overridden.
        return target.client().rolesLeft(reply, true);
    }

    /** Runs the commands concurrently. If one fails, the others still finish and are recorded, so that a resumed roll skips them. */
    private void execute(List<RollTarget> due, Map<RollTarget, List<String>> commands) throws CallException {
        long startedAtWallMs = System.currentTimeMillis();
        Map<RollTarget, CompletableFuture<Optional<String>>> runs = new LinkedHashMap<>();
        for (RollTarget target : due) {
            List<String> command = commands.getOrDefault(target, List.of());
            say(target.name(), "running " + String.join(" ", command));
            runs.put(target, CompletableFuture.supplyAsync(() -> failureOf(command), Thread::startVirtualThread));
        }
        List<String> failures = new ArrayList<>();
        for (Map.Entry<RollTarget, CompletableFuture<Optional<String>>> run : runs.entrySet()) {
            Optional<String> failure = run.getValue().join();
            if (failure.isEmpty()) {
                progress.executed(List.of(run.getKey()), startedAtWallMs);
            } else {
                failures.add(
                        (plan.step().size() == 1 ? "" : "for " + run.getKey().name() + ", ") + failure.get());
            }
        }
        if (!failures.isEmpty()) {
            throw new CallException(ExitCode.FAILED, String.join("; ", failures));
        }
    }

    private Optional<String> failureOf(List<String> command) {
        try {
            ChildProcess.run(command, options.atMost(), session.err());
            return Optional.empty();
        } catch (CallException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void finishStep() throws CallException {
        say("waiting for the restart, and until all replicas are in sync");
        for (RollTarget target : plan.step()) {
            await(() -> checkRestarted(target));
        }
        for (RollTarget target : plan.step()) {
            await(target::checkRecovered);
            await(() -> {
                target.client().end();
                return Optional.empty();
            });
            progress.finish(target);
        }
        say("done");
        plan.completeStep();
    }

    /** A command may return before the old process has stopped, so only the uptime proves a restart. */
    private Optional<String> checkRestarted(RollTarget target) throws CallException {
        return target.checkRestarted(
                System.currentTimeMillis() - progress.executedAtWallMs(target).orElseThrow());
    }

    private void await(Waiting.Step step) throws CallException {
        session.waiting().poll(Waiting.patiently(step), options.atMost(), LIMIT);
    }

    private void say(String text) {
        say(plan.step().stream().map(RollTarget::name).collect(Collectors.joining(", ")), text);
    }

    private void say(String names, String text) {
        session.err().println("[" + (total - plan.waiting()) + "/" + total + "] " + names + ": " + text);
    }
}
