package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.CompanionState;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.Risk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests the risks that the leader finds in a group that works. */
@NullMarked
class GroupRisksTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = new ArrayList<>();

    private void startSafeGroup(String... hosts) {
        for (String host : hosts) {
            Agent agent = agents.unregistered("g", replicas.size() + 1);
            agent.broker.address = host + ":" + agent.broker.id;
            agent.rule = AckRule.ALL_IN_SYNC;
            agent.report(1, 1, List.of(Agents.slave(2, 0)));
            h.apply(agent.broker).value();
            agent.register().value();
            agent.beat().value();
            replicas.add(agent);
        }
        h.electFor(replicas.getFirst().broker).value();
        agents.inSync("g", 1, 2);
        agents.pass(1_000);
    }

    private void report(int id, Consumer<AgentStatus.Builder> change) {
        Agent agent = replicas.get(id - 1);
        AgentStatus.Builder status = agent.status.toBuilder();
        change.accept(status);
        agent.status = status.build();
        agent.beat();
    }

    private void configure(int id, Consumer<DurabilitySettings.Builder> change) {
        report(id, status -> change.accept(status.getDurabilityBuilder()));
    }

    private List<String> warnings() {
        return h.details("g").getRisksList().stream()
                .filter(risk -> risk.getSeverity().equals("warning"))
                .map(Risk::getCode)
                .toList();
    }

    private Risk risk(RiskKind kind) {
        List<Risk> all = h.details("g").getRisksList();
        return all.stream()
                .filter(risk -> risk.getCode().equals(kind.name()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " in " + all));
    }

    private void drain(int id) {
        h.ask(
                        RequestHandler::drain,
                        new Drain(
                                new Drain.OneReplica(
                                        CoreHarness.key("g"),
                                        replicas.get(id - 1).id()),
                                Drain.Action.BEGIN_ALLOWING_DOWNTIME))
                .value();
    }

    @Test
    void aDrainBecomesARiskAfterAnHour() {
        startSafeGroup("10.0.0.1", "10.0.0.2");
        drain(2);
        assertEquals(List.of(), warnings());

        h.nowMs += 3_600_000;
        agents.all.forEach(Agent::beat);

        assertEquals(List.of("FORGOTTEN_DRAIN"), warnings());
        assertTrue(risk(RiskKind.FORGOTTEN_DRAIN).getRemedy().endsWith("mqctl undrain --group GROUP --id 2"));
    }

    @Test
    void theLeastPreparedReplicaDecidesThePauseOfClients() {
        startSafeGroup("10.0.0.1", "10.0.0.2");
        configure(1, settings -> settings.addClientFailover("killFrozenBroker").addClientFailover("masterAddress"));
        assertEquals("info", risk(RiskKind.CLIENT_PAUSE_UNKNOWN).getSeverity());

        configure(2, settings -> settings.addClientFailover("routeRefresh"));
        assertTrue(risk(RiskKind.HUNG_MASTER_NOT_KILLED).getText().contains("30 s after a hang"));
        assertTrue(risk(RiskKind.HUNG_MASTER_NOT_KILLED).getRemedy().startsWith("set killFrozenBroker = true"));

        configure(2, settings -> settings.setClientFailover(0, "killFrozenBroker"));
        assertEquals(List.of(), warnings());
        assertTrue(risk(RiskKind.CLIENT_PAUSE).getText().contains("30 s after a lost machine, or a minute if it ran"));

        configure(2, settings -> settings.addClientFailover("masterAddress"));
        assertTrue(risk(RiskKind.CLIENT_PAUSE).getText().endsWith("master's address after a lost machine"));
    }

    @Test
    void aRetentionBelowTheWaitOfTimedMessagesIsARisk() {
        startSafeGroup("10.0.0.1", "10.0.0.2");
        configure(2, settings -> settings.putClientSettings("fileReservedTime", "48"));
        assertEquals(List.of(), warnings());

        configure(2, settings -> settings.putClientSettings("fileReservedTime", "24"));
        assertEquals(
                Map.of("reservedHours", "24", "neededHours", "48"),
                risk(RiskKind.SHORT_RETENTION).getValuesMap());

        configure(2, settings -> settings.putClientSettings("timerMaxDelaySec", "86400"));
        assertEquals(List.of(), warnings());
    }

    @Test
    void aLostZoneThatOnlyStopsWritesIsNoRiskToMessages() {
        startSafeGroup("10.0.0.1", "10.0.0.2");
        for (int id = 1; id <= 2; id++) {
            String zone = "zone-" + id;
            report(id, status -> status.setZone(zone));
            configure(id, settings -> settings.setMinInSyncReplicas(2));
        }
        assertEquals(
                "NO", h.details("g").getSurvivesList().getLast().getWrites().getVerdict());
        assertEquals(List.of(), warnings());
    }

    @Test
    void unknownDurabilityIsARisk() {
        h.group("g", 2);
        assertTrue(warnings().contains("WEAK_DURABILITY"), warnings()::toString);
    }

    @Test
    void aSettingIsComparedBetweenTheReplicasThatReportIt() {
        startSafeGroup("10.0.0.1", "10.0.0.2", "10.0.0.3");
        configure(1, settings -> settings.putAllClientSettings(Map.of("acl", "none", "brokerPermission", "4")));
        configure(2, settings -> settings.putClientSettings("acl", "none"));
        assertEquals(List.of(), warnings());

        configure(3, settings -> settings.putAllClientSettings(Map.of("acl", "none", "brokerPermission", "6")));

        Risk risk = risk(RiskKind.SETTINGS_DIFFER);
        assertEquals("brokerPermission is \"4\" on replica 1, and \"6\" on replica 3", risk.getText());
        assertEquals("brokerPermission", risk.getValuesOrThrow("key"));
    }

    @Test
    void aCompanionIsARiskOnlyWhileItIsKnownNotToBeReady() {
        startSafeGroup("10.0.0.1", "10.0.0.2");
        for (CompanionState harmless : List.of(
                CompanionState.COMPANION_UNSPECIFIED, CompanionState.COMPANION_OFF, CompanionState.COMPANION_READY)) {
            report(2, status -> status.setCompanion(harmless));
            assertEquals(List.of(), warnings());
            assertEquals(harmless, h.details("g").getReplicas(1).getCompanion());
        }
        for (CompanionState unready : List.of(
                CompanionState.COMPANION_STARTING, CompanionState.COMPANION_SILENT, CompanionState.COMPANION_DOWN)) {
            report(2, status -> status.setCompanion(unready));
            assertEquals(Map.of("ids", "2"), risk(RiskKind.COMPANION_NOT_READY).getValuesMap());
            assertEquals("ok", h.details("g").getState());
        }
    }

    @Test
    void eachRiskIsReportedOnceAndInOrder() {
        startSafeGroup("10.0.0.1", "10.0.0.1");
        assertEquals(List.of("SHARED_MACHINE"), warnings());

        for (int id = 1; id <= 2; id++) {
            configure(id, settings -> settings.setSyncFlush(false).setCleanForcibly(true));
            report(id, status -> {
                status.setBrokerVersion("9.0.0").setBrokerVersionWarning("9.0.0 is untested");
                status.getHealthBuilder()
                        .getClientsBuilder()
                        .getWithoutTlsBuilder()
                        .setCount(1);
                status.getHealthBuilder()
                        .getClientsBuilder()
                        .getWithFailoverBugBuilder()
                        .setCount(1);
            });
        }
        configure(2, settings -> settings.addWarnings("yes is not true"));

        assertEquals(
                List.of(
                        "MISSPELT_SETTING",
                        "WEAK_DURABILITY",
                        "FORCED_CLEANING",
                        "SHARED_MACHINE",
                        "CLIENTS_WITHOUT_TLS",
                        "CLIENTS_WITH_FAILOVER_BUG",
                        "UNTESTED_RELEASE"),
                warnings());
        assertEquals(
                "may lose messages after a power cut",
                risk(RiskKind.WEAK_DURABILITY).getText());
        assertTrue(risk(RiskKind.WEAK_DURABILITY)
                .getRemedy()
                .startsWith("set flushDiskType = SYNC_FLUSH (in broker.conf, then mqctl roll)"));
    }

    @Test
    void withOneOfThreeMachinesOffTheToolsSayThatTheNextLossStopsWrites() {
        startSafeGroup("10.0.0.1", "10.0.0.2", "10.0.0.3");
        for (int id = 1; id <= 3; id++) {
            configure(id, settings -> settings.setMinInSyncReplicas(2));
            report(id, status -> status.setCompanion(CompanionState.COMPANION_READY));
        }
        agents.all.remove(replicas.get(2));
        agents.pass(15_000);
        String messages = "keeps its messages after a crash, a power cut, a lost disk or a lost machine: yes";
        String writes = "a lost machine: no (fewer in-sync replicas than minInSyncReplicas would be left";

        try (CoreMqctl ctl = new CoreMqctl(h)) {
            ctl.expect(
                    1,
                    "doctor",
                    "ok     durability: C/g: " + messages,
                    "warn   availability: C/g: keeps accepting writes",
                    writes);
            ctl.expect(
                    0,
                    "group describe g",
                    messages,
                    writes,
                    "not safe to lose: 10.0.0.1, 10.0.0.2\n",
                    "replicas 1,2: the companion is ready");
            String why = h.details("g").getReplicas(2).getDown().getText();
            assertTrue(why.contains("heartbeat"), why);
            ctl.expect(0, "group describe g", "replica 3 is down: " + why);
            ctl.expect(
                    0, "group describe g -o json", "\"places\"", "\"companion\" : \"ready\"", "\"companion\" : null");
            ctl.expect(0, "group describe g -o json", "BELOW_MINIMUM");
            String list = ctl.run("group list -o json").text();
            assertTrue(list.contains("\"verdict\" : \"no\""), list);
            assertFalse(list.contains("\"places\"") || list.contains("BELOW_MINIMUM"), list);
            ctl.expect(1, "group check g", "ago (" + why + ")");
        }
    }

    @Test
    void doctorWarnsPeopleOnceOfASharedMachine() {
        startSafeGroup("10.0.0.1", "10.0.0.1");
        try (CoreMqctl ctl = new CoreMqctl(h)) {
            String brief = ctl.run("doctor").text();
            assertTrue(brief.contains("several replicas run on 10.0.0.1") && !brief.contains("durability"), brief);
            ctl.expect(1, "doctor -o json", "a lost machine: no (all in-sync replicas are on one host)");

            configure(1, settings -> settings.setSyncFlush(false));
            configure(2, settings -> settings.setSyncFlush(false));
            ctl.expect(
                    1,
                    "doctor",
                    "after a power cut: no",
                    "-> set flushDiskType = SYNC_FLUSH (in broker.conf, then mqctl roll)");
        }
    }
}
