package io.mqcontroller.agent.simulation;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.mqctl.machine.Replicas;
import io.mqcontroller.mqctl.roll.RollPlan;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.raft.simulation.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Reboots machines as {@code mqctl roll} does, by the production {@link RollPlan}; with one machine at a time, that is also the procedure
 * by hand. Unlike {@code roll}, it does not wait for the health of other replicas, so only the leader's rule protects the groups.
 */
@NullMarked
final class SimOperator {
    private static final long POLL_MS = 700;
    private static final long TIMEOUT_MS = 1_000;
    private static final int LOST_PERMILLE = 70;

    private final Maintenance maintenance;
    private final Simulation simulation;
    private final Chance chance;
    private final RollPlan<SimMachine> plan;
    private final boolean awaitsRecovery;
    private int largestStep;

    SimOperator(Maintenance maintenance, Chance chance, List<SimMachine> machines, int parallel) {
        this.maintenance = maintenance;
        this.chance = chance;
        simulation = maintenance.simulation();
        plan = new RollPlan<>(machines, List.of(), parallel);
        // A hasty operator ends a drain as soon as the machine boots.
        awaitsRecovery = parallel > 1 || chance.permille(500);
    }

    boolean isFinished() {
        return plan.isFinished();
    }

    int largestStep() {
        return largestStep;
    }

    void formStep() {
        Optional<SimMachine> candidate = plan.candidate();
        if (candidate.isPresent()) {
            propose(candidate.get());
        } else if (!plan.step().isEmpty()) {
            // The time that clients get to leave the former masters.
            after(chance.between(0, 3_000), () -> awaitPermission(0));
        } else if (!plan.isFinished()) {
            plan.retry();
            after(chance.between(POLL_MS, 2 * POLL_MS), this::formStep);
        }
    }

    private void propose(SimMachine machine) {
        if (machine.claimed) {
            plan.rejected();
            formStep();
            return;
        }
        machine.claimed = true;
        drain(machine, reply -> {
            // After a lost response, the machine may be drained although the repeated request is rejected.
            machine.claimed = !reply.getRejected()
                    || reply.getReplicasList().stream().anyMatch(DrainedReplica::getDrained)
                    || reply.getControllersList().stream().anyMatch(DrainedController::getDrained);
            if (machine.claimed) {
                plan.accepted();
            } else {
                plan.rejected();
            }
            formStep();
        });
    }

    /** Repeats the drains of the step until all of them, one after the other, say that the machine may stop. */
    private void awaitPermission(int index) {
        List<SimMachine> step = plan.step();
        if (index == step.size()) {
            reboot(step);
            return;
        }
        drain(step.get(index), reply -> {
            boolean mayStop = !reply.getRejected()
                    && reply.getReplicasList().stream().noneMatch(DrainedReplica::getMaster)
                    && reply.getControllersList().stream().noneMatch(DrainedController::getLeads);
            if (mayStop && maintenance.hasNoticedFailures()) {
                awaitPermission(index + 1);
            } else {
                after(POLL_MS, () -> awaitPermission(0));
            }
        });
    }

    private void reboot(List<SimMachine> step) {
        largestStep = Math.max(largestStep, step.size());
        List<SimMachine> away = new ArrayList<>(step);
        for (SimMachine machine : step) {
            machine.stopping = true;
            long stopMs = chance.between(0, 1_000);
            after(stopMs, chance.permille(300) ? machine::powerOff : machine::shutDown);
            after(stopMs + maintenance.downMs(), () -> {
                machine.boot();
                awaitRecovery(
                        machine,
                        () -> ask(request(machine, Drain.Action.END), _ -> {
                            machine.claimed = false;
                            maintenance.onRebooted();
                            away.remove(machine);
                            if (away.isEmpty()) {
                                plan.completeStep();
                                formStep();
                            }
                        }));
            });
        }
    }

    private void awaitRecovery(SimMachine machine, Runnable then) {
        if (!awaitsRecovery) {
            then.run();
            return;
        }
        after(
                2 * POLL_MS,
                () -> ask(service -> service.groups(new GroupQuery("", "", Optional.empty(), 100)), reply -> {
                    List<GroupStatus> groups = reply.getGroupsList();
                    if (Replicas.on(machine.host, groups)
                            .whyNotRecovered(groups)
                            .isEmpty()) {
                        then.run();
                    } else {
                        awaitRecovery(machine, then);
                    }
                }));
    }

    private void drain(SimMachine machine, Consumer<DrainReply> then) {
        ask(request(machine, Drain.Action.BEGIN), reply -> {
            simulation.note(machine.host, "may stop: " + reply.getStop().getVerdict());
            if (reply.getRejected() && maintenance.overlooks(reply)) {
                ask(request(machine, Drain.Action.BEGIN_ALLOWING_DOWNTIME), then);
            } else {
                then.accept(reply);
            }
        });
    }

    private static Function<ControllerService, CompletionStage<Reply<DrainReply>>> request(
            SimMachine machine, Drain.Action action) {
        return service -> service.drain(new Drain(new Drain.WholeMachine(machine.host), action));
    }

    /** Repeats the request until a response of the leader arrives in time. Some responses are lost. */
    private <T> void ask(Function<ControllerService, CompletionStage<Reply<T>>> request, Consumer<T> then) {
        List<T> responses = new ArrayList<>();
        long deadlineMs = simulation.virtualMs() + TIMEOUT_MS;
        after(
                chance.between(1, 20),
                () -> maintenance.leader().ifPresent(leader -> {
                    var _ = request.apply(leader.service())
                            .thenAccept(reply -> after(chance.between(1, 20), () -> {
                                if (reply instanceof Reply.Done<T> done
                                        && simulation.virtualMs() < deadlineMs
                                        && !chance.permille(LOST_PERMILLE)) {
                                    responses.add(done.value());
                                    then.accept(done.value());
                                }
                            }));
                }));
        after(TIMEOUT_MS, () -> {
            if (responses.isEmpty()) {
                ask(request, then);
            }
        });
    }

    private void after(long ms, Runnable action) {
        simulation.time().after(ms * 1_000, action);
    }
}
