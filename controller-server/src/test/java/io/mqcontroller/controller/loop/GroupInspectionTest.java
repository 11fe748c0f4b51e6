package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.CleanBrokers;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.decide.GroupAssessment.Options;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the details of groups that operators get. */
class GroupInspectionTest {
    private final CoreHarness h = CoreHarness.leading();

    private GroupsReply ask(String name, Optional<GroupKey> after, int limit) {
        return h.ask(RequestHandler::groups, new GroupQuery("", name, after, limit))
                .value();
    }

    @Test
    void theReleaseThatAnAgentReportsReachesTools() {
        Agents.Agent agent = new Agents(h).start("g", 1);
        agent.status = AgentStatus.newBuilder()
                .setBrokerVersion("5.6.0")
                .setBrokerVersionWarning("Untested.")
                .build();
        agent.beat();

        ReplicaStatus replica = h.details("g").getReplicas(0);

        assertEquals("5.6.0", replica.getBrokerVersion());
        assertEquals("Untested.", replica.getBrokerVersionWarning());
    }

    @Test
    void aPageIncludesTheFurtherGroupsThatExistOnce() {
        List.of("a", "b", "c").forEach(name -> h.group(name, 1));
        List<GroupKey> also =
                Stream.of("c", "a", "gone", "c").map(CoreHarness::key).toList();

        GroupsReply page = h.ask(
                        RequestHandler::groups, new GroupQuery("", "", Optional.empty(), 1, also, Options.DEFAULT, ""))
                .value();

        assertEquals(
                List.of("a", "c"),
                page.getGroupsList().stream()
                        .map(group -> group.getGroup().getBrokerName())
                        .toList());
        assertTrue(page.getMore());
    }

    @Test
    void aSoundGroupHasNoTroubleAndAllInItsSetAreElectable() {
        h.group("g", 2);
        h.pass(1_500);

        GroupStatus found = h.details("g");

        assertEquals("", found.getTrouble());
        for (ReplicaStatus replica : found.getReplicasList()) {
            assertTrue(replica.getAlive());
            assertTrue(replica.getSilentMs() <= 1_000, replica.toString());
            assertEquals(List.of(CoreHarness.SELF.value()), replica.getHeardThroughList());
            assertEquals(10_000, replica.getTimeoutMs());
            assertEquals("", replica.getNotElectable());
        }
    }

    @Test
    void whyNobodyCanBeElectedIsToldForTheGroupAndForEach() {
        h.group("g", 3);
        h.alter(
                        "g",
                        1,
                        h.group("g").masterEpoch(),
                        CoreHarness.ids(1, 2),
                        h.group("g").syncStateSet().epoch())
                .value();
        h.kill(h.broker("g", 2));
        h.pass(5_000);
        h.kill(h.broker("g", 1));
        h.pass(1_000);

        GroupStatus found = h.details("g");

        assertTrue(found.getTrouble().contains("SyncStateSet {1, 2} is dead"), found.getTrouble());
        assertTrue(found.getReplicas(0).getNotElectable().startsWith("no heartbeat for"), found.toString());
        assertTrue(
                found.getReplicas(2).getNotElectable().startsWith("it is not in the SyncStateSet"), found.toString());
        assertEquals(List.of(), found.getReplicas(0).getHeardThroughList());
    }

    @Test
    void whatAnAgentSaysAgainstItsSlaveIsWhyItIsNotInSync() {
        Agents agents = new Agents(h);
        agents.start("g", 1);
        Agent slave = agents.start("g", 2);
        slave.unfit = "it has messages from before there were controllers";
        slave.beat().value();
        assertEquals(slave.unfit, h.details("g").getReplicas(1).getNotInSync());
        slave.unfit = "";
        slave.beat().value();
        assertEquals("", h.details("g").getReplicas(1).getNotInSync());
    }

    @Test
    void theLeaseOfAMasterThatDiedIsNamedAsWhatHoldsTheElectionUp() {
        Agents agents = new Agents(h);
        List<Agent> both = agents.group("g", 2);
        both.forEach(agent -> agent.beat().value());
        assertEquals(Agents.COUNTED_MS, h.details("g").getLeaseLeftMs());
        assertEquals(AgentRole.MASTER, h.details("g").getReplicas(0).getRole());

        both.get(0).kill();
        h.pass(500);

        assertTrue(
                h.details("g").getTrouble().contains("ms; then another replica is elected"),
                h.details("g").getTrouble());
        both.get(1).beat().value();
        h.pass(1_900);
        assertEquals("", h.details("g").getTrouble());
    }

    @Test
    void pagesFollowEachOtherWithoutGapsAndTwins() {
        for (String name : List.of("a", "b", "c")) {
            h.group(name, 1);
        }

        GroupsReply first = ask("", Optional.empty(), 2);
        GroupsReply second = ask("", Optional.of(CoreHarness.key("b")), 2);

        assertTrue(first.getMore());
        assertEquals(List.of("a", "b"), names(first));
        assertFalse(second.getMore());
        assertEquals(List.of("c"), names(second));
        assertEquals(List.of("b"), names(ask("b", Optional.empty(), 0)));
    }

    private static List<String> names(GroupsReply page) {
        return page.getGroupsList().stream()
                .map(found -> found.getGroup().getBrokerName())
                .toList();
    }

    @Test
    void aRemovalThatIsOnlyTriedChangesNothing() {
        h.group("g", 2);
        h.kill(h.broker("g", 2));
        h.pass(1_000);

        h.ask(RequestHandler::cleanBrokers, new CleanBrokers(CoreHarness.ref("g"), CoreHarness.ids(2), false, true))
                .value();
        assertEquals(2, h.group("g").replicas().size());
        assertEquals(
                Refusal.CLEAN_REFUSED,
                h.ask(
                                RequestHandler::cleanBrokers,
                                new CleanBrokers(CoreHarness.ref("g"), CoreHarness.ids(1), false, true))
                        .refusal());

        h.clean("g", false, 2).value();
        assertEquals(1, h.group("g").replicas().size());
    }
}
