package io.mqcontroller.agent.peers.authentication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.peers.FakePeers;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion.Answer;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

class CredentialsQuestionTest {
    private static final GroupIdentity GROUP = new GroupIdentity("c", "a");

    private interface Replica {
        RemotingCommand respond(ChannelHandlerContext ctx, RemotingCommand request) throws Exception;
    }

    private static Answer ask(Replica replica) {
        return CredentialsQuestion.ask(FakePeers.of(request -> replica.respond(null, request)), GROUP, "replica");
    }

    private static NettyRequestProcessor agent(GroupIdentity group, User... users) {
        return group.guard(new CredentialsQuestion(new BrokerCredentials(List.of(users)), ReplicationTlsMode.OFF));
    }

    @Test
    void anAgentTellsWhetherItHasCredentials() {
        assertEquals(Answer.AUTHENTICATES, ask(agent(GROUP, new User("inner", "secret"))::processRequest));
        assertEquals(Answer.CANNOT_AUTHENTICATE, ask(agent(GROUP)::processRequest));
    }

    /** The second response is that of RocketMQ 5.5.1 with authorization. */
    @Test
    void anUnmodifiedBrokerCannotAuthenticate() {
        for (int code : List.of(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, ResponseCode.NO_PERMISSION)) {
            assertEquals(
                    Answer.CANNOT_AUTHENTICATE,
                    ask((ctx, request) -> RemotingCommand.createResponseCommand(code, null)));
        }
    }

    @Test
    void anUnmodifiedBrokerOfTheGroupNamesItsSecondAddress() throws InterruptedException {
        assertEquals(List.of(InetAddress.ofLiteral("192.0.2.7")), replicationHostsOf("a"));
        assertEquals(List.of(), replicationHostsOf("b"));
    }

    private static List<InetAddress> replicationHostsOf(String brokerName) throws InterruptedException {
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.setBody(("brokerClusterName=c\npath=C:\\users\nbrokerIP2=192.0.2.7\nbrokerName=" + brokerName)
                .getBytes(StandardCharsets.UTF_8));
        return ReplicaQuestions.through(FakePeers.of(request -> response), GROUP)
                .replicationHosts("replica");
    }

    @Test
    void onlyAMasterNamesItsReplicationAddress() throws InterruptedException {
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        ReplicaQuestions questions = ReplicaQuestions.through(FakePeers.of(request -> response), GROUP);
        assertEquals(Optional.of(""), questions.replicationAddress("replica"));

        response.addExtField("masterHaAddress", "192.0.2.7:10912");
        assertEquals(Optional.of("192.0.2.7:10912"), questions.replicationAddress("replica"));

        response.setCode(ResponseCode.NO_PERMISSION);
        assertEquals(Optional.empty(), questions.replicationAddress("replica"));
    }

    @Test
    void aRequestThatNamesNoGroupIsRejected() throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(AgentRequest.AUTHENTICATES.code(), null);
        assertEquals(
                ResponseCode.SYSTEM_ERROR,
                agent(GROUP).processRequest(null, request).getCode());
    }

    @Test
    void aClosedPortAndABrokerOfAnotherGroupTellNothing() {
        assertEquals(Answer.NONE, ask(agent(new GroupIdentity("c", "b"))::processRequest));
        assertEquals(Answer.NONE, ask((ctx, request) -> {
            throw new RemotingConnectException("replica");
        }));
    }
}
