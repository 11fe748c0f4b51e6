package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.ClusterSurvey;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.status.MachineList;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.MachineStatus;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.proto.controller.StopFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs groups on numbered machines for the tests of drains. The controllers n0 to n2 are on the machines 1 to 3, and n0 leads. */
@NullMarked
final class Site {
    final CoreHarness h = CoreHarness.leading();
    final Agents agents = new Agents(h);

    static String host(int machine) {
        return "10.1.0." + machine;
    }

    /** Starts a replica on each of these machines. All are in sync, and the first is master. */
    List<Agent> group(String name, int minimum, int... machines) {
        List<Agent> replicas = new ArrayList<>();
        for (int machine : machines) {
            Agent agent = join(name, replicas.size() + 1, minimum, machine);
            replicas.add(agent);
            if (replicas.size() == 1) {
                h.electFor(agent.broker).value();
            } else {
                agents.inSync(name, LongStream.rangeClosed(1, replicas.size()).toArray());
            }
        }
        for (Agent agent : replicas) {
            report(
                    agent,
                    status -> replicas.stream()
                            .filter(other -> !other.equals(agent))
                            .forEach(other ->
                                    status.addSlaves(Agents.slave(other.id().value(), 0))));
        }
        return replicas;
    }

    /** Starts a replica that is not in sync. */
    Agent join(String name, int id, int minimum, int machine) {
        Agent agent = agents.unregistered(name, id);
        agent.broker.address = host(machine) + ":" + (10_000 + agents.all.size());
        agent.rule = AckRule.ALL_IN_SYNC;
        agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
        agent.report(minimum, 1, List.of());
        h.apply(agent.broker).value();
        agent.register().value();
        agent.beat().value();
        return agent;
    }

    static void report(Agent agent, Consumer<AgentStatus.Builder> change) {
        AgentStatus.Builder status = agent.status.toBuilder();
        change.accept(status);
        agent.status = status.build();
        agent.beat().value();
    }

    void useNameServers(String... addresses) {
        agents.all.forEach(agent -> report(
                agent,
                status -> status.getDurabilityBuilder().clearNameServers().addAllNameServers(List.of(addresses))));
    }

    DrainReply ask(Drain.Target target, Drain.Action action) {
        return h.ask(RequestHandler::drain, new Drain(target, action)).value();
    }

    DrainReply drain(int machine) {
        return ask(new Drain.WholeMachine(host(machine)), Drain.Action.BEGIN);
    }

    DrainReply undrain(int machine) {
        return ask(new Drain.WholeMachine(host(machine)), Drain.Action.END);
    }

    /** The verdict of a dry run, and its codes. */
    String forecast(int machine) {
        return codes(ask(new Drain.WholeMachine(host(machine)), Drain.Action.FORECAST)
                .getStop());
    }

    MachineList list() {
        return list(h);
    }

    static MachineList list(CoreHarness h) {
        Answer<ClusterSurvey> survey = h.ask(RequestHandler::survey, true);
        while (survey.isWaiting()) {
            h.deliver();
        }
        return new MachineList(survey.value());
    }

    List<MachineStatus> machines() {
        return list().page("").getMachinesList();
    }

    /** For example {@code NO WRITES_STOP:BELOW_MINIMUM !SETTINGS_UNKNOWN}, where the last is a warning. */
    static String codes(StopAnswer stop) {
        return Stream.of(
                        Stream.of(stop.getVerdict()),
                        stop.getObstaclesList().stream().map(Site::codes),
                        stop.getWarningsList().stream().map(warning -> "!" + codes(warning)))
                .flatMap(codes -> codes)
                .collect(Collectors.joining(" "));
    }

    private static String codes(StopFinding finding) {
        return finding.getCode()
                + finding.getCausesList().stream().map(cause -> ":" + cause).collect(Collectors.joining());
    }
}
