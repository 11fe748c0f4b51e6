package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.TextFormat;
import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.HandOverOrder;
import io.mqcontroller.agent.core.HandOverReport;
import io.mqcontroller.agent.core.ReplicaViews;
import io.mqcontroller.agent.core.SyncStateSet;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.RelayedResponse;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.controller.TruncationReport;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.proto.controller.UnfitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks which field carries which value between the agent and the controllers. Distinct values reveal swapped fields. */
@NullMarked
class ControllerMessagesGoldenTest {
    private static final List<String> FLAGS =
            List.of("learner", "resigns", "masterGone", "masterUnreachable", "writesBlocked", "connected");
    private static final String GROUP = """
            group {
              master: 1 master_epoch: 3 sync_state_set: [1, 2] sync_state_set_epoch: 4
              replicas { broker_id: 1 address: "a:1" ha_address: "a:2" alive: true zone: "east" }
              replicas { broker_id: 2 address: "b:1" ha_address: "b:2" agent: true zone: "west" }
            }
            """;
    private static final GroupView VIEW = new GroupView(
            1,
            3,
            SyncStateSet.of(4, List.of(1L, 2L)),
            List.of(
                    ReplicaViews.of(1, "a:1", "a:2", true, false, "east"),
                    ReplicaViews.of(2, "b:1", "b:2", false, true, "west")));

    private final FormatFacts facts = new FormatFacts();

    @Test
    void requestsKeepTheirFields() throws IOException {
        facts.addMessage("hello", ControllerCodec.hello("1.2.3"));
        add("nextBrokerId", new ControllerRequest.NextBrokerId());
        add("applyBrokerId", new ControllerRequest.ApplyBrokerId(11, "the check code"));
        add("register", new ControllerRequest.Register(11, "a:1", "a:2", false));
        add("registerRejected", new ControllerRequest.Register(11, "a:1", "a:2", true));
        add("alterSyncStateSet", new ControllerRequest.AlterSyncStateSet(11, 12, new TreeSet<>(List.of(13L, 14L)), 15));
        add("electMaster", new ControllerRequest.ElectMaster(11));
        add("getGroup", new ControllerRequest.GetGroup());
        add("getCluster", new ControllerRequest.GetCluster());
        facts.addMessage(
                "relayed",
                ControllerCodec.relayed(RelayedResponse.newBuilder()
                        .setRelayId(11)
                        .setTruncation(TruncationResponse.newBuilder().setSent(12))
                        .build()));
        facts.assertCompatible("controller-requests");
    }

    private void add(String name, ControllerRequest request) {
        facts.addMessage(name, codec("", LogState.LOG_ALONE).frame(7, request));
    }

    @Test
    void heartbeatsKeepTheirFields() {
        ClientFrame base = heartbeat("");
        facts.addMessage(
                "frame",
                ControllerCodec.withTruncations(
                        base, TruncationReport.newBuilder().setOmitted(61).build()));
        // Booleans cannot have distinct values, so each is set alone.
        Stream.concat(FLAGS.stream(), DescribedBroker.FLAGS.stream())
                .forEach(flag -> facts.addDifference("with " + flag + ": frame", heartbeat(flag), base));
        for (ControllerRequest.Role role : ControllerRequest.Role.values()) {
            facts.add(
                    "role " + role,
                    heartbeat("", role, AckRule.WEAKER, LogState.LOG_ALONE)
                            .getHeartbeat()
                            .getRoleValue());
        }
        for (AckRule rule : AckRule.values()) {
            facts.add(
                    "ack rule " + rule,
                    heartbeat("", ControllerRequest.Role.MASTER, rule, LogState.LOG_ALONE)
                            .getHeartbeat()
                            .getAckRuleValue());
        }
        for (LogState log : List.of(LogState.LOG_ALONE, LogState.LOG_COMPARED, LogState.LOG_DAMAGED)) {
            facts.add(
                    "log state " + log.name().substring("LOG_".length()),
                    heartbeat("", ControllerRequest.Role.MASTER, AckRule.WEAKER, log)
                            .getHeartbeat()
                            .getStatus()
                            .getLogComparison()
                            .getStateValue());
        }
        facts.assertCompatible("controller-heartbeat");
    }

    @Test
    void eachUnfitnessHasACodeOnTheWire() {
        assertEquals(UnfitCode.UNFIT_LOG_FOREIGN, heartbeat("").getHeartbeat().getUnfitCode());
        for (Unfitness.Code code : Unfitness.Code.values()) {
            assertEquals(code.ordinal() + 1, UnfitCode.valueOf("UNFIT_" + code).getNumber());
        }
    }

    private static ClientFrame heartbeat(String flag) {
        return heartbeat(flag, ControllerRequest.Role.MASTER, AckRule.ALL_IN_SYNC, LogState.LOG_DAMAGED);
    }

    private static ClientFrame heartbeat(String flag, ControllerRequest.Role role, AckRule rule, LogState log) {
        ControllerRequest.SlaveStatus slave =
                new ControllerRequest.SlaveStatus(31, 32, 33, flag.equals("connected"), 34);
        return codec(flag, log)
                .frame(
                        7,
                        new ControllerRequest.Heartbeat(
                                11,
                                "a:1",
                                "a:2",
                                12,
                                13,
                                14,
                                15,
                                16,
                                17,
                                role,
                                18,
                                rule,
                                flag.equals("learner"),
                                flag.equals("resigns"),
                                Unfitness.Code.LOG_FOREIGN.because("why it is unfit"),
                                new ControllerRequest.HeartbeatStatus(19, 20, List.of(slave)),
                                new HandOverReport(21, 22, "why it failed"),
                                23,
                                flag.equals("masterGone"),
                                flag.equals("masterUnreachable"),
                                VIEW,
                                flag.equals("writesBlocked"),
                                Optional.empty()));
    }

    private static ControllerCodec codec(String flag, LogState log) {
        Properties keys = new Properties();
        keys.putAll(Map.of(
                "controllerAddr",
                "127.0.0.1:9877",
                "brokerZone",
                "north",
                "killFrozenBroker",
                "true",
                "masterAddress",
                "10.0.0.100"));
        AgentConfig.Host host = new AgentConfig.Host("the-cluster", "the-group", "a:1", "a:2", Path.of("unused"));
        return new ControllerCodec(AgentConfig.of(host, keys), () -> DescribedBroker.with(flag, log));
    }

    @Test
    void responsesKeepTheirMeaning() throws IOException {
        assertEquals(new ControllerAnswer.BrokerIdOffered(5), answer("next_broker_id { broker_id: 5 }"));
        assertEquals(new ControllerAnswer.BrokerIdTaken(), answer("apply_broker_id {}"));
        assertEquals(new ControllerAnswer.Group(VIEW), answer("group {" + GROUP + "}"));
        assertEquals(new ControllerAnswer.Group(VIEW), answer("elect_master {" + GROUP + "}"));
        assertEquals(
                new ControllerAnswer.Members("", List.of("c:1")),
                answer("cluster { members { node_id: 'n0' address: 'c:1' } }"));
        assertEquals(
                new ControllerAnswer.Heartbeat(
                        VIEW, 5, AckRule.WEAKER, Optional.of(new HandOverOrder(6, 7, 8, 9, 10)), false, 0),
                answer("heartbeat {" + GROUP
                        + "lease_ms: 5 ack_rule: WEAKER hand_over { order: 6 to: 7 limit_ms: 8 max_lag_bytes: 9"
                        + " prepare_ms: 10 } }"));
        assertEquals(
                new ControllerAnswer.NotDone(ControllerAnswer.Reason.NOT_LEADER, "why", "c:1"),
                ControllerCodec.answer(
                        frame("status { code: NOT_LEADER message: 'why' } leader { node_id: 'n0' address: 'c:1' }")));
    }

    /** The codec matches reasons by name, so a renamed constant would silently become {@code OTHER}. */
    @Test
    void rejectionsStayRecognised() throws IOException {
        for (StatusCode code : EnumSet.complementOf(EnumSet.of(StatusCode.OK, StatusCode.UNRECOGNIZED))) {
            if (ControllerCodec.answer(frame("status { code: " + code + " }"))
                            instanceof ControllerAnswer.NotDone rejected
                    && rejected.reason() != ControllerAnswer.Reason.OTHER) {
                facts.add("status " + code.getNumber(), rejected.reason());
            }
        }
        facts.assertCompatible("controller-rejections");
    }

    private static ControllerAnswer answer(String kind) throws IOException {
        return ControllerCodec.answer(frame("status { code: OK } " + kind));
    }

    private static ServerFrame frame(String text) throws IOException {
        return TextFormat.parse(text, ServerFrame.class);
    }
}
