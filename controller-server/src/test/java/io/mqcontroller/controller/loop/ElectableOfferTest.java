package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.AlterSyncStateSet;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.ElectableOffer;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.proto.controller.AgentStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which replicas stay electable beside a lone master, and when they are elected. */
@NullMarked
class ElectableOfferTest {

    private static final ElectableOffer RECORDED = new ElectableOffer(true, List.of(), 0, 0);

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> all = agents.group("g", 3);
    private final Agent master = all.get(0);
    private final Agent last = all.get(1);
    private final Agent other = all.get(2);

    @BeforeEach
    void settle() {
        for (Agent agent : all) {
            agent.rule = AckRule.ALL_IN_SYNC;
            agent.broker.maxOffset = 1_000;
            agent.broker.epoch = 1;
            agent.candidacy = new Candidacy(0, 1_000, 0, true, true, true, true);
        }
        agents.pass(Agents.COUNTED_MS + 3_000);
    }

    private void shrink(ElectableOffer offer) {
        BrokerGroup now = h.group("g");
        master.known = new KnownState(Optional.empty(), 0, SyncStateSet.EMPTY, false, RECORDED);
        h.ask(
                        RequestHandler::alterSyncStateSet,
                        new AlterSyncStateSet(
                                CoreHarness.ref("g"),
                                master.id(),
                                now.masterEpoch(),
                                CoreHarness.ids(1),
                                now.syncStateSet().epoch(),
                                offer))
                .value();
        agents.pass(2_000);
    }

    private void shrinkAndKeepLast() {
        shrink(new ElectableOffer(false, List.of(last.id()), 0, 0));
        assertEquals(Set.of(last.id()), h.group("g").formerMembers());
    }

    @Test
    void aFormerMemberIsElectedWithoutALossAfterItsRestart() {
        last.kill();
        shrinkAndKeepLast();
        master.kill();
        agents.pass(5_000);
        assertEquals(Optional.empty(), h.group("g").master());

        last.register();
        last.broker.beating = true;
        agents.pass(1_000);

        assertEquals(2, h.master("g"));
        assertEquals(List.of(), h.group("g").losses());
    }

    @Test
    void withoutAVoucherTheLogMustReachTheMasters() {
        other.broker.maxOffset = 999;
        other.beat();
        shrink(new ElectableOffer(false, List.of(), 1, 1_000));

        assertEquals(Set.of(last.id()), h.group("g").formerMembers());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no offer", "not declared", "emptied store"})
    void aLeaseDropsItAndTheGroupThenWaitsForTheOperator(String cause) {
        shrinkAndKeepLast();
        switch (cause) {
            case "no offer" -> master.known = KnownState.UNKNOWN;
            case "not declared" -> last.candidacy = new Candidacy(0, 1_000, 0, true, true);
            default -> {
                last.register();
                last.broker.maxOffset = 0;
            }
        }
        last.beat();
        master.broker.maxOffset = 1_200;
        assertEquals(Optional.empty(), master.beat().value().view().group().promotion());
        master.kill();
        agents.pass(5_000);

        String rejection = h.electFor(last.broker).message();
        assertTrue(
                rejection.contains(
                        "lacks at least 200 bytes of the commit log of replica 1; its election would also undo"),
                rejection);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnreachableMasterGivesWayOnlyToAReachableReplica(boolean reachable) {
        shrinkAndKeepLast();
        last.unfit = "its tables are behind";
        cannotReach(last, master);
        cannotReach(other, master);
        agents.pass(4_000);
        assertEquals(1, h.master("g"));
        if (!reachable) {
            cannotReach(master, last);
        }
        agents.pass(20_000);

        assertEquals(reachable ? 2 : 1, h.master("g"));
        assertEquals(List.of(), h.group("g").losses());
    }

    private void cannotReach(Agent witness, Agent target) {
        AgentStatus.Builder status = AgentStatus.newBuilder();
        status.getHealthBuilder()
                .setSyncStateSetEpoch(h.group("g").syncStateSet().epoch())
                .addFailedChecksBuilder()
                .setBrokerId(target.id().value());
        witness.status = status.build();
    }
}
