package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.CompareLogs;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.LogOrder;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.SlaveStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests damaged logs, in a group of three replicas whose agents compare their logs; the first is master. */
class DamagedLogTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private List<Agent> members;

    @BeforeEach
    void start() {
        members = agents.group("g", 3);
        members.forEach(agent -> {
            agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
            says(agent, LogState.LOG_COMPARED, 0);
        });
    }

    private void says(Agent agent, LogState state, long order) {
        List<SlaveStatus> slaves =
                agent == members.get(0) ? List.of(Agents.slave(2, 0), Agents.slave(3, 0)) : List.of();
        agent.status = Agents.status(slaves).toBuilder()
                .setLogComparison(LogComparison.newBuilder().setState(state).setOrder(order))
                .build();
        agent.beat();
    }

    private List<LogOrder> compare(Optional<BrokerId> id) {
        return h.ask(RequestHandler::compareLogs, new CompareLogs(CoreHarness.ref("g"), id, 7))
                .value();
    }

    @Test
    void aMasterWhoseLogIsDamagedIsToldToHandOverToASlaveWhoseLogIsNot() {
        says(members.get(1), LogState.LOG_DAMAGED, 0);
        members.get(1).unfit = "its log is damaged";
        members.get(1).beat();
        says(members.get(0), LogState.LOG_DAMAGED, 0);
        assertEquals(
                new BrokerId(3),
                members.get(0).beat().value().handOver().orElseThrow().to());
    }

    @Test
    void aMasterWhoseLogIsWholeStays() {
        says(members.get(2), LogState.LOG_DAMAGED, 0);
        assertEquals(Optional.empty(), members.get(0).beat().value().handOver());
    }

    @Test
    void slavesAreToldToCompareUntilTheyHave() {
        List<LogOrder> orders = compare(Optional.empty());
        assertEquals(
                List.of(new BrokerId(2), new BrokerId(3)),
                orders.stream().map(LogOrder::id).toList());
        assertEquals(Optional.of(orders.get(0)), members.get(1).beat().value().logOrder());
        assertEquals(Optional.of(orders.get(0)), members.get(1).beat().value().logOrder());
        says(members.get(1), LogState.LOG_COMPARED, orders.get(0).number());
        assertEquals(Optional.empty(), members.get(1).beat().value().logOrder());
        assertEquals(Optional.of(orders.get(1)), members.get(2).beat().value().logOrder());
        assertEquals(Optional.empty(), members.get(0).beat().value().logOrder());
    }

    @Test
    void aLaterOrderHasAHigherNumberAndTakesTheOldOnesPlace() {
        long first = compare(Optional.of(new BrokerId(2))).get(0).number();
        LogOrder second = compare(Optional.of(new BrokerId(2))).get(0);
        assertTrue(second.number() > first);
        assertEquals(Optional.of(second), members.get(1).beat().value().logOrder());
        assertEquals(Optional.empty(), members.get(2).beat().value().logOrder());
    }

    @Test
    void onlyThoseAreToldWhoseAgentsCompareLogs() {
        members.get(1).status = Agents.status(List.of());
        members.get(1).beat();
        assertEquals(1, compare(Optional.empty()).size());
        assertEquals(List.of(), compare(Optional.of(new BrokerId(2))));
        assertEquals(
                Refusal.UNKNOWN_REPLICA,
                h.ask(
                                RequestHandler::compareLogs,
                                new CompareLogs(CoreHarness.ref("g"), Optional.of(new BrokerId(9)), 0))
                        .refusal());
    }
}
