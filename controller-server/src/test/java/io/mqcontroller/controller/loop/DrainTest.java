package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.SlaveStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests drained replicas: they are master only if no other can be, and hand over. */
class DrainTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);

    /** Equal replicas with agents that can hand over; the first is master. */
    private List<Agent> group(String name, int size) {
        List<Agent> members = agents.group(name, size);
        for (Agent agent : members) {
            List<SlaveStatus> slaves = new ArrayList<>();
            for (Agent other : members) {
                if (other != agent) {
                    slaves.add(Agents.slave(other.id().value(), 0));
                }
            }
            agent.status = Agents.status(slaves);
            agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
            agent.beat();
        }
        return members;
    }

    private Answer<DrainReply> drain(String name, long id, boolean drained) {
        return h.ask(
                RequestHandler::drain,
                new Drain(
                        new Drain.OneReplica(CoreHarness.key(name), new BrokerId(id)),
                        drained ? Drain.Action.BEGIN_ALLOWING_DOWNTIME : Drain.Action.END));
    }

    private Answer<DrainReply> drainMachine(String machine) {
        return h.ask(
                RequestHandler::drain, new Drain(new Drain.BrokersOn(machine), Drain.Action.BEGIN_ALLOWING_DOWNTIME));
    }

    private void isMaster(String name, long id) {
        assertEquals(Optional.of(new BrokerId(id)), h.group(name).master());
    }

    /** The master carries out its order, if it has one. */
    private boolean handsOver(Agent master) {
        Optional<HandOverOrder> order = master.beat().value().handOver();
        order.ifPresent(to -> {
            master.resigns = true;
            master.handOver = new HandOverReport(true, to.number(), Optional.of(to.to()), "");
            master.beat();
            master.resigns = false;
            master.handOver = new HandOverReport(true, to.number(), Optional.empty(), "");
        });
        return order.isPresent();
    }

    @Test
    void theMasterIsSwitchedOverAndAskingAgainTellsSo() {
        List<Agent> members = group("g", 3);
        DrainedReplica first = drain("g", 1, true).value().getReplicas(0);
        assertTrue(first.getDrained() && first.getMaster());
        h.pass(600);
        assertTrue(handsOver(members.get(0)));
        isMaster("g", 2);
        assertTrue(drain("g", 1, true).value().getReplicas(0).getMaster(), "it may still get the role back");
        members.get(1).beat();
        assertEquals(false, drain("g", 1, true).value().getReplicas(0).getMaster());
        h.pass(600);
        assertEquals(Optional.empty(), members.get(1).beat().value().handOver(), "it is not drained");
    }

    @Test
    void aDrainedReplicaIsNotElectedWhileAnotherOneCanBe() {
        List<Agent> members = group("g", 3);
        drain("g", 2, true).value();
        members.get(1).broker.maxOffset = 10_000;
        members.get(1).beat();
        members.get(0).kill();
        agents.pass(Agents.COUNTED_MS + 100);
        isMaster("g", 3);
    }

    @Test
    void aDrainedReplicaIsElectedWhereNobodyElseCanBe() {
        List<Agent> members = group("g", 2);
        drain("g", 2, true).value();
        members.get(0).kill();
        agents.pass(Agents.COUNTED_MS + 100);
        isMaster("g", 2);
    }

    @Test
    void whatKeepsAMasterIsTold() {
        List<Agent> members = group("g", 2);
        drain("g", 2, true).value();
        drain("g", 1, true).value();
        agents.pass(1_100);
        isMaster("g", 1);
        String hindrance = drain("g", 1, true).value().getReplicas(0).getHindrance();
        assertTrue(hindrance.startsWith("DRAINED: "), hindrance);
        assertEquals(Optional.empty(), members.get(0).beat().value().handOver());
    }

    @Test
    void aMachineIsAllThatListensThere() {
        group("a", 2);
        group("b", 1);
        Agent elsewhere = agents.unregistered("b", 2);
        elsewhere.broker.address = "10.9.9.9:10911";
        h.apply(elsewhere.broker).value();
        elsewhere.register().value();
        assertEquals(3, drainMachine("127.0.0.1").value().getReplicasCount());
        DrainedReplica other = drainMachine("10.9.9.9").value().getReplicas(0);
        assertEquals("b", other.getGroup().getBrokerName());
        assertEquals(2, other.getBrokerId());
    }

    @Test
    void oneSwitchOverAtATime() {
        List<Agent> a = group("a", 2);
        List<Agent> b = group("b", 2);
        drain("a", 1, true).value();
        drain("b", 1, true).value();
        h.pass(600);
        boolean first = a.get(0).beat().value().handOver().isPresent();
        boolean second = b.get(0).beat().value().handOver().isPresent();
        assertTrue(first != second, "one of the two is told");
        assertTrue(handsOver(first ? a.get(0) : b.get(0)));
        h.pass(600);
        assertEquals(false, handsOver(first ? b.get(0) : a.get(0)), "the first new master does not accept writes yet");
        (first ? a : b).get(1).beat();
        h.pass(600);
        assertTrue(handsOver(first ? b.get(0) : a.get(0)));
        isMaster("a", 2);
        isMaster("b", 2);
    }

    @Test
    void anotherLeaderGoesOnWithIt() {
        List<Agent> members = group("g", 2);
        drain("g", 1, true).value();
        h.follow(CoreHarness.OTHER);
        h.lead(7);
        members.forEach(Agent::beat);
        h.pass(600);
        assertTrue(handsOver(members.get(0)));
        isMaster("g", 2);
    }

    @Test
    void whoIsNotDrainedAnyMoreTakesOverAgain() {
        List<Agent> members = group("g", 2);
        drain("g", 2, true).value();
        drain("g", 2, false).value();
        drain("g", 1, true).value();
        h.pass(600);
        assertTrue(handsOver(members.get(0)));
        isMaster("g", 2);
    }

    @Test
    void whoIsNotRegisteredCannotBeDrained() {
        group("g", 2);
        assertEquals(Refusal.UNKNOWN_REPLICA, drain("g", 9, true).refusal());
        assertEquals(Refusal.UNKNOWN_REPLICA, drainMachine("nowhere").refusal());
    }

    @Test
    void anOperatorCannotDesignateWhoIsDrained() {
        group("g", 2);
        drain("g", 2, true).value();
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, h.designate("g", 2).refusal());
    }

    @Test
    void aDrainedReplicaDoesNotSucceedAStoppingMaster() {
        Agent master = group("g", 3).get(0);
        drain("g", 2, true).value();
        master.handOver = new HandOverReport(true, 0, Optional.empty(), "", true, Optional.empty(), 0);
        assertEquals(
                new BrokerId(3), master.beat().value().handOver().orElseThrow().to());
        master.resigns = true;
        master.handOver = new HandOverReport(true, 0, Optional.empty(), "", false, Optional.of(new BrokerId(2)), 0);
        master.beat();
        isMaster("g", 3);
    }
}
