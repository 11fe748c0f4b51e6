package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.peers.FakePeers;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class ReplicaLogTest {
    private final List<Integer> asked = new ArrayList<>();
    private final Map<String, String> reported =
            new HashMap<>(Map.of("brokerActive", "true", "commitLogMinOffset", "4096"));
    private int rejection = ResponseCode.REQUEST_CODE_NOT_SUPPORTED;

    /** RocketMQ counts all delayed messages for its own answer, while the slave waits. */
    @Test
    void anAgentIsNotAskedForRuntimeInformation() throws Exception {
        ReplicaLog log = logOfBrokerThatKnows(AgentRequest.LOG_STATE.code());
        assertTrue(log.leads());
        assertEquals(4_096, log.begin());
        assertEquals(List.of(AgentRequest.LOG_STATE.code(), AgentRequest.LOG_STATE.code()), asked);
    }

    @Test
    void aBrokerWithoutAnAgentIs() throws Exception {
        ReplicaLog log = logOfBrokerThatKnows(RequestCode.GET_BROKER_RUNTIME_INFO);
        assertTrue(log.leads());
        assertEquals(4_096, log.begin());
    }

    /** From 5.5.1 on its authorization rejects the agents' codes. */
    @Test
    void aBrokerWithAuthorizationAndWithoutAnAgentIsToo() throws Exception {
        rejection = ResponseCode.NO_PERMISSION;
        assertEquals(
                4_096, logOfBrokerThatKnows(RequestCode.GET_BROKER_RUNTIME_INFO).begin());
    }

    @Test
    void aMissingPermissionDoesNotMeanThatLogsDiverge() {
        rejection = ResponseCode.NO_PERMISSION;
        ReplicaLog log = logOfBrokerThatKnows(RequestCode.GET_BROKER_RUNTIME_INFO);
        assertThrows(ReplicaLog.RefusedException.class, () -> log.holds(0, new byte[1]));
    }

    @Test
    void theFileSizeOfABrokerWithoutAnAgentIsReadFromItsConfiguration() throws Exception {
        assertEquals(
                1 << 20, logOfBrokerThatKnows(RequestCode.GET_BROKER_CONFIG).fileSize());
    }

    @Test
    void theEpochsOfAnotherGroupAreRejected() {
        ReplicaLog log = logOfBrokerThatKnows(RequestCode.GET_BROKER_EPOCH_CACHE);
        assertEquals(
                "127.0.0.1:10911 belongs to the group c/b, not to c/a",
                assertThrows(ReplicaLog.RefusedException.class, log::epochs).getMessage());
    }

    @Test
    void oneResponseOutlinesTheLogOfAMaster() throws Exception {
        reported.putAll(
                Map.of("mappedFileSizeCommitLog", "1024", "epochs", "1 0 3 5000", "commitLogMaxOffset", "6000"));
        MasterLog.Epochs epochs = new MasterLog.Epochs(List.of(new Start(1, 0), new Start(3, 5_000)), 6_000);
        assertEquals(
                new MasterLog.Outline(1_024, epochs, 4_096, false),
                logOfBrokerThatKnows(AgentRequest.LOG_STATE.code()).outline().orElseThrow());
        assertEquals(1, asked.size());
    }

    @Test
    void aBrokerWithoutAnAgentIsAskedForItsEpochsOnlyWhenItIsMaster() throws Exception {
        ReplicaLog log = logOfBrokerThatKnows(RequestCode.GET_BROKER_RUNTIME_INFO);
        reported.putAll(Map.of("mappedFileSizeCommitLog", "1024", "brokerActive", "false"));
        assertTrue(log.outline().isEmpty());
        reported.put("brokerActive", "true");
        assertThrows(ReplicaLog.RefusedException.class, log::outline);
        assertEquals(
                List.of(
                        AgentRequest.LOG_STATE.code(),
                        RequestCode.GET_BROKER_RUNTIME_INFO,
                        AgentRequest.LOG_STATE.code(),
                        RequestCode.GET_BROKER_RUNTIME_INFO,
                        RequestCode.GET_BROKER_EPOCH_CACHE),
                asked);
    }

    private ReplicaLog logOfBrokerThatKnows(int code) {
        return new ReplicaLog(
                FakePeers.of(request -> answer(code, request)), new GroupIdentity("c", "a"), "127.0.0.1:10911", 1_000);
    }

    private RemotingCommand answer(int known, RemotingCommand request) {
        asked.add(request.getCode());
        if (request.getCode() != known) {
            return RemotingCommand.createResponseCommand(rejection, "rejected");
        }
        KVTable state = new KVTable();
        state.setTable(new HashMap<>(reported));
        RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        answer.setBody(
                switch (known) {
                    case RequestCode.GET_BROKER_CONFIG ->
                        "brokerName=a\nmappedFileSizeCommitLog=1048576\n".getBytes(StandardCharsets.UTF_8);
                    case RequestCode.GET_BROKER_EPOCH_CACHE -> new EpochEntryCache("c", "b", 0, List.of(), 0).encode();
                    default -> state.encode();
                });
        return answer;
    }
}
